package member

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/mvcc"
)

// methodHashKV asks a peer for its hash at a revision. The request is the cluster ID followed by the revision.
const methodHashKV = "hashkv"

const (
	compactionHashesKept = 10
	peerHashTimeout      = 2 * time.Second
)

// hashOf hashes a store up to a revision; 0 means the latest.
func hashOf(store *mvcc.Store, revision int64) (*api.HashKVResponse, error) {
	hash, at, err := store.HashAt(revision)
	return &api.HashKVResponse{Hash: hash, HashRevision: at, CompactRevision: store.CompactRev()}, err
}

// compact compacts the store, and remembers the hash of the compacted range until the process exits.
func (m *machine) compact(revision int64, index uint64) error {
	if index <= m.recovered {
		return m.store.Compact(revision)
	}
	hash := &api.HashKVResponse{
		Hash: m.store.CompactionHash(revision), HashRevision: revision, CompactRevision: m.store.CompactRev(),
	}
	if err := m.store.Compact(revision); err != nil {
		return err
	}
	m.log("info", "finished scheduled compaction", map[string]any{"compact-revision": revision, "hash": hash.Hash})
	m.mu.Lock()
	defer m.mu.Unlock()
	m.compactions = append(m.compactions[max(0, len(m.compactions)+1-compactionHashesKept):], hash)
	return nil
}

func (m *machine) compactionHashes() []*api.HashKVResponse {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.compactions
}

// hashByRevision prefers the hash of a compaction at that revision, which covers history that is now gone (etcd's
// hashStorage.HashByRev).
func (m *machine) hashByRevision(revision int64) (*api.HashKVResponse, error) {
	for _, stored := range m.compactionHashes() {
		if stored.HashRevision == revision {
			return new(*stored), nil
		}
	}
	return hashOf(m.store, revision)
}

func (m *Member) servePeerHash(body []byte) ([]byte, error) {
	encoded, sameCluster := bytes.CutPrefix(body, encode64(m.identity.ClusterID))
	if !sameCluster {
		return nil, errors.New("etcdserver: cluster ID mismatch")
	}
	if applied, _ := m.machine.applied(); applied < m.machine.recovered {
		return nil, errors.New("etcdserver: the member is still starting")
	}
	hash, err := m.machine.hashByRevision(int64(decode64(encoded)))
	if err != nil {
		return nil, failure(err)
	}
	hash.Header = m.header()
	return api.Marshal(hash), nil
}

// peerHashes returns the hashes of the peers that can provide one for a revision.
func (m *Member) peerHashes(revision int64) []*api.HashKVResponse {
	ctx, cancel := context.WithTimeout(m.ctx, peerHashTimeout)
	defer cancel()
	request := append(encode64(m.identity.ClusterID), encode64(uint64(revision))...)
	peers := m.otherMembers()
	hashes := make([]*api.HashKVResponse, len(peers))
	var wait sync.WaitGroup
	for i, peer := range peers {
		wait.Go(func() {
			var hash api.HashKVResponse
			body, err := m.askPeer(ctx, peer.PeerURLs, methodHashKV, request)
			if err = cmp.Or(err, api.Unmarshal(body, &hash)); err == nil {
				hashes[i] = &hash
				return
			}
			m.limited("warn", "", "", "failed hash kv request", field("local-member-id", m.id()),
				field("requested-revision", revision), field("remote-peer-endpoint", peer.PeerURLs[0]), field("error", err.Error()))
		})
	}
	wait.Wait()
	return slices.DeleteFunc(hashes, func(hash *api.HashKVResponse) bool { return hash == nil })
}
