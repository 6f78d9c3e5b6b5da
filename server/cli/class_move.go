package cli

import (
	"cmp"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"quorumlab/internal/readable"
	"quorumlab/server/workshop/store"
)

func moveCommand(database func() string) *cobra.Command {
	var from, to string
	cmd := &cobra.Command{
		Use:   "move --from SOURCE --to TARGET",
		Short: "Move all workshops from SQLite to PostgreSQL, or back",
		Long: `move copies everything from a data directory to a PostgreSQL database, or the
other way. Passwords, links and sessions keep working, and waiting submissions
are graded afterwards. Stop all servers and graders first.

The target must have no accounts or workshops. move reads the copy back and
compares it with the source before it commits. It leaves the source unchanged.
If it fails or is interrupted, the target stays empty and you can run it again.

If you omit --from or --to, move uses $` + DatabaseVariable + ` in its place.`,
		Example: `  quorumlab class move --from ~/class --to postgres://quorumlab@db.example.org/quorumlab
  quorumlab class move --from postgres://quorumlab@db.example.org/quorumlab --to ~/class-2`,
		Args: NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			unused := []string{"data"}
			if from != "" && to != "" {
				unused = append(unused, "database")
			}
			if err := RefuseUnused(cmd.Flags(), "has no effect here: move uses --from and --to", unused...); err != nil {
				return err
			}
			from, to := cmp.Or(from, database()), cmp.Or(to, database())
			if from == "" || to == "" || IsDatabaseURL(from) == IsDatabaseURL(to) {
				return errors.New("one of --from and --to must be a data directory, and the other a postgres:// URL")
			}
			move, next, rows := store.MoveToPostgres, "`quorumlab serve --database` and `quorumlab grader`", 0
			if IsDatabaseURL(from) {
				move, next = store.MoveToSQLite, "`quorumlab serve --data "+to+"`"
			}
			err := move(cmd.Context(), from, to, func(table store.TableCopy) {
				rows += table.Rows
				fmt.Fprintf(cmd.ErrOrStderr(), "%-18s %s\n", table.Name, readable.Count(table.Rows, "row"))
				if table.Repaired > 0 {
					fmt.Fprintf(cmd.ErrOrStderr(), "  replaced NUL or invalid UTF-8 in %s\n", readable.Count(table.Repaired, "value"))
				}
			})
			if err == nil {
				fmt.Fprintf(cmd.OutOrStdout(), "Copied and verified %s. The source is unchanged.\nNext, start %s.\n"+
					"Once that works, delete the source: erasures and retention no longer reach it.\n",
					readable.Count(rows, "row"), next)
			}
			return err
		},
	}
	cmd.Flags().StringVar(&from, "from", "", "`SOURCE` data directory or PostgreSQL URL")
	cmd.Flags().StringVar(&to, "to", "", "`TARGET` data directory or PostgreSQL URL")
	return cmd
}
