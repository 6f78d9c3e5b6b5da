package class

import (
	"context"
	"encoding/json"
	"net/http"
	"strings"
	"time"
)

// along is a file of progress, as the site saves and loads them, with runs beside it.
type along struct {
	Kind      string                 `json:"kind"`
	Saved     string                 `json:"saved"`
	Version   int                    `json:"version"`
	Exercises map[string]alongResult `json:"exercises"`
	Runs      []alongRun             `json:"runs"`
	Lessons   map[string]string      `json:"lessons"`
	Drafts    map[string]string      `json:"drafts"` // the scripts of runbooks
	Notes     []*staffNote           `json:"notes,omitempty"`
}

type alongResult struct {
	Passed       bool    `json:"passed"`
	Attempts     int     `json:"attempts"`
	BestSeconds  float64 `json:"bestSeconds"`
	BestCommands int     `json:"bestCommands"`
}

type alongRun struct {
	Place     string          `json:"place"` // the lesson
	Recording json.RawMessage `json:"recording"`
}

// everything gives the learner all that they have done here, in one file.
func (c *call) everything() error {
	w, standings, err := c.own()
	if err != nil {
		return err
	}
	editions, err := c.Store.Editions(c.ctx(), w)
	if err != nil {
		return err
	}
	file := along{Kind: "quorum-lab-progress", Saved: time.Now().UTC().Format(time.RFC3339), Version: 3, Exercises: map[string]alongResult{}, Runs: []alongRun{}}
	file.Lessons, file.Drafts = map[string]string{}, map[string]string{}
	for key, st := range standings {
		switch lesson, ok := strings.CutPrefix(key, lessonPrefix); {
		case st.Read:
			file.Lessons[lesson] = lessonRead
		case ok && st.Draft:
			file.Lessons[lesson] = lessonOpened
		case st.Draft:
			if file.Drafts[key], err = c.Store.draft(c.ctx(), c.who.Learner, key); err != nil {
				return err
			}
		}
	}
	for _, e := range editions {
		st := standings[e.ID]
		if st == nil || st.Best == "" {
			continue
		}
		seconds, commands, err := c.Store.figures(c.ctx(), st.Best)
		if err != nil {
			return err
		}
		text, err := c.Store.Recording(c.ctx(), w.ID, st.Best)
		if err != nil {
			return err
		}
		if e.Script {
			text = nil
		}
		result := alongResult{Passed: st.Passed, Attempts: st.Tries}
		if st.Passed {
			result.BestSeconds, result.BestCommands = seconds, commands
		}
		file.Exercises[e.ID] = result
		if text != nil {
			file.Runs = append(file.Runs, alongRun{e.Lesson, text})
		}
	}
	if file.Notes, err = c.Store.notes(c.ctx(), c.who.Learner); err != nil {
		return err
	}
	c.Response().Header().Set("Content-Disposition", `attachment; filename="quorum-lab.json"`)
	return c.JSON(http.StatusOK, file)
}

// figures are what a verdict says of how long a run took.
func (s *Store) figures(ctx context.Context, submission string) (seconds float64, commands int, err error) {
	text, of := "", struct {
		Seconds  float64
		Commands int
	}{}
	if err := s.read.QueryRowContext(ctx, "SELECT verdict FROM submissions WHERE id = ?", submission).Scan(&text); err != nil {
		return 0, 0, none(err)
	}
	err = json.Unmarshal([]byte(text), &of)
	return of.Seconds, of.Commands, err
}
