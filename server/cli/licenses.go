package cli

import (
	"github.com/spf13/cobra"

	"quorumlab/server/site"
)

func LicensesCommand() *cobra.Command {
	return &cobra.Command{
		Use:     "licenses",
		Short:   "Print third-party license notices",
		Example: "  quorumlab licenses | less",
		Args:    NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			embedded, err := site.Embedded()
			if err != nil {
				return err
			}
			notices, err := embedded.Read(site.LicensesAddress)
			if err != nil {
				return err
			}
			_, err = cmd.OutOrStdout().Write(notices)
			return err
		},
	}
}
