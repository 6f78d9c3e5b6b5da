package workstore

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/labstore"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
)

// RunFigures are what a verdict says of how long a run took.
func (s *Store) RunFigures(ctx context.Context, submission string) (seconds float64, commands int, err error) {
	text, of := "", struct {
		Seconds  float64
		Commands int
	}{}
	if err := s.db.Read.QueryRowContext(ctx, "SELECT verdict FROM submissions WHERE id = ?", submission).Scan(&text); err != nil {
		return 0, 0, sqldb.TranslateNoRows(err)
	}
	err = json.Unmarshal([]byte(text), &of)
	return of.Seconds, of.Commands, err
}

// SubmitUpload stores a run for grading, whatever the deadlines. Repeating it returns the same submission.
func (s *Store) SubmitUpload(ctx context.Context, run *workshop.Upload) (one *workshop.Submission, err error) {
	err = s.db.TransactIfReady(ctx, sqldb.LockLearner(run.Learner), func(tx *sql.Tx) error {
		now := s.db.Micros()
		if err := records.MarkSeen(tx, run.Learner, now); err != nil {
			return err
		}
		if err := s.recordHelp(tx, run.Learner, run.Exercise, now, run.Help...); err != nil {
			return err
		}
		if one, err = s.InsertSubmission(tx, run, now); err != nil {
			return err
		}
		// Its inputs may have arrived earlier; see submitSnapshot.
		_, err := tx.Exec(`UPDATE works SET grade_at = ?3 WHERE id = (SELECT id FROM works
			WHERE learner = ?1 AND exercise = ?2 AND inputs > 1 ORDER BY seen DESC LIMIT 1)`, run.Learner, run.Exercise, now)
		return err
	})
	return one, err
}

func (s *Store) InsertSubmission(tx *sql.Tx, run *workshop.Upload, sent int64) (*workshop.Submission, error) {
	one := &workshop.Submission{
		ID: workshop.NewID(), Learner: run.Learner, Exercise: run.Exercise, State: workshop.StateWaiting,
	}
	err := tx.QueryRow(`UPDATE submissions SET unfinished = unfinished * ? WHERE learner = ? AND exercise = ? AND sha256 = ?
		RETURNING id, state, passed, points, most, verdict`, workshop.Bit(run.Unfinished), run.Learner, run.Exercise, run.SHA256).
		Scan(&one.ID, &one.State, &one.Passed, &one.Points, &one.Most, &one.Verdict)
	if !errors.Is(err, sql.ErrNoRows) {
		return one, err
	}
	err = sqldb.CheckCount(tx, workshop.MaxTries-1, workshop.ErrTries,
		"SELECT count(*) FROM submissions WHERE learner = ? AND exercise = ? AND unfinished = ?",
		run.Learner, run.Exercise, workshop.Bit(run.Unfinished))
	if err != nil {
		return nil, err
	}
	if err := s.db.Charge(tx, run.Learner, len(run.Packed)+len(run.Pauses)+sqldb.RowBytes); err != nil {
		return nil, err
	}
	if err := labstore.UseLab(tx, run.Learner, run.Lab); err != nil {
		return nil, err
	}
	_, err = tx.Exec(`INSERT INTO submissions (id, learner, exercise, sent, sha256, recording, state, deeds, unfinished,
		attempt, trace, pauses, lab, ready_at, handicap, incident, passed, points, most, verdict)
		VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, 0, 0, 0, '')`,
		one.ID, run.Learner, run.Exercise, sent, run.SHA256, run.Packed, workshop.StateWaiting, run.Deeds, workshop.Bit(run.Unfinished),
		run.Attempt, run.Trace, run.Pauses, run.Lab, s.db.Micros(), run.Handicap.Microseconds(), int64(run.Incident))
	if err == nil {
		err = s.queue.Enqueue(tx, run.Learner)
	}
	if err == nil {
		err = records.QueueRegradesOf(tx, one.ID, run)
	}
	if err != nil {
		return nil, err
	}
	return one, records.Touch(tx, run.Learner)
}

// Recording gives the text of a run of somebody in a workshop.
func (s *Store) Recording(ctx context.Context, workshopID, id string) ([]byte, error) {
	var packed []byte
	err := s.db.Read.QueryRowContext(ctx, "SELECT recording FROM submissions WHERE id = ? AND learner IN (SELECT id FROM learners WHERE workshop = ?)", id, workshopID).Scan(&packed)
	if err != nil {
		return nil, sqldb.TranslateNoRows(err)
	}
	return workshop.Decompress(packed)
}

// Submissions returns a person's runs of an exercise, the newest first. Verdict is only set for rejected runs.
func (s *Store) Submissions(ctx context.Context, learner, exercise string) (all []*workshop.Submission, err error) {
	return s.records.SubmissionsWhere(ctx, s.db.Read, "learner IN "+sqldb.PersonEntries+" AND exercise = ?2 ORDER BY sent DESC, id",
		learner, exercise)
}

// Submission finds a run in a workshop.
func (s *Store) Submission(ctx context.Context, w *workshop.Workshop, id string) (*workshop.Submission, error) {
	return sqldb.First(s.records.SubmissionsWhere(ctx, s.db.Read, "id = ?2 AND learner IN "+sqldb.WorkshopEntries, w.ID, id))
}

// CorrectedResult is [Store.Result] for a scored run, whose regrade may replace its own result. A regrade has no transcript.
func (s *Store) CorrectedResult(ctx context.Context, run *workshop.Submission) (text []byte, err error) {
	if run.Correction == nil || run.Correction.Regrade == "" {
		return s.Result(ctx, run)
	}
	err = s.db.Read.QueryRowContext(ctx, "SELECT verdict FROM regrades WHERE submission = ? AND correction = ?",
		run.ID, run.Correction.Regrade).Scan(&text)
	return text, sqldb.TranslateNoRows(err)
}

// Result returns what grading stored for a run, as JSON if it was judged.
func (s *Store) Result(ctx context.Context, run *workshop.Submission) (text []byte, err error) {
	err = s.db.Read.QueryRowContext(ctx, "SELECT verdict FROM submissions WHERE id = ?", run.ID).Scan(&text)
	return text, sqldb.TranslateNoRows(err)
}
