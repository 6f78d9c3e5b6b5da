package cli

import (
	"errors"
	"fmt"
	"runtime"

	"github.com/spf13/cobra"

	"quorumlab/server/author"
	"quorumlab/server/site/course"
)

func checkCommand(source *course.LabSource) *cobra.Command {
	c := &author.Check{}
	with := author.Executors{Source: source}
	var keep string
	var confirm, reproduce bool
	cmd := &cobra.Command{
		Use:   "check [flags] [DIR...]",
		Short: "Test exercises by running their solutions and wrong attempts",
		Long: `check tests each exercise with every seed. The solution and its alternatives must
pass. A wrong attempt must stop at the step named in its first line
("# stops at: STEP"). An empty attempt must not pass any step. Without DIR, check
tests the built-in exercises. For the cause of an incident, check also tests that
the symptom appears, and tries doing nothing, restarting everything and destroying
the data.

A command that fails in start or fault fails the check, unless it is written as
"COMMAND || true" or "! COMMAND". Of a programming exercise, check runs only that
setup; test its client with "quorumlab up --exercise".

With --keep, results are saved so that an interrupted check can resume. A run is
repeated only if its lab, exercise or script changed.

--player is for a native player, which is built from the source. It is faster but
not deterministic. Use it with --reproduce, and without --keep: its failures count,
and check searches up to 50 seeds for one that fails without the player, so that
you can repeat the failure. --confirm lets one more run decide instead, so it misses
an attempt that fails or crashes only sometimes.`,
		Example: `  quorumlab exercise check --seeds 50
  quorumlab exercise check exercises/kill-the-leader
  quorumlab exercise check --seeds 1 --attempt solution exercises/kill-the-leader
  quorumlab exercise check --seeds 200 --keep dist/prove-exercises.jsonl`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := CheckSeeds(c.First, c.Seeds, with.Jobs); err != nil {
				return err
			}
			if err := checkPlayerFlags(with.Player, keep, confirm, reproduce); err != nil {
				return err
			}
			all, err := course.ExercisesToCheck(args)
			if err != nil {
				return with.WithQuotingHint(err)
			}
			if err := author.Untested(all); err != nil && !c.Draft {
				return fmt.Errorf("%w\nTo run the attempts that exist, add --draft", err)
			}
			if err := with.Start(cmd.Context()); err != nil {
				return err
			}
			defer with.Stop()
			if keep != "" {
				if c.Results, err = author.OpenResults(keep, with.Lab); err != nil {
					return fmt.Errorf("--keep: %w", err)
				}
				c.Results.Native = with.Native
				defer c.Results.Close()
			}
			if confirm {
				c.Confirm = author.CompiledOnDemand(cmd.Context(), source)
			}
			if reproduce {
				c.Reproduce = &author.Reproducer{InWasm: author.CompiledOnDemand(cmd.Context(), source)}
			}
			c.Player = with.Player
			c.Native = with.Native
			c.Executor, c.Out, c.Progress = with.Executor, cmd.OutOrStdout(), cmd.ErrOrStderr()
			return c.Run(cmd.Context(), all, with.Jobs)
		},
	}
	cmd.Flags().IntVar(&c.Seeds, "seeds", 5, "number of seeds to run each attempt with")
	cmd.Flags().Uint64Var(&c.First, "first", 1, "first random seed")
	cmd.Flags().IntVar(&with.Jobs, "jobs", runtime.NumCPU(), "number of simulations to run in parallel")
	cmd.Flags().StringVar(&with.Player, "player", "",
		"run the lab with `COMMAND`, which receives the path of lab.wasm as its last argument")
	cmd.Flags().BoolVar(&confirm, "confirm", false,
		"if a run fails with --player, repeat it without the player and use that result")
	cmd.Flags().BoolVar(&reproduce, "reproduce", false,
		"if a run fails with --player, report that, and search for a seed that fails without the player")
	cmd.Flags().StringArrayVar(&c.Only, "attempt", nil,
		"run only the attempts with this `NAME`, such as solution, wrong/too-early or EXERCISE:solution (repeatable)")
	cmd.Flags().StringArrayVar(&c.Skip, "skip", nil, "do not run the attempts with this `NAME` (repeatable)")
	cmd.Flags().BoolVar(&c.FullMarks, "full-marks", false,
		"also fail a solution that passes but loses points, for example for an unsafe action")
	cmd.Flags().BoolVar(&c.Draft, "draft", false, "do not require a wrong attempt for every step")
	cmd.Flags().StringVar(&keep, "keep", "",
		"save results in `FILE`, one line per run, and skip the runs that it already lists")
	return cmd
}

func checkPlayerFlags(player, keep string, confirm, reproduce bool) error {
	switch {
	case confirm && reproduce:
		return errors.New("--confirm cannot be combined with --reproduce: use --reproduce to count every failure")
	case confirm && player == "":
		return errors.New("--confirm requires --player")
	case reproduce && player == "":
		return errors.New("--reproduce requires --player; without one, the seed of a failure already repeats it")
	case reproduce && keep != "":
		return errors.New("--keep cannot be combined with --reproduce, because a saved pass may have been luck")
	}
	return nil
}
