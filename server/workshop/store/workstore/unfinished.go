package workstore

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/recording"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/scoring"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
)

// Grading adds a submission and simulates time to settle, so a saved run is only graded once its learner pauses.
const (
	gradeAfterStep    = time.Minute      // without input, if the browser reported another passed step
	GradeAfterLeaving = 2 * time.Minute  // without any request
	GradeAfterIdle    = 10 * time.Minute // without input
)

// RegradePerson follows a change to a person's deadlines.
func (s *Store) RegradePerson(tx *sql.Tx, id string) error {
	return s.records.Regrade(tx, "began < typed AND learner IN "+sqldb.PersonEntries, id)
}

// RegradeAcrossDeadlines schedules the runs that were in progress at any deadline of a workshop, and the sealed tasks
// that were graded at a deadline which may have moved.
func (s *Store) RegradeAcrossDeadlines(tx *sql.Tx, workshopID string) error {
	err := s.records.Regrade(tx, "joined > 0 AND learner IN "+sqldb.WorkshopEntries+` AND EXISTS (SELECT 1 FROM submissions AS s
		WHERE s.learner = works.learner AND s.exercise = works.exercise AND role IN ('earlier', 'flagged'))`, workshopID)
	if err != nil {
		return err
	}
	return s.records.Regrade(tx, "learner IN "+sqldb.WorkshopEntries+` AND EXISTS (
		WITH deadlines (at) AS MATERIALIZED (
			SELECT due FROM workshops WHERE id = ?1 UNION SELECT closes FROM workshops WHERE id = ?1
			UNION SELECT closed FROM workshops WHERE id = ?1
			UNION SELECT due FROM sections WHERE workshop = ?1 UNION SELECT closes FROM sections WHERE workshop = ?1
			UNION SELECT due FROM group_dates WHERE workshop = ?1 UNION SELECT closes FROM group_dates WHERE workshop = ?1
			UNION SELECT until FROM learners WHERE workshop = ?1
			UNION SELECT until FROM extensions WHERE learner IN `+sqldb.WorkshopEntries+`)
		SELECT 1 FROM deadlines WHERE at BETWEEN began AND typed)`, workshopID)
}

// SubmitUnfinished turns saved runs that are due for grading into submissions. It returns how many
// runs it handled; call it again until that is 0.
func (s *Store) SubmitUnfinished(ctx context.Context) (int, error) {
	due, err := s.WorksWhere(ctx, s.db.Read, "grade_at > 0 AND grade_at <= ? ORDER BY grade_at LIMIT 50", s.db.Micros())
	for _, work := range due {
		next, failure := s.submitSaved(ctx, work)
		if failure != nil { // one run must not block the others
			next, err = s.db.Now().Add(time.Minute), errors.Join(err, failure)
		}
		failure = s.db.TransactIfReady(ctx, sqldb.LockLearner(work.Learner), func(tx *sql.Tx) error {
			if err := records.Touch(tx, work.Learner); err != nil {
				return err
			}
			_, err := tx.Exec("UPDATE works SET grade_at = ?, graded_steps = passed WHERE id = ? AND grade_at = ? AND inputs = ?",
				sqldb.MicrosOf(next), work.ID, sqldb.MicrosOf(work.GradeAt), work.Inputs)
			return err
		})
		if failure != nil {
			return 0, failure
		}
	}
	return len(due), err
}

