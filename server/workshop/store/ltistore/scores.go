package ltistore

import (
	"cmp"
	"context"
	"database/sql"
	"math"
	"slices"
	"strings"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/sqldb"
)

// OutgoingScore is a row of the outbox: the latest grade of one member for one column. Only the server that has leased
// the course changes the grade in it.
type OutgoingScore struct {
	workshop.UnitScore
	Column, Subject, Learner string
	State                    workshop.Delivery
	Attempted, RetryAt       time.Time
	Failures                 int // how often the LMS has not accepted this grade
	Problem                  string
}

func loadScores(ctx context.Context, db sqldb.Querier, where string, args ...any) ([]*OutgoingScore, error) {
	all, err := sqldb.SelectAll(ctx, db, func(o *OutgoingScore) []any {
		return []any{
			&o.Column, &o.Subject, &o.Learner, &o.Points, &o.Maximum, sqldb.TimeColumn(&o.Submitted), &o.State,
			sqldb.TimeColumn(&o.Attempted), sqldb.TimeColumn(&o.RetryAt), &o.Failures, &o.Problem,
		}
	}, `SELECT column_id, subject, learner, hundredths, maximum, submitted, state, attempted, retry_at, failures, problem
		FROM lti_scores WHERE `+where, args...)
	for _, o := range all {
		o.Points /= 100
	}
	return all, err
}

// Scores returns a course's whole outbox.
func (s *Store) Scores(ctx context.Context, c *Course) ([]*OutgoingScore, error) {
	return loadScores(ctx, s.db.Read, "course = ?", c.ID)
}

// DueScores returns the scores to send now. One that keeps failing comes last, so that it cannot block the others.
func (s *Store) DueScores(ctx context.Context, c *Course) ([]*OutgoingScore, error) {
	return loadScores(ctx, s.db.Read, "course = ? AND state = 'waiting' AND retry_at <= ? ORDER BY attempted", c.ID, s.db.Micros())
}

// CountScoreProblems counts a workshop's scores that the LMS has rejected, or that wait for an outage to end.
func (s *Store) CountScoreProblems(ctx context.Context, workshopID string) (n int, err error) {
	err = s.db.Read.QueryRowContext(ctx, `SELECT count(*) FROM lti_courses AS c JOIN lti_scores AS s ON s.course = c.id
		WHERE workshop = ? AND disconnected = 0 AND state IN ('waiting', 'failed') AND (s.problem <> '' OR c.problem <> '')`, workshopID).Scan(&n)
	return n, err
}

type staleMember struct {
	subject, learner string
	stale            int
}

// RefreshScores brings the outbox up to date with the gradebook of w, which must be newly loaded. Every change by staff
// raises the workshop's revision, and every change to a learner's work marks them as stale, so no feature has to know
// about the LMS.
func (s *Store) RefreshScores(ctx context.Context, c *Course, w *workshop.Workshop) error {
	everyone := c.Revision != w.Revision || c.resend > 0
	members, err := sqldb.SelectAll(ctx, s.db.Read, func(m *staleMember) []any { return []any{&m.subject, &m.learner, &m.stale} },
		"SELECT subject, learner, stale FROM lti_members WHERE course = ? AND learner <> '' AND (stale > 0 OR ? = 1)",
		c.ID, workshop.Bit(everyone))
	if err != nil || len(members) == 0 && !everyone {
		return err
	}
	changes, err := s.changedScores(ctx, c, w, members)
	if err != nil {
		return err
	}
	return s.changeCourse(ctx, c, func(tx *sql.Tx) error {
		for _, o := range changes {
			// Selecting from the members stores nothing about a person who was erased in the meantime.
			_, err := tx.Exec(`INSERT INTO lti_scores (column_id, subject, course, learner, hundredths, maximum, submitted, state,
				attempted, failures, retry_at, problem) SELECT ?1, subject, course, learner, ?5, ?6, ?7, ?8, 0, 0, 0, ''
				FROM lti_members WHERE subject = ?2 AND course = ?3 AND learner = ?4
				ON CONFLICT (column_id, subject) DO UPDATE SET learner = ?4, hundredths = ?5, maximum = ?6, submitted = ?7,
				state = ?8, failures = 0, retry_at = 0, problem = ''`,
				o.Column, o.Subject, c.ID, o.Learner, int64(math.Round(100*o.Points)), o.Maximum, sqldb.MicrosOf(o.Submitted), o.State)
			if err != nil {
				return err
			}
		}
		for _, m := range slices.DeleteFunc(slices.Clone(members), func(m *staleMember) bool { return m.stale == 0 }) {
			_, err := tx.Exec("UPDATE lti_members SET stale = stale - ?1 WHERE course = ?2 AND subject = ?3 AND stale >= ?1",
				m.stale, c.ID, m.subject)
			if err != nil {
				return err
			}
		}
		_, err := tx.Exec("UPDATE lti_courses SET revision = ?, resend = resend - ? WHERE id = ?", w.Revision, c.resend, c.ID)
		return err
	})
}

