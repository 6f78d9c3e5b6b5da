package cli

import (
	"fmt"
	"io"
	"runtime"
	"time"

	"github.com/spf13/cobra"

	"quorumlab/internal/console"
	"quorumlab/internal/course/exercises"
	"quorumlab/internal/readable"
	"quorumlab/server/operate/runbook"
	"quorumlab/server/site/course"
)

func RunbookCommand(source *course.LabSource) *cobra.Command {
	var first uint64
	var seeds, jobs int
	var folders []string
	cmd := &cobra.Command{
		Use:   "runbook [flags] EXERCISE [SCRIPT|-]",
		Short: "Test a recovery script against an incident with many seeds",
		Long: `runbook runs a script in an exercise once per seed and reports how many runs pass.
A run passes if it completes every step (recovery), loses no acknowledged write,
and keeps client operations under /clients/ linearizable (safety). The report also
shows the time without a leader and the number of unanswered requests (cost).

Without SCRIPT, runbook runs the solution of the exercise. A seed also fails if a
command of the exercise's setup does. For failed seeds, runbook prints the command
that reproduces the failure.`,
		Example: `  quorumlab runbook runbook-replace mine.sh
  quorumlab runbook runbook-replace mine.sh --seeds 1000
  quorumlab play --exercise runbook-replace --seed 41 mine.sh`,
		Args: cobra.RangeArgs(1, 2),
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := CheckSeeds(first, seeds, jobs); err != nil {
				return err
			}
			exercise, err := course.FindExercise(args[0], folders)
			if err != nil {
				return err
			}
			if course.IsProgram(exercise) {
				return course.ErrProgram(exercise)
			}
			script, err := scriptOf(cmd, exercise, args[1:])
			if err != nil {
				return err
			}
			module, err := source.Module(cmd.Context())
			if err != nil {
				return err
			}
			begin := time.Now()
			status := console.NewStatus()
			results := runbook.Seeds(cmd.Context(), module, exercise, script, first, seeds, jobs, status.Count("Ran %d of %d seeds", seeds))
			status.Erase()
			if cmd.Context().Err() != nil {
				return console.Interrupted("interrupted; a lower --seeds makes the test shorter")
			}
			printRunbook(cmd.OutOrStdout(), exercise, results, args, folders)
			fmt.Fprintf(cmd.ErrOrStderr(), "%s in %.0f s\n", readable.Count(len(results), "seed"), time.Since(begin).Seconds())
			if runbook.Sum(results, exercise.Spec.Par).Holds < len(results) {
				return &console.Failure{Text: "the script does not pass with every seed"}
			}
			return nil
		},
	}
	flags := cmd.Flags()
	flags.IntVar(&seeds, "seeds", 100, "number of seeds to run the script with")
	flags.Uint64Var(&first, "first", 1, "first random seed")
	flags.IntVar(&jobs, "jobs", runtime.NumCPU(), "number of simulations to run in parallel")
	flags.StringSliceVar(&folders, "exercises", nil, "directories of exercises to load in addition to the built-in ones")
	return cmd
}

// scriptOf gives the learner's script whatever the variant, or each variant's
// own solution.
func scriptOf(cmd *cobra.Command, _ *exercises.Exercise, args []string) (func(*exercises.Exercise) string, error) {
	if len(args) == 0 {
		return func(e *exercises.Exercise) string { return e.Solution }, nil
	}
	in, err := OpenScript(cmd, args)
	if err != nil {
		return nil, err
	}
	defer in.Close()
	text, err := io.ReadAll(in)
	if err != nil {
		return nil, err
	}
	return func(*exercises.Exercise) string { return string(text) }, nil
}

// shownFailures is how many seeds are told one by one.
const shownFailures = 10

func printRunbook(w io.Writer, e *exercises.Exercise, results []runbook.Result, args, folders []string) {
	sum := runbook.Sum(results, e.Spec.Par)
	fmt.Fprintf(w, "%s\n", sum)
	fmt.Fprintf(w, "cost       time without a leader: median %.1f s, max %.1f s; unanswered requests: median %d, max %d\n",
		float64(sum.MedianMs)/1000, float64(sum.WorstMs)/1000, sum.MedianFailed, sum.WorstFailed)
	if sum.Holds > 0 {
		fmt.Fprintf(w, "par        met by %d of %s\n", sum.WithinPar, readable.Count(sum.Holds, "passing run"))
	}
	repeat := "quorumlab play"
	for _, folder := range folders {
		repeat += " --exercises " + console.ShellWord(folder)
	}
	shown := 0
	for _, r := range results {
		if r.Holds || shown == shownFailures {
			continue
		}
		shown++
		script := "SCRIPT"
		if len(args) > 1 && args[1] != "-" {
			script = console.ShellWord(args[1])
		}
		fmt.Fprintf(w, "seed %-5d %s\n           %s --exercise %s --seed %d %s\n", r.Seed, r.Why, repeat, e.ID, r.Seed, script)
	}
	if more := len(results) - sum.Holds - shown; more > 0 {
		fmt.Fprintf(w, "           and %d more\n", more)
	}
}
