package crowd

import (
	"context"
	"encoding/json"

	"quorumlab/lab/recording"
)

// traceResults makes PostgreSQL record every committed result. Logs would miss those of a killed grader.
const traceResults = `
CREATE SCHEMA audit;
CREATE TABLE audit.results (submission text);
CREATE FUNCTION audit.trace() RETURNS trigger LANGUAGE plpgsql AS
	'BEGIN INSERT INTO audit.results VALUES (NEW.id); RETURN NULL; END';
CREATE TRIGGER trace AFTER UPDATE OF state ON submissions
	FOR EACH ROW WHEN (NEW.state <> 'waiting') EXECUTE FUNCTION audit.trace();`

// Audit counts violations of a fleet's guarantees. The zero value means that there are none.
type Audit struct {
	Lost        int `json:"lost"`       // acknowledged inputs and runs that are missing or stored twice
	Duplicated  int `json:"duplicated"` // additional entries with a learner's name
	NotPassed   int `json:"not_passed"` // submissions without a result, and finished runs that failed
	GradedTwice int `json:"graded_twice"`
}

// AwaitResults returns when the queue is empty.
func (f *Fleet) AwaitResults(ctx context.Context) error {
	return Await(ctx, func() (empty bool, err error) {
		err = f.DB.QueryRowContext(ctx, "SELECT count(*) = 0 FROM submissions WHERE state = 'waiting'").Scan(&empty)
		return empty, err
	})
}

// Audit compares the database with what was acknowledged to learners, who must have submitted only passing runs.
func (f *Fleet) Audit(ctx context.Context, rooms map[*Room][]*Learner) (a Audit, err error) {
	stored, err := f.storedInputs(ctx)
	if err != nil {
		return a, err
	}
	for room, people := range rooms {
		var submitters []*Learner // without their inputs, of which Room.Lost checks only the latest run
		for _, l := range people {
			submitters = append(submitters, &Learner{Name: l.Name, handed: l.handed})
			for _, t := range l.typed {
				a.Lost += t.missingFrom(stored[t.id])
			}
		}
		runs, err := room.Lost(ctx, submitters)
		if err != nil {
			return a, err
		}
		a.Lost += runs
	}
	err = f.DB.QueryRowContext(ctx, `SELECT
		(SELECT count(*) - count(DISTINCT (workshop, name)) FROM learners),
		(SELECT count(*) FROM submissions WHERE state <> 'judged' OR passed = 0 AND unfinished = 0
			OR id NOT IN (SELECT submission FROM audit.results)),
		(SELECT count(*) - count(DISTINCT submission) FROM audit.results)`).Scan(&a.Duplicated, &a.NotPassed, &a.GradedTwice)
	return a, err
}

// storedInputs returns the inputs of every saved run, by its ID.
func (f *Fleet) storedInputs(ctx context.Context) (map[string][]recording.Input, error) {
	rows, err := f.DB.QueryContext(ctx, "SELECT work, texts FROM inputs ORDER BY work, place")
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	stored := map[string][]recording.Input{}
	for rows.Next() {
		var run, encoded string
		var batch []recording.Input
		if err := rows.Scan(&run, &encoded); err != nil {
			return nil, err
		}
		if err := json.Unmarshal([]byte(encoded), &batch); err != nil {
			return nil, err
		}
		stored[run] = append(stored[run], batch...)
	}
	return stored, rows.Err()
}
