package cli

import (
	"io"

	"github.com/spf13/cobra"

	"quorumlab/internal/recovery"
)

// ProcedureCommand returns `quorumlab procedure` with its subcommand.
func ProcedureCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "procedure",
		Short: "Get the script that repairs a real etcd cluster",
		Args:  NoArgs,
		RunE:  func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	cmd.AddCommand(&cobra.Command{
		Use:   "script",
		Short: "Print " + recovery.FileName,
		Long: `Print the Bash script behind the production procedures. It is the same file
that the site offers, and that the rehearsals run in the lab.`,
		Example: `  quorumlab procedure script > etcd-recover.sh
  bash etcd-recover.sh help`,
		Args: NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			_, err := io.WriteString(cmd.OutOrStdout(), recovery.Script())
			return err
		},
	})
	return cmd
}
