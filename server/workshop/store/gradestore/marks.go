package gradestore

import (
	"context"
	"database/sql"
	"fmt"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/scoring"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
)

// SetMark overrides a grade. Earlier overrides stay in the history.
func (s *Store) SetMark(ctx context.Context, w *workshop.Workshop, m workshop.Mark) error {
	if err := m.Check(); err != nil {
		return err
	}
	e, err := s.records.Edition(ctx, w.ID, m.Exercise)
	if err != nil {
		return err
	}
	return s.records.ChangePerson(ctx, w, m.Learner, func(tx *sql.Tx, l *workshop.Learner) (string, error) {
		// The latest override must sort last, even if a clock was set back.
		var previous int64
		err := tx.QueryRow("SELECT coalesce(max(made), 0) FROM marks WHERE exercise = ?2 AND learner IN "+sqldb.PersonEntries,
			l.ID, e.ID).Scan(&previous)
		if err != nil {
			return "", err
		}
		made := max(s.db.Micros(), previous+1)
		_, err = tx.Exec(`INSERT INTO marks (id, learner, exercise, points, hundredths, reason, instructor, made)
			VALUES (?, ?, ?, ?, ?, ?, ?, ?)`, workshop.NewID(), l.ID, e.ID, m.Points, m.Hundredths, m.Reason, m.By, made)
		if err != nil {
			return "", err
		}
		return l.Name + ", " + e.Title + ". " + m.Describe(),
			sqldb.CheckCount(tx, workshop.MaxMarks, workshop.Invalid("a grade can be overridden at most %d times", workshop.MaxMarks),
				"SELECT count(*) FROM marks WHERE learner = ? AND exercise = ?", l.ID, e.ID)
	})
}

// Marks returns the overrides of one grade, the newest first.
func (s *Store) Marks(ctx context.Context, learner, exercise string) (all []workshop.Change, err error) {
	err = s.db.Each(ctx, func(scan sqldb.ScanFunc) error {
		var m workshop.Mark
		var made time.Time
		err := scan(sqldb.TimeColumn(&made), &m.Points, &m.Hundredths, &m.Reason, &m.By)
		all = append(all, workshop.Change{Made: made, What: m.Describe(), By: m.By})
		return err
	}, `SELECT made, points, hundredths, reason, coalesce(name, '')
		FROM marks LEFT JOIN instructors ON instructors.id = instructor
		WHERE learner IN `+sqldb.PersonEntries+" AND exercise = ?2 ORDER BY made DESC, marks.id DESC", learner, exercise)
	return all, err
}

// DecideRun records whether a run that missed a deadline counts. Only another decision changes that.
func (s *Store) DecideRun(
	ctx context.Context, w *workshop.Workshop, run *workshop.Submission, decision scoring.Decision,
) error {
	e, err := s.records.Edition(ctx, w.ID, run.Exercise)
	if err != nil {
		return err
	}
	return s.records.ChangePerson(ctx, w, run.Learner, func(tx *sql.Tx, l *workshop.Learner) (string, error) {
		rules, err := records.LoadPolicies(ctx, tx, w, l)
		if err != nil {
			return "", err
		}
		decided := *run
		if decided.Decision = decision; decision != run.Decision || run.MissedSince.IsZero() { // repeating it changes nothing
			decided.MissedSince, _ = rules.Of(l, e.ID).MissedSince(run.Sent, run.Attempt)
		}
		if err := s.records.SaveDecision(tx, decided); err != nil {
			return "", err
		}
		// Later work may not have been graded while this run could still count. A decision can change a sealed task's run.
		_, err = tx.Exec("UPDATE works SET grade_at = ?3 WHERE inputs > 1 AND exercise = ?2 AND (typed > ?4 OR ?5 = 1) "+
			"AND learner IN "+sqldb.PersonEntries, l.ID, e.ID, s.db.Micros(), sqldb.MicrosOf(run.Sent), workshop.Bit(e.Pool != nil))
		return fmt.Sprintf("%s, %s. The run of %s is %s", l.Name, e.Title, workshop.FormatDate(run.Sent),
			workshop.DecisionTexts[decision]), err
	})
}
