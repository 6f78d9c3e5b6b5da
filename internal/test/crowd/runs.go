package crowd

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"quorumlab/internal/course/exercises"
	"quorumlab/lab/recording"
)

// afterwards is how long a run goes on after its verdict: with another seed the election,
// and so the final check, may end later.
const afterwards = 10 * time.Second

// Play has a program of ours type the solution of an exercise, with a person's pauses
// between its lines, and gives the recording.
func Play(ctx context.Context, program, exercise string, pause time.Duration) (*recording.Recording, error) {
	e, err := exercises.Find(exercise)
	if err != nil {
		return nil, err
	}
	folder, err := os.MkdirTemp("", "quorumlab-run-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(folder)
	var script strings.Builder
	for line := range strings.Lines(e.Solution) {
		fmt.Fprintf(&script, "sleep %g\n%s", pause.Seconds(), line)
	}
	file := filepath.Join(folder, "run.json")
	play := exec.CommandContext(ctx, program, "play", "--exercise", exercise, "--record", file)
	play.Stdin = strings.NewReader(script.String())
	if said, err := play.CombinedOutput(); err != nil {
		return nil, fmt.Errorf("%s: %w\n%s", exercise, err, said)
	}
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	run, err := recording.Parse(text)
	if err != nil {
		return nil, err
	}
	run.Ticks += int(afterwards.Microseconds() / recording.TickMicros)
	return run, nil
}
