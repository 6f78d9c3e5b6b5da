package exercisecmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/spf13/cobra"

	"quorumlab/exercises"
	"quorumlab/server/internal/attempts"
	"quorumlab/server/internal/cli"
	"quorumlab/server/internal/console"
	"quorumlab/server/internal/course"
	"quorumlab/server/internal/labsource"
	"quorumlab/server/probe"
)

type probing struct {
	prober   probe.Prober
	attempts int
	seeds    int
	first    uint64
	out      io.Writer
	progress io.Writer
}

func probeCommand(source *labsource.Source) *cobra.Command {
	p := &probing{}
	with := attempts.Executors{Source: source}
	cmd := &cobra.Command{
		Use:   "probe [flags] [EXERCISE|DIR...]",
		Short: "Test exercises for grading errors with generated solutions",
		Long: `probe generates attempts by mutating the scripts of an exercise, and grades them.
It removes, swaps or repeats lines, rewrites a request in an equivalent form, uses
a different member, or inserts a wait, an unrelated command or an invalid command.

An attempt that performs every action of the solution must pass. An attempt
that omits an action must fail. Other attempts are only checked for inconsistent
results. In version 2 exercises, probe also damages unrelated data or undoes the
repair after the solution. Both must fail.

For each unexpected result, probe prints the smallest script that reproduces it.
The exit status is 0 if there are none. Without arguments, probe tests the
built-in exercises. The same seeds always generate the same attempts.`,
		Example: `  quorumlab exercise probe kill-the-leader
  quorumlab exercise probe --attempts 5000 --seeds 20 --player 'node dist/player.js'`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if p.seeds < 1 || p.attempts < 1 || with.Jobs < 1 {
				return fmt.Errorf("--seeds, --attempts and --jobs: expected 1 or more, not %d", min(p.seeds, p.attempts, with.Jobs))
			}
			if p.first < 1 {
				return cli.ErrFirstSeed
			}
			all, err := exercisesToProbe(args)
			if err != nil {
				return err
			}
			if err := with.Start(cmd.Context()); err != nil {
				return err
			}
			defer with.Stop()
			executor := &probeExecutor{executor: with.Executor, exercises: all, stderr: cmd.ErrOrStderr()}
			p.prober.Executor, p.out, p.progress = executor, cmd.OutOrStdout(), executor
			return p.run(cmd.Context(), all, with.Jobs)
		},
	}
	cmd.Flags().IntVar(&p.attempts, "attempts", 500, "total number of attempts across all exercises")
	cmd.Flags().IntVar(&p.seeds, "seeds", 5, "number of seeds to distribute the attempts over")
	cmd.Flags().Uint64Var(&p.first, "first", 1, "first random seed")
	cmd.Flags().BoolVar(&p.prober.Doubts, "doubts", false,
		"also print ambiguous attempts that fail although they include every action of a solution")
	cmd.Flags().IntVar(&with.Jobs, "jobs", runtime.NumCPU(), "number of simulations to run in parallel")
	cmd.Flags().StringVar(&with.Player, "player", "",
		"run the lab with `COMMAND`, which receives the path of lab.wasm as its last argument")
	return cmd
}

// exercisesToProbe finds exercises by their names, or in folders.
func exercisesToProbe(args []string) ([]*exercises.Exercise, error) {
	if len(args) == 0 {
		all, err := exercises.All()
		return slices.DeleteFunc(slices.Clone(all), course.IsProgram), err
	}
	var all []*exercises.Exercise
	for _, arg := range args {
		if exerciseID.MatchString(arg) {
			one, err := course.FindExercise(arg, nil)
			if err == nil {
				all = append(all, one)
				continue
			}
			if info, statErr := os.Stat(arg); statErr != nil || !info.IsDir() {
				return nil, fmt.Errorf("%s is not a directory, and %w", arg, err)
			}
		}
		some, err := course.LoadFolder(arg)
		if err != nil {
			return nil, err
		}
		all = append(all, some...)
	}
	all = slices.DeleteFunc(all, func(e *exercises.Exercise) bool { return e.Kind == exercises.Incident || course.IsProgram(e) })
	if len(all) == 0 {
		return nil, errors.New("probe does not support incidents or programming exercises; use `quorumlab exercise check` or `up`")
	}
	return all, nil
}

// share gives each exercise and seed its part of the attempts. Those that differ only
// in what is typed follow each other, since a player begins their world once.
func (p *probing) share(all []*exercises.Exercise) (list []*probe.Attempt) {
	places := len(all) * p.seeds
	for i := range places {
		n := p.attempts*(i+1)/places - p.attempts*i/places
		if n > 0 {
			list = append(list, probe.Attempts(all[i%len(all)], p.first+uint64(i/len(all)), n)...)
		}
	}
	return list
}

