package class

import (
	"cmp"
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"quorumlab/lab/recording"
	"quorumlab/server/internal/scoring"
)

// maxTries is how many runs of one exercise somebody may hand in.
const maxTries = 500

// The states of what was handed in.
const (
	waiting = "waiting" // to be replayed
	judged  = "judged"
	refused = "refused" // it is no run of this exercise; the verdict says why
	failed  = "failed"  // grading gave up; staff can retry it
)

// Submission is a run that somebody handed in.
type Submission struct {
	ID, Learner, Exercise, State string
	Passed                       bool
	Points, Most                 int
	Verdict                      string
	Sent                         time.Time

	Unfinished bool // the server made it from saved inputs
	Decision   scoring.Decision
	Score      scoring.Score // only set where the workshop's settings have been applied
	attempt    string        // the exam attempt, if any
}

const submissionColumns = `id, exercise, sent, state, passed, points, most, unfinished, decision, attempt,
	CASE WHEN state = 'refused' THEN verdict ELSE '' END`

func submissionFields(s *Submission) []any {
	return []any{
		&s.ID, &s.Exercise, timeColumn{&s.Sent}, &s.State, &s.Passed, &s.Points, &s.Most, &s.Unfinished, &s.Decision,
		&s.attempt, &s.Verdict,
	}
}

// ErrTries says that there were too many.
var ErrTries = fmt.Errorf("you can submit at most %d runs of an exercise", maxTries)

// runUpload is a recording or a script that is ready to be stored.
type runUpload struct {
	learner, exercise, attempt string
	packed                     []byte
	sha256, lab, trace         string
	deeds, pauses              string // for finding identical runs
	help                       []string
	unfinished                 bool
	handicap                   time.Duration
}

func packUpload(learner, exercise string, text []byte) (*runUpload, error) {
	packed, err := squeeze(text)
	sum := hashOf(string(text))
	return &runUpload{
		learner: learner, exercise: exercise, packed: packed, sha256: sum, trace: sum, lab: labOf(text),
		handicap: scriptHandicap,
	}, err
}

func newUpload(learner string, rec *recording.Recording, e *Edition, own *Variant, attempt string) (*runUpload, error) {
	text, err := json.Marshal(rec)
	if err != nil {
		return nil, err
	}
	run, err := packUpload(learner, e.ID, text)
	if err != nil {
		return nil, err
	}
	pauses, err := json.Marshal(rests(rec))
	if err != nil {
		return nil, err
	}
	run.attempt, run.help, run.deeds, run.pauses = attempt, helpIn(rec.Inputs), deeds(rec, e, own), string(pauses)
	run.handicap = handicapOf(rec)
	run.trace, err = traceOf(*rec)
	return run, err
}

// defaultLab names the lab for a script, so that every grader gives it the same result, whatever its release.
func (run *runUpload) defaultLab(lab string) { run.lab = cmp.Or(run.lab, lab) }

// traceOf is equal for runs that differ only in how long they continue after the last input.
func traceOf(rec recording.Recording) (string, error) {
	rec.Ticks = 0
	text, err := json.Marshal(rec)
	return hashOf(string(text)), err
}

// Submit stores a run for grading. Submitting the same run again returns the same submission.
func (s *Store) Submit(ctx context.Context, learner, exercise string, text []byte, deeds string) (*Submission, error) {
	run, err := packUpload(learner, exercise, text)
	if err != nil {
		return nil, err
	}
	run.deeds = deeds
	return s.submit(ctx, run)
}

func (s *Store) submit(ctx context.Context, run *runUpload) (one *Submission, err error) {
	err = s.upload(ctx, lockLearner(run.learner), func(tx *sql.Tx) error {
		now := s.micros()
		if err := markSeen(tx, run.learner, now); err != nil {
			return err
		}
		if err := s.recordHelp(tx, run.learner, run.exercise, now, run.help...); err != nil {
			return err
		}
		if one, err = s.insertSubmission(tx, run, now); err != nil {
			return err
		}
		// Its inputs may have arrived earlier; see submitSnapshot.
		_, err := tx.Exec(`UPDATE works SET grade_at = ?3 WHERE id = (SELECT id FROM works
			WHERE learner = ?1 AND exercise = ?2 AND inputs > 1 ORDER BY seen DESC LIMIT 1)`, run.learner, run.exercise, now)
		return err
	})
	return one, err
}

func (s *Store) insertSubmission(tx *sql.Tx, run *runUpload, sent int64) (*Submission, error) {
	one := &Submission{ID: newID(), Learner: run.learner, Exercise: run.exercise, State: waiting}
	err := tx.QueryRow(`UPDATE submissions SET unfinished = unfinished * ? WHERE learner = ? AND exercise = ? AND sha256 = ?
		RETURNING id, state, passed, points, most, verdict`, bit(run.unfinished), run.learner, run.exercise, run.sha256).
		Scan(&one.ID, &one.State, &one.Passed, &one.Points, &one.Most, &one.Verdict)
	if !errors.Is(err, sql.ErrNoRows) {
		return one, err
	}
	err = checkCount(tx, maxTries-1, ErrTries,
		"SELECT count(*) FROM submissions WHERE learner = ? AND exercise = ? AND unfinished = ?",
		run.learner, run.exercise, bit(run.unfinished))
	if err != nil {
		return nil, err
	}
	if err := s.charge(tx, run.learner, len(run.packed)+len(run.pauses)+rowBytes); err != nil {
		return nil, err
	}
	if err := useLab(tx, run.learner, run.lab); err != nil {
		return nil, err
	}
	_, err = tx.Exec(`INSERT INTO submissions (id, learner, exercise, sent, sha256, recording, state, deeds, unfinished,
		attempt, trace, pauses, lab, ready_at, handicap, passed, points, most, verdict)
		VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, 0, 0, 0, '')`,
		one.ID, run.learner, run.exercise, sent, run.sha256, run.packed, waiting, run.deeds, bit(run.unfinished),
		run.attempt, run.trace, run.pauses, run.lab, s.micros(), run.handicap.Microseconds())
	if err == nil {
		err = s.enqueue(tx, run.learner)
	}
	if err != nil {
		return nil, err
	}
	return one, touch(tx, run.learner)
}

// Recording gives the text of a run of somebody in a workshop.
func (s *Store) Recording(ctx context.Context, workshop, id string) ([]byte, error) {
	var packed []byte
	err := s.read.QueryRowContext(ctx, "SELECT recording FROM submissions WHERE id = ? AND learner IN (SELECT id FROM learners WHERE workshop = ?)", id, workshop).Scan(&packed)
	if err != nil {
		return nil, none(err)
	}
	return unpack(packed)
}

// Submissions returns a person's runs of an exercise, the newest first. Verdict is only set for rejected runs.
func (s *Store) Submissions(ctx context.Context, learner, exercise string) (all []*Submission, err error) {
	return s.submissions(ctx, s.read, "learner IN "+personEntries+" AND exercise = ?2 ORDER BY sent DESC, id",
		learner, exercise)
}

func (s *Store) submissions(ctx context.Context, db querier, where string, args ...any) ([]*Submission, error) {
	return selectAll(ctx, db, func(one *Submission) []any { return append(submissionFields(one), &one.Learner) },
		"SELECT "+submissionColumns+", learner FROM submissions WHERE "+where, args...)
}

// submission finds a run in a workshop.
func (s *Store) submission(ctx context.Context, w *Workshop, id string) (*Submission, error) {
	return first(s.submissions(ctx, s.read, "id = ?2 AND learner IN "+workshopEntries, w.ID, id))
}