// changedScores returns the rows of some members that differ from the gradebook.
func (s *Store) changedScores(
	ctx context.Context, c *Course, w *workshop.Workshop, members []*staleMember,
) (changes []OutgoingScore, err error) {
	columns, err := s.GradeColumns(ctx, c)
	if err != nil || len(columns) == 0 {
		return nil, err
	}
	wanted := map[string]bool{}
	for _, m := range members {
		wanted[m.learner] = true
	}
	book, err := s.grades.GradebookOf(ctx, w, func(l *workshop.Learner) bool {
		return slices.ContainsFunc(l.EntryIDs(), func(id string) bool { return wanted[id] })
	})
	if err != nil {
		return nil, err
	}
	rows := map[string]*workshop.Row{}
	for _, row := range book.Rows {
		for _, entry := range row.EntryIDs() {
			rows[entry] = row
		}
	}
	stored := map[[2]string]OutgoingScore{}
	where, args := "course = ?", []any{c.ID}
	if len(members) <= sqldb.MaxListedEntries {
		where += " AND subject IN (NULL" + strings.Repeat(", ?", len(members)) + ")"
		for _, m := range members {
			args = append(args, m.subject)
		}
	}
	scores, err := loadScores(ctx, s.db.Read, where, args...)
	for _, o := range scores {
		stored[[2]string{o.Column, o.Subject}] = *o
	}
	for _, column := range columns {
		open := column.Receives() && book.HasColumn(column.Item) && !w.UnitWithheld(column.Item)
		for _, m := range members {
			o := stored[[2]string{column.ID, m.subject}]
			o.Column, o.Subject, o.Learner = column.ID, m.subject, m.learner
			if row := rows[m.learner]; open && row != nil && !row.Test {
				score := book.ScoreOf(row, column.Item)
				if !score.Equal(o.UnitScore) || o.State == workshop.DeliveryHeld || c.resend > 0 {
					o.UnitScore, o.State = score, workshop.DeliveryWaiting
					changes = append(changes, o)
				}
			} else if o.State == workshop.DeliveryWaiting || o.State == workshop.DeliveryFailed {
				o.State = workshop.DeliveryHeld
				changes = append(changes, o)
			}
		}
	}
	return changes, err
}

// BeginSending records the timestamp of an attempt before it is made, so that the next one is later even after a crash.
// It returns [workshop.ErrNone] if the score must not be sent any more: it is gone, the lease has ended, or staff have
// changed the workshop since w was loaded, which may have withheld it.
func (s *Store) BeginSending(ctx context.Context, c *Course, w *workshop.Workshop, o *OutgoingScore, at time.Time) error {
	rows, err := s.db.Exec(ctx, `UPDATE lti_scores SET attempted = ? WHERE column_id = ? AND subject = ? AND state = 'waiting'
		AND EXISTS (SELECT 1 FROM lti_courses AS c JOIN workshops AS w ON w.id = c.workshop
			WHERE c.id = course AND leased_until = ? AND w.revision = ?)`, sqldb.MicrosOf(at), o.Column, o.Subject, c.lease,
		w.Revision)
	if o.Attempted = at; rows == 0 {
		return cmp.Or(err, workshop.ErrNone)
	}
	return err
}

// RecordDelivery stores the State, Failures, RetryAt and Problem of a waiting score.
func (s *Store) RecordDelivery(ctx context.Context, o *OutgoingScore) error {
	_, err := s.db.Exec(ctx, `UPDATE lti_scores SET state = ?, failures = ?, retry_at = ?, problem = ?
		WHERE column_id = ? AND subject = ? AND state = 'waiting' AND attempted = ?`,
		o.State, o.Failures, sqldb.MicrosOf(o.RetryAt), sqldb.StorableText(o.Problem), o.Column, o.Subject, sqldb.MicrosOf(o.Attempted))
	return err
}

// retryScores is followed by further conditions. Its first argument is a course.
const retryScores = "UPDATE lti_scores SET state = 'waiting', failures = 0, retry_at = 0 WHERE course = ?1"

// RetryCourse syncs a course now, and sends the scores that have not arrived. With all, it sends every learner's score
// or the lack of one, because after a restore the outbox does not know what the LMS has.
func (s *Store) RetryCourse(ctx context.Context, c *Course, all bool) error {
	return s.changeCourse(ctx, c, func(tx *sql.Tx) error {
		if _, err := tx.Exec(retryScores+" AND state IN ('waiting', 'failed')", c.ID); err != nil {
			return err
		}
		_, err := tx.Exec("UPDATE lti_courses SET sync_at = ?, retry_at = 0, failures = 0, resend = resend + ? WHERE id = ?",
			s.db.Micros(), workshop.Bit(all), c.ID)
		return err
	})
}
