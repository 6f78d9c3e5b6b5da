package console

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"

	"quorumlab/lab/recording"
	"quorumlab/server/host"
	"quorumlab/server/saved"
)

func WriteRecording(file string, rec *recording.Recording) error {
	text, err := json.Marshal(rec)
	if err != nil {
		return err
	}
	return WritePrivate(file, append(text, '\n'))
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

// ExplainReplay adds the Go stack to a crash, which is what it is about.
func ExplainReplay(file string, err error) error {
	var crash *host.Crash
	if errors.As(err, &crash) {
		return fmt.Errorf("%s: the simulation crashed:\n%s", file, crash.Text)
	}
	return fmt.Errorf("%s: %w", file, err)
}