func (p *probing) run(ctx context.Context, all []*exercises.Exercise, jobs int) error {
	p.warnOfFailingSolutions(ctx, all)
	if ctx.Err() != nil {
		return errors.New("the probe was interrupted before its first mutation")
	}
	list := p.share(all)
	next := make(chan *probe.Attempt)
	found := make(chan *probe.Surprise)
	var workers sync.WaitGroup
	for range jobs {
		workers.Go(func() {
			for a := range next {
				surprise, err := p.prober.Try(ctx, a)
				if err != nil {
					surprise = nil // ^C
				}
				found <- surprise
			}
		})
	}
	go func() {
		for _, a := range list {
			if ctx.Err() != nil {
				break
			}
			next <- a
		}
		close(next)
		workers.Wait()
		close(found)
	}()
	surprises := p.follow(found, len(list))
	if ctx.Err() != nil {
		return errors.New("the probe was interrupted; a lower --attempts makes it shorter")
	}
	fmt.Fprintf(p.out, "%s (%s), %s\n",
		console.Count(len(list), "attempt"), expected(list), console.Count(surprises, "unexpected result"))
	if !slices.ContainsFunc(list, func(a *probe.Attempt) bool { return a.Expect == probe.Passes }) {
		fmt.Fprintln(p.progress, "warning: no mutation that must pass was tried; raise --attempts")
	}
	if surprises > 0 {
		return &console.Failure{Text: "some attempts were graded incorrectly"}
	}
	return nil
}

// warnOfFailingSolutions tries an author's solutions first, because mutations of one that fails prove nothing.
func (p *probing) warnOfFailingSolutions(ctx context.Context, all []*exercises.Exercise) {
	for _, e := range all {
		if course.IsBuiltIn(e) {
			continue
		}
		variant, t := e.ForSeed(p.first), attempts.Trial{Seed: p.first}
		slow := time.AfterFunc(console.ProgressEvery, func() { fmt.Fprintf(p.progress, "the solution of %s is still running\n", e.ID) })
		t.Play(ctx, p.prober.Executor, &attempts.Attempt{Exercise: variant, Kind: attempts.Good, Script: variant.Solution})
		slow.Stop()
		if ctx.Err() != nil {
			return // the caller reports the interruption
		}
		if t.Problem != "" {
			fmt.Fprintf(p.progress, "warning: the solution of %s fails with seed %d: %s\n", e.ID, p.first, t.Problem)
			fmt.Fprintln(p.progress, "  Its mutations prove nothing until `quorumlab exercise check` passes.")
		}
	}
}

// expectations are worded to follow both singular and plural subjects.
var expectations = map[probe.Expect]string{
	probe.Passes: "must pass", probe.Fails: "must not pass", probe.Anything: "may pass or fail",
}

// expected counts attempts by what has to come of them.
func expected(list []*probe.Attempt) string {
	var words []string
	for _, expect := range []probe.Expect{probe.Passes, probe.Fails, probe.Anything} {
		n := 0
		for _, a := range list {
			if a.Expect == expect {
				n++
			}
		}
		words = append(words, fmt.Sprintf("%d %s", n, expectations[expect]))
	}
	return strings.Join(words, ", ")
}

// follow prints what is found, each surprise once, and how far the search is.
func (p *probing) follow(found <-chan *probe.Surprise, total int) int {
	start, told, n := time.Now(), time.Now(), 0
	var known []string
	for s := range found {
		n++
		if s != nil && !slices.Contains(known, s.Attempt.Exercise.ID+s.Script) {
			known = append(known, s.Attempt.Exercise.ID+s.Script)
			p.print(s)
		}
		if n < total && time.Since(told) > console.ProgressEvery {
			told = time.Now()
			fmt.Fprintf(p.progress, "%d of %d attempts, %s, %.0f s\n",
				n, total, console.Count(len(known), "unexpected result"), time.Since(start).Seconds())
		}
	}
	return len(known)
}

func (p *probing) print(s *probe.Surprise) {
	a := s.Attempt
	fmt.Fprintf(p.out, "%s, seed %d: %s, but %s (%s, with %s)\n",
		a.Exercise.ID, a.Seed, expectations[a.Expect], s.Problem, a.Base, strings.Join(a.Changes, " and "))
	for line := range strings.Lines(s.Script) {
		fmt.Fprint(p.out, "    "+line)
	}
	if a.Expect == probe.Fails && a.Base == "solution" {
		for _, action := range a.Omitted(s.Script) {
			fmt.Fprintln(p.progress, "  omitted:", action)
		}
	}
	fmt.Fprintln(p.out)
}
