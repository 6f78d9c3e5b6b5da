package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"quorumlab/internal/console"
	"quorumlab/internal/readable"
	"quorumlab/server/workshop/publicurl"
	"quorumlab/server/workshop/store"
	"quorumlab/server/workshop/store/sqldb"
	"quorumlab/server/workshop/workshopserver"
)

var errNoData = errors.New("--data is required: use the same directory as for `serve --data`. " +
	"For PostgreSQL, use --database")

// openStore opens the database for a command that can run alongside servers.
func openStore(ctx context.Context, dir, database string) (*store.Store, error) {
	if database != "" {
		return store.OpenPostgres(ctx, database, slog.New(slog.DiscardHandler))
	} else if dir == "" {
		return nil, errNoData
	}
	if err := checkDataDir(dir); err != nil {
		return nil, fmt.Errorf("--data: %w", err)
	}
	return store.OpenShared(ctx, dir)
}

// checkDataDir accepts a directory with a database, or a new volume that is prepared before the server's first start.
// In any other, such as the parent of the right one, a command would succeed on a new database that no server reads.
func checkDataDir(dir string) error {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return fmt.Errorf("cannot read %s: %w", dir, readable.WithoutPath(err))
	}
	hasFiles := slices.ContainsFunc(entries, func(e os.DirEntry) bool { return e.Name() != "lost+found" })
	if hasFiles && !sqldb.Exists(filepath.Join(dir, sqldb.SqliteName)) {
		return fmt.Errorf("%s has other files, but no %s: use the same directory as for `serve --data`", dir, sqldb.SqliteName)
	}
	return nil
}

// showHelp makes a group of commands runnable. Otherwise, cobra exits with status 0 after a mistyped subcommand.
func showHelp(cmd *cobra.Command, _ []string) error { return cmd.Help() }

// storeCommand is the body of a command that needs the database.
type storeCommand = func(cmd *cobra.Command, store *store.Store, args []string) error

