package cli

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store"
)

func allowCommand(with func(storeCommand) func(*cobra.Command, []string) error) *cobra.Command {
	return &cobra.Command{
		Use: "allow NAME", Short: "Let an existing account create workshops", Args: cobra.ExactArgs(1),
		Long: `allow lets an account create workshops permanently. Without it, an account from an
invitation or an LMS can do so only while it is a co-instructor or teaches a course.
NAME follows "Signed in as" on the person's list of workshops.`,
		Example: "  quorumlab class allow --data ~/class 'Ada Example'",
		RunE: with(func(cmd *cobra.Command, store *store.Store, args []string) error {
			err := store.SignIn.AllowWorkshops(cmd.Context(), args[0])
			if errors.Is(err, workshop.ErrNone) {
				return fmt.Errorf("no account is named %q. To create one, use `quorumlab class link`", args[0])
			} else if err != nil {
				return err
			}
			fmt.Fprintln(cmd.OutOrStdout(), args[0], "can create workshops")
			return nil
		}),
	}
}
