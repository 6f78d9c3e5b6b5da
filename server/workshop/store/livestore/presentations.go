package livestore

import (
	"context"
	"database/sql"
	"encoding/json"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/live"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
)

// extendInputs fills a snapshot with the first count inputs of its run, and reuses those of the previous snapshot. The
// query selects the batches of inputs in order, from the place in its last argument on.
func (s *Store) extendInputs(ctx context.Context, next, previous *live.Snapshot, count int, query string, args ...any) error {
	if previous != nil && previous.Run == next.Run && len(previous.Inputs) <= count {
		next.Inputs = previous.Inputs
	}
	if len(next.Inputs) == count {
		return nil
	}
	batches, err := s.db.SelectStrings(ctx, query, append(args, len(next.Inputs))...)
	if err != nil {
		return err
	}
	for _, batch := range batches {
		var inputs []json.RawMessage
		if err := json.Unmarshal([]byte(batch), &inputs); err != nil {
			return err
		}
		next.Inputs = append(next.Inputs, inputs...)
	}
	if len(next.Inputs) < count {
		return workshop.ErrNone // erased meanwhile
	}
	next.Inputs = next.Inputs[:count:count]
	return nil
}

// Follow subscribes a person to a source. It fails only if too many streams are open. Close the follower.
func (s *Store) Follow(source live.Source, person string, from live.Cursor) (*live.Follower, error) {
	return s.hub.Follow(source, person, from)
}

// abandonedAfter is how long after its last update a presentation stops being announced. It can still be resumed.
const abandonedAfter = 10 * time.Minute

// Presentation is a series of runs that a staff member shows to a workshop.
type Presentation struct {
	ID, Title, Presenter string
	Began, Ended         time.Time

	workshop, tab, run string
	seen               time.Time
	sceneJSON          string
	bytes, revision    int64
}

// Scene decodes the scene that was stored last.
func (p *Presentation) Scene() (s workshop.Scene, err error) {
	err = json.Unmarshal([]byte(p.sceneJSON), &s)
	return s, err
}

func loadPresentations(ctx context.Context, db sqldb.Querier, where string, args ...any) ([]*Presentation, error) {
	return sqldb.SelectAll(ctx, db, func(p *Presentation) []any {
		return []any{
			&p.ID, &p.Title, &p.Presenter, sqldb.TimeColumn(&p.Began), sqldb.TimeColumn(&p.Ended), &p.workshop, &p.tab, &p.run,
			sqldb.TimeColumn(&p.seen), &p.sceneJSON, &p.bytes, &p.revision,
		}
	}, `SELECT id, title, coalesce((SELECT `+records.DisplayName+` FROM instructors WHERE id = presenter), ''), began, ended,
		workshop, tab, run, seen, scene, bytes, revision FROM presentations WHERE `+where+" ORDER BY began DESC, id", args...)
}

// StartPresentation also ends the workshop's current one.
func (s *Store) StartPresentation(ctx context.Context, w *workshop.Workshop, title, lesson string) (id string, err error) {
	initial, err := json.Marshal(workshop.Scene{Page: lesson, Speed: 1, Highlight: []string{}})
	if err != nil {
		return "", err
	}
	id = workshop.NewID()
	return id, s.db.TransactUsingReserve(ctx, sqldb.LockWorkshop(w.ID), func(tx *sql.Tx) error {
		if err := s.records.RecordChange(tx, w, "Started the presentation “"+title+"”"); err != nil {
			return err
		}
		_, err := tx.Exec("UPDATE presentations SET ended = seen, revision = revision + 1 WHERE workshop = ? AND ended = 0", w.ID)
		if err != nil {
			return err
		}
		_, err = tx.Exec(`INSERT INTO presentations (id, workshop, title, presenter, scene, began, seen)
			VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?6)`, id, w.ID, title, w.Actor(), string(initial), s.db.Micros())
		if err != nil {
			return err
		}
		full := workshop.Invalid("a workshop can have at most %d presentations. Delete an old one first",
			workshop.MaxPresentations)
		return sqldb.CheckCount(tx, workshop.MaxPresentations, full, "SELECT count(*) FROM presentations WHERE workshop = ?", w.ID)
	})
}

// DeletePresentations deletes the presentations whose column has a value, with all their rows.
func DeletePresentations(tx *sql.Tx, column, value string) error {
	from := "FROM presentations WHERE " + column + " = ?"
	var statements []string
	for _, table := range []string{"presented_inputs", "presented_runs", "poll_answers", "polls"} {
		statements = append(statements, "DELETE FROM "+table+" WHERE presentation IN (SELECT id "+from+")")
	}
	return sqldb.ExecAll(tx, append(statements, "DELETE "+from), value)
}

