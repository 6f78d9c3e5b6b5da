package store

import (
	"context"
	"database/sql"
	"encoding/json"
	"slices"
	"time"

	"quorumlab/lab/recording"
	"quorumlab/server/internal/scoring"
	"quorumlab/server/internal/workshop"
)

// ofTask matches the rows of the person ?1 for the exam task ?2 in the attempt ?3.
const ofTask = "learner IN " + personEntries + " AND exercise = ?2 AND attempt = ?3"

// TaskRuns returns what is stored for a sealed task in one of a person's attempts.
func (s *workstoreT) TaskRuns(ctx context.Context, l *workshop.Learner, task, attempt string) (workshop.TaskRuns, error) {
	return s.loadTaskRuns(ctx, s.db.read, l, task, attempt)
}

func (s *workstoreT) loadTaskRuns(
	ctx context.Context, db querier, l *workshop.Learner, task, attempt string,
) (t workshop.TaskRuns, err error) {
	works, err := s.works(ctx, db, ofTask+" ORDER BY began, id", l.ID, task, attempt)
	if err != nil {
		return t, err
	}
	for _, work := range works {
		run := &workshop.SavedRun{Work: work}
		if run.Recording, run.Received, err = loadRecording(ctx, db, work.ID); err != nil {
			return t, err
		}
		err = eachRow(ctx, db, func(scan scanFunc) error {
			run.Doubts = append(run.Doubts, 0)
			return scan(&run.Doubts[len(run.Doubts)-1])
		}, "SELECT doubted_from FROM inputs WHERE work = ? AND doubted_from > 0", work.ID)
		if err != nil {
			return t, err
		}
		t.Saved = append(t.Saved, run)
	}
	err = eachRow(ctx, db, func(scan scanFunc) error {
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
	}, "SELECT recording, decision FROM submissions WHERE "+ofTask+" AND decision > 0 ORDER BY sent, id", l.ID, task, attempt)
	return t, err
}

// AppendSealed is [Store.AppendInputs] for a sealed task. It also decides whether the inputs join the main run.
func (s *examstoreT) AppendSealed(
	ctx context.Context, by *workshop.Learner, task, device, attempt string, news *workshop.News,
) (have int, relation workshop.Relation, err error) {
	if err := news.Check(); err != nil {
		return 0, "", err
	}
	news.Take = true // the main run decides between devices
	added := 0
	err = s.changeOwnAttempts(ctx, by.ID,
		func(tx *sql.Tx, w *workshop.Workshop, l *workshop.Learner, attempts workshop.ExamAttempts) error {
			arrival := workshop.Arrival{Now: s.db.Now(), KnownBreaks: news.Breaks}
			if work, err := first(s.work.works(ctx, tx, "id = ?", news.Run)); err == nil {
				if attempt = work.Attempt; work.Device == device {
					arrival.Since = work.Seen
				}
			} else if workshop.IgnoreNone(err) != nil {
				return err
			}
			err := tx.QueryRow("SELECT coalesce(max(seen), 0) FROM works WHERE learner IN "+personEntries+
				" AND device = ?2 AND attempt = ?3", l.ID, device, attempt).Scan(timeColumn(&arrival.Contact))
			if err != nil {
				return err
			}
			before, err := s.work.loadTaskRuns(ctx, tx, l, task, attempt)
			if err != nil {
				return err
			}
			if have, err = s.work.appendInputs(ctx, tx, by.EntryID(), task, device, attempt, news, &added); err != nil {
				return err
			}
			if arrival.Recording, _, err = loadRecording(ctx, tx, news.Run); err != nil {
				return err
			}
			if err := workshop.CheckSealedInputs(arrival.Inputs); err != nil {
				return err
			} else if added > 0 && len(arrival.Inputs) > workshop.MaxSealedInputs {
				return workshop.ErrRunTooLong
			}
			i := slices.IndexFunc(attempts, func(a workshop.ExamAttempt) bool { return a.ID == attempt })
			if relation = workshop.IsHeld; i < 0 { // a restore has lost the attempt
				return nil
			}
			arrival.Attempt = w.AttemptAt(arrival.Now, time.Time{}, l, attempts[i])
			admission := before.Admit(arrival)
			if relation = admission.Relation; !arrival.Attempt.InProgress() {
				err = s.records.gradeNow(tx, personEntries, l.ID)
			}
			if err != nil {
				return err
			}
			return recordAdmission(tx, []any{l.ID, task, attempt}, news.Run, admission)
		})
	return have, relation, countInputs(added, err)
}

