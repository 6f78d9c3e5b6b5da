package kubeadm

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/client"
	"quorumlab/lab/network/secure"
)

// etcdPatience is how long one request to a member may take.
const etcdPatience = 10 * time.Second

// members reaches the members of a stacked etcd as kubeadm does: it learns of them from the
// annotations of their pods.
func (s *setup) members(a *server) (client.Client, error) {
	all, _, err := a.List(s.Ctx, pods, system, map[string][]string{"labelSelector": {"component=etcd,tier=control-plane"}})
	if err != nil {
		return nil, fmt.Errorf("could not retrieve the list of etcd endpoints: %w", err)
	}
	var endpoints []string
	for _, pod := range all {
		if at := pod.Annotation("kubeadm.kubernetes.io/etcd.advertise-client-urls"); at != "" {
			endpoints = append(endpoints, at)
		}
	}
	if endpoints == nil {
		return nil, errors.New("could not retrieve the list of etcd endpoints: no pod in kube-system says where its member is")
	}
	slices.Sort(endpoints)
	return s.dialEtcd(endpoints)
}

func (s *setup) dialEtcd(endpoints []string) (client.Client, error) {
	at := s.pki() + "/etcd/"
	files := secure.Files{Cert: at + "healthcheck-client.crt", Key: at + "healthcheck-client.key", TrustedCA: at + "ca.crt", Read: s.read}
	config, err := files.Client()
	if err != nil {
		return nil, err
	}
	return s.Etcd(client.Config{Endpoints: endpoints, TLS: config, DialTimeout: etcdPatience}), nil
}

// etcdLimit is timeouts.etcdAPICall.
func (s *setup) etcdLimit() time.Duration {
	if d, err := time.ParseDuration(s.own.Text("timeouts", "etcdAPICall")); err == nil {
		return d
	}
	return 2 * time.Minute
}

// briefly calls etcd once.
func briefly[R any](s *setup, call func(context.Context) (R, error)) (R, error) {
	ctx, cancel := context.WithTimeout(s.Ctx, etcdPatience)
	defer cancel()
	return call(ctx)
}

func (s *setup) listMembers(c client.Client) (all []*api.Member, err error) {
	err = s.again(s.etcdLimit(), time.Second/2, func() error {
		r, err := briefly(s, func(ctx context.Context) (*api.MemberListResponse, error) {
			return c.MemberList(ctx, &api.MemberListRequest{})
		})
		if err == nil {
			all = r.Members
		}
		return err
	})
	return all, err
}

func (j *joining) checkEtcd() error {
	if j.outside() {
		return j.saying("[check-etcd] Skipping etcd check in external mode")()
	}
	j.say("[check-etcd] Checking that the etcd cluster is healthy")
	c, err := j.members(j.api)
	if err != nil {
		return err
	}
	defer c.Close()
	all, err := j.listMembers(c)
	if err != nil {
		return fmt.Errorf("error syncing endpoints with etcd: %w", err)
	} else if err := j.checkQuorum(all); err != nil {
		return fmt.Errorf("etcd cluster is not healthy: %w", err)
	}
	return nil
}

// checkQuorum requires a majority of the started, voting members to report no errors. It waits for each in turn.
func (s *setup) checkQuorum(members []*api.Member) error {
	var problems wrong
	asked := 0
	for _, m := range members {
		if len(m.ClientURLs) == 0 {
			s.note("the member %x was added and never started. If you do not plan to start it, run: etcdctl member remove %[1]x", m.ID)
		}
		if len(m.ClientURLs) == 0 || m.IsLearner {
			continue
		}
		asked++
		if status, err := s.statusOf(m); s.Ctx.Err() != nil {
			return s.Ctx.Err()
		} else if err != nil {
			s.note("%s does not respond. If it is lost, remove it first: etcdctl member remove %x", m.Name, m.ID)
			problems = append(problems, fmt.Sprintf("the status of member %s is not available: %v", m.ClientURLs[0], err))
		} else if len(status.Errors) > 0 {
			problems = append(problems, fmt.Sprintf("member %s is not healthy: %s", m.ClientURLs[0], strings.Join(status.Errors, ",")))
		}
	}
	if asked-len(problems) > asked/2 {
		return nil
	}
	return problems.err()
}

