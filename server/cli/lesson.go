package cli

import (
	"github.com/spf13/cobra"

	"quorumlab/server/site/course"
)

func LessonCommand(source *course.LabSource) *cobra.Command {
	cmd := &cobra.Command{
		Use:     "lesson",
		Short:   "Create and test lessons",
		Example: "  quorumlab lesson check content/leader-and-followers",
		Args:    NoArgs,
		RunE:    func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	cmd.AddCommand(newLessonCommand(), lessonCheckCommand(source))
	return cmd
}
