// Package learnerweb has a learner's own page and data export.
package learnerweb

import (
	"encoding/json"
	"net/http"
	"strings"
	"time"

	"quorumlab/lab/recording"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/livestore"
	"quorumlab/server/workshop/web/catalog"
	"quorumlab/server/workshop/web/gradeweb"
	"quorumlab/server/workshop/web/handler"
)

// progressFile is a file of progress, as the site saves and loads them, with runs beside it.
type progressFile struct {
	Kind      string                    `json:"kind"`
	Saved     string                    `json:"saved"`
	Version   int                       `json:"version"`
	Exercises map[string]progressResult `json:"exercises"`
	Runs      []progressRun             `json:"runs"`
	Lessons   map[string]string         `json:"lessons"`
	Drafts    map[string]string         `json:"drafts"` // the scripts of runbooks
	Notes     []*livestore.Note         `json:"notes,omitempty"`
	// FirstAnswers is not the site's "answers", which are a review schedule.
	FirstAnswers []workshop.Answer `json:"firstAnswers,omitempty"`
	// ExamCommands replaces the runs of sealed tasks, because a run contains its task.
	ExamCommands map[string][]string `json:"examCommands,omitempty"`

	Certificate *gradeweb.ExportedCertificate `json:"certificate,omitempty"`
}

type progressResult struct {
	Passed       bool    `json:"passed"`
	Attempts     int     `json:"attempts"`
	BestSeconds  float64 `json:"bestSeconds"`
	BestCommands int     `json:"bestCommands"`
}

type progressRun struct {
	Place     string          `json:"place"` // the lesson
	Recording json.RawMessage `json:"recording"`
}

// ExportMyWork gives the learner all that they have done here, in one file.
func ExportMyWork(c *handler.Call) error {
	w, standings, err := c.LearnerResults()
	if err != nil {
		return err
	}
	editions, err := c.Store.Records.Editions(c.Ctx(), w)
	if err != nil {
		return err
	}
	file := progressFile{
		Kind: "quorum-lab-progress", Saved: time.Now().UTC().Format(time.RFC3339), Version: 3,
		Exercises: map[string]progressResult{}, Runs: []progressRun{},
	}
	file.Lessons, file.Drafts = map[string]string{}, map[string]string{}
	for key, st := range standings {
		switch lesson, ok := strings.CutPrefix(key, workshop.LessonPrefix); {
		case st.Read:
			file.Lessons[lesson] = workshop.LessonRead
		case ok && st.Draft:
			file.Lessons[lesson] = workshop.LessonOpened
		case st.Draft:
			if file.Drafts[key], err = c.Store.Work.Draft(c.Ctx(), c.Who.Learner, key); err != nil {
				return err
			}
		}
	}
	for _, e := range editions {
		st := standings[e.ID]
		if st == nil || st.Best == "" {
			continue
		}
		seconds, commands, err := c.Store.Work.RunFigures(c.Ctx(), st.Best)
		if err != nil {
			return err
		}
		text, err := c.Store.Work.Recording(c.Ctx(), w.ID, st.Best)
		if err != nil {
			return err
		}
		if e.Script {
			text = nil
		} else if e.Pool != nil {
			if err := file.addExamCommands(e.ID, text); err != nil {
				return err
			}
			text = nil
		}
		result := progressResult{Passed: st.Passed, Attempts: st.Tries}
		if st.Passed {
			result.BestSeconds, result.BestCommands = seconds, commands
		}
		file.Exercises[e.ID] = result
		if text != nil {
			file.Runs = append(file.Runs, progressRun{catalog.Relocated(c.Server, e).Lesson, text})
		}
	}
	if file.Notes, err = c.Store.Live.Notes(c.Ctx(), c.Who.Learner); err != nil {
		return err
	}
	if file.FirstAnswers, err = c.Store.Work.FirstAnswers(c.Ctx(), c.Who.Learner); err != nil {
		return err
	}
	if file.Certificate, err = gradeweb.ExportCertificate(c); err != nil {
		return err
	}
	c.Response().Header().Set("Content-Disposition", `attachment; filename="quorum-lab.json"`)
	return c.JSON(http.StatusOK, file)
}

func (file *progressFile) addExamCommands(task string, run []byte) error {
	var rec recording.Recording
	if file.ExamCommands == nil {
		file.ExamCommands = map[string][]string{}
	}
	err := json.Unmarshal(run, &rec)
	for _, command := range workshop.CommandsIn(&rec) {
		file.ExamCommands[task] = append(file.ExamCommands[task], command.Text)
	}
	return err
}
