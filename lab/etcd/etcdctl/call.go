package etcdctl

import (
	"context"

	"github.com/spf13/cobra"

	"quorumlab/lab/etcd/client"
)

// call is most of what most commands do: one request, within --command-timeout,
// and its answer in the format that was asked for.
func call[Q, R any](
	c *ctl, command *cobra.Command, request *Q,
	ask func(client.Client, context.Context, *Q) (*R, error), show func(printer, *R) error,
) error {
	return c.within(command, func(ctx context.Context, cli client.Client) error {
		response, err := ask(cli, ctx, request)
		if err != nil {
			return err
		}
		return show(c.printer, response)
	})
}

// within gives do a client and the time of --command-timeout. An error of a
// call ends the command with what the real one says then.
func (c *ctl) within(command *cobra.Command, do func(context.Context, client.Client) error) error {
	return c.connected(command, func(cli client.Client) error {
		ctx, cancel := c.timeout(command)
		defer cancel()
		return failed(ctx, do(ctx, cli))
	})
}

// connected gives do a client, for as long as it takes.
func (c *ctl) connected(command *cobra.Command, do func(client.Client) error) error {
	cli, err := c.connect(command)
	if err != nil {
		return err
	}
	defer cli.Close()
	return do(cli)
}
