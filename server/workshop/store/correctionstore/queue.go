package correctionstore

import (
	"context"
	"database/sql"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
)

// Lease is how long a claimed regrade belongs to its grader, unless that extends it. After a crash, it is the delay until
// any grader continues.
const Lease = 30 * time.Second

// Claim is a regrade that one grader is working on.
type Claim struct {
	Run                       workshop.Submission // with ID, Learner, Exercise, Attempt, Sent and its own points
	Workshop, Correction, Lab string
	Attempts                  int // including this one, without those that were interrupted
}

// isNeeded matches the submissions, named s, whose result can count.
const isNeeded = "s.state = 'judged' AND s.role <> 'replaced'"

// Claim leases the next regrade, or returns [workshop.ErrNone]. Those of applied corrections come first, because learners
// wait for them.
func (s *Store) Claim(ctx context.Context) (*Claim, error) {
	for {
		now := s.db.Micros()
		c, err := sqldb.First(sqldb.SelectAll(ctx, s.db.Read, func(c *Claim) []any {
			return []any{
				&c.Run.ID, &c.Run.Learner, &c.Run.Exercise, &c.Run.Attempt, sqldb.TimeColumn(&c.Run.Sent), &c.Lab,
				&c.Run.Passed, &c.Run.Points, &c.Run.Most, &c.Workshop, &c.Correction, &c.Attempts,
			}
		}, `SELECT s.id, s.learner, s.exercise, s.attempt, s.sent, s.lab, s.passed, s.points, s.most,
			c.workshop, c.id, r.attempts + 1
			FROM regrades AS r CROSS JOIN submissions AS s CROSS JOIN corrections AS c
			WHERE r.state = 'waiting' AND r.ready_at <= ? AND s.id = r.submission AND c.id = r.correction AND `+isNeeded+`
			ORDER BY c.applied = 0, c.made, s.sent, s.id LIMIT 1`, now))
		if err != nil {
			return nil, err
		}
		claimed, err := s.db.Exec(ctx, `UPDATE regrades SET ready_at = ?, attempts = ?
			WHERE submission = ? AND correction = ? AND state = 'waiting' AND ready_at <= ?`,
			now+Lease.Microseconds(), c.Attempts, c.Run.ID, c.Correction, now)
		if claimed > 0 || err != nil {
			return c, err
		}
	}
}

// Postpone keeps other graders from a claimed regrade for a time, and stores its number of attempts.
func (s *Store) Postpone(ctx context.Context, c *Claim, wait time.Duration) error {
	_, err := s.db.Exec(ctx, `UPDATE regrades SET ready_at = ?, attempts = ?
		WHERE submission = ? AND correction = ? AND state = 'waiting'`,
		s.db.Micros()+wait.Microseconds(), c.Attempts, c.Run.ID, c.Correction)
	return err
}

// Complete stores the result of a regrade, unless it already has one or is no longer wanted.
func (s *Store) Complete(ctx context.Context, c *Claim, r workshop.Regrade) error {
	return s.db.Transact(ctx, sqldb.LockLearner(c.Run.Learner), func(tx *sql.Tx) error {
		_, err := tx.Exec(`UPDATE regrades SET state = ?, passed = ?, points = ?, most = ?, verdict = ?, why = ?
			WHERE submission = ? AND correction = ? AND state = 'waiting'`,
			string(r.State), workshop.Bit(r.Passed), r.Points, r.Most, sqldb.StorableText(r.Verdict), sqldb.StorableText(r.Why),
			c.Run.ID, c.Correction)
		if err != nil {
			return err
		}
		return records.Touch(tx, c.Run.Learner)
	})
}

// Progress counts the runs that a correction has to grade.
type Progress struct {
	Done, Total int
	// Blocking counts the remaining ones that had arrived when the correction was proposed. A class that is still working
	// always has newer ones, so only these delay its confirmation.
	Blocking int
}

// Progress returns how far a correction is.
func (s *Store) Progress(ctx context.Context, w *workshop.Workshop, c *workshop.Correction) (*Progress, error) {
	return loadProgress(ctx, s.db.Read, w.ID, c)
}

func loadProgress(ctx context.Context, db sqldb.Querier, workshopID string, c *workshop.Correction) (*Progress, error) {
	// A run that cannot be graded for now must not block the class. It is regraded once it has a result.
	progress, err := sqldb.First(sqldb.SelectAll(ctx, db, func(p *Progress) []any { return []any{&p.Done, &p.Total, &p.Blocking} },
		`SELECT count(*) FILTER (WHERE r.state <> 'waiting'), count(*), count(*) FILTER (WHERE r.state = 'waiting' AND s.sent <= ?2)
		FROM regrades AS r JOIN submissions AS s ON s.id = r.submission
		WHERE r.correction = ?1 AND (`+isNeeded+" OR s.state = 'waiting' AND s.postponed = 0 AND s.role <> 'replaced')",
		c.ID, sqldb.MicrosOf(c.Made)))
	if err != nil || !c.MayPass() {
		return progress, err
	}
	// The preview also needs the saved runs that the proposal has scheduled for grading.
	unverified, err := sqldb.First(sqldb.SelectAll(ctx, db, func(n *int) []any { return []any{n} },
		`SELECT (SELECT count(*) FROM works WHERE grade_at BETWEEN 1 AND ?3 AND exercise = ?2 AND learner IN `+sqldb.WorkshopEntries+`)
		+ (SELECT count(*) FROM submissions WHERE state = 'waiting' AND postponed = 0 AND sent <= ?3 AND exercise = ?2
			AND learner IN `+sqldb.WorkshopEntries+` AND NOT EXISTS (SELECT 1 FROM regrades WHERE submission = id AND correction = ?4))`,
		workshopID, c.Items[0], sqldb.MicrosOf(c.Made), c.ID))
	if err != nil {
		return nil, err
	}
	progress.Total += *unverified
	progress.Blocking += *unverified
	return progress, nil
}
