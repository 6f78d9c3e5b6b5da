package raftpuzzles

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
)

var (
	everyone   = []int{1, 2, 3, 4, 5}
	everything = slices.Repeat([]uint64{math.MaxUint64}, len(everyone))
)

// logs has one log per member, as the terms of its entries.
type logs [][]uint64

// cluster is five nodes in a synctest bubble, of which only the candidate ever starts an election.
type cluster struct {
	t         *testing.T
	candidate *raft.Raft
	stores    []*raft.InmemStore
	nodes     []*raft.Raft

	mu    sync.Mutex
	sent  []uint64 // per member, the highest index of a new entry that the network delivers
	acked []uint64 // per member, the highest index that the leader has seen acknowledged
}

func address(member int) raft.ServerAddress { return raft.ServerAddress(fmt.Sprint("m", member)) }

// campaign starts the running members from the given logs, and lets the candidate try to win the term.
// No new entry is delivered until replicate is called. The caller must call crash.
func campaign(t *testing.T, from logs, term uint64, candidate int, running []int) *cluster {
	c := &cluster{t: t, sent: make([]uint64, len(everyone)), acked: make([]uint64, len(everyone))}
	for _, log := range from {
		c.stores = append(c.stores, newStore(t, log, term-1))
	}
	transports := map[int]*raft.InmemTransport{}
	for _, m := range running {
		_, transports[m] = raft.NewInmemTransport(address(m))
	}
	for _, m := range running {
		for peer, transport := range transports {
			transports[m].Connect(address(peer), transport)
		}
		config := raft.DefaultConfig()
		config.LocalID = raft.ServerID(address(m))
		config.Logger = hclog.NewNullLogger()
		config.MaxAppendEntries = 1
		config.CommitTimeout = time.Second
		if m != candidate {
			config.HeartbeatTimeout, config.ElectionTimeout = time.Hour, time.Hour
		}
		store := c.stores[m-1]
		node, err := raft.NewRaft(config, &raft.MockFSM{}, store, store, raft.NewInmemSnapshotStore(), gate{transports[m], c})
		if err != nil {
			t.Fatal(err)
		}
		c.nodes = append(c.nodes, node)
		if m == candidate {
			c.candidate = node
		}
	}
	settle()
	return c
}

// newStore returns a disk with a log whose first entry is the member list.
func newStore(t *testing.T, log []uint64, term uint64) *raft.InmemStore {
	var members raft.Configuration
	for _, m := range everyone {
		members.Servers = append(members.Servers, raft.Server{ID: raft.ServerID(address(m)), Address: address(m)})
	}
	entries := []*raft.Log{{Index: 1, Term: log[0], Type: raft.LogConfiguration, Data: raft.EncodeConfiguration(members)}}
	for i, term := range log[1:] {
		entries = append(entries, &raft.Log{Index: uint64(i + 2), Term: term, Type: raft.LogCommand})
	}
	store := raft.NewInmemStore()
	if err := errors.Join(store.StoreLogs(entries), store.SetUint64([]byte("CurrentTerm"), term)); err != nil {
		t.Fatal(err)
	}
	return store
}

// settle advances the bubble's clock past an election timeout and the leader's backoff.
func settle() {
	time.Sleep(12 * time.Second)
	synctest.Wait()
}

func (c *cluster) won() bool { return c.candidate.State() == raft.Leader }

// replicate proposes writes, and lets each member receive the leader's log up to its index in sent.
func (c *cluster) replicate(writes int, sent []uint64) {
	for range writes {
		c.candidate.Apply(nil, 0)
	}
	c.mu.Lock()
	c.sent = sent
	c.mu.Unlock()
	settle()
}

// crash stops all nodes, and returns what is on the disks.
func (c *cluster) crash() logs {
	for _, node := range c.nodes {
		if err := node.Shutdown().Error(); err != nil {
			c.t.Fatal(err)
		}
	}
	all := make(logs, len(c.stores))
	for i, store := range c.stores {
		var entry raft.Log
		for store.GetLog(entry.Index+1, &entry) == nil {
			all[i] = append(all[i], entry.Term)
		}
	}
	return all
}

// gate withholds the entries that a follower must not receive yet. Votes and heartbeats pass.
type gate struct {
	*raft.InmemTransport
	cluster *cluster
}

func (gate) AppendEntriesPipeline(raft.ServerID, raft.ServerAddress) (raft.AppendPipeline, error) {
	return nil, raft.ErrPipelineReplicationNotSupported
}

func (g gate) AppendEntries(id raft.ServerID, to raft.ServerAddress, req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	if len(req.Entries) == 0 {
		return g.InmemTransport.AppendEntries(id, to, req, resp)
	}
	c, entry, i := g.cluster, req.Entries[0], int(to[1]-'1')
	var stored raft.Log
	has := c.stores[i].GetLog(entry.Index, &stored) == nil && stored.Term == entry.Term
	c.mu.Lock()
	sent, acked := c.sent[i], c.acked[i]
	c.mu.Unlock()
	switch {
	case has || entry.Index <= sent:
		err := g.InmemTransport.AppendEntries(id, to, req, resp)
		if err == nil && resp.Success {
			c.mu.Lock()
			c.acked[i] = entry.Index
			c.mu.Unlock()
		}
		return err
	case acked == 0:
		// Send the leader back one entry. Otherwise it would never learn which older entries the follower has,
		// and a commit index that stays put would prove nothing.
		*resp = raft.AppendEntriesResponse{Term: req.Term, LastLog: entry.Index - 1, NoRetryBackoff: true}
		return nil
	default:
		return errors.New("the entry is withheld")
	}
}
