package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path/filepath"
	"runtime"
	"sync"

	"github.com/spf13/cobra"

	"quorumlab/content"
	"quorumlab/internal/hiddenerrors"
	"quorumlab/internal/linktargets"
	"quorumlab/server/host"
	"quorumlab/server/play"
	"quorumlab/server/saved"
)

type lessonChecking struct {
	strict bool // advice fails the check
	module *host.Module
	seeds  int
	jobs   int
	links  bool
	out    io.Writer
	errs   io.Writer
}

func lessonCommand(source *labSource) *cobra.Command {
	cmd := &cobra.Command{
		Use:     "lesson",
		Short:   "Create and test lessons",
		Example: "  quorumlab lesson check content/leader-and-followers",
		Args:    noArgs,
		RunE:    func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	cmd.AddCommand(newLessonCommand(), lessonCheckCommand(source))
	return cmd
}

func lessonCheckCommand(source *labSource) *cobra.Command {
	c := &lessonChecking{}
	cmd := &cobra.Command{
		Use:   "check [flags] [DIR...]",
		Short: "Check the structure, links and shell blocks of lessons",
		Long: `check verifies that each lesson has the required parts: objectives, an early
command to run, a prediction, review questions, production advice and sources.
It also checks the links between lessons. Then it runs the shell blocks in a new
simulation for each seed, and compares the output of each block with the text
block that follows it.

For your own lessons, in a directory named lessons, a missing part is only
advice and does not fail the check, unless you add --strict.

DIR is a lesson directory or a directory of lessons. Without DIR, check tests the
built-in lessons.`,
		Example: `  quorumlab lesson check
  quorumlab lesson check --seeds 20 content/quorum-table
  quorumlab lesson check --links`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if c.seeds < 1 {
				return fmt.Errorf("--seeds: expected 1 or more, not %d", c.seeds)
			}
			lessons, course, err := lessonsToCheck(args)
			if err != nil {
				return err
			}
			c.out, c.errs = cmd.OutOrStdout(), cmd.ErrOrStderr()
			if c.links {
				return c.listLinks(lessons)
			}
			for _, dir := range args {
				warn(c.out, brandWarnings(dir))
			}
			if c.module, err = source.module(cmd.Context()); err != nil {
				return err
			}
			return c.run(cmd.Context(), lessons, course)
		},
	}
	cmd.Flags().IntVar(&c.seeds, "seeds", 3, "number of seeds to run each lesson with, starting at seed 1")
	cmd.Flags().IntVar(&c.jobs, "jobs", runtime.NumCPU(), "number of simulations to run in parallel")
	cmd.Flags().BoolVar(&c.strict, "strict", false, "hold your own lessons to the style of the built-in ones")
	cmd.Flags().BoolVar(&c.links, "links", false, "only list the external links")
	return cmd
}

// lessonsToCheck gives the lessons asked for, and the course they belong to:
// themselves, and those of this binary, which they may link to.
func lessonsToCheck(folders []string) (lessons, course []*content.Lesson, err error) {
	embedded, err := content.Load(content.Embedded())
	if err != nil || len(folders) == 0 {
		return embedded, embedded, err
	}
	var problems []error
	for _, folder := range folders {
		some, err := loadLessons(folder)
		lessons, problems = append(lessons, some...), append(problems, err)
	}
	course = content.Replace(embedded, lessons)
	content.Sort(course)
	return lessons, course, errors.Join(problems...)
}

// ownFolder is what an instructor's folder calls that of its lessons: what lies
// in one is not of the course, but beside it.
const ownFolder = "lessons"

