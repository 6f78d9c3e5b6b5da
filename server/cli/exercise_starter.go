package cli

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"quorumlab/server/site/course"
)

func starterCommand() *cobra.Command {
	var folders []string
	cmd := &cobra.Command{
		Use:   "starter ID",
		Short: "Print the starter code of a programming exercise",
		Long: `starter prints a client that works until the cluster fails, and the task on
standard error. Correct the client, and test it with quorumlab up --exercise.`,
		Example: `  quorumlab exercise starter exact-counter > main.go
  go mod init client && go mod tidy
  quorumlab up --exercise exact-counter -- go run .`,
		Args: cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			e, err := course.FindProgram(strings.Join(args, ""), folders)
			if err != nil {
				return err
			}
			fmt.Fprintf(cmd.ErrOrStderr(), "%s\n\n%s\n", e.Title, strings.TrimSpace(e.Task))
			_, err = fmt.Fprint(cmd.OutOrStdout(), e.Starter)
			return err
		},
	}
	cmd.Flags().StringSliceVar(&folders, "exercises", nil,
		"directories of exercises to load in addition to the built-in ones")
	return cmd
}