// recordAdmission stores what became of an upload of a run. task has the arguments of ofTask.
func recordAdmission(tx *sql.Tx, task []any, run string, a workshop.Admission) error {
	err := checkCount(tx, workshop.MaxTaskRuns, workshop.ErrTooManyRuns, "SELECT count(*) FROM works WHERE "+ofTask, task...)
	if err != nil || !a.Grows {
		return err
	}
	// Declined inputs leave the main run for good once it has continued without them.
	_, err = tx.Exec("UPDATE works SET joined = CASE WHEN id = ?4 THEN inputs ELSE ?5 END WHERE "+ofTask+
		" AND (id = ?4 OR joined > ?5)", append(task, run, a.Kept)...)
	if err == nil {
		_, err = tx.Exec("UPDATE submissions SET role = ?4 WHERE "+ofTask+" AND role = ?5 AND decision = ?6",
			append(task, string(workshop.SideRun), string(workshop.FlaggedRun), int(scoring.Declined))...)
	}
	if err == nil && a.Doubted {
		_, err = tx.Exec(`UPDATE inputs SET doubted_from = ?2
			WHERE work = ?1 AND place = (SELECT max(place) FROM inputs WHERE work = ?1)`, run, max(1, a.Kept))
	}
	return err
}

// SaveSealedRun stores a whole run of a sealed task like any other upload, unless the server has its inputs. It returns
// the ID of a saved run that has them.
func (s *examstoreT) SaveSealedRun(
	ctx context.Context, l *workshop.Learner, device, attempt string, rec recording.Recording,
) (string, error) {
	stored, err := s.work.TaskRuns(ctx, l, rec.Exercise.ID, attempt)
	if err != nil {
		return "", err
	} else if known := stored.Containing(rec.Inputs); known != nil {
		return known.ID, nil
	}
	news := &workshop.News{Run: workshop.NewID(), Ticks: rec.Ticks}
	for _, input := range rec.Inputs {
		text, err := json.Marshal(input)
		if err != nil {
			return "", err
		}
		news.Inputs = append(news.Inputs, text)
	}
	rec.Inputs = nil
	if news.Begun, err = json.Marshal(rec); err != nil {
		return "", err
	}
	_, _, err = s.AppendSealed(ctx, l, rec.Exercise.ID, device, attempt, news)
	return news.Run, err
}

// submitSealed makes the submissions of a sealed task in an attempt match [workshop.TaskRuns.ToGrade].
func (s *workstoreT) submitSealed(
	ctx context.Context, l *workshop.Learner, e *workshop.Edition, policy *scoring.Policy, attempt string,
) error {
	_, variant, _ := e.Drawn(attempt)
	return s.db.transactIfReady(ctx, lockLearner(l.ID), func(tx *sql.Tx) error {
		stored, err := s.loadTaskRuns(ctx, tx, l, e.ID, attempt)
		if err != nil {
			return err
		}
		task := []any{l.ID, e.ID, attempt}
		_, err = tx.Exec("UPDATE submissions SET role = ?4 WHERE "+ofTask, append(task, string(workshop.ReplacedRun))...)
		if err != nil {
			return err
		}
		for _, wanted := range stored.ToGrade(policy, attempt) {
			run, err := workshop.NewSealedUpload(wanted.Entry, wanted.Recording, e, variant, attempt)
			if err != nil {
				return err
			}
			var graded int
			err = tx.QueryRow("SELECT count(*) FROM submissions WHERE "+ofTask+" AND trace = ?4", append(task, run.Trace)...).
				Scan(&graded)
			if err == nil && graded == 0 {
				_, err = s.insertSubmission(tx, run, microsOf(wanted.Received))
			}
			if err == nil {
				_, err = tx.Exec("UPDATE submissions SET role = ?5 WHERE "+ofTask+" AND trace = ?4",
					append(task, run.Trace, string(wanted.Role))...)
			}
			if err != nil {
				return err
			}
		}
		return touch(tx, l.ID)
	})
}
