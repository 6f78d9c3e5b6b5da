package member

import (
	"context"
	"strings"
	"time"

	"quorumlab/lab/disk"
	"quorumlab/lab/etcd/api"
	"quorumlab/lab/event"
	"quorumlab/lab/network"
)

// defragmentSlice is how much is copied before the speed of the disk is looked at again.
const defragmentSlice = 256 << 10

// defragment copies what is in use of this member's database into a new file. It needs no quorum, and continues if the
// client gives up. Meanwhile the member serves no requests, but Raft runs, so the other members serve theirs.
func (m *Member) defragment() (any, error) {
	done := make(chan struct{})
	for !m.defragmenting.CompareAndSwap(nil, &done) {
		if err := m.awaitDefragment(m.ctx); err != nil {
			return nil, err
		}
	}
	defer close(done)
	defer m.defragmenting.Store(nil)
	m.Log("info", "starting defragment", nil)
	began := time.Now()
	file, used := m.machine.store.Size()
	m.emit(event.DBEvent{Member: m.cfg.Name, Action: "defragmenting", Bytes: file, UsedBytes: used}.Flat())
	for left := used + defragmentSlice; left > 0; left -= defragmentSlice { // one slice more, to sync and rename the file
		if err := m.transfer(min(left, defragmentSlice)); err != nil {
			return nil, err
		}
	}
	m.machine.store.Defragment()
	m.cfg.Dir.Pack()
	m.showSize()
	m.metrics.defragmented(time.Since(began))
	file, used = m.machine.store.Size()
	m.emit(event.DBEvent{Member: m.cfg.Name, Action: "defragmented", Bytes: file, UsedBytes: used}.Flat())
	m.Log("info", "finished defragment", nil)
	return &api.DefragmentResponse{}, nil
}

// transfer takes the time that the disk needs for some bytes. It fails if the process ends meanwhile.
func (m *Member) transfer(bytes int64) error {
	select {
	case <-time.After(m.cfg.Disk.TransferTime(bytes)):
		m.cfg.Host.WaitWhilePaused()
	case <-m.ctx.Done():
	}
	return m.ctx.Err()
}

func (m *Member) awaitDefragment(ctx context.Context) error {
	if done := m.defragmenting.Load(); done != nil {
		select {
		case <-*done:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return nil
}

// dispatchUnblocked holds back a request that needs the database while that is being defragmented. A write is still
// proposed and only its result waits, so a client that times out cannot know the outcome.
func (m *Member) dispatchUnblocked(ctx context.Context, method string, body []byte, send sender) (any, error) {
	switch name := shortMethod(method); {
	case strings.HasPrefix(method, "/etcdserverpb.Cluster/"), name == "LeaseKeepAlive", name == "Defragment":
		return m.dispatch(ctx, method, body, send)
	case name == "Put", name == "DeleteRange", name == "Txn":
		response, err := m.dispatch(ctx, method, body, send)
		if err == nil && m.defragmenting.Load() != nil {
			limited, cancel := context.WithTimeout(ctx, RequestTimeout)
			defer cancel()
			err = m.awaitDefragment(limited)
		}
		return response, err
	}
	if err := m.awaitDefragment(ctx); err != nil {
		return nil, err
	}
	return m.dispatch(ctx, method, body, func(message []byte, label network.Label) error {
		if err := m.awaitDefragment(ctx); err != nil {
			return err
		}
		return send(message, label)
	})
}

// DefragmentDir does it to the database in a data directory that no process has open.
func DefragmentDir(dir *disk.Dir) (file, used int64) {
	dir.Pack()
	return DatabaseSize(dir)
}

// DatabaseSize is the size of the database file in such a directory, and how much of it is in use.
func DatabaseSize(dir *disk.Dir) (file, used int64) {
	m, _, _, err := replay(dir)
	if err != nil {
		return 0, 0
	}
	return m.store.Size()
}
