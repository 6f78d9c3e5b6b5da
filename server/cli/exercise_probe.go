package cli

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

	"quorumlab/internal/console"
	"quorumlab/internal/course/exercises"
	"quorumlab/internal/readable"
	"quorumlab/server/author"
	"quorumlab/server/site/course"
)

// maxAttempts bounds the memory, because all attempts are generated before the first one runs.
const maxAttempts = 1_000_000

type probing struct {
	prober   author.Prober
	attempts int
	damage   bool // the whole catalog, instead of a sample of attempts
	seeds    int
	first    uint64
	out      io.Writer
	progress io.Writer
}

func probeCommand(source *course.LabSource) *cobra.Command {
	p := &probing{}
	with := author.Executors{Source: source}
	cmd := &cobra.Command{
		Use:   "probe [flags] [EXERCISE|DIR...]",
		Short: "Test exercises for grading errors with generated solutions",
		Long: `probe generates attempts from the scripts of an exercise, and grades them.

Most of them add damage to the solution, after one of its actions or at its end:
a stopped member, a blocked port, a full disk, a deleted key, a disabled service
and so on. Such an attempt must fail, unless the exercise allows that damage or
the rest of the solution repairs it. --damage tries the whole catalog.

The others rewrite a request in an equivalent form, or insert an unrelated or
invalid command, which must not change the result. With a wait, a repeated action
or a different member, the result is only checked for inconsistencies.

For each unexpected result, probe prints the smallest script that reproduces it.
The exit status is 0 if there are none, and the setup and the solution work with
every seed. Without arguments, probe tests a sample of the built-in exercises.
The same seeds always generate the same attempts.`,
		Example: `  quorumlab exercise probe kill-the-leader
  quorumlab exercise probe --damage --seeds 1 exercises/my-exercise
  quorumlab exercise probe --attempts 5000 --seeds 20`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := CheckSeeds(p.first, p.seeds, with.Jobs); err != nil {
				return err
			}
			if p.attempts < 1 || p.attempts > maxAttempts {
				return fmt.Errorf("--attempts: expected 1 to %d, not %d", maxAttempts, p.attempts)
			}
			if p.damage && cmd.Flags().Changed("attempts") {
				return errors.New("--attempts cannot be combined with --damage, which tries the whole catalog")
			}
			p.out, p.progress = cmd.OutOrStdout(), cmd.ErrOrStderr()
			all, err := exercisesToProbe(args, p.progress)
			if err != nil {
				return err
			}
			list := p.share(all)
			if err := checkCoverage(list, all, len(args) == 0); err != nil && !p.damage {
				return err
			}
			if err := with.Start(cmd.Context()); err != nil {
				return err
			}
			defer with.Stop()
			p.prober.Executor, p.prober.Checkpoints = with.Executor, course.Startups()
			return p.run(cmd.Context(), list, with.Jobs)
		},
	}
	cmd.Flags().IntVar(&p.attempts, "attempts", 500, "total number of attempts across all exercises")
	cmd.Flags().BoolVar(&p.damage, "damage", false, "try every kind of damage with each seed, and nothing else")
	cmd.Flags().IntVar(&p.seeds, "seeds", 5, "number of seeds to distribute the attempts over")
	cmd.Flags().Uint64Var(&p.first, "first", 1, "first random seed")
	cmd.Flags().BoolVar(&p.prober.Doubts, "doubts", false,
		"also print ambiguous attempts that fail although they include every action of a solution")
	cmd.Flags().IntVar(&with.Jobs, "jobs", runtime.NumCPU(), "number of simulations to run in parallel")
	cmd.Flags().StringVar(&with.Player, "player", "",
		"run the lab with `COMMAND`, which receives the path of lab.wasm as its last argument")
	return cmd
}

// exercisesToProbe finds exercises by their names, or in directories. It names on notes those that it leaves out.
func exercisesToProbe(args []string, notes io.Writer) ([]*exercises.Exercise, error) {
	if len(args) == 0 {
		all, err := exercises.All()
		return slices.DeleteFunc(slices.Clone(all), course.IsProgram), err
	}
	const unsupported = "probe does not support programming exercises"
	var all []*exercises.Exercise
	for _, arg := range args {
		some, err := exercisesIn(arg)
		if err != nil {
			return nil, err
		}
		var skipped []string
		for _, e := range some {
			if course.IsProgram(e) {
				skipped = append(skipped, e.ID)
			} else {
				all = append(all, e)
			}
		}
		if len(skipped) == len(some) {
			return nil, fmt.Errorf("%s: %s; use `quorumlab up`", arg, unsupported)
		} else if len(skipped) > 0 {
			fmt.Fprintf(notes, "note: skipping %s, because %s\n", strings.Join(skipped, ", "), unsupported)
		}
	}
	return all, nil
}

// exercisesIn returns the built-in exercise that an argument names, or else those of its directory.
func exercisesIn(arg string) ([]*exercises.Exercise, error) {
	if exerciseID.MatchString(arg) {
		one, err := course.FindExercise(arg, nil)
		if err == nil {
			return []*exercises.Exercise{one}, nil
		}
		if info, statErr := os.Stat(arg); statErr != nil || !info.IsDir() {
			return nil, fmt.Errorf("%s is not a directory, and %w", arg, err)
		}
	}
	return course.ExercisesToCheck([]string{arg})
}

