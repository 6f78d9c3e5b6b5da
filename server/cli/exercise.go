package cli

import (
	"github.com/spf13/cobra"

	"quorumlab/server/site/course"
)

func ExerciseCommand(source *course.LabSource) *cobra.Command {
	cmd := &cobra.Command{
		Use:     "exercise",
		Short:   "Create and test exercises",
		Example: "  quorumlab exercise check --seeds 50",
		Args:    NoArgs,
		RunE:    func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	cmd.AddCommand(newExerciseCommand(source), schemaCommand(), checkCommand(source), probeCommand(source), starterCommand())
	return cmd
}
