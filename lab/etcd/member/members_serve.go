package member

import (
	"context"
	"time"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/etcdconfig"
)

// learnerMay tells whether a learner answers a call: its status, a read of what
// it has, and a snapshot of that.
func learnerMay(method string, body []byte) bool {
	switch method {
	case "/etcdserverpb.Maintenance/Status", "/etcdserverpb.Maintenance/Snapshot":
		return true
	case "/etcdserverpb.KV/Range":
		var r api.RangeRequest
		return api.Unmarshal(body, &r) == nil && r.Serializable
	}
	return false
}

// isLearner tells whether this member has no vote, to its own knowledge.
func (m *Member) isLearner() bool {
	self := m.machine.roster.get(m.identity.MemberID)
	return self != nil && self.IsLearner
}

// clusterHeader is the header of the Cluster service, which has no revision.
func (m *Member) clusterHeader() api.Header {
	return api.Header{ClusterID: m.identity.ClusterID, MemberID: m.identity.MemberID, RaftTerm: m.term()}
}

// change proposes a change of the membership and gives the membership after it.
func (m *Member) change(ctx context.Context, kind uint32, member api.Member) ([]*api.Member, error) {
	resp, err := m.submit(ctx, &Command{Membership: &membershipChange{
		Kind: kind, Member: member, Minor: int64(m.version().Minor), MaxLearners: int64(m.cfg.Settings.MaxLearners),
	}})
	if err != nil {
		return nil, err
	}
	return resp.([]*api.Member), nil
}

func (m *Member) memberAdd(ctx context.Context, r *api.MemberAddRequest) (any, error) {
	urls, err := etcdconfig.URLs(r.PeerURLs)
	if err != nil || len(urls) == 0 {
		return nil, errBadMemberURLs
	}
	if err := m.mayAdd(r.IsLearner); err != nil {
		return nil, err
	}
	added := api.Member{ID: api.AddedMemberID(urls, "", time.Now().Unix()), PeerURLs: urls, IsLearner: r.IsLearner}
	members, err := m.change(ctx, changeAdd, added)
	if err != nil {
		return nil, err
	}
	return &api.MemberAddResponse{Header: m.clusterHeader(), Member: &added, Members: members}, nil
}

func (m *Member) memberRemove(ctx context.Context, r *api.MemberRemoveRequest) (any, error) {
	if err := m.mayRemove(r.ID); err != nil {
		return nil, err
	}
	members, err := m.change(ctx, changeRemove, api.Member{ID: r.ID})
	if err != nil {
		return nil, err
	}
	if err := m.awaitRemoval(r.ID); err != nil {
		return nil, err
	}
	return &api.MemberRemoveResponse{Header: m.clusterHeader(), Members: members}, nil
}

func (m *Member) memberUpdate(ctx context.Context, r *api.MemberUpdateRequest) (any, error) {
	members, err := m.change(ctx, changeUpdate, api.Member{ID: r.ID, PeerURLs: r.PeerURLs})
	if err != nil {
		return nil, err
	}
	return &api.MemberUpdateResponse{Header: m.clusterHeader(), Members: members}, nil
}

// memberPromote is carried out by the leader, which knows how far the learner is.
func (m *Member) memberPromote(ctx context.Context, r *api.MemberPromoteRequest) (any, error) {
	encoded, err := m.promoteHere(ctx, r.ID)
	if err == errNotLeader {
		encoded, err = m.callLeader(ctx, methodPromote, encode64(r.ID), errLearnerNotReady, errMemberNotFound, errNotLearner)
	}
	if err != nil {
		return nil, err
	}
	var response api.MemberPromoteResponse
	err = api.Unmarshal(encoded, &response)
	response.Header = m.clusterHeader()
	return &response, err
}

// promoteHere returns an encoded MemberPromoteResponse.
func (m *Member) promoteHere(ctx context.Context, id uint64) ([]byte, error) {
	if err := m.mayPromote(ctx, id); err != nil {
		return nil, err
	}
	members, err := m.change(ctx, changePromote, api.Member{ID: id})
	if err != nil {
		return nil, err
	}
	m.metrics.promotions.Add(1)
	return api.Marshal(&api.MemberPromoteResponse{Members: members}), nil
}

func (m *Member) memberList(ctx context.Context, r *api.MemberListRequest) (any, error) {
	if r.Linearizable {
		if err := m.linearize(ctx); err != nil {
			return nil, err
		}
	}
	return &api.MemberListResponse{Header: m.clusterHeader(), Members: m.machine.roster.list()}, nil
}

// publish tells the cluster this member's name, client URLs and version, until it is
// heard.
func (m *Member) publish() {
	self := api.Member{ID: m.identity.MemberID, Name: m.cfg.published(), ClientURLs: m.cfg.AdvertiseClients}
	for {
		_, err := m.change(m.ctx, changePublish, self)
		if err == nil || !m.pauseFor(m.heartbeatInterval()) {
			return
		}
		m.logFailedPublish(err)
	}
}

// awaitCurrentTerm waits until the member has applied what its leader has committed, and returns false if it stops
// first. etcd spends that time on attempts to publish, so each request timeout is logged as a failed one.
func (m *Member) awaitCurrentTerm() bool {
	attemptBegan := time.Now()
	for m.leaderID() == 0 || m.node.Status().CommitTerm != m.raft.CurrentTerm() || !m.caughtUp(m.node.Status().Commit) {
		if !m.pauseFor(10 * time.Millisecond) {
			return false
		}
		if time.Since(attemptBegan) >= m.requestTimeout() {
			m.logFailedPublish(context.DeadlineExceeded)
			attemptBegan = time.Now()
		}
	}
	return true
}

func (m *Member) logFailedPublish(err error) {
	m.limited("warn", "", "etcdserver/server.go:1844", "failed to publish local member to cluster through raft",
		field("local-member-id", m.id()), field("publish-timeout", m.requestTimeout()), field("error", err.Error()))
}
