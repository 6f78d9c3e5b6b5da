// Command prove-runner runs the extended tests of `make prove` within a time budget. See docs/develop/building.md.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"
)

const (
	logs = "dist/prove"
	// maxSeed keeps the seeds of every round within 32 bits, like those that learners get.
	maxSeed = 1_000_000
)

var (
	errInterrupted = errors.New("interrupted")
	errNoTime      = errors.New("the budget ran out before any check had finished; raise BUDGET, or set it to 0")
)

func main() {
	if err := prove(); err != nil {
		fmt.Fprintln(os.Stderr, "prove:", err)
		os.Exit(1)
	}
}

func prove() error {
	var limits limits
	budget := flag.String("budget", "45m", "time for all checks; 0 runs each once")
	seed := flag.String("seed", "", "seed of the first round (default: random)")
	only := flag.String("only", "", "names of the checks to run (default: all)")
	prepare := flag.String("prepare", "true", "command that builds and installs what the checks need")
	flag.IntVar(&limits.histories, "proofs", 1000, "most histories to check for linearizability")
	flag.IntVar(&limits.exerciseSeeds, "exercise-seeds", 200, "most seeds for each exercise")
	flag.IntVar(&limits.attempts, "attempts", 5000, "most generated attempts")
	flag.IntVar(&limits.jobs, "jobs", 2, "simulations to run at a time")
	flag.Parse()
	s, err := newSchedule(*budget, *seed)
	if err != nil {
		return err
	}
	chosen, err := choose(checks(limits), *only)
	if err != nil {
		return err
	}
	if err := errors.Join(os.RemoveAll(logs), os.MkdirAll(logs, 0o777)); err != nil {
		return err
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	defer stop()
	s.run = func(name, command string, limit time.Duration) outcome { return run(ctx, name, command, limit) }

	fmt.Printf("Running the extended tests with SEED=%d and BUDGET=%s.\n", s.seed, *budget)
	start := time.Now()
	switch prepared := run(ctx, "prepare", *prepare, s.budget); {
	case ctx.Err() != nil:
		return errInterrupted
	case prepared == stopped:
		return errNoTime
	case prepared == failed:
		return fmt.Errorf("no check ran, because the build failed; see %s/prepare.log", logs)
	}
	if s.budget > 0 {
		s.budget = max(s.budget-time.Since(start), 1)
	}
	tallies := s.complete(chosen)
	fmt.Printf("\nSummary of SEED=%d after %s (logs are in %s):\n", s.seed, time.Since(start).Round(time.Second), logs)
	failures, incomplete := summarize(os.Stdout, tallies, s.seed)
	fmt.Printf("checks: %d passed, %d failed, %d skipped\n", len(chosen)-failures-len(incomplete), failures, len(incomplete))
	if len(incomplete) > 0 {
		fmt.Printf("To run the rest: make prove BUDGET=0 SEED=%d ONLY=%s\n", s.seed, strings.Join(incomplete, ","))
	}
	if ctx.Err() != nil {
		return errInterrupted
	}
	return conclude(len(chosen), failures, len(incomplete))
}

// conclude returns an error if a check has failed, or if nothing was verified.
func conclude(checks, failures, incomplete int) error {
	switch {
	case failures > 0:
		return errors.New("some checks failed")
	case incomplete == checks:
		return errNoTime
	}
	return nil
}

func newSchedule(budget, seed string) (s schedule, err error) {
	s.now, s.seed = time.Now, 1+rand.IntN(maxSeed)
	if s.budget, err = time.ParseDuration(budget); err != nil || s.budget < 0 {
		return s, fmt.Errorf("BUDGET: expected a duration such as 45m or 2h, not %q", budget)
	}
	if seed == "" {
		return s, nil
	}
	if s.seed, err = strconv.Atoi(seed); err != nil || s.seed < 1 || s.seed > 2*maxSeed {
		return s, fmt.Errorf("SEED: expected a number from 1 to %d, not %q", 2*maxSeed, seed)
	}
	return s, nil
}

// choose returns the checks whose names are in a list, or all of them if it is empty.
func choose(all []check, list string) ([]check, error) {
	var names []string
	for _, c := range all {
		names = append(names, c.name)
	}
	wanted := strings.Fields(strings.ReplaceAll(list, ",", " "))
	if len(wanted) == 0 && list != "" {
		wanted = []string{list}
	}
	for _, name := range wanted {
		if !slices.Contains(names, name) {
			return nil, fmt.Errorf("ONLY: no check is named %q; expected some of: %s", name, strings.Join(names, " "))
		}
	}
	return slices.DeleteFunc(all, func(c check) bool { return len(wanted) > 0 && !slices.Contains(wanted, c.name) }), nil
}

var seedPlaceholder = regexp.MustCompile(`\{seed(?:\*(\d+))?\}`)

func withSeed(command string, seed int) string {
	return seedPlaceholder.ReplaceAllStringFunc(command, func(placeholder string) string {
		factor, _ := strconv.Atoi(seedPlaceholder.FindStringSubmatch(placeholder)[1])
		return strconv.Itoa(seed * max(factor, 1))
	})
}

// run appends a command's output to the check's log, and shows the end of that if the command fails.
func run(ctx context.Context, name, command string, limit time.Duration) outcome {
	fmt.Printf("==> %s: %s\n", name, command)
	if limit > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, limit)
		defer cancel()
	}
	log, err := os.OpenFile(filepath.Join(logs, name+".log"), os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o666)
	if err != nil {
		fmt.Println(err)
		return failed
	}
	defer log.Close()
	var output strings.Builder
	cmd := exec.CommandContext(ctx, "bash", "-c", command)
	cmd.Stdout = io.MultiWriter(log, &output)
	cmd.Stderr = cmd.Stdout
	err = runWithChildren(cmd)
	lines := strings.Split(strings.TrimSpace(output.String()), "\n")
	switch {
	case ctx.Err() != nil:
		return stopped
	case err != nil:
		fmt.Printf("%s\nFAIL %s: %v\n", strings.Join(lines[max(len(lines)-40, 0):], "\n"), name, err)
		return failed
	}
	for _, line := range lines {
		if strings.HasPrefix(line, "SKIP ") || strings.HasPrefix(line, "NOTE ") {
			fmt.Println(line)
		}
	}
	return passed
}
