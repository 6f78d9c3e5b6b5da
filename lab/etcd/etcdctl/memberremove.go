package etcdctl

import (
	"fmt"

	"github.com/spf13/cobra"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/client"
)

func (c *ctl) memberRemove() *cobra.Command {
	return &cobra.Command{
		Use: "remove <memberID>", Short: "Removes a member from the cluster",
		RunE: c.runMemberRemove,
	}
}

func (c *ctl) runMemberRemove(command *cobra.Command, args []string) error {
	id, err := memberID(args)
	if err != nil {
		return err
	}
	return call(c, command, &api.MemberRemoveRequest{ID: id}, client.Client.MemberRemove,
		func(p printer, r *api.MemberRemoveResponse) error { return p.memberRemove(id, r) })
}

func (p *simplePrinter) memberRemove(id uint64, r *api.MemberRemoveResponse) error {
	fmt.Fprintln(p.out, changed(id, r.Header.ClusterID, "removed from"))
	return nil
}
