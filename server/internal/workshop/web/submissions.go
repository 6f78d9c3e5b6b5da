package web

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

// RunFigures are what a verdict says of how long a run took.
func (s *Store) RunFigures(ctx context.Context, submission string) (seconds float64, commands int, err error) {
	text, of := "", struct {
		Seconds  float64
		Commands int
	}{}
	if err := s.read.QueryRowContext(ctx, "SELECT verdict FROM submissions WHERE id = ?", submission).Scan(&text); err != nil {
		return 0, 0, translateNoRows(err)
	}
	err = json.Unmarshal([]byte(text), &of)
	return of.Seconds, of.Commands, err
}

// A run's handicap is how long shorter runs that arrive after it may overtake it.
const (
	MaxHandicap        = 10 * time.Minute
	scriptHandicap     = MaxHandicap / 2
	UnfinishedHandicap = MaxHandicap // additional, because no one is waiting for the result
)

// handicapOf is proportional to the estimated cost of a replay.
func handicapOf(rec *recording.Recording) time.Duration {
	const perMemberTick, kubernetesFactor = 500 * time.Microsecond, 3
	handicap := time.Duration(rec.Ticks*rec.World.Size()) * perMemberTick
	if rec.World.Topology != "" {
		handicap *= kubernetesFactor
	}
	return min(handicap, MaxHandicap)
}

// LabOf returns the lab that a submission names, or "" for a runbook script.
func LabOf(submission []byte) string {
	var run struct{ Lab string }
	if json.Unmarshal(submission, &run) != nil {
		return ""
	}
	return run.Lab
}

// MaxTries is how many runs of one exercise somebody may hand in.
const MaxTries = 500

// The states of what was handed in.
const (
	StateWaiting = "waiting" // to be replayed
	StateJudged  = "judged"
	StateRefused = "refused" // it is no run of this exercise; the verdict says why
	StateFailed  = "failed"  // grading gave up; staff can retry it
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
	Attempt    string        // the exam attempt, if any
}

const submissionColumns = `id, exercise, sent, state, passed, points, most, unfinished, decision, attempt,
	CASE WHEN state = 'refused' THEN verdict ELSE '' END`

func submissionFields(s *Submission) []any {
	return []any{
		&s.ID, &s.Exercise, timeColumn{&s.Sent}, &s.State, &s.Passed, &s.Points, &s.Most, &s.Unfinished, &s.Decision,
		&s.Attempt, &s.Verdict,
	}
}

// ErrTries says that there were too many.
var ErrTries = fmt.Errorf("you can submit at most %d runs of an exercise", MaxTries)

// Upload is a recording or a script that is ready to be stored.
type Upload struct {
	Learner, Exercise, Attempt string
	Packed                     []byte
	Sha256, Lab, Trace         string
	Deeds, Pauses              string // for finding identical runs
	Help                       []string
	Unfinished                 bool
	Handicap                   time.Duration
}

// NewRawUpload prepares a text for storing without parsing it, as a script needs.
func NewRawUpload(learner, exercise string, text []byte) (*Upload, error) {
	packed, err := Compress(text)
	sum := Hash(string(text))
	return &Upload{
		Learner: learner, Exercise: exercise, Packed: packed, Sha256: sum, Trace: sum, Lab: LabOf(text),
		Handicap: scriptHandicap,
	}, err
}

// NewRecordingUpload prepares a recording for storing. own must be the learner's variant of the exercise.
func NewRecordingUpload(learner string, rec *recording.Recording, e *Edition, own *Variant, attempt string) (*Upload, error) {
	text, err := json.Marshal(rec)
	if err != nil {
		return nil, err
	}
	run, err := NewRawUpload(learner, e.ID, text)
	if err != nil {
		return nil, err
	}
	pauses, err := json.Marshal(PausesIn(rec))
	if err != nil {
		return nil, err
	}
	run.Attempt, run.Help, run.Deeds, run.Pauses = attempt, HelpIn(rec.Inputs), commandsHash(rec, e, own), string(pauses)
	run.Handicap = handicapOf(rec)
	run.Trace, err = traceOf(*rec)
	return run, err
}

// DefaultLab names the lab for a script, so that every grader gives it the same result, whatever its release.
func (run *Upload) DefaultLab(lab string) { run.Lab = cmp.Or(run.Lab, lab) }

// traceOf is equal for runs that differ only in how long they continue after the last input.
func traceOf(rec recording.Recording) (string, error) {
	rec.Ticks = 0
	text, err := json.Marshal(rec)
	return Hash(string(text)), err
}

// Submit stores a run for grading. Submitting the same run again returns the same submission.
func (s *Store) Submit(ctx context.Context, learner, exercise string, text []byte, deeds string) (*Submission, error) {
	run, err := NewRawUpload(learner, exercise, text)
	if err != nil {
		return nil, err
	}
	run.Deeds = deeds
	return s.SubmitUpload(ctx, run)
}

