package store

import (
	"context"
	"database/sql"
	"time"

	"quorumlab/server/internal/workshop"
)

const maxAnnouncements = 500 // in a workshop

// displayName is the SQL for the name under which learners know a row of instructors.
const displayName = "coalesce(nullif(display_name, ''), name)"

// Announcement is a message from staff to everyone in a workshop.
type Announcement struct {
	ID      string    `json:"id"`
	From    string    `json:"from"`
	Message string    `json:"message"`
	Sent    time.Time `json:"sent"`
}

// Announcements returns those that were sent after a time, the oldest first.
func (s *livestoreT) Announcements(ctx context.Context, workshopID string, since time.Time) ([]*Announcement, error) {
	return selectAll(ctx, s.db.read, func(a *Announcement) []any { return []any{&a.ID, &a.Message, timeColumn(&a.Sent), &a.From} },
		"SELECT id, message, sent, coalesce((SELECT "+displayName+" FROM instructors WHERE id = instructor), '') "+
			"FROM announcements WHERE workshop = ? AND sent > ? ORDER BY sent, id", workshopID, microsOf(since))
}

// Announce stores a message from the staff member who loaded w. Repeating it with the same ID stores nothing.
func (s *livestoreT) Announce(ctx context.Context, w *workshop.Workshop, id, message string) error {
	return s.db.transactUsingReserve(ctx, lockWorkshop(w.ID), func(tx *sql.Tx) error {
		err := tx.QueryRow(`INSERT INTO announcements (workshop, id, instructor, message, sent) VALUES (?, ?, ?, ?, ?)
			ON CONFLICT DO NOTHING RETURNING id`, w.ID, id, w.Actor(), message, s.db.micros()).Scan(&id)
		if err != nil {
			return workshop.IgnoreNone(translateNoRows(err))
		}
		if err := s.records.recordChange(tx, w, "Announced: "+message); err != nil {
			return err
		}
		return checkCount(tx, maxAnnouncements,
			workshop.Invalid("a workshop can have at most %d announcements. Withdraw an old one first", maxAnnouncements),
			"SELECT count(*) FROM announcements WHERE workshop = ?", w.ID)
	})
}

// WithdrawAnnouncement removes an announcement from learners' pages. The history keeps it.
func (s *livestoreT) WithdrawAnnouncement(ctx context.Context, w *workshop.Workshop, id string) error {
	return s.db.transactUsingReserve(ctx, lockWorkshop(w.ID), func(tx *sql.Tx) error {
		var message string
		err := tx.QueryRow("DELETE FROM announcements WHERE workshop = ? AND id = ? RETURNING message", w.ID, id).Scan(&message)
		if err != nil {
			return translateNoRows(err)
		}
		return s.records.recordChange(tx, w, "Withdrew the announcement: "+message)
	})
}
