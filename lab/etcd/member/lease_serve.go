package member

import (
	"context"
	"errors"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/lease"
	"quorumlab/lab/network"
)

func (m *Member) leaseGrant(ctx context.Context, r *api.LeaseGrantRequest) (any, error) {
	if r.ID == 0 {
		r.ID = int64(m.ids.Add(1) &^ (1 << 63))
	}
	return m.write(ctx, &Command{LeaseGrant: r})
}

func (m *Member) leaseRevoke(ctx context.Context, r *api.LeaseRevokeRequest) (any, error) {
	return m.write(ctx, &Command{LeaseRevoke: r})
}

// leaseLeases lists the leases that this member knows of; nobody else is asked.
func (m *Member) leaseLeases(ctx context.Context, _ *api.LeaseLeasesRequest) (any, error) {
	resp := &api.LeaseLeasesResponse{Header: m.header()}
	for _, l := range m.machine.leases.Snapshot() {
		if err := m.mayUseLease(ctx, l.ID, false); err != nil {
			return nil, err
		}
		resp.Leases = append(resp.Leases, &api.LeaseStatus{ID: l.ID})
	}
	return resp, nil
}

// leaseKeepAlive renews a lease at the leader. That there is none is a TTL of 0.
func (m *Member) leaseKeepAlive(ctx context.Context, r *api.LeaseKeepAliveRequest) (any, error) {
	if stream, ok := ctx.Value(renewalStreamKey{}).(*renewalStream); ok && r.RequireLeader {
		return stream.renew(ctx, r)
	}
	return m.renewAtLeader(ctx, r)
}

func (m *Member) renewAtLeader(ctx context.Context, r *api.LeaseKeepAliveRequest) (any, error) {
	if err := m.mayUseLease(ctx, r.ID, true); err != nil {
		return nil, err
	}
	if m.leads() && !m.stillLeads() {
		return nil, errNotPrimary
	}
	resp := &api.LeaseKeepAliveResponse{ID: r.ID}
	err := m.atLeader(ctx, methodLeaseRenew, r, resp)
	if errors.Is(err, lease.ErrNotFound) {
		resp.TTL, err = 0, nil
	}
	resp.Header = m.header()
	return resp, err
}

// leaseTimeToLive asks the leader, who alone knows. That there is no such lease
// is a TTL of -1.
func (m *Member) leaseTimeToLive(ctx context.Context, r *api.LeaseTimeToLiveRequest) (any, error) {
	if r.Keys {
		if err := m.mayUseLease(ctx, r.ID, false); err != nil {
			return nil, err
		}
	}
	resp := &api.LeaseTimeToLiveResponse{ID: r.ID}
	err := m.atLeader(ctx, methodLeaseTTL, r, resp)
	if errors.Is(err, lease.ErrNotFound) {
		resp.TTL, err = -1, nil
	}
	resp.Header = m.header()
	return resp, err
}

// renew asks no quorum, like etcd's leaseHandler. A deposed leader may thus renew a lease without its successor knowing,
// for which that one extends every lease.
func (m *Member) renew(ctx context.Context, id int64) (any, error) {
	ttl, err := m.machine.leases.Renew(ctx, id)
	return &api.LeaseKeepAliveResponse{ID: id, TTL: ttl}, err
}

// localTimeToLive is meaningful only on the leader.
func (m *Member) localTimeToLive(r *api.LeaseTimeToLiveRequest) (*api.LeaseTimeToLiveResponse, error) {
	remaining, granted, keys, err := m.machine.leases.TTL(r.ID)
	resp := &api.LeaseTimeToLiveResponse{ID: r.ID, TTL: remaining, GrantedTTL: granted}
	for _, key := range keys {
		if r.Keys {
			resp.Keys = append(resp.Keys, []byte(key))
		}
	}
	return resp, err
}

// Calls that only the leader can answer, between members.
const (
	methodLeaseRenew = "lease-renew"
	methodLeaseTTL   = "lease-time-to-live"
)

// atLeader decodes the leader's response into resp. Errors are lease.ErrNotFound, errNoLeader and errTimeout.
func (m *Member) atLeader(ctx context.Context, method string, request, resp any) error {
	encoded, err := m.callLeader(ctx, method, api.Marshal(request), lease.ErrNotFound)
	if err != nil {
		return err
	}
	return api.Unmarshal(encoded, resp)
}

// leaseMethods are the calls of clients that lead to those between members, for
// events.
var leaseMethods = map[string]string{methodLeaseRenew: "LeaseKeepAlive", methodLeaseTTL: "LeaseTimeToLive"}

// serveLease answers another member that takes this one for the leader.
func (m *Member) serveLease(ctx context.Context, method string, body []byte) ([]byte, network.Label, error) {
	label := network.Label{Msg: "forward-reply", Method: leaseMethods[method]}
	resp, err := m.leaseHere(ctx, method, body)
	if err != nil {
		return nil, label, failure(err)
	}
	label.OK = true
	return api.Marshal(resp), label, nil
}

func (m *Member) leaseHere(ctx context.Context, method string, body []byte) (any, error) {
	if err := m.awaitCommitted(ctx); err != nil {
		return nil, err
	}
	if method == methodLeaseRenew {
		return serve(body, func(r *api.LeaseKeepAliveRequest) (any, error) { return m.renew(ctx, r.ID) })
	}
	return serve(body, func(r *api.LeaseTimeToLiveRequest) (any, error) { return m.localTimeToLive(r) })
}
