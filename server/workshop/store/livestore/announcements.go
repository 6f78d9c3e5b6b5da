// Package livestore holds presentations, polls, raised hands and messages from staff.
package livestore

import (
	"context"
	"database/sql"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
)

const maxAnnouncements = 500 // in a workshop

// Announcement is a message from staff to everyone in a workshop.
type Announcement struct {
	ID      string    `json:"id"`
	From    string    `json:"from"`
	Message string    `json:"message"`
	Sent    time.Time `json:"sent"`
}

// Announcements returns those that were sent after a time, the oldest first.
func (s *Store) Announcements(ctx context.Context, workshopID string, since time.Time) ([]*Announcement, error) {
	return sqldb.SelectAll(ctx, s.db.Read, func(a *Announcement) []any { return []any{&a.ID, &a.Message, sqldb.TimeColumn(&a.Sent), &a.From} },
		"SELECT id, message, sent, coalesce((SELECT "+records.DisplayName+" FROM instructors WHERE id = instructor), '') "+
			"FROM announcements WHERE workshop = ? AND sent > ? ORDER BY sent, id", workshopID, sqldb.MicrosOf(since))
}

// Announce stores a message from the staff member who loaded w. Repeating it with the same ID stores nothing.
func (s *Store) Announce(ctx context.Context, w *workshop.Workshop, id, message string) error {
	return s.db.TransactUsingReserve(ctx, sqldb.LockWorkshop(w.ID), func(tx *sql.Tx) error {
		err := tx.QueryRow(`INSERT INTO announcements (workshop, id, instructor, message, sent) VALUES (?, ?, ?, ?, ?)
			ON CONFLICT DO NOTHING RETURNING id`, w.ID, id, w.Actor(), message, s.db.Micros()).Scan(&id)
		if err != nil {
			return workshop.IgnoreNone(sqldb.TranslateNoRows(err))
		}
		if err := s.records.RecordChange(tx, w, "Announced: "+message); err != nil {
			return err
		}
		return sqldb.CheckCount(tx, maxAnnouncements,
			workshop.Invalid("a workshop can have at most %d announcements. Withdraw an old one first", maxAnnouncements),
			"SELECT count(*) FROM announcements WHERE workshop = ?", w.ID)
	})
}

// WithdrawAnnouncement removes an announcement from learners' pages. The history keeps it.
func (s *Store) WithdrawAnnouncement(ctx context.Context, w *workshop.Workshop, id string) error {
	return s.db.TransactUsingReserve(ctx, sqldb.LockWorkshop(w.ID), func(tx *sql.Tx) error {
		var message string
		err := tx.QueryRow("DELETE FROM announcements WHERE workshop = ? AND id = ? RETURNING message", w.ID, id).Scan(&message)
		if err != nil {
			return sqldb.TranslateNoRows(err)
		}
		return s.records.RecordChange(tx, w, "Withdrew the announcement: "+message)
	})
}