// SubmitUpload stores a run for grading, whatever the deadlines. Repeating it returns the same submission.
func (s *Store) SubmitUpload(ctx context.Context, run *Upload) (one *Submission, err error) {
	err = s.transactIfReady(ctx, lockLearner(run.Learner), func(tx *sql.Tx) error {
		now := s.micros()
		if err := markSeen(tx, run.Learner, now); err != nil {
			return err
		}
		if err := s.recordHelp(tx, run.Learner, run.Exercise, now, run.Help...); err != nil {
			return err
		}
		if one, err = s.insertSubmission(tx, run, now); err != nil {
			return err
		}
		// Its inputs may have arrived earlier; see submitSnapshot.
		_, err := tx.Exec(`UPDATE works SET grade_at = ?3 WHERE id = (SELECT id FROM works
			WHERE learner = ?1 AND exercise = ?2 AND inputs > 1 ORDER BY seen DESC LIMIT 1)`, run.Learner, run.Exercise, now)
		return err
	})
	return one, err
}

func (s *Store) insertSubmission(tx *sql.Tx, run *Upload, sent int64) (*Submission, error) {
	one := &Submission{ID: NewID(), Learner: run.Learner, Exercise: run.Exercise, State: StateWaiting}
	err := tx.QueryRow(`UPDATE submissions SET unfinished = unfinished * ? WHERE learner = ? AND exercise = ? AND sha256 = ?
		RETURNING id, state, passed, points, most, verdict`, bit(run.Unfinished), run.Learner, run.Exercise, run.Sha256).
		Scan(&one.ID, &one.State, &one.Passed, &one.Points, &one.Most, &one.Verdict)
	if !errors.Is(err, sql.ErrNoRows) {
		return one, err
	}
	err = checkCount(tx, MaxTries-1, ErrTries,
		"SELECT count(*) FROM submissions WHERE learner = ? AND exercise = ? AND unfinished = ?",
		run.Learner, run.Exercise, bit(run.Unfinished))
	if err != nil {
		return nil, err
	}
	if err := s.charge(tx, run.Learner, len(run.Packed)+len(run.Pauses)+rowBytes); err != nil {
		return nil, err
	}
	if err := useLab(tx, run.Learner, run.Lab); err != nil {
		return nil, err
	}
	_, err = tx.Exec(`INSERT INTO submissions (id, learner, exercise, sent, sha256, recording, state, deeds, unfinished,
		attempt, trace, pauses, lab, ready_at, handicap, passed, points, most, verdict)
		VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, 0, 0, 0, '')`,
		one.ID, run.Learner, run.Exercise, sent, run.Sha256, run.Packed, StateWaiting, run.Deeds, bit(run.Unfinished),
		run.Attempt, run.Trace, run.Pauses, run.Lab, s.micros(), run.Handicap.Microseconds())
	if err == nil {
		err = s.enqueue(tx, run.Learner)
	}
	if err != nil {
		return nil, err
	}
	return one, touch(tx, run.Learner)
}

// Recording gives the text of a run of somebody in a workshop.
func (s *Store) Recording(ctx context.Context, workshopID, id string) ([]byte, error) {
	var packed []byte
	err := s.read.QueryRowContext(ctx, "SELECT recording FROM submissions WHERE id = ? AND learner IN (SELECT id FROM learners WHERE workshop = ?)", id, workshopID).Scan(&packed)
	if err != nil {
		return nil, translateNoRows(err)
	}
	return Decompress(packed)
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

// Submission finds a run in a workshop.
func (s *Store) Submission(ctx context.Context, w *Workshop, id string) (*Submission, error) {
	return first(s.submissions(ctx, s.read, "id = ?2 AND learner IN "+workshopEntries, w.ID, id))
}

// A saved run is replayed past its last input, so that the last command takes effect even if the
// device failed immediately afterwards. The maximum avoids replaying hours in an idle tab.
const (
	minSettleTicks = 120 * 1_000_000 / recording.TickMicros
	maxSettleTicks = 5 * minSettleTicks
)

// TruncateRun returns the run up to its nth input, followed by time to settle.
func TruncateRun(rec recording.Recording, n int) *recording.Recording {
	if n < len(rec.Inputs) {
		rec.Ticks = rec.Inputs[n].Tick
	}
	rec.Inputs = rec.Inputs[:n]
	last := rec.Inputs[n-1].Tick
	rec.Ticks = min(max(rec.Ticks, last+minSettleTicks), last+maxSettleTicks, recording.MaxTicks)
	return &rec
}

// ScriptMark starts a stored runbook script. A recording starts with a brace.
const ScriptMark = "script\n"
