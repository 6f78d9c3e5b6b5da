package etcdctl

import (
	"fmt"

	"github.com/spf13/cobra"
)

func (c *ctl) version() *cobra.Command {
	return &cobra.Command{
		Use: "version", Short: "Prints the version of etcdctl",
		Run: func(*cobra.Command, []string) {
			fmt.Fprintln(c.Stdout, "etcdctl version:", c.Release())
			fmt.Fprintln(c.Stdout, "API version:", c.Release().Series())
		},
	}
}
