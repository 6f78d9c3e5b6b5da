package grading

import (
	"context"

	"quorumlab/lab/event"
	"quorumlab/lab/recording"
	"quorumlab/server/engine"
	"quorumlab/server/verify"
	"quorumlab/server/workshop"
)

// examResult is the result of an exam task, with what its report shows of the terminals.
type examResult struct {
	*engine.Verdict
	Transcript *workshop.Transcript `json:"transcript"`
}

// regradeResult is the result of a replay for a regrade, with what the learner would have met and seen in it.
type regradeResult struct {
	*engine.Verdict
	Experience *workshop.Experience `json:"experience"`
}

// withTranscript is an engine that collects the transcript of its latest replay.
type withTranscript struct {
	verify.Engine
	into *workshop.Transcript
}

func (e withTranscript) Replay(ctx context.Context, rec *recording.Recording, opts engine.Options) (*engine.Result, error) {
	*e.into = workshop.Transcript{}
	return e.Engine.Replay(ctx, rec, observing(opts, workshop.TranscriptEvents, e.into.Observe))
}

// withExperience is an engine that collects the experience of its latest replay.
type withExperience struct {
	verify.Engine
	into *workshop.Experience
}

func (e withExperience) Replay(ctx context.Context, rec *recording.Recording, opts engine.Options) (*engine.Result, error) {
	*e.into = workshop.Experience{}
	result, err := e.Engine.Replay(ctx, rec, observing(opts, workshop.ExperienceEvents, e.into.Observe))
	if err == nil {
		e.into.EndMicros = int64(result.Ticks) * recording.TickMicros
	}
	return result, err
}

// observing returns options that also pass the events of some types to observe, after the grader has seen them.
func observing(opts engine.Options, types []event.Type, observe func(*event.Event)) engine.Options {
	grade, wanted := opts.OnEvent, engine.EventTypes(types...)
	opts.OnEvent = func(line []byte) {
		if grade(line); engine.IsEvent(line, wanted) {
			if decoded, err := event.Decode(line); err == nil {
				observe(&decoded)
			}
		}
	}
	return opts
}
