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

// withTranscript is an engine that collects the transcript of its latest replay.
type withTranscript struct {
	verify.Engine
	into *workshop.Transcript
}

var transcriptTypes = engine.EventTypes(workshop.TranscriptEvents...)

func (e withTranscript) Replay(ctx context.Context, rec *recording.Recording, opts engine.Options) (*engine.Result, error) {
	*e.into = workshop.Transcript{}
	grade := opts.OnEvent
	opts.OnEvent = func(line []byte) {
		if grade(line); engine.IsEvent(line, transcriptTypes) {
			if decoded, err := event.Decode(line); err == nil {
				e.into.Observe(&decoded)
			}
		}
	}
	return e.Engine.Replay(ctx, rec, opts)
}
