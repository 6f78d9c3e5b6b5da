package etcdutl

import (
	"cmp"
	"fmt"
	"path"

	"github.com/spf13/cobra"

	"quorumlab/lab/etcd/tool"
)

// check exists only in version 3.5. The lab has no v2 API, so no data directory can have v2 content.
func (u *utl) check() *cobra.Command {
	var dir, walDir string
	v2store := &cobra.Command{
		Use:   "v2store",
		Short: "Check custom content in v2store",
		RunE: func(*cobra.Command, []string) error {
			wal := cmp.Or(walDir, path.Join(dir, "member", "wal"))
			if _, err := u.Files.Stat(u.Path(wal)); err != nil {
				return exit(tool.Named(err, wal))
			}
			fmt.Fprintln(u.Stdout, "No custom content found in both v2store and WAL records.")
			return nil
		},
	}
	v2store.Flags().StringVar(&dir, "data-dir", "", "Required. A data directory not in use by etcd.")
	v2store.Flags().StringVar(&walDir, "wal-dir", "", "Optional. A dedicated WAL directory.")
	_ = v2store.MarkFlagRequired("data-dir")
	command := &cobra.Command{Use: "check <subcommand>", Short: "commands for checking properties"}
	command.AddCommand(v2store)
	return command
}
