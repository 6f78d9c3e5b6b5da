package verifier

import (
	"context"

	"quorumlab/lab/event"
	"quorumlab/lab/recording"
	"quorumlab/server/host"
	"quorumlab/server/internal/workshop"
	"quorumlab/server/judge"
)

// examResult is the result of an exam task, with what its report shows of the terminals.
type examResult struct {
	*judge.Verdict
	Transcript *workshop.Transcript `json:"transcript"`
}

// withTranscript is an engine that collects the transcript of its latest replay.
type withTranscript struct {
	judge.Engine
	into *workshop.Transcript
}

var transcriptTypes = judge.Types(workshop.TranscriptEvents...)

func (e withTranscript) Replay(ctx context.Context, rec *recording.Recording, opts host.Options) (*host.Result, error) {
	*e.into = workshop.Transcript{}
	grade := opts.OnEvent
	opts.OnEvent = func(line []byte) {
		if grade(line); judge.Is(line, transcriptTypes) {
			if decoded, err := event.Decode(line); err == nil {
				e.into.Observe(&decoded)
			}
		}
	}
	return e.Engine.Replay(ctx, rec, opts)
}