// loadLessons reads a lesson, a folder of lessons, or an instructor's folder,
// which has one of that name.
func loadLessons(folder string) ([]*content.Lesson, error) {
	if filepath.Base(folder) == "lesson.md" {
		folder = filepath.Dir(folder)
	}
	absolute, err := filepath.Abs(folder)
	if err != nil {
		return nil, err
	}
	dir := saved.Folder(absolute)
	text, err := fs.ReadFile(dir, "lesson.md")
	if !errors.Is(err, fs.ErrNotExist) {
		if err != nil {
			return nil, err
		}
		own := filepath.Base(filepath.Dir(absolute)) == ownFolder
		one, err := content.ReadIn(dir, filepath.Base(absolute), filepath.Join(folder, "lesson.md"), text, own)
		return []*content.Lesson{one}, err
	}
	if at := below(folder, ownFolder); at != "" {
		folder, absolute = at, filepath.Join(absolute, ownFolder)
	}
	files := saved.Folder(folder)
	source := content.Folder{FS: files, Name: folder, Own: filepath.Base(absolute) == ownFolder}
	many, err := content.Course(source)
	brand, brandErr := content.ReadBrand(content.Folder{FS: content.Embedded()}, source)
	err = errors.Join(err, brandErr, misnamed(files, folder, "lesson.md"))
	if err == nil && len(many) == 0 && brand.Name == "" && brand.Logo == nil && brand.Lessons == nil {
		err = fmt.Errorf("%s: no lesson.md found in this directory or its direct subdirectories", folder)
	}
	return many, err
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
	pages, err := linktargets.For(lessons)
	if err != nil {
		return err
	}
	form := map[string]content.Problems{}
	for _, problem := range content.Check(course, pages...) {
		form[problem.File] = append(form[problem.File], problem)
	}
	ran := c.runAll(ctx, lessons)
	failed := 0
	for i, l := range lessons {
		problems, advice := append(form[l.File], ran[i]...), content.Advice(l)
		if c.strict {
			problems, advice = append(advice, problems...), nil
		}
		failed += min(len(problems), 1)
		blocks, shown := c.count(l)
		fmt.Fprintf(c.out, "%-28s %2d min  %9s, %10s  %s  %s\n", l.ID, l.Minutes,
			count(blocks, "block"), count(shown, "output"), count(c.seeds, "seed"), outcome(problems))
		for _, problem := range problems {
			fmt.Fprintln(c.out, problem)
		}
		if !l.Own && len(form[l.File]) > 0 {
			fmt.Fprintln(c.errs, "note: to make the style rules only advice, move the lesson to COURSE/lessons/NAME")
		}
		warn(c.out, l.Warnings(l.File))
		warn(c.out, hiddenerrors.Find(l.File, l.Code))
		for _, problem := range advice {
			fmt.Fprintln(c.out, "advice:", problem)
		}
	}
	if failed > 0 {
		return &failure{text: "some lessons failed the check"}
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

func warn(out io.Writer, problems content.Problems) {
	for _, problem := range problems {
		fmt.Fprintln(out, "warning:", problem)
	}
}

func outcome(problems content.Problems) string {
	if len(problems) == 0 {
		return "ok"
	}
	return count(len(problems), "problem")
}

// runAll types every lesson with every seed, several worlds at a time, and
// gives the problems of each lesson.
func (c *lessonChecking) runAll(ctx context.Context, lessons []*content.Lesson) []content.Problems {
	found := make([]content.Problems, len(lessons))
	next := make(chan int)
	var workers sync.WaitGroup
	for range c.jobs {
		workers.Go(func() {
			for i := range next {
				found[i] = c.runOne(ctx, lessons[i])
			}
		})
	}
	for i := range lessons {
		next <- i
	}
	close(next)
	workers.Wait()
	return found
}

func (c *lessonChecking) runOne(ctx context.Context, l *content.Lesson) (all content.Problems) {
	for seed := range uint64(c.seeds) {
		problems, err := play.Lesson(ctx, c.module, l, seed+1)
		all = append(all, problems...)
		if err != nil {
			return append(all, content.Problem{File: l.File, Line: 1, Text: fmt.Sprintf("seed %d: %v", seed+1, err)})
		}
	}
	return all
}
