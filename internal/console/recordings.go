package console

import (
	"encoding/json"
	"fmt"
	"os"
	"time"

	"quorumlab/internal/saved"
	"quorumlab/lab/recording"
)

// WriteRecording writes only what [ReadRecording] accepts. Of a run that is over the limits of a recording, it writes the
// beginning, and returns an error that says so.
func WriteRecording(file string, rec *recording.Recording) error {
	kept, limit := withinLimits(*rec)
	text, err := json.Marshal(&kept)
	if err != nil {
		return err
	}
	if err := WritePrivate(file, append(text, '\n')); err != nil || limit == "" {
		return err
	}
	return fmt.Errorf("%s has only the first %v of the run, because the limit of a recording is %s",
		file, time.Duration(kept.Ticks)*recording.TickMicros*time.Microsecond, limit)
}

// withinLimits cuts a run before the first input that is over a limit, and names that limit.
func withinLimits(rec recording.Recording) (kept recording.Recording, limit string) {
	if rec.Ticks > recording.MaxTicks {
		rec.Ticks, limit = recording.MaxTicks, "two hours of simulated time"
	}
	inputs := rec.Inputs
	rec.Inputs = []recording.Input{}
	header, _ := json.Marshal(&rec) // WriteRecording reports what cannot be encoded
	size := len(header)
	for i, in := range inputs {
		text, _ := in.MarshalJSON()
		size += len(text) + 1 // for a comma, or the final newline
		switch {
		case in.Tick > rec.Ticks:
			return rec, limit
		case i == recording.MaxInputs:
			rec.Ticks = in.Tick
			return rec, fmt.Sprintf("%d lines", recording.MaxInputs)
		case size > recording.MaxBytes:
			rec.Ticks = in.Tick
			return rec, fmt.Sprintf("%d MiB", recording.MaxBytes>>20)
		}
		rec.Inputs = inputs[:i+1]
	}
	return rec, limit
}

func ReadRecording(file string) (*recording.Recording, error) {
	in, name := os.Stdin, "standard input"
	if file != "-" {
		name = file
		var err error
		if in, err = os.Open(file); err != nil {
			return nil, err
		}
		defer in.Close()
	}
	rec, err := saved.Recording(in)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return rec, nil
}
