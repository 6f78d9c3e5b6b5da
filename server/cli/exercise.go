// Package exercisecmd is `quorumlab exercise`.
package exercisecmd

import (
	"github.com/spf13/cobra"

	"quorumlab/server/internal/cli"
	"quorumlab/server/internal/labsource"
)

func Command(source *labsource.Source) *cobra.Command {
	cmd := &cobra.Command{
		Use:     "exercise",
		Short:   "Create and test exercises",
		Example: "  quorumlab exercise check --seeds 50",
		Args:    cli.NoArgs,
		RunE:    func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	cmd.AddCommand(newExerciseCommand(source), schemaCommand(), checkCommand(source), probeCommand(source), starterCommand())
	return cmd
}
