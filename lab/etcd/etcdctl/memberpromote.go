package etcdctl

import (
	"fmt"

	"github.com/spf13/cobra"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/client"
)

func (c *ctl) memberPromote() *cobra.Command {
	return &cobra.Command{
		Use: "promote <memberID>", Short: "Promotes a non-voting member in the cluster",
		Long: "Promotes a non-voting learner member to a voting one in the cluster.\n",
		RunE: c.runMemberPromote,
	}
}

func (c *ctl) runMemberPromote(command *cobra.Command, args []string) error {
	id, err := memberID(args)
	if err != nil {
		return err
	}
	return call(c, command, &api.MemberPromoteRequest{ID: id}, client.Client.MemberPromote,
		func(p printer, r *api.MemberPromoteResponse) error { return p.memberPromote(id, r) })
}

func (p *simplePrinter) memberPromote(id uint64, r *api.MemberPromoteResponse) error {
	fmt.Fprintln(p.out, changed(id, r.Header.ClusterID, "promoted in"))
	return nil
}
