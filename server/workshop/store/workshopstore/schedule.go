package workshopstore

import (
	"cmp"
	"context"
	"database/sql"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/scoring"
	"quorumlab/server/workshop/store/sqldb"
)

// CloseNow closes a workshop without changing its dates.
func (s *Store) CloseNow(ctx context.Context, w *workshop.Workshop) error {
	return s.ChangeWorkshop(ctx, w, func(tx *sql.Tx) (string, error) {
		if _, err := tx.Exec("UPDATE workshops SET closed = ? WHERE id = ? AND closed = 0", s.db.Micros(), w.ID); err != nil {
			return "", err
		}
		return "Closed the workshop", s.records.GradeNow(tx, sqldb.WorkshopEntries, w.ID)
	})
}

// OpenNow opens a workshop without changing its dates. A date that would keep it closed is suspended
// until staff change that date.
func (s *Store) OpenNow(ctx context.Context, w *workshop.Workshop) error {
	return s.ChangeWorkshop(ctx, w, func(tx *sql.Tx) (string, error) {
		_, err := tx.Exec("UPDATE workshops SET closed = 0, archived = 0, opened_early = ?, reopened = ? WHERE id = ?",
			workshop.Bit(s.db.Now().Before(w.Opens)), workshop.Bit(scoring.Window{Closes: w.Closes}.Closed(s.db.Now())), w.ID)
		return "Opened the workshop", err
	})
}

// Archive closes a workshop for everyone and hides it from the list, or reverses that.
func (s *Store) Archive(ctx context.Context, w *workshop.Workshop, away bool) error {
	at, what := int64(0), "Restored the workshop from the archive"
	if away {
		at, what = cmp.Or(sqldb.MicrosOf(w.Archived), s.db.Micros()), "Archived the workshop"
	}
	return s.ChangeWorkshop(ctx, w, func(tx *sql.Tx) (string, error) {
		_, err := tx.Exec("UPDATE workshops SET archived = ? WHERE id = ?", at, w.ID)
		return what, err
	})
}

// ExtendSection gives a person an extension for a section, or for the whole workshop if section is "". The zero time
// removes it.
func (s *Store) ExtendSection(ctx context.Context, w *workshop.Workshop, learner, section string, until time.Time) error {
	return s.records.ChangePerson(ctx, w, learner, func(tx *sql.Tx, l *workshop.Learner) (what string, err error) {
		what = l.Name + " has until " + workshop.FormatDate(until)
		if until.IsZero() {
			what = "Removed the extension of " + l.Name
		}
		switch {
		case section == "":
			_, err = tx.Exec("UPDATE learners SET until = ?2 WHERE id IN "+sqldb.PersonEntries, l.ID, sqldb.MicrosOf(until))
		case w.Section(section) == nil:
			err = workshop.ErrNone
		default:
			what += " for " + w.Section(section).Title
			_, err = tx.Exec(`INSERT INTO extensions (learner, section, until)
				SELECT id, ?2, ?3 FROM learners WHERE id = ?1 OR merged = ?1
				ON CONFLICT (learner, section) DO UPDATE SET until = excluded.until`, l.ID, section, sqldb.MicrosOf(until))
		}
		if err != nil {
			return "", err
		}
		return what, s.work.RegradePerson(tx, l.ID)
	})
}
