package correctionstore

import (
	"context"
	"database/sql"
	"encoding/json"
	"fmt"

	"quorumlab/grader"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
)

// ListedRun is a regrade that needed review, whether or not staff have decided on it.
type ListedRun struct {
	workshop.Regrade
	Run          workshop.Submission // with Exercise, Sent and its own points
	Person, Name string
}

// listedRuns selects the regrades, named r, of people who are in the gradebook.
const listedRuns = `FROM regrades AS r JOIN submissions AS s ON s.id = r.submission JOIN learners AS entry ON entry.id = s.learner
	JOIN learners AS person ON person.id = coalesce(nullif(entry.merged, ''), entry.id)
	WHERE person.deleted = 0 AND person.trial = 0 AND ` + isNeeded

// Listed returns the runs that a correction has listed for review, by name.
func (s *Store) Listed(ctx context.Context, c *workshop.Correction) ([]*ListedRun, error) {
	return sqldb.SelectAll(ctx, s.db.Read, func(r *ListedRun) []any {
		return []any{
			&r.Submission, &r.State, &r.Points, &r.Most, &r.Why, &r.Run.Exercise, sqldb.TimeColumn(&r.Run.Sent), &r.Run.Points,
			&r.Run.Most, &r.Person, &r.Name,
		}
	}, "SELECT s.id, r.state, r.points, r.most, r.why, s.exercise, s.sent, s.points, s.most, person.id, person.name "+listedRuns+
		" AND r.correction = ? AND r.state IN ('review', 'accepted', 'kept') ORDER BY person.name, s.sent, s.id", c.ID)
}

// CountSteps adds the new result of each run to stats, which then count runs instead of people. It omits the runs that
// need review, because their replays are not what their learners did.
func (s *Store) CountSteps(ctx context.Context, c *workshop.Correction, stats *workshop.TaskStats) error {
	return s.db.Each(ctx, func(scan sqldb.ScanFunc) error {
		var text []byte
		if err := scan(&text); err != nil {
			return err
		}
		if len(text) == 0 {
			stats.AddFullPoints()
			return nil
		}
		var verdict grader.Verdict
		err := json.Unmarshal(text, &verdict)
		stats.Add(verdict.Passed, verdict.Steps)
		return err
	}, "SELECT r.verdict "+listedRuns+` AND r.correction = ?
		AND (r.state = 'regraded' OR r.state = 'same' AND s.passed = 1 AND s.points = s.most)`, c.ID)
}

// CountUndecided counts the runs that wait for review, by the ID of each correction that is in effect.
func (s *Store) CountUndecided(ctx context.Context, w *workshop.Workshop) (map[string]int, error) {
	counts := map[string]int{}
	if len(w.Corrections) == 0 {
		return counts, nil
	}
	return counts, s.db.Each(ctx, func(scan sqldb.ScanFunc) error {
		id, n := "", 0
		err := scan(&id, &n)
		if !w.Corrections.IsSuperseded(id) {
			counts[id] = n
		}
		return err
	}, "SELECT r.correction, count(*) "+listedRuns+` AND r.state = 'review' AND r.correction IN
		(SELECT id FROM corrections WHERE workshop = ? AND applied > 0 AND undone = 0) GROUP BY r.correction`, w.ID)
}

// transitions has the condition for each state that staff can give a listed run, and its text in the history.
var transitions = map[workshop.RegradeState]struct{ from, what string }{
	workshop.RegradeAccepted: {"state = 'review' AND most > 0", "gets its regraded result"},
	workshop.RegradeKept:     {"state = 'review'", "keeps its earlier result"},
	workshop.RegradeReview:   {"state IN ('accepted', 'kept')", "is waiting for the review of its regrade again"},
	workshop.RegradeWaiting:  {"state = 'review' AND most = 0", "is regraded again"},
}

// Decide settles a listed run, takes that back, or retries a regrade that had no result.
func (s *Store) Decide(
	ctx context.Context, w *workshop.Workshop, correction string, run *workshop.Submission, state workshop.RegradeState,
) error {
	transition, known := transitions[state]
	if !known {
		return workshop.Invalid("choose what to do with the run")
	}
	e, err := s.records.Edition(ctx, w.ID, run.Exercise)
	if err != nil {
		return err
	}
	return s.records.ChangePerson(ctx, w, run.Learner, func(tx *sql.Tx, l *workshop.Learner) (string, error) {
		if err := sqldb.CheckCount(tx, 0, workshop.Invalid("the correction is not in effect"),
			"SELECT count(*) FROM corrections WHERE id = ? AND (applied = 0 OR undone > 0)", correction); err != nil {
			return "", err
		}
		result, err := tx.Exec("UPDATE regrades SET state = ?, ready_at = 0, attempts = 0 WHERE submission = ? AND correction = ? AND "+
			transition.from, string(state), run.ID, correction)
		if err != nil {
			return "", err
		}
		if n, err := result.RowsAffected(); err != nil {
			return "", err
		} else if n == 0 {
			return "", workshop.Invalid("the run has changed since this page was loaded. Check the list again")
		}
		what := fmt.Sprintf("%s, %s. The run of %s %s", l.Name, e.Title, workshop.FormatDate(run.Sent), transition.what)
		return what, records.Touch(tx, run.Learner)
	})
}
