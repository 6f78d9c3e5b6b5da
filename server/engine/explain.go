package engine

import (
	"errors"
	"fmt"
)

// ExplainReplay adds the Go stack to a crash, which is what it is about.
func ExplainReplay(file string, err error) error {
	var crash *Crash
	if errors.As(err, &crash) {
		return fmt.Errorf("%s: the simulation crashed:\n%s", file, crash.Text)
	}
	return fmt.Errorf("%s: %w", file, err)
}
