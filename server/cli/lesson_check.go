package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"runtime"
	"slices"

	"github.com/spf13/cobra"

	"quorumlab/internal/console"
	"quorumlab/internal/course/content"
	"quorumlab/internal/readable"
	"quorumlab/server/author"
	"quorumlab/server/engine"
	"quorumlab/server/site/course"
)

type lessonChecking struct {
	strict bool // advice fails the check
	module *engine.Module
	seeds  int
	jobs   int
	links  bool
	out    io.Writer
	errs   io.Writer
}

func lessonCheckCommand(source *course.LabSource) *cobra.Command {
	c := &lessonChecking{}
	cmd := &cobra.Command{
		Use:   "check [flags] [DIR...]",
		Short: "Check the structure, links and shell blocks of lessons",
		Long: `check verifies that each lesson has the required parts: objectives, an early
command to run, a prediction, review questions, production advice and sources.
It also checks the links between lessons. Then it runs the shell blocks in a new
simulation for each seed, and compares the output of each block with the text
block that follows it.

For your own lessons, in a directory named lessons, the rules of style are only
advice unless you add --strict: the required parts, and commands that hide errors.

DIR is a lesson directory or a directory of lessons. Without DIR, check tests the
built-in lessons.`,
		Example: `  quorumlab lesson check
  quorumlab lesson check --seeds 20 content/quorum-table
  quorumlab lesson check --links`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := CheckSeeds(1, c.seeds, c.jobs); err != nil {
				return err
			}
			if c.links && slices.ContainsFunc([]string{"seeds", "jobs", "strict"}, cmd.Flags().Changed) {
				return errors.New("--links only lists links, so it cannot be combined with --seeds, --jobs or --strict")
			}
			lessons, whole, err := course.LessonsToCheck(args)
			if err != nil {
				return err
			}
			c.out, c.errs = cmd.OutOrStdout(), cmd.ErrOrStderr()
			if c.links {
				return c.listLinks(lessons)
			}
			if c.module, err = source.Module(cmd.Context()); err != nil {
				return err
			}
			return c.run(cmd.Context(), lessons, whole)
		},
	}
	cmd.Flags().IntVar(&c.seeds, "seeds", 3, "number of seeds to run each lesson with, starting at seed 1")
	cmd.Flags().IntVar(&c.jobs, "jobs", runtime.NumCPU(), "number of simulations to run in parallel")
	cmd.Flags().BoolVar(&c.strict, "strict", false, "hold your own lessons to the style of the built-in ones")
	cmd.Flags().BoolVar(&c.links, "links", false, "only list the external links")
	return cmd
}

func (c *lessonChecking) listLinks(lessons []*content.Lesson) error {
	for _, l := range lessons {
		for _, link := range content.External(l) {
			fmt.Fprintf(c.out, "%s:%d\t%s\n", l.File, link.Line, link.URL)
		}
	}
	return nil
}

func (c *lessonChecking) run(ctx context.Context, lessons, course []*content.Lesson) error {
	pages, err := author.LinkTargets(lessons)
	if err != nil {
		return err
	}
	form := map[string]content.Problems{}
	for _, problem := range content.Check(course, pages...) {
		form[problem.File] = append(form[problem.File], problem)
	}
	ran := c.runAll(ctx, lessons)
	if ctx.Err() != nil {
		return console.Interrupted("the check was interrupted")
	}
	failed := 0
	for i, l := range lessons {
		problems, advice := append(form[l.File], ran[i]...), content.Advice(l)
		advice = append(advice, author.FindHiddenErrors(l.File, l.Code)...)
		if c.strict || !l.Own {
			problems, advice = append(advice, problems...), nil
		}
		failed += min(len(problems), 1)
		blocks, shown := c.count(l)
		fmt.Fprintf(c.out, "%-28s %2d min  %9s, %10s  %s  %s\n", l.ID, l.Minutes,
			readable.Count(blocks, "block"), readable.Count(shown, "output"), readable.Count(c.seeds, "seed"), outcome(problems))
		for _, problem := range problems {
			fmt.Fprintln(c.out, problem)
		}
		if !l.Own && len(form[l.File]) > 0 {
			fmt.Fprintln(c.errs, "note: to make the style rules only advice, move the lesson to COURSE/lessons/NAME")
		}
		console.Advise(c.out, advice)
	}
	if failed > 0 {
		return &console.Failure{Text: "some lessons failed the check"}
	}
	return nil
}

func (c *lessonChecking) count(l *content.Lesson) (blocks, shown int) {
	for _, block := range content.Blocks(l) {
		blocks++
		if block.Output != nil {
			shown++
		}
	}
	return blocks, shown
}

func outcome(problems content.Problems) string {
	if len(problems) == 0 {
		return "ok"
	}
	return readable.Count(len(problems), "problem")
}

// runAll types every lesson with every seed, several worlds at a time, and
// gives the problems of each lesson.
func (c *lessonChecking) runAll(ctx context.Context, lessons []*content.Lesson) []content.Problems {
	type trial struct {
		lesson int
		seed   uint64
	}
	type outcome struct {
		problems content.Problems
		err      error
	}
	var trials []trial
	for i := range lessons {
		for seed := range uint64(c.seeds) {
			trials = append(trials, trial{i, seed + 1})
		}
	}
	status := console.NewStatus()
	defer status.Erase()
	count := status.Count("Checked %d of %d runs", len(trials))
	run := func(ctx context.Context, t trial) outcome {
		defer count()
		problems, err := author.Lesson(ctx, c.module, lessons[t.lesson], t.seed)
		return outcome{problems, err}
	}
	found, stopped := make([]content.Problems, len(lessons)), make([]bool, len(lessons))
	for t, got := range inParallel(ctx, c.jobs, trials, run) {
		if stopped[t.lesson] { // later seeds would repeat the error
			continue
		}
		found[t.lesson] = append(found[t.lesson], got.problems...)
		if got.err != nil {
			problem := content.Problem{File: lessons[t.lesson].File, Line: 1, Text: fmt.Sprintf("seed %d: %v", t.seed, got.err)}
			found[t.lesson], stopped[t.lesson] = append(found[t.lesson], problem), true
		}
	}
	return found
}
