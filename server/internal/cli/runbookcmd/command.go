// Package runbookcmd is `quorumlab runbook`.
package runbookcmd

import (
	"fmt"
	"io"
	"os"
	"runtime"
	"time"

	"github.com/spf13/cobra"

	"quorumlab/exercises"
	"quorumlab/server/internal/cli"
	"quorumlab/server/internal/console"
	"quorumlab/server/internal/course"
	"quorumlab/server/internal/labsource"
	"quorumlab/server/runbook"
)

// maxRunbookSeeds bounds one call: more is more calls, with --first.
const maxRunbookSeeds = 10_000

func Command(source *labsource.Source) *cobra.Command {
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

Without SCRIPT, runbook runs the solution of the exercise. For failed seeds, it
prints the command that reproduces the failure.`,
		Example: `  quorumlab runbook runbook-replace mine.sh
  quorumlab runbook runbook-replace mine.sh --seeds 1000
  quorumlab play --exercise runbook-replace --seed 41 mine.sh`,
		Args: cobra.RangeArgs(1, 2),
		RunE: func(cmd *cobra.Command, args []string) error {
			if seeds < 1 || seeds > maxRunbookSeeds {
				return fmt.Errorf("--seeds %d: expected 1 to %d", seeds, maxRunbookSeeds)
			}
			if first < 1 {
				return cli.ErrFirstSeed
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
			results := runbook.Seeds(cmd.Context(), module, exercise, script, first, seeds, jobs)
			if err := cmd.Context().Err(); err != nil {
				return err
			}
			printRunbook(cmd.OutOrStdout(), exercise, results, args, time.Since(begin))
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
	in, err := cli.OpenScript(cmd, args)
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

func printRunbook(w io.Writer, e *exercises.Exercise, results []runbook.Result, args []string, took time.Duration) {
	sum := runbook.Sum(results, e.Spec.Par)
	fmt.Fprintf(w, "%s\n", sum)
	fmt.Fprintf(w, "cost       time without a leader: median %.1f s, max %.1f s; unanswered requests: median %d, max %d\n",
		float64(sum.MedianMs)/1000, float64(sum.WorstMs)/1000, sum.MedianFailed, sum.WorstFailed)
	if sum.Holds > 0 {
		fmt.Fprintf(w, "par        met by %d of %s\n", sum.WithinPar, console.Count(sum.Holds, "passing run"))
	}
	shown := 0
	for _, r := range results {
		if r.Holds || shown == shownFailures {
			continue
		}
		shown++
		script := "SCRIPT"
		if len(args) > 1 && args[1] != "-" {
			script = args[1]
		}
		fmt.Fprintf(w, "seed %-5d %s\n           quorumlab play --exercise %s --seed %d %s\n", r.Seed, r.Why, e.ID, r.Seed, script)
	}
	if more := len(results) - sum.Holds - shown; more > 0 {
		fmt.Fprintf(w, "           and %d more\n", more)
	}
	fmt.Fprintf(os.Stderr, "%s in %.0f s\n", console.Count(len(results), "seed"), took.Seconds())
}
