package class

import (
	"context"
	"database/sql"
	"encoding/json"
	"time"

	"quorumlab/server/internal/live"
)

// abandonedAfter is how long after its last update a presentation stops being announced. It can still be resumed.
const abandonedAfter = 10 * time.Minute

// presentation is a series of runs that a staff member shows to a workshop.
type presentation struct {
	ID, Title, Presenter string
	Began, Ended         time.Time

	workshop, tab, run string
	seen               time.Time
	sceneJSON          string
	bytes, revision    int64
}

// scene is what the presenter shows, apart from the run.
type scene struct {
	Page      string   `json:"page"` // the lesson's ID, or "" for the sandbox
	Playing   bool     `json:"playing"`
	Speed     float64  `json:"speed"`
	Panel     string   `json:"panel"`
	Highlight []string `json:"highlight"`
	Poll      *poll    `json:"poll,omitempty"`
	Turn      *turn    `json:"turn,omitempty"`
}

// turn is the point of a run at which every follower gets a copy.
type turn struct {
	ID     string `json:"id"`
	Run    string `json:"run"`
	Tick   uint32 `json:"tick"`
	Inputs uint32 `json:"inputs"`
}

func (p *presentation) scene() (s scene, err error) {
	err = json.Unmarshal([]byte(p.sceneJSON), &s)
	return s, err
}

func loadPresentations(ctx context.Context, db querier, where string, args ...any) ([]*presentation, error) {
	return selectAll(ctx, db, func(p *presentation) []any {
		return []any{
			&p.ID, &p.Title, &p.Presenter, timeColumn{&p.Began}, timeColumn{&p.Ended}, &p.workshop, &p.tab, &p.run,
			timeColumn{&p.seen}, &p.sceneJSON, &p.bytes, &p.revision,
		}
	}, `SELECT id, title, coalesce((SELECT name FROM instructors WHERE id = presenter), ''), began, ended, workshop, tab,
		run, seen, scene, bytes, revision FROM presentations WHERE `+where+" ORDER BY began DESC, id", args...)
}

// presentation returns the one in the address, if it belongs to the caller's workshop.
func (c *call) presentation() (*presentation, error) {
	var workshop string
	if c.workshop != nil {
		workshop = c.workshop.ID
	} else {
		workshop = c.who.Learner.Workshop
	}
	return c.Store.presentation(c.ctx(), workshop, c.Param("presentation"))
}

// startPresentation also ends the workshop's current one.
func (s *Store) startPresentation(ctx context.Context, w *Workshop, title, lesson string) (id string, err error) {
	initial, err := json.Marshal(scene{Page: lesson, Speed: 1, Highlight: []string{}})
	if err != nil {
		return "", err
	}
	id = newID()
	return id, s.change(ctx, lockWorkshop(w.ID), func(tx *sql.Tx) error {
		if err := s.note(tx, w, "Started the presentation “"+title+"”"); err != nil {
			return err
		}
		_, err := tx.Exec("UPDATE presentations SET ended = seen, revision = revision + 1 WHERE workshop = ? AND ended = 0", w.ID)
		if err != nil {
			return err
		}
		_, err = tx.Exec(`INSERT INTO presentations (id, workshop, title, presenter, scene, began, seen)
			VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?6)`, id, w.ID, title, w.actor(), string(initial), s.micros())
		if err != nil {
			return err
		}
		full := invalid("a workshop can have at most %d presentations. Delete an old one first", maxPresentations)
		return checkCount(tx, maxPresentations, full, "SELECT count(*) FROM presentations WHERE workshop = ?", w.ID)
	})
}

// deletePresentations deletes the presentations whose column has a value, with all their rows.
func deletePresentations(tx *sql.Tx, column, value string) error {
	from := "FROM presentations WHERE " + column + " = ?"
	var statements []string
	for _, table := range []string{"presented_inputs", "presented_runs", "poll_answers", "polls"} {
		statements = append(statements, "DELETE FROM "+table+" WHERE presentation IN (SELECT id "+from+")")
	}
	return execAll(tx, append(statements, "DELETE "+from), value)
}