// presentationState returns what pages show beside the run. Learners see a poll's results only once it is closed,
// and never the followers or the raised hands.
func (s *Store) presentationState(ctx context.Context, p *Presentation, staff bool) (map[string]any, error) {
	shown, err := p.Scene()
	if err == nil && shown.Poll != nil {
		shown.Poll.Closed = shown.Poll.Closed || !p.Ended.IsZero()
		err = s.preparePoll(ctx, p.ID, shown.Poll, staff)
	}
	state := map[string]any{"title": p.Title, "presenter": p.Presenter, "ended": !p.Ended.IsZero(), "scene": shown}
	if err == nil && staff {
		state["followers"] = s.Followers(p.ID)
		state["hands"], err = s.Hands(ctx, p.workshop)
	}
	return state, err
}

// Followers returns the number of learners who follow a presentation, on all servers.
func (s *Store) Followers(presentation string) int { return s.hub.Present(presentation) }

// PresentedRun reads a run into a snapshot.
func (s *Store) PresentedRun(ctx context.Context, id string, next, previous *live.Snapshot) error {
	var count int
	err := s.db.Read.QueryRowContext(ctx, "SELECT begun, ticks, inputs FROM presented_runs WHERE presentation = ? AND id = ?",
		id, next.Run).Scan((*[]byte)(&next.Begun), &next.Tick, &count)
	if err != nil {
		return sqldb.TranslateNoRows(err)
	}
	return s.extendInputs(ctx, next, previous, count,
		"SELECT texts FROM presented_inputs WHERE presentation = ? AND run = ? AND place >= ? ORDER BY place", id, next.Run)
}

// PresentationSource is the topic of followers or, without the run and with current answers, that of the presenter.
func (s *Store) PresentationSource(id string, staff bool) live.Source {
	source := live.Source{Topic: id, Every: 2 * time.Second}
	if staff {
		source = live.Source{Topic: "staff " + id, Every: 500 * time.Millisecond}
	}
	source.Load = func(ctx context.Context, previous *live.Snapshot) (*live.Snapshot, error) {
		p, err := sqldb.First(loadPresentations(ctx, s.db.Read, "id = ?", id))
		if err != nil || !staff && previous != nil && previous.Revision == p.revision {
			return previous, err
		}
		next := &live.Snapshot{Revision: p.revision}
		if next.State, err = s.presentationState(ctx, p, staff); err != nil || staff || p.run == "" {
			return next, err
		}
		next.Run = p.run
		return next, s.PresentedRun(ctx, id, next, previous)
	}
	return source
}

// Presentations returns all presentations of a workshop, the newest first. Only the first can be running.
func (s *Store) Presentations(ctx context.Context, workshopID string) ([]*Presentation, error) {
	return loadPresentations(ctx, s.db.Read, "workshop = ?", workshopID)
}

// RunningPresentations returns the presentation that has not ended, if there is one.
func (s *Store) RunningPresentations(ctx context.Context, workshopID string) ([]*Presentation, error) {
	return loadPresentations(ctx, s.db.Read, "workshop = ? AND ended = 0", workshopID)
}

// ReplayablePresentations returns the presentations that have shown a run, the newest first.
func (s *Store) ReplayablePresentations(ctx context.Context, workshopID string) ([]*Presentation, error) {
	return loadPresentations(ctx, s.db.Read, "workshop = ? AND run <> ''", workshopID)
}

// Presentation returns ErrNone unless the presentation belongs to the workshop.
func (s *Store) Presentation(ctx context.Context, workshopID, id string) (*Presentation, error) {
	return sqldb.First(loadPresentations(ctx, s.db.Read, "id = ? AND workshop = ?", id, workshopID))
}

// EndPresentation ends a presentation as of its last update. Repeating it changes nothing.
func (s *Store) EndPresentation(ctx context.Context, id string) error {
	_, err := s.db.Exec(ctx, "UPDATE presentations SET ended = seen, revision = revision + 1 WHERE id = ? AND ended = 0", id)
	return err
}

// DeletePresentation deletes a presentation with its runs, polls and answers, and adds that to the history.
func (s *Store) DeletePresentation(ctx context.Context, w *workshop.Workshop, p *Presentation) error {
	return s.db.TransactUsingReserve(ctx, sqldb.LockWorkshop(w.ID), func(tx *sql.Tx) error {
		if err := s.records.RecordChange(tx, w, "Deleted the presentation “"+p.Title+"”"); err != nil {
			return err
		}
		return DeletePresentations(tx, "id", p.ID)
	})
}

// PresentedPart is one run of a presentation, with the range of ticks that was shown.
type PresentedPart struct {
	Run   string `json:"run"`
	Title string `json:"title"`
	From  int    `json:"from"`
	To    int    `json:"to"`
}

// PresentedParts returns a presentation's runs in the order in which they began.
func (s *Store) PresentedParts(ctx context.Context, id string) ([]*PresentedPart, error) {
	return sqldb.SelectAll(ctx, s.db.Read, func(p *PresentedPart) []any { return []any{&p.Run, &p.Title, &p.From, &p.To} },
		"SELECT id, title, first_tick, ticks FROM presented_runs WHERE presentation = ? ORDER BY began, id", id)
}
