package etcdctl

import (
	"fmt"
	"strconv"

	"github.com/spf13/cobra"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/client"
	"quorumlab/lab/etcd/tool"
)

func (c *ctl) compaction() *cobra.Command {
	var physical bool
	command := &cobra.Command{
		Use: "compaction [options] <revision>", Short: "Compacts the event history in etcd",
		RunE: func(command *cobra.Command, args []string) error { return c.runCompaction(command, args, physical) },
	}
	command.Flags().BoolVar(&physical, "physical", false, "'true' to wait for compaction to physically remove all old revisions")
	return command
}

func (c *ctl) runCompaction(command *cobra.Command, args []string, physical bool) error {
	if len(args) != 1 {
		return tool.Fail(tool.ExitBadArgs, "compaction command needs 1 argument")
	}
	rev, err := strconv.ParseInt(args[0], 10, 64)
	if err != nil {
		return &tool.Exit{Code: tool.ExitError, Err: err}
	}
	return call(c, command, &api.CompactionRequest{Revision: rev, Physical: physical}, client.Client.Compact,
		func(printer, *api.CompactionResponse) error {
			fmt.Fprintln(c.Stdout, "compacted revision", rev)
			return nil
		})
}