func (s *setup) statusOf(m *api.Member) (status *api.StatusResponse, err error) {
	c, err := s.dialEtcd(m.ClientURLs)
	if err != nil {
		return nil, err
	}
	defer c.Close()
	err = s.again(s.etcdLimit(), time.Second/2, func() (err error) {
		status, err = briefly(s, func(ctx context.Context) (*api.StatusResponse, error) { return c.Status(ctx, &api.StatusRequest{}) })
		return err
	})
	return status, err
}

func (s *setup) peerURL() string { return "https://" + s.ip() + ":2380" }

func (s *setup) isLocal(m *api.Member) bool { return slices.Contains(m.PeerURLs, s.peerURL()) }

// changeMembers calls change with the current members until it succeeds. etcd refuses a change while another learner
// is catching up, and for a few seconds after a member has connected.
func (s *setup) changeMembers(c client.Client, change func(context.Context, []*api.Member) error) error {
	return s.again(s.etcdLimit(), time.Second/2, func() error {
		ctx, cancel := context.WithTimeout(s.Ctx, etcdPatience)
		defer cancel()
		list, err := c.MemberList(ctx, &api.MemberListRequest{})
		if err != nil {
			return err
		}
		return change(ctx, list.Members)
	})
}

// addLearner adds this node's member unless it exists, and returns all members.
func (s *setup) addLearner(c client.Client) (all []*api.Member, err error) {
	err = s.changeMembers(c, func(ctx context.Context, members []*api.Member) error {
		if all = members; slices.ContainsFunc(all, s.isLocal) {
			return nil
		}
		added, err := c.MemberAdd(ctx, &api.MemberAddRequest{PeerURLs: []string{s.peerURL()}, IsLearner: true})
		if err == nil {
			all = added.Members
		}
		return err
	})
	return all, err
}

// joinEtcd adds this node's member as a learner, starts it, and promotes it as soon as it has
// what the others have.
func (j *joining) joinEtcd() error {
	s := j.setup
	if s.outside() {
		return s.saying("[control-plane-join] Using external etcd - no local stacked instance added")()
	}
	c, err := s.members(j.api)
	if err != nil {
		return err
	}
	defer c.Close()
	all, err := s.addLearner(c)
	if err != nil {
		return fmt.Errorf("error creating local etcd static pod manifest file: %w", err)
	}
	s.say("[etcd] Announced new etcd member joining to the existing etcd cluster")
	s.say("[etcd] Creating static Pod manifest for %q", "etcd")
	var cluster []string
	var id uint64
	for _, m := range all {
		if s.isLocal(m) {
			m.Name, id = s.name(), m.ID
		}
		cluster = append(cluster, cmp.Or(m.Name, fmt.Sprintf("%x", m.ID))+"="+m.PeerURLs[0])
	}
	slices.Sort(cluster)
	if err := s.putPod("etcd", strings.Join(cluster, ",")); err != nil {
		return err
	}
	err = s.changeMembers(c, func(ctx context.Context, members []*api.Member) error {
		if slices.ContainsFunc(members, func(m *api.Member) bool { return m.ID == id && !m.IsLearner }) {
			return nil
		}
		if slices.ContainsFunc(members, func(m *api.Member) bool { return m.ID == id && m.Name == "" }) {
			return fmt.Errorf("the etcd member %x is not started", id)
		}
		_, err := c.MemberPromote(ctx, &api.MemberPromoteRequest{ID: id})
		return err
	})
	if err != nil {
		return fmt.Errorf("error creating local etcd static pod manifest file: %w", err)
	}
	s.say("[etcd] Waiting for the new etcd member to join the cluster. This can take up to 40s")
	if all, err = s.listMembers(c); err != nil {
		return err
	}
	// Despite its message, kubeadm continues without the new member if the others are a quorum.
	if s.again(40*time.Second, 5*time.Second, func() error { return s.checkQuorum(all) }) != nil {
		return errors.New("error creating local etcd static pod manifest file: " +
			"timeout waiting for etcd cluster to be available")
	}
	return nil
}

// leaveEtcd removes this node's member. The last one stays: it is the cluster.
func (s *setup) leaveEtcd(a *server) error {
	c, err := s.members(a)
	if err != nil {
		return err
	}
	defer c.Close()
	return s.changeMembers(c, func(ctx context.Context, members []*api.Member) (err error) {
		if i := slices.IndexFunc(members, s.isLocal); i >= 0 && len(members) > 1 {
			_, err = c.MemberRemove(ctx, &api.MemberRemoveRequest{ID: members[i].ID})
		}
		return err
	})
}