// checkCoverage refuses a probe that would also succeed if an exercise passed no attempt at all. A sample of the
// built-in exercises need not include each of them.
func checkCoverage(list []*author.ProbeAttempt, all []*exercises.Exercise, isSample bool) error {
	covered := map[string]bool{}
	for _, a := range list {
		if a.Expect == author.Passes {
			covered[a.Exercise.ID] = true
		}
	}
	if isSample && len(covered) > 0 {
		return nil
	}
	for _, e := range all {
		if !covered[e.ID] && e.Kind != exercises.Incident { // an incident gets only damage
			return fmt.Errorf("no attempt at %s must pass, so the probe would prove nothing; raise --attempts", e.ID)
		}
	}
	return nil
}

// share gives each exercise and seed its part of the attempts. Those that differ only
// in what is typed follow each other, since a player begins their world once.
func (p *probing) share(all []*exercises.Exercise) (list []*author.ProbeAttempt) {
	places := len(all) * p.seeds
	for i := range places {
		n := p.attempts*(i+1)/places - p.attempts*i/places
		e, seed := all[i%len(all)], p.first+uint64(i/len(all))
		if p.damage {
			list = append(list, author.Sabotage(e, seed)...)
		} else if n > 0 {
			list = append(list, author.ProbeAttempts(e, seed, n)...)
		}
	}
	return list
}

func (p *probing) run(ctx context.Context, list []*author.ProbeAttempt, jobs int) error {
	err := p.checkSolutions(ctx, list, jobs)
	if ctx.Err() != nil {
		return console.Interrupted("the probe was interrupted before its first mutation")
	} else if err != nil {
		return err
	}
	next := make(chan *author.ProbeAttempt)
	found := make(chan *author.Surprise)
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
	if ctx.Err() != nil && p.damage {
		return console.Interrupted("the probe was interrupted; fewer --seeds or exercises make it shorter")
	} else if ctx.Err() != nil {
		return console.Interrupted("the probe was interrupted; a lower --attempts makes it shorter")
	}
	fmt.Fprintf(p.out, "%s (%s), %s\n",
		readable.Count(len(list), "attempt"), expected(list), readable.Count(surprises, "unexpected result"))
	p.noteHarmless(list)
	if surprises > 0 {
		return &console.Failure{Text: "some attempts were graded incorrectly"}
	}
	return nil
}

// noteHarmless names the first few attempts that passed rightly, because they have tested nothing.
func (p *probing) noteHarmless(list []*author.ProbeAttempt) {
	const named = 5
	harmless := slices.DeleteFunc(slices.Clone(list), func(a *author.ProbeAttempt) bool { return !a.Harmless })
	if len(harmless) == 0 {
		return
	}
	fmt.Fprintf(p.progress, "note: %s passed rightly, because the damage did not apply or the solution repaired it, such as:\n",
		readable.Count(len(harmless), "attempt"))
	for _, a := range harmless[:min(len(harmless), named)] {
		fmt.Fprintf(p.progress, "  %s: %s\n", a.Exercise.ID, readable.Text(a.Changes[0]))
	}
}

// checkSolutions runs an author's setups and solutions with the seeds of the attempts, because the mutations of one
// that fails prove nothing. It returns the first failure in the order of the attempts.
func (p *probing) checkSolutions(ctx context.Context, list []*author.ProbeAttempt, jobs int) error {
	starts := slices.CompactFunc(slices.Clone(list), func(a, b *author.ProbeAttempt) bool {
		return a.Exercise == b.Exercise && a.Seed == b.Seed
	})
	starts = slices.DeleteFunc(starts, func(a *author.ProbeAttempt) bool { return course.IsBuiltIn(a.Exercise) })
	for some := range slices.Chunk(starts, jobs) {
		trials := make([]author.Trial, len(some))
		var workers sync.WaitGroup
		for i, a := range some {
			trials[i].Seed = a.Seed
			solution := author.Solution(a.Exercise)
			workers.Go(func() { trials[i].Play(ctx, p.prober.Executor, &solution) })
		}
		slow := time.AfterFunc(console.ProgressEvery, func() {
			fmt.Fprintf(p.progress, "the solution of %s is still running\n", some[0].Exercise.ID)
		})
		workers.Wait()
		slow.Stop()
		if ctx.Err() != nil {
			return ctx.Err()
		}
		for i, t := range trials {
			if t.Problem == "" {
				continue
			}
			for _, message := range t.Messages() {
				fmt.Fprintln(p.progress, message)
			}
			fmt.Fprintf(p.out, "the solution of %s fails with seed %d: %s\n", some[i].Exercise.ID, t.Seed, t.Problem)
			return &console.Failure{Text: "mutations prove nothing until `quorumlab exercise check` passes"}
		}
	}
	return nil
}

// expectations are worded to follow both singular and plural subjects.
var expectations = map[author.ProbeExpect]string{
	author.Passes: "must pass", author.Fails: "must not pass", author.Anything: "may pass or fail",
}

// expected counts attempts by what has to come of them.
func expected(list []*author.ProbeAttempt) string {
	var words []string
	for _, expect := range []author.ProbeExpect{author.Passes, author.Fails, author.Anything} {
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
func (p *probing) follow(found <-chan *author.Surprise, total int) int {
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
				n, total, readable.Count(len(known), "unexpected result"), time.Since(start).Seconds())
		}
	}
	return len(known)
}

func (p *probing) print(s *author.Surprise) {
	a := s.Attempt
	fmt.Fprintf(p.out, "%s, seed %d: %s, but %s (%s, with %s)\n",
		a.Exercise.ID, a.Seed, expectations[a.Expect], s.Problem, a.Base, strings.Join(a.Changes, " and "))
	for line := range strings.Lines(s.Script) {
		fmt.Fprint(p.out, "    "+line)
	}
	fmt.Fprintln(p.out)
}