func ClassCommand() *cobra.Command {
	cmd := &cobra.Command{Use: "class", Short: "Manage the workshop database", Example: "  quorumlab class link --data ~/class\n  quorumlab class backup --data ~/class monday.sqlite"}
	cmd.Args, cmd.RunE = NoArgs, showHelp
	var folder, base string
	database := DatabaseFlag(cmd.PersistentFlags())
	cmd.PersistentPreRunE = func(*cobra.Command, []string) error { return CheckLocation(folder, database()) }
	with := func(run storeCommand) func(*cobra.Command, []string) error {
		return func(cmd *cobra.Command, args []string) (err error) {
			store, err := openStore(cmd.Context(), folder, database())
			if err != nil {
				return err
			}
			defer store.Close()
			if backup := store.MigrationBackup(); backup != "" {
				fmt.Fprintln(cmd.ErrOrStderr(), "database migrated; backup:", backup)
			}
			return run(cmd, store, args)
		}
	}
	publicURL := func(cmd *cobra.Command, store *store.Store, flag string) (last string, err error) {
		if folder != "" {
			last = workshopserver.LastURL(folder)
		} else if last, err = store.ServerURL(cmd.Context()); err != nil {
			return "", err
		}
		at, err := publicurl.Parse(cmp.Or(flag, last, console.DefaultURL))
		if err != nil {
			return "", fmt.Errorf("--url: %w", err)
		}
		return at.String(), nil
	}
	link := &cobra.Command{
		Use: "link [NAME]", Short: "Print a link that lets an instructor set or reset their password", Args: cobra.MaximumNArgs(1),
		Long: `link prints a link that lets an instructor set a password. The link works once
and expires after one day. It replaces any earlier link for the same name. NAME
defaults to "instructor". You can run this command while the server is running.`,
		Example: "  quorumlab class link --data ~/class\n  quorumlab class link --data ~/class --url https://lab.example.org 'Ada Example'",
		RunE: with(func(cmd *cobra.Command, store *store.Store, args []string) error {
			name := workshopserver.FirstInstructor
			if len(args) > 0 {
				name = args[0]
			}
			at, err := publicURL(cmd, store, base)
			if err != nil {
				return err
			}
			word, err := store.SignIn.SetupLink(cmd.Context(), name)
			if err != nil {
				return err
			}
			fmt.Fprintln(cmd.OutOrStdout(), at+"/class/setup/"+word)
			return nil
		}),
	}
	link.Flags().StringVar(&base, "url", "",
		"public `URL` of the server (default: its URL when it last started, or http://127.0.0.1:8080)")
	backup := &cobra.Command{
		Use: "backup FILE", Short: "Back up the database, even while the server is running", Args: cobra.ExactArgs(1),
		Long: `backup writes a consistent copy of the database, including the labs that its
workshops use, to a new FILE. Use "quorumlab class restore" to restore it.
A backup of a PostgreSQL database has the same format as one of a data directory.`,
		Example: "  quorumlab class backup --data ~/class monday.sqlite",
		RunE: func(cmd *cobra.Command, args []string) error {
			if database() != "" {
				return store.BackupPostgres(cmd.Context(), database(), args[0])
			} else if folder == "" {
				return errNoData
			}
			return store.Backup(cmd.Context(), folder, args[0])
		},
	}
	add := &cobra.Command{
		Use:   "add-lab FILE",
		Short: "Add a lab build that the server reports as missing",
		Long: `add-lab stores a lab build (.wasm, .wasm.gz or .wasm.br) that a workshop uses.
If the server is running, it then grades the submissions that need this build.

To get the file, run "quorumlab site --out DIR" with the binary that created the
workshop. The lab is in DIR/assets, named after the start of its SHA-256.`,
		Example: "  quorumlab class add-lab --data ~/class old-site/assets/lab-0123456789.wasm.gz",
		Args:    cobra.ExactArgs(1),
		RunE: with(func(cmd *cobra.Command, store *store.Store, args []string) error {
			sum, err := workshopserver.AddLab(cmd.Context(), store, args[0])
			if err == nil {
				fmt.Fprintln(cmd.OutOrStdout(), "added lab", sum)
			}
			return err
		}),
	}
	restore := &cobra.Command{
		Use: "restore FILE", Short: "Restore the database from a backup (stop the server first)", Args: cobra.ExactArgs(1),
		Long: `restore verifies a backup and makes it the database of --data, even if the current
database is damaged. It renames the current database and prints the new name;
restore that file to undo the restore. The server deletes it after 30 days.`,
		Example: "  quorumlab class restore --data ~/class monday.sqlite",
		RunE: func(cmd *cobra.Command, args []string) error {
			if database() != "" {
				return errors.New("restore cannot replace a PostgreSQL database. Run `quorumlab class restore --data DIR FILE` " +
					"without $" + DatabaseVariable + ", then `quorumlab class move --from DIR --to URL` with an empty database. " +
					"For a pg_dump backup, use pg_restore")
			} else if folder == "" {
				return errNoData
			}
			before, err := store.Restore(cmd.Context(), folder, args[0])
			if err != nil {
				return err
			}
			fmt.Fprintln(cmd.ErrOrStderr(), "restored", args[0])
			if before != "" {
				fmt.Fprintln(cmd.OutOrStdout(), "previous database:", before)
				fmt.Fprintf(cmd.ErrOrStderr(), "The server deletes the previous database after %d days.\n", sqldb.CopyDays)
			}
			return nil
		},
	}
	cmd.PersistentFlags().StringVar(&folder, "data", "", "`DIR` that contains the workshop database")
	signIn := ltiCommands{with, publicURL}
	cmd.AddCommand(link, allowCommand(with), backup, restore, add, moveCommand(database), signIn.command(), signIn.testSignIn())
	return cmd
}