// submitSaved submits a saved run as it is now, and as it was before each deadline or costly help.
// If it is too early for that, it returns when to try again.
func (s *Store) submitSaved(ctx context.Context, work *workshop.Work) (retry time.Time, err error) {
	l, err := records.LoadPerson(ctx, s.db.Read, work.Learner)
	if err != nil {
		return retry, err
	}
	e, err := s.records.CorrectedEdition(ctx, l.Workshop, work.Exercise)
	if err != nil || e.Script {
		return retry, err
	}
	w, err := s.records.WorkshopByID(ctx, l.Workshop)
	if err != nil {
		return retry, err
	}
	rules, err := s.records.LoadPolicies(ctx, w, l)
	if err != nil {
		return retry, err
	}
	if err := s.checkFormat(ctx, work); err != nil {
		return retry, err
	}
	rec, received, err := LoadRecording(ctx, s.db.Read, work.ID)
	if err != nil {
		return retry, err
	}
	variant, attempt := e.AssignedRun(rec, l, rules.AttemptsOf(l))
	if variant == nil {
		return retry, nil
	}
	// Only the final state of an exam task counts, and its result is secret until then.
	if attempt = w.AttemptAt(s.db.Now(), time.Time{}, l, attempt); attempt.InProgress() {
		return scoring.Earliest(w.ClockOf(s.db.Now(), l, workshop.ExamAttempts{attempt}).Ends, s.db.Now().Add(GradeAfterLeaving)), nil
	}
	policy := rules.Of(l, e.ID)
	if e.Pool != nil {
		return retry, s.submitSealed(ctx, l, e, policy, attempt.ID)
	}
	// A correction can make an unfinished run pass, and an earlier pass fail.
	corrected := w.Corrections.MayPass(e.ID)
	// An incident may have reached its debrief, even if the browser has not submitted it.
	create := w.PartialCredit || e.Exam || corrected || e.DealsIncidents()
	earlierCounts := !e.Exam && len(policy.Decided) == 0 && !corrected && !e.DealsIncidents()
	// The first input only loads the exercise.
	for n := 2; n <= len(received); n++ {
		at := received[n-1]
		if n < len(received) && policy.SameTerms(scoring.Run{Received: at, Entry: work.Learner, Attempt: attempt.ID}, received[n]) {
			continue
		}
		run, err := workshop.NewRecordingUpload(work.Learner, workshop.TruncateRun(*rec, n), e, variant, attempt.ID)
		if err == nil && !slices.Contains(run.Help, workshop.SolutionHelp) {
			err = s.submitSnapshot(ctx, run, at, create, earlierCounts)
		}
		if err != nil {
			return retry, err
		}
	}
	return retry, nil
}

// checkFormat fails for a run that a newer server saved. Submitting it here would drop the unknown fields.
func (s *Store) checkFormat(ctx context.Context, work *workshop.Work) error {
	var begun string
	if err := s.db.Read.QueryRowContext(ctx, "SELECT begun FROM works WHERE id = ?", work.ID).Scan(&begun); err != nil {
		return sqldb.TranslateNoRows(err)
	}
	strict := json.NewDecoder(strings.NewReader(begun))
	strict.DisallowUnknownFields()
	if err := strict.Decode(&recording.Recording{}); err != nil {
		return fmt.Errorf("%w: %w", workshop.ErrUnsupported, err)
	}
	return nil
}

// submitSnapshot records that a run's inputs had all arrived by a time. If the browser has submitted
// the same inputs, that submission counts from this time. Otherwise, create adds one. earlierCounts
// says that no decision, debrief or exam clock can make an earlier run worth less than this one.
func (s *Store) submitSnapshot(
	ctx context.Context, run *workshop.Upload, received time.Time, create, earlierCounts bool,
) error {
	return s.db.TransactIfReady(ctx, sqldb.LockLearner(run.Learner), func(tx *sql.Tx) error {
		if err := records.Touch(tx, run.Learner); err != nil {
			return err
		}
		args := []any{run.Learner, run.Exercise, run.Trace, sqldb.MicrosOf(received)}
		_, err := tx.Exec("UPDATE submissions SET sent = ?4 WHERE learner = ?1 AND exercise = ?2 AND trace = ?3 AND sent > ?4",
			args...)
		if err != nil || !create {
			return err
		}
		// Nothing improves on an earlier submission with full points.
		var redundant int
		err = tx.QueryRow(`SELECT count(*) FROM submissions WHERE learner = ?1 AND exercise = ?2 AND attempt = ?5
			AND (trace = ?3 OR sent <= ?4 AND passed = 1 AND points = most AND ?6 = 1)`,
			append(args, run.Attempt, workshop.Bit(earlierCounts))...).Scan(&redundant)
		if err != nil || redundant > 0 {
			return err
		}
		run.Unfinished = true
		if _, err = s.InsertSubmission(tx, run, sqldb.MicrosOf(received)); errors.Is(err, workshop.ErrTries) {
			return nil
		}
		return err
	})
}

// GradeSavedRuns makes a workshop's saved runs due for grading, without waiting for their learners to pause.
func (s *Store) GradeSavedRuns(ctx context.Context, workshopID string) error {
	return s.db.TransactUsingReserve(ctx, sqldb.LockWorkshop(workshopID), func(tx *sql.Tx) error {
		return s.records.GradeNow(tx, sqldb.WorkshopEntries, workshopID)
	})
}
