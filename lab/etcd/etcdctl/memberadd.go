package etcdctl

import (
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/client"
	"quorumlab/lab/etcd/etcdconfig"
	"quorumlab/lab/etcd/tool"
)

func (c *ctl) memberAdd() *cobra.Command {
	var peerURLs string
	var learner bool
	command := &cobra.Command{
		Use: "add <memberName> [options]", Short: "Adds a member into the cluster",
		RunE: func(command *cobra.Command, args []string) error {
			return c.runMemberAdd(command, args, peerURLs, learner)
		},
	}
	command.Flags().StringVar(&peerURLs, "peer-urls", "", "comma separated peer URLs for the new member.")
	command.Flags().BoolVar(&learner, "learner", false, "indicates if the new member is raft learner")
	return command
}

func (c *ctl) runMemberAdd(command *cobra.Command, args []string, peerURLs string, learner bool) error {
	if err := checkMemberAdd(args, peerURLs); err != nil {
		return err
	}
	return c.within(command, func(ctx context.Context, cli client.Client) error {
		urls, err := etcdconfig.URLs(strings.Split(peerURLs, ","))
		if err != nil {
			return err
		}
		response, err := cli.MemberAdd(ctx, &api.MemberAddRequest{PeerURLs: urls, IsLearner: learner})
		if err == nil {
			err = c.printer.memberAdd(response)
		}
		if _, simple := c.printer.(*simplePrinter); simple && err == nil {
			fmt.Fprint(c.Stdout, joining(args[0], response, peerURLs))
		}
		return err
	})
}

func checkMemberAdd(args []string, peerURLs string) error {
	switch {
	case len(args) < 1:
		return tool.Fail(tool.ExitBadArgs, "member name not provided")
	case len(args) > 1:
		text := "too many arguments"
		for _, arg := range args {
			if strings.HasPrefix(strings.ToLower(arg), "http") {
				text += ", did you mean --peer-urls=" + arg
			}
		}
		return tool.Fail(tool.ExitBadArgs, "%s", text)
	case peerURLs == "":
		return tool.Fail(tool.ExitBadArgs, "member peer urls not provided")
	}
	return nil
}

// joining is the environment that the new member wants to be started with. The
// others' names are those they have published.
func joining(name string, r *api.MemberAddResponse, urls string) string {
	var cluster []string
	for _, m := range r.Members {
		of := m.Name
		if m.ID == r.Member.ID {
			of = name
		}
		for _, u := range m.PeerURLs {
			cluster = append(cluster, of+"="+u)
		}
	}
	return fmt.Sprintf("\nETCD_NAME=%q\nETCD_INITIAL_CLUSTER=%q\nETCD_INITIAL_ADVERTISE_PEER_URLS=%q\nETCD_INITIAL_CLUSTER_STATE=\"existing\"\n",
		name, strings.Join(cluster, ","), urls)
}

func (p *simplePrinter) memberAdd(r *api.MemberAddResponse) error {
	how := "added to"
	if r.Member.IsLearner {
		how = "added as learner to"
	}
	fmt.Fprintln(p.out, changed(r.Member.ID, r.Header.ClusterID, how))
	return nil
}
