package main

import (
	"context"
	"fmt"
	"io"
	"runtime"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/spf13/cobra"

	"quorumlab/exercises"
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

func probeCommand(source *labSource) *cobra.Command {
	p := &probing{}
	with := executing{source: source}
	cmd := &cobra.Command{
		Use:   "probe [flags] [EXERCISE|DIR...]",
		Short: "Search for attempts that are misjudged",
		Long: `probe makes new attempts of the scripts of exercises and plays them: a line left
out, two exchanged, one repeated, another form of the same request, another member,
a wait, an unrelated command between, a mistake that is refused. What still does
everything has to pass; what lacks a deed of the solution must not; the rest is only
looked at for verdicts that make no sense. Each surprise is printed as the smallest
script that shows it. The exit status is 0 if there is none.

In version 2 exercises it also follows the solution with collateral damage, or
undoes the repair. Neither may pass.

Without names it tries the exercises in this binary. The same seeds give the same
attempts.`,
		Example: `  quorumlab exercise probe kill-the-leader
  quorumlab exercise probe --attempts 5000 --seeds 20 --player 'node dist/player.js'`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if p.seeds < 1 || p.attempts < 1 || with.jobs < 1 {
				return fmt.Errorf("--seeds, --attempts and --jobs: expected 1 or more, not %d", min(p.seeds, p.attempts, with.jobs))
			}
			if p.first < 1 {
				return errFirstSeed
			}
			all, err := exercisesToProbe(args)
			if err != nil {
				return err
			}
			if err := with.start(cmd.Context()); err != nil {
				return err
			}
			defer with.stop()
			p.prober.Executor, p.out, p.progress = with.executor, cmd.OutOrStdout(), cmd.ErrOrStderr()
			return p.run(cmd.Context(), all, with.jobs)
		},
	}
	cmd.Flags().IntVar(&p.attempts, "attempts", 500, "how many attempts to make, of all exercises together")
	cmd.Flags().IntVar(&p.seeds, "seeds", 5, "how many seeds to share them out to")
	cmd.Flags().Uint64Var(&p.first, "first", 1, "the first seed")
	cmd.Flags().BoolVar(&p.prober.Doubts, "doubts", false, "print also what may pass or not, if every deed of a solution is in it and it does not pass")
	cmd.Flags().IntVar(&with.jobs, "jobs", runtime.NumCPU(), "worlds at the same time")
	cmd.Flags().StringVar(&with.player, "player", "", "play in processes of this `COMMAND`, as exercise check does")
	return cmd
}

// exercisesToProbe finds exercises by their names, or in folders.
func exercisesToProbe(args []string) ([]*exercises.Exercise, error) {
	if len(args) == 0 {
		return exercises.All()
	}
	var all []*exercises.Exercise
	for _, arg := range args {
		if exerciseID.MatchString(arg) {
			one, err := findExercise(arg, nil)
			if err != nil {
				return nil, err
			}
			all = append(all, one)
			continue
		}
		some, err := loadFolder(arg)
		if err != nil {
			return nil, err
		}
		all = append(all, some...)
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
	if err := ctx.Err(); err != nil {
		return err
	}
	fmt.Fprintf(p.out, "%d attempts (%s), %d surprises\n", len(list), expected(list), surprises)
	if surprises > 0 {
		return &failure{"some attempts were misjudged"}
	}
	return nil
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
		words = append(words, fmt.Sprintf("%d %s", n, strings.Replace(string(expect), "has to", "had to", 1)))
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
		if n < total && time.Since(told) > progressEvery {
			told = time.Now()
			fmt.Fprintf(p.progress, "%d of %d attempts, %d surprises, %.0f s\n", n, total, len(known), time.Since(start).Seconds())
		}
	}
	return len(known)
}

func (p *probing) print(s *probe.Surprise) {
	a := s.Attempt
	fmt.Fprintf(p.out, "%s, seed %d: %s, and %s (%s, with %s)\n", a.Exercise.ID, a.Seed, a.Expect, s.Problem, a.Base, strings.Join(a.Changes, " and "))
	for line := range strings.Lines(s.Script) {
		fmt.Fprint(p.out, "    "+line)
	}
	fmt.Fprintln(p.out)
}
