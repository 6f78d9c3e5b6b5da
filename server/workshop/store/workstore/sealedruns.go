package workstore

import (
	"context"
	"database/sql"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/scoring"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
)

// OfTask matches the rows of the person ?1 for the exam task ?2 in the attempt ?3.
const OfTask = "learner IN " + sqldb.PersonEntries + " AND exercise = ?2 AND attempt = ?3"

// TaskRuns returns what is stored for a sealed task in one of a person's attempts.
func (s *Store) TaskRuns(ctx context.Context, l *workshop.Learner, task, attempt string) (workshop.TaskRuns, error) {
	return s.LoadTaskRuns(ctx, s.db.Read, l, task, attempt)
}

func (s *Store) LoadTaskRuns(
	ctx context.Context, db sqldb.Querier, l *workshop.Learner, task, attempt string,
) (t workshop.TaskRuns, err error) {
	works, err := s.WorksWhere(ctx, db, OfTask+" ORDER BY began, id", l.ID, task, attempt)
	if err != nil {
		return t, err
	}
	for _, work := range works {
		run := &workshop.SavedRun{Work: work}
		if run.Recording, run.Received, err = LoadRecording(ctx, db, work.ID); err != nil {
			return t, err
		}
		err = sqldb.EachRow(ctx, db, func(scan sqldb.ScanFunc) error {
			run.Doubts = append(run.Doubts, 0)
			return scan(&run.Doubts[len(run.Doubts)-1])
		}, "SELECT doubted_from FROM inputs WHERE work = ? AND doubted_from > 0", work.ID)
		if err != nil {
			return t, err
		}
		t.Saved = append(t.Saved, run)
	}
	err = sqldb.EachRow(ctx, db, func(scan sqldb.ScanFunc) error {
		var text []byte
		var decision scoring.Decision
		err := scan(&text, &decision)
		if err == nil {
			text, err = workshop.Decompress(text)
		}
		if err != nil {
			return err
		}
		decided, err := workshop.NewDecidedRun(text, decision)
		t.Decided = append(t.Decided, decided)
		return err
	}, "SELECT recording, decision FROM submissions WHERE "+OfTask+" AND decision > 0 ORDER BY sent, id", l.ID, task, attempt)
	return t, err
}

// submitSealed makes the submissions of a sealed task in an attempt match [workshop.TaskRuns.ToGrade].
func (s *Store) submitSealed(
	ctx context.Context, l *workshop.Learner, e *workshop.Edition, policy *scoring.Policy, attempt string,
) error {
	_, variant, _ := e.Drawn(attempt)
	return s.db.TransactIfReady(ctx, sqldb.LockLearner(l.ID), func(tx *sql.Tx) error {
		stored, err := s.LoadTaskRuns(ctx, tx, l, e.ID, attempt)
		if err != nil {
			return err
		}
		task := []any{l.ID, e.ID, attempt}
		const replaceable = " AND role <> '" + string(workshop.DueRun) + "'"
		_, err = tx.Exec("UPDATE submissions SET role = ?4 WHERE "+OfTask+replaceable, append(task, string(workshop.ReplacedRun))...)
		if err != nil {
			return err
		}
		justEnded := false // otherwise staff have changed a date or a decision since
		for i, wanted := range stored.ToGrade(policy, attempt) {
			run, err := workshop.NewSealedUpload(wanted.Entry, wanted.Recording, e, variant, attempt)
			if err != nil {
				return err
			}
			var graded int
			err = tx.QueryRow("SELECT count(*) FROM submissions WHERE "+OfTask+" AND trace = ?4", append(task, run.Trace)...).
				Scan(&graded)
			if i == 0 {
				justEnded = graded == 0
			}
			if justEnded && wanted.Role == workshop.EarlierRun {
				wanted.Role = workshop.DueRun
			}
			if err == nil && graded == 0 {
				_, err = s.InsertSubmission(tx, run, sqldb.MicrosOf(wanted.Received))
			}
			if err == nil {
				_, err = tx.Exec("UPDATE submissions SET role = ?5 WHERE "+OfTask+" AND trace = ?4"+replaceable,
					append(task, run.Trace, string(wanted.Role))...)
			}
			if err != nil {
				return err
			}
		}
		return records.Touch(tx, l.ID)
	})
}
