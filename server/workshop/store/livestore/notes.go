package livestore

import (
	"cmp"
	"context"
	"database/sql"
	"time"

	"quorumlab/lab/recording"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
	"quorumlab/server/workshop/store/workstore"
)

// Note is a message from staff to one learner, usually pinned to an instant of their run.
type Note struct {
	ID        string    `json:"id"`
	From      string    `json:"from"`
	Message   string    `json:"message"`
	Sent      time.Time `json:"sent"`
	Dismissed bool      `json:"dismissed"`
	Run       string    `json:"run"`
	Tick      int       `json:"tick"`
	// Replayable is false for exams and incidents, in which a replay would show what the learner must not see yet.
	Replayable bool `json:"replayable"`
	item       string
}

// staffNotes returns the notes to a person that match a condition, the oldest first. Its arguments start at ?2.
func (s *Store) staffNotes(ctx context.Context, l *workshop.Learner, where string, args ...any) ([]*Note, error) {
	all, err := sqldb.SelectAll(ctx, s.db.Read, func(n *Note) []any {
		return []any{&n.ID, &n.Message, sqldb.TimeColumn(&n.Sent), &n.Dismissed, &n.Run, &n.Tick, &n.From, &n.item}
	}, `SELECT id, message, sent, dismissed, work, tick, coalesce((SELECT `+records.DisplayName+` FROM instructors WHERE id = instructor), ''),
		coalesce((SELECT exercise FROM works WHERE id = work), '')
		FROM notes WHERE learner IN `+sqldb.PersonEntries+" AND "+where+" ORDER BY sent, id", append([]any{l.ID}, args...)...)
	if err != nil {
		return nil, err
	}
	for _, n := range all {
		if n.Replayable = n.item != ""; n.Replayable && !workshop.IsLesson(n.item) {
			e, err := s.records.Edition(ctx, l.Workshop, n.item)
			if err != nil {
				return nil, err
			}
			n.Replayable = !e.Exam && len(e.Incidents) == 0
		}
	}
	return all, nil
}

// Notes returns all notes to a person, the oldest first.
func (s *Store) Notes(ctx context.Context, l *workshop.Learner) ([]*Note, error) {
	return s.staffNotes(ctx, l, "TRUE")
}

// NotesSince returns the notes to a person that were sent after a time, the oldest first.
func (s *Store) NotesSince(ctx context.Context, l *workshop.Learner, since time.Time) ([]*Note, error) {
	return s.staffNotes(ctx, l, "sent > ?2", sqldb.MicrosOf(since))
}

// SendNote stores the ID, message, run and tick of a note from the staff member who loaded w. Repeating it stores
// nothing. With lower, the same transaction lowers the learner's hand, and the message may be empty.
func (s *Store) SendNote(ctx context.Context, w *workshop.Workshop, learner string, n *Note, lower bool) error {
	return s.assist(ctx, w, learner, func(tx *sql.Tx, l *workshop.Learner) error {
		if lower {
			if err := lowerHand(tx, l.ID); err != nil || n.Message == "" {
				return err
			}
		}
		entry := l.ID
		if n.Run != "" { // the note stays with the run if a merge is undone
			work, err := sqldb.First(s.work.WorksWhere(ctx, tx, "id = ?2 AND learner IN "+sqldb.PersonEntries, l.ID, n.Run))
			if err != nil {
				return err
			}
			entry = work.Learner
		}
		_, err := tx.Exec(`INSERT INTO notes (learner, id, instructor, work, tick, message, sent) VALUES (?, ?, ?, ?, ?, ?, ?)
			ON CONFLICT DO NOTHING`, entry, n.ID, w.Actor(), n.Run, n.Tick, n.Message, s.db.Micros())
		if err != nil {
			return err
		}
		return sqldb.CheckCount(tx, workshop.MaxNotes,
			workshop.Invalid("a learner can receive at most %d notes", workshop.MaxNotes),
			"SELECT count(*) FROM notes WHERE learner = ?", entry)
	})
}

// DismissNote marks a note as read. It returns ErrNone unless the note is to this person.
func (s *Store) DismissNote(ctx context.Context, l *workshop.Learner, id string) error {
	rows, err := s.db.Exec(ctx, "UPDATE notes SET dismissed = 1 WHERE id = ?2 AND learner IN "+sqldb.PersonEntries, l.ID, id)
	if err == nil && rows == 0 {
		return workshop.ErrNone
	}
	return err
}

// NotedRun returns a note to a person and the run that it is pinned to, or ErrNone if they may not replay it.
func (s *Store) NotedRun(ctx context.Context, l *workshop.Learner, id string) (*Note, *recording.Recording, error) {
	note, err := sqldb.First(s.staffNotes(ctx, l, "id = ?2", id))
	if err != nil || !note.Replayable {
		return nil, nil, cmp.Or(err, workshop.ErrNone)
	}
	rec, _, err := workstore.LoadRecording(ctx, s.db.Read, note.Run)
	return note, rec, err
}
