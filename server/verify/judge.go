package verify

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"time"

	"quorumlab/lab/recording"
	"quorumlab/server/engine"
	"quorumlab/server/released"
	"quorumlab/server/verify/verdict"
)

// Engine replays recordings, each by the lab that made it; *engine.Labs is one. It
// must be safe for concurrent use.
type Engine interface {
	// Ready waits for a lab that has to be compiled first.
	Ready(ctx context.Context, lab string) error
	Replay(ctx context.Context, rec *recording.Recording, opts engine.Options) (*engine.Result, error)
}

// Limits bound what one caller can cost. Virtual time is not among them: it is
// cheap while nothing happens. Zero means: none.
type Limits struct {
	Early       bool           // end a replay with the verdict: ticks, events and their hash are of the run up to there
	Wall        time.Duration  // of one replay
	MemoryBytes uint64         // of one world
	Memory      *engine.Budget // of all worlds together
	Patience    time.Duration  // how long a caller waits for its first turn before CodeBusy
}

// Known gives the exercises that recordings of a lab may be about, and no
// others: each release has its own. Those that share an id are variants of one,
// and a recording is of any of them. An error, which is told as it is, says that
// there is no such lab here. It must be safe for concurrent use.
type Known func(lab string) ([]engine.Exercise, error)

// Judge judges recordings. Safe for concurrent use.
type Judge struct {
	engine Engine
	known  Known
	limits Limits
}

// New makes a judge.
func New(engine Engine, known Known, limits Limits) *Judge {
	return &Judge{engine: engine, known: known, limits: limits}
}

// Judge replays a recording and gives its verdict. An error is a
// *verdict.Error, the engine's failure, or ctx's own.
func (j *Judge) Judge(ctx context.Context, rec *recording.Recording) (*engine.Verdict, error) {
	return j.judge(ctx, rec, nil)
}

func (j *Judge) judge(ctx context.Context, rec *recording.Recording, turn engine.Turns) (*engine.Verdict, error) {
	known, err := j.check(rec)
	if err != nil {
		return nil, err
	}
	return j.replay(ctx, rec, known, turn)
}

func (j *Judge) check(rec *recording.Recording) (engine.Exercise, error) {
	exercises, err := j.known(rec.Lab)
	if err != nil {
		return engine.Exercise{}, verdict.Refuse(verdict.CodeWrongLab, "%v", err)
	}
	if rec.Exercise == nil {
		return engine.Exercise{}, verdict.Refuse(verdict.CodeNoExercise,
			"exercise: the recording has no exercise, so there is nothing to grade")
	}
	return checkExercise(rec, exercises)
}

// checkExercise holds the recording to an exercise of ours, whole: a recording
// carries the conditions it was judged by, and could carry easier ones.
func checkExercise(rec *recording.Recording, exercises []engine.Exercise) (engine.Exercise, error) {
	known, err := find(rec.Exercise, exercises)
	if err != nil {
		return engine.Exercise{}, err
	}
	if err := checkInputs(rec, known); err != nil {
		return engine.Exercise{}, err
	}
	if !sameWorld(rec.World, known.Spec.World, released.HostOf(rec.Lab).Epoch) {
		return engine.Exercise{}, verdict.Refuse(verdict.CodeUnknownExercise,
			"world: the recorded cluster configuration does not match exercise %q", known.Spec.ID)
	}
	return known, nil
}

// find gives the exercise, or the variant of one, that a recording names.
func find(named *recording.Exercise, exercises []engine.Exercise) (engine.Exercise, error) {
	first := ""
	for _, e := range exercises {
		if e.Spec.ID != named.ID {
			continue
		}
		if e.SHA256 == named.SHA256 {
			return e, nil
		}
		first = cmp.Or(first, e.SHA256)
	}
	if first == "" {
		return engine.Exercise{}, verdict.Refuse(verdict.CodeUnknownExercise, "exercise.id: unknown exercise %.40q", named.ID)
	}
	return engine.Exercise{}, verdict.Refuse(verdict.CodeUnknownExercise,
		"exercise.sha256: the recording uses a different version of %q (%.12s…) than the grader (%.12s…)",
		named.ID, named.SHA256, first)
}

