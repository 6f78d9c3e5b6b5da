// Package lessoncmd is `quorumlab lesson`.
package lessoncmd

import (
	"github.com/spf13/cobra"

	"quorumlab/server/internal/cli"
	"quorumlab/server/internal/labsource"
)

func Command(source *labsource.Source) *cobra.Command {
	cmd := &cobra.Command{
		Use:     "lesson",
		Short:   "Create and test lessons",
		Example: "  quorumlab lesson check content/leader-and-followers",
		Args:    cli.NoArgs,
		RunE:    func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	cmd.AddCommand(newLessonCommand(), lessonCheckCommand(source))
	return cmd
}
