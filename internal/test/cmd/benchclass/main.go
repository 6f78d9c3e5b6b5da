// Command benchclass measures a full workshop on this machine: `make bench ONLY=class` runs it
// at the root of the repository. People join a real server at once, type at their
// exercises, hand runs in, and boards are open meanwhile.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"runtime"
	"slices"
	"syscall"
	"time"
)

// result describes one server on SQLite.
type result struct {
	InputP50  float64 `json:"input_ms_p50"` // from sending an input until it is on the disk
	InputP99  float64 `json:"input_ms_p99"`
	BoardP99  float64 `json:"board_ms_p99"`
	Joined    float64 `json:"joined_s"`           // until all are in
	Lost      int     `json:"lost"`               // inputs and runs that were acknowledged and are not in the database
	PerCore   float64 `json:"replays_per_core_s"` // in a second of one core
	MemoryMB  int     `json:"memory_mb"`          // the most that the server had, with the compiled lab
	Learners  int     `json:"learners"`
	Inputs    int     `json:"inputs"`
	Submitted int     `json:"submitted"`

	FollowP99 float64 `json:"follow_ms_p99"`     // from the presenter's input to its arrival at a follower
	FollowKB  float64 `json:"follow_kb_per_min"` // received by each follower
}

// report is the last line that is printed. It omits the parts that did not run.
type report struct {
	*result
	Cores    int              `json:"cores"`
	Fleet    *fleetComparison `json:"fleet,omitempty"`
	Scale    *scaleResult     `json:"scale,omitempty"`
	Baseline *scaleResult     `json:"scale_baseline,omitempty"`
}

func main() {
	b := &bench{}
	flag.StringVar(&b.program, "program", "dist/quorumlab", "path of the server binary")
	flag.IntVar(&b.learners, "learners", 300, "number of learners")
	flag.IntVar(&b.boards, "boards", 8, "number of open instructor boards")
	flag.DurationVar(&b.lasts, "lasts", 40*time.Second, "how long learners send input")
	baseline := flag.String("baseline", "", "a build of release c7c4cfd, to compare the large workshop with")
	only := flag.String("only", "", "run one part: single (one server), scale (staff pages) or fleet (PostgreSQL)")
	fleetLearners := flag.Int("fleet-learners", 3000, "number of learners in the larger fleet run")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	ctx, enough := context.WithTimeout(ctx, 45*time.Minute)
	defer enough()
	measured, err := measure(ctx, b, *only, *baseline, *fleetLearners)
	if err == nil {
		err = json.NewEncoder(os.Stdout).Encode(measured)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "benchclass:", err)
		os.Exit(1)
	}
}

func measure(ctx context.Context, b *bench, only, baseline string, fleetLearners int) (r report, err error) {
	if !slices.Contains([]string{"", "single", "scale", "fleet"}, only) {
		return r, fmt.Errorf("-only %s: expected single, scale or fleet", only)
	}
	if b.learners < 1 || fleetLearners < 1 {
		return r, errors.New("-learners and -fleet-learners must be at least 1")
	}
	r.Cores = runtime.NumCPU()
	runs := func(part string) bool { return err == nil && (only == "" || only == part) }
	if runs("single") {
		r.result = new(result)
		*r.result, err = b.run(ctx)
	}
	if runs("scale") {
		r.Scale, err = measureScale(ctx, b.program, false)
	}
	if runs("scale") && baseline != "" {
		r.Baseline, err = measureScale(ctx, baseline, true)
	}
	if runs("fleet") {
		r.Fleet, err = compareFleets(ctx, b.program, b.learners, fleetLearners)
	}
	return r, err
}
