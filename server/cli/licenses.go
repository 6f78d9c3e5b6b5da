// Package licensescmd is `quorumlab licenses`.
package licensescmd

import (
	"github.com/spf13/cobra"

	"quorumlab/server/internal/cli"
	"quorumlab/server/licenses"
	"quorumlab/server/site"
)

func Command() *cobra.Command {
	return &cobra.Command{
		Use:     "licenses",
		Short:   "Print third-party license notices",
		Example: "  quorumlab licenses | less",
		Args:    cli.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			embedded, err := site.Embedded()
			if err != nil {
				return err
			}
			notices, err := embedded.Read(licenses.Address)
			if err != nil {
				return err
			}
			_, err = cmd.OutOrStdout().Write(notices)
			return err
		},
	}
}
