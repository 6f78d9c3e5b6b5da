package cli

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"quorumlab/internal/console"
	"quorumlab/internal/course/exercises"
	"quorumlab/internal/readable"
	"quorumlab/server/author"
	"quorumlab/server/engine"
	"quorumlab/server/site/course"
)

// fromRun is `exercise new --from`.
type fromRun struct {
	source       *course.LabSource
	file, lesson string
	seeds        int
}

// create writes the directory last, so that an interrupted command can be repeated.
func (f *fromRun) create(cmd *cobra.Command, dir, title string) error {
	if f.seeds < 1 || f.seeds > 1000 {
		return fmt.Errorf("--seeds: expected 1 to 1000, not %d", f.seeds)
	}
	if course.CheckLessonsExist([]*exercises.Exercise{{Dir: dir, Lesson: f.lesson}}) != nil {
		return fmt.Errorf("--lesson: %q is neither a built-in lesson nor a directory in %s",
			f.lesson, filepath.Join(dir, "..", "..", "lessons"))
	}
	draft, verifier, err := f.draft(cmd)
	var problems []string
	if err == nil {
		draft.Dir, draft.Title, draft.Lesson = dir, title, f.lesson
		problems, err = verifier.Verify(cmd.Context(), draft)
	}
	if err == nil && len(problems) == 0 {
		verifier.NoteUngraded(cmd.Context(), draft)
	}
	switch {
	case cmd.Context().Err() != nil:
		fmt.Fprintln(cmd.ErrOrStderr(), "quorumlab: interrupted; nothing was written")
		return console.ExitStatus(130)
	case draft == nil:
		return err
	case err != nil:
		problems = []string{err.Error()}
	}
	if err := os.CopyFS(filepath.Dir(dir), draft.Files()); err != nil {
		return err
	}
	out := cmd.OutOrStdout()
	list := func(heading string, items []string) {
		if len(items) > 0 {
			fmt.Fprintf(out, "\n%s\n", heading)
		}
		for _, item := range items {
			fmt.Fprintf(out, "  - %s\n", item)
		}
	}
	fmt.Fprintf(out, "Created %s with exercise.yaml, task.md and solution.sh.\n", dir)
	list("Proposed goals:", draft.Goals())
	list("Notes:", draft.Notes)
	list("Problems:", problems)
	if len(problems) > 0 {
		fmt.Fprintf(out, "\nThe exercise does not work yet. Edit it, then run quorumlab exercise check --draft %s\n",
			console.ShellWord(dir))
		return &console.Failure{Text: "the exercise does not work yet"}
	}
	fmt.Fprintf(out, "\nWith %s, the solution passes and doing nothing fails.\n"+
		"Describe the situation in task.md, and review the goals. To try it, run\n"+
		"  quorumlab play --trace --exercises %s --exercise %s\n",
		readable.Count(f.seeds, "seed"), console.ShellWord(dir), filepath.Base(dir))
	return nil
}

func (f *fromRun) draft(cmd *cobra.Command) (*author.Draft, *author.Verifier, error) {
	rec, err := console.ReadRecording(f.file)
	if err != nil {
		return nil, nil, fmt.Errorf("--from: %w; save a run with \"Share this run\" or `quorumlab play --record`", err)
	}
	rec, err = author.Extended(*rec)
	if err != nil {
		return nil, nil, fmt.Errorf("%s: %w", f.file, err)
	}
	labs, err := f.source.Labs(course.Use{})
	if err != nil {
		return nil, nil, err
	}
	v := &author.Verifier{
		Seeds: []uint64{rec.Seed}, Checkpoints: course.Startups(),
		Progress: func(text string) { fmt.Fprintln(cmd.ErrOrStderr(), text) },
	}
	for seed := uint64(1); len(v.Seeds) < f.seeds; seed++ {
		if seed != rec.Seed {
			v.Seeds = append(v.Seeds, seed)
		}
	}
	v.Progress("Replaying " + f.file)
	var run author.Run
	if _, err := labs.Replay(cmd.Context(), rec, engine.Options{OnEvent: run.See}); err != nil {
		return nil, nil, engine.ExplainReplay(f.file, err)
	}
	draft, err := run.Draft(rec.World)
	if err != nil {
		return nil, nil, fmt.Errorf("%s: %w", f.file, err)
	}
	v.Module, err = labs.Module(cmd.Context(), labs.Today())
	if err != nil {
		return nil, nil, err
	}
	return draft, v, nil
}