func checkInputs(rec *recording.Recording, known engine.Exercise) error {
	loaded := 0
	for i, in := range rec.Inputs {
		var input struct {
			Type   string `json:"type"`
			ID     any    `json:"id"` // a number in the inputs of real clients
			SHA256 string `json:"sha256"`
			Spec   any    `json:"spec"`
			Trace  any    `json:"trace"` // only for authors, whose runs are not recorded
		}
		if err := json.Unmarshal(in.Data, &input); err != nil {
			return verdict.Refuse(verdict.CodeBadRecording, "inputs[%d]: %v", i, err)
		}
		if input.Type != "exercise" {
			continue
		}
		loaded++
		if input.Trace == true {
			return verdict.Refuse(verdict.CodeBadRecording, "inputs[%d]: a traced run cannot be graded", i)
		}
		if in.Tick != 0 || input.ID != known.Spec.ID || input.SHA256 != known.SHA256 || !sameJSON(input.Spec, known.JSON) {
			return verdict.Refuse(verdict.CodeUnknownExercise,
				"inputs[%d]: the recorded exercise does not match the grader's definition of %q", i, known.Spec.ID)
		}
	}
	if loaded != 1 {
		return verdict.Refuse(verdict.CodeNoExercise,
			"inputs: the exercise must be loaded exactly once, at tick 0, not %d times", loaded)
	}
	return nil
}

func sameJSON(value any, text []byte) bool {
	var other any
	return json.Unmarshal(text, &other) == nil && reflect.DeepEqual(value, other)
}

// sameWorld compares what an exercise sets; a seed is free. The epoch is that of
// a world which names none.
func sameWorld(a, b recording.World, epoch string) bool {
	return reflect.DeepEqual(withDefaults(a, epoch), withDefaults(b, epoch))
}

func withDefaults(w recording.World, epoch string) recording.World {
	w.Seed = 0
	w.Members = w.Size()
	if len(w.Machines) == 0 {
		w.Machines = nil
	}
	w.Epoch = cmp.Or(w.Epoch, epoch)
	if w.Shell == "" {
		w.Shell = recording.Workstation
	}
	return w
}

func (j *Judge) replay(ctx context.Context, rec *recording.Recording, known engine.Exercise, turn engine.Turns) (*engine.Verdict, error) {
	follower := engine.Follow(known.Spec)
	if revealed(rec) {
		follower.Report.Reveal()
	}
	if err := j.engine.Ready(ctx, rec.Lab); err != nil {
		return nil, err
	}
	options := engine.Options{MemoryLimitBytes: j.limits.MemoryBytes, Memory: j.limits.Memory, OnEvent: follower.See, Turns: turn}
	if j.limits.Early {
		options.Enough = func() bool { return follower.Done }
	}
	if j.limits.Wall > 0 {
		options.Deadline = time.Now().Add(j.limits.Wall)
	}
	result, err := j.engine.Replay(ctx, rec, options)
	if err != nil {
		return nil, j.explain(ctx, err)
	}
	if !follower.Loaded {
		return nil, verdict.Refuse(verdict.CodeNoExercise, "inputs: the lab rejected the exercise")
	}
	return follower.Verdict(&known, *result), nil
}

func revealed(rec *recording.Recording) bool {
	for _, in := range rec.Inputs {
		var input struct {
			Type string `json:"type"`
		}
		if json.Unmarshal(in.Data, &input) == nil && input.Type == "reveal" {
			return true
		}
	}
	return false
}

// memoryPause is how soon other runs may have ended.
const memoryPause = 30 * time.Second

func (j *Judge) explain(ctx context.Context, err error) error {
	var crash *engine.Crash
	var refused *engine.Refused
	var otherLab *engine.OtherLab
	var vanished *engine.UnknownLab // the lab was ready a moment ago, so its source has failed
	switch {
	case errors.As(err, &otherLab):
		return verdict.Refuse(verdict.CodeWrongLab, "%v", err)
	case errors.Is(err, engine.ErrDeadline):
		return &verdict.Error{Code: verdict.CodeTimeLimit, Message: fmt.Sprintf("the replay took more than %s; try "+
			"again when the server is less busy, or use `quorumlab grade`, which has no limit", j.limits.Wall)}
	case errors.Is(err, engine.ErrMemory):
		return &verdict.Error{Code: verdict.CodeBusy, Message: "this server has no memory left for the run; try again when it is less busy, or use `quorumlab grade`", RetryAfter: memoryPause}
	case errors.As(err, &crash):
		return verdict.Refuse(verdict.CodeCrash, "the lab crashes when this recording is replayed: %s", crash.Text)
	case errors.As(err, &refused):
		return verdict.Refuse(verdict.CodeBadRecording, "the lab rejected this recording: %s", refused.Text)
	case errors.Is(err, ErrLong):
		return &verdict.Error{Code: verdict.CodeTimeLimit, Message: "the replay was stopped because it is slow and " +
			"other requests are waiting; try again when the server is less busy, or use `quorumlab grade`, which " +
			"has no limit"}
	case errors.Is(err, ErrFull):
		return ErrBusy
	case ctx.Err() != nil, errors.Is(err, engine.ErrEngine), errors.As(err, &vanished):
		return err
	}
	return verdict.Refuse(verdict.CodeBadRecording, "%v", err)
}
