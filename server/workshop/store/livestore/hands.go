package livestore

import (
	"context"
	"database/sql"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
)

// HandLifetime keeps last week's hands out of today's queue.
const HandLifetime = 12 * time.Hour

// Hand is a learner's request for help.
type Hand struct {
	Learner  string   `json:"learner"`
	Name     string   `json:"name"`
	Message  string   `json:"message"`
	Minutes  int      `json:"minutes"`
	Watchers []string `json:"watchers"`
	raised   time.Time
}

// Hands returns a workshop's queue, the longest waiting first.
func (s *Store) Hands(ctx context.Context, workshopID string) ([]*Hand, error) {
	now := s.db.Now()
	all, err := sqldb.SelectAll(ctx, s.db.Read, func(h *Hand) []any {
		return []any{&h.Learner, &h.Name, &h.Message,
			sqldb.TimeColumn(&h.raised)}
	},
		`SELECT id, name, message, raised FROM hands JOIN learners ON id = learner
		WHERE workshop = ? AND deleted = 0 AND raised > ? ORDER BY raised, id`, workshopID, sqldb.MicrosOf(now.Add(-HandLifetime)))
	if err != nil || len(all) == 0 {
		return nil, err
	}
	watchers := map[string][]string{}
	err = s.db.Each(ctx, func(scan sqldb.ScanFunc) error {
		var learner, name string
		err := scan(&learner, &name)
		watchers[learner] = append(watchers[learner], name)
		return err
	}, "SELECT learner, name FROM watchers JOIN instructors ON id = instructor WHERE learner IN "+sqldb.WorkshopEntries+
		" AND expires > ?2 ORDER BY name", workshopID, sqldb.MicrosOf(now))
	for _, h := range all {
		h.Minutes, h.Watchers = int(now.Sub(h.raised).Minutes()), watchers[h.Learner]
	}
	return all, err
}

func lowerHand(tx *sql.Tx, learner string) error {
	_, err := tx.Exec("DELETE FROM hands WHERE learner IN "+sqldb.PersonEntries, learner)
	return err
}

// SetHand raises or lowers a learner's own hand. Changing the message keeps their place in the queue.
func (s *Store) SetHand(ctx context.Context, l *workshop.Learner, raised bool, message string) error {
	now := s.db.Micros()
	return s.db.Transact(ctx, sqldb.LockLearner(l.ID), func(tx *sql.Tx) error {
		if err := records.MarkSeen(tx, l.ID, now); err != nil {
			return err
		}
		if !raised {
			return lowerHand(tx, l.ID)
		}
		_, err := tx.Exec(`INSERT INTO hands (learner, message, raised) VALUES (?, ?, ?) ON CONFLICT (learner) DO UPDATE
			SET message = excluded.message, raised = CASE WHEN hands.raised > ? THEN hands.raised ELSE excluded.raised END`,
			l.ID, message, now, now-HandLifetime.Microseconds())
		return err
	})
}

// LowerHand lowers a hand on behalf of staff. It returns ErrNone if the person is not in the workshop.
func (s *Store) LowerHand(ctx context.Context, w *workshop.Workshop, learner string) error {
	return s.assist(ctx, w, learner, func(tx *sql.Tx, l *workshop.Learner) error { return lowerHand(tx, l.ID) })
}

// HelpStatus returns a learner's "watchers" and, if there are any, the current "presentation", their "hand", their unread
// "notes" and recent "announcements". "exam" is a value that changes when staff change the learner's attempt, and
// "corrections" one that changes when they apply or undo a correction.
// Every open page polls it, so the usual case, in which nothing is happening, takes one query.
func (s *Store) HelpStatus(ctx context.Context, l *workshop.Learner) (map[string]any, error) {
	now := s.db.Now()
	status, watchers, unread, announced := map[string]any{}, []string{}, false, false
	err := s.db.Each(ctx, func(scan sqldb.ScanFunc) error {
		var kind, id, text string
		var place int
		err := scan(&kind, &id, &text, &place)
		switch kind {
		case "presentation":
			status[kind] = map[string]any{"id": id, "title": text}
		case "hand":
			status[kind] = map[string]any{"message": text, "place": place}
		case "watcher":
			watchers = append(watchers, text)
		case "note":
			unread = true
		case "announcement":
			announced = true
		case "exam", "corrections":
			status[kind] = text
		}
		return err
	}, `SELECT 'presentation', id, title, 0 FROM presentations WHERE workshop = ?2 AND ended = 0 AND seen > ?4
		UNION ALL SELECT 'hand', '', message, (SELECT count(*) FROM hands AS ahead JOIN learners ON id = ahead.learner
			WHERE workshop = ?2 AND deleted = 0 AND ahead.raised > ?5 AND ahead.raised <= hands.raised)
			FROM hands WHERE learner IN `+sqldb.PersonEntries+` AND raised > ?5
		UNION ALL SELECT 'watcher', '', `+records.DisplayName+`, 0 FROM watchers JOIN instructors ON id = instructor
			WHERE learner = ?1 AND expires > ?3
		UNION ALL SELECT 'announcement', '', '', 0 FROM announcements WHERE workshop = ?2 AND sent > ?5
		UNION ALL SELECT 'exam', '', CAST(sum(stopped / 1000 + shift / 1000 + minutes + length(reason) + exam_released / 1000)
			AS TEXT), 0
			FROM exam_attempts, workshops WHERE learner IN `+sqldb.PersonEntries+` AND workshops.id = ?2 HAVING count(*) > 0
		UNION ALL SELECT 'corrections', '', CAST(sum(applied / 1000 + undone / 1000) AS TEXT), 0
			FROM corrections WHERE workshop = ?2 AND applied > 0 HAVING count(*) > 0
		UNION ALL SELECT 'note', '', '', 0 FROM notes WHERE learner IN `+sqldb.PersonEntries+` AND dismissed = 0`,
		l.ID, l.Workshop, sqldb.MicrosOf(now), sqldb.MicrosOf(now.Add(-abandonedAfter)), sqldb.MicrosOf(now.Add(-HandLifetime)))
	if err == nil && unread {
		status["notes"], err = s.staffNotes(ctx, l, "dismissed = 0")
	}
	if err == nil && announced {
		status["announcements"], err = s.Announcements(ctx, l.Workshop, now.Add(-HandLifetime))
	}
	status["watchers"] = watchers
	return status, err
}