// presentationState returns what pages show beside the run. Learners see a poll's results only once it is closed.
func (s *Store) presentationState(ctx context.Context, p *presentation, staff bool) (map[string]any, error) {
	shown, err := p.scene()
	if err == nil && shown.Poll != nil {
		shown.Poll.Closed = shown.Poll.Closed || !p.Ended.IsZero()
		err = s.preparePoll(ctx, p.ID, shown.Poll, staff)
	}
	return map[string]any{"title": p.Title, "presenter": p.Presenter, "ended": !p.Ended.IsZero(), "scene": shown}, err
}

// presentedRun reads a run into a snapshot.
func (s *Store) presentedRun(ctx context.Context, id string, next, previous *live.Snapshot) error {
	var count int
	err := s.read.QueryRowContext(ctx, "SELECT begun, ticks, inputs FROM presented_runs WHERE presentation = ? AND id = ?",
		id, next.Run).Scan((*[]byte)(&next.Begun), &next.Tick, &count)
	if err != nil {
		return none(err)
	}
	return s.extendInputs(ctx, next, previous, count,
		"SELECT texts FROM presented_inputs WHERE presentation = ? AND run = ? AND place >= ? ORDER BY place", id, next.Run)
}

// presentationSource is the topic of followers or, without the run and with current answers, that of the presenter.
func (s *Store) presentationSource(id string, staff bool) live.Source {
	source := live.Source{Topic: id, Every: 2 * time.Second}
	if staff {
		source = live.Source{Topic: "staff " + id, Every: 500 * time.Millisecond}
	}
	source.Load = func(ctx context.Context, previous *live.Snapshot) (*live.Snapshot, error) {
		p, err := first(loadPresentations(ctx, s.read, "id = ?", id))
		if err != nil || !staff && previous != nil && previous.Revision == p.revision {
			return previous, err
		}
		next := &live.Snapshot{Revision: p.revision}
		if next.State, err = s.presentationState(ctx, p, staff); err != nil || staff || p.run == "" {
			return next, err
		}
		next.Run = p.run
		return next, s.presentedRun(ctx, id, next, previous)
	}
	return source
}

// presentations returns all presentations of a workshop, the newest first. Only the first can be running.
func (s *Store) presentations(ctx context.Context, workshop string) ([]*presentation, error) {
	return loadPresentations(ctx, s.read, "workshop = ?", workshop)
}

// runningPresentations returns the presentation that has not ended, if there is one.
func (s *Store) runningPresentations(ctx context.Context, workshop string) ([]*presentation, error) {
	return loadPresentations(ctx, s.read, "workshop = ? AND ended = 0", workshop)
}

// replayablePresentations returns the presentations that have shown a run, the newest first.
func (s *Store) replayablePresentations(ctx context.Context, workshop string) ([]*presentation, error) {
	return loadPresentations(ctx, s.read, "workshop = ? AND run <> ''", workshop)
}

// presentation returns ErrNone unless the presentation belongs to the workshop.
func (s *Store) presentation(ctx context.Context, workshop, id string) (*presentation, error) {
	return first(loadPresentations(ctx, s.read, "id = ? AND workshop = ?", id, workshop))
}

// endPresentation ends a presentation as of its last update. Repeating it changes nothing.
func (s *Store) endPresentation(ctx context.Context, id string) error {
	_, err := s.exec(ctx, "UPDATE presentations SET ended = seen, revision = revision + 1 WHERE id = ? AND ended = 0", id)
	return err
}

// deletePresentation deletes a presentation with its runs, polls and answers, and adds that to the history.
func (s *Store) deletePresentation(ctx context.Context, w *Workshop, p *presentation) error {
	return s.change(ctx, lockWorkshop(w.ID), func(tx *sql.Tx) error {
		if err := s.note(tx, w, "Deleted the presentation “"+p.Title+"”"); err != nil {
			return err
		}
		return deletePresentations(tx, "id", p.ID)
	})
}

// presentedPart is one run of a presentation, with the range of ticks that was shown.
type presentedPart struct {
	Run   string `json:"run"`
	Title string `json:"title"`
	From  int    `json:"from"`
	To    int    `json:"to"`
}

// presentedParts returns a presentation's runs in the order in which they began.
func (s *Store) presentedParts(ctx context.Context, id string) ([]*presentedPart, error) {
	return selectAll(ctx, s.read, func(p *presentedPart) []any { return []any{&p.Run, &p.Title, &p.From, &p.To} },
		"SELECT id, title, first_tick, ticks FROM presented_runs WHERE presentation = ? ORDER BY began, id", id)
}
