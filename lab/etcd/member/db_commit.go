package member

import (
	"context"
	"encoding/binary"
	"sync"
	"time"
)

// backendInterval is how long etcd gathers what was applied before it commits it to
// its database file.
const backendInterval = 100 * time.Millisecond

// backend is the time at which the database file is written, the next or the last. The
// lab's store is in memory; what it takes from the file is that nobody reads or changes
// a database that is being committed.
type backend struct {
	mu          sync.Mutex
	from, until time.Time

	applied, saved uint64 // the log index that the store has reached, and the one that the file has until then
}

// inFile returns the log index that the file has reached. The caller holds the lock.
func (b *backend) inFile() uint64 {
	if !time.Now().Before(b.until) {
		b.saved = b.applied
	}
	return b.saved
}

// noteKill records what the database file holds when the process ends without closing it.
func (m *Member) noteKill() {
	if !m.Joined() {
		return
	}
	m.backend.mu.Lock()
	defer m.backend.mu.Unlock()
	m.cfg.Dir.Annotate(killedKey, binary.BigEndian.AppendUint64(nil, m.backend.inFile()))
}

// changed plans a commit, if none is to come: bbolt syncs its pages, and then the one
// that names them. It tells how long the commit will take, 0 if it was planned before.
func (b *backend) changed(fsync time.Duration) time.Duration {
	b.mu.Lock()
	defer b.mu.Unlock()
	now := time.Now()
	if now.Before(b.until) {
		return 0
	}
	b.from = now.Add(backendInterval)
	b.until = b.from.Add(2 * fsync)
	return 2 * fsync
}

// await returns when no commit is under way.
func (b *backend) await(ctx context.Context) error {
	for {
		b.mu.Lock()
		now := time.Now()
		rest := b.until.Sub(now)
		if now.Before(b.from) {
			rest = 0
		}
		b.mu.Unlock()
		if rest <= 0 {
			return nil
		}
		select {
		case <-time.After(rest):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// planCommit has what was just applied committed. A member that has not joined yet reads
// its log again, and finds in the database what that says.
func (m *Member) planCommit(index uint64) {
	m.backend.mu.Lock()
	m.backend.saved, m.backend.applied = m.backend.inFile(), index
	m.backend.mu.Unlock()
	if !m.Joined() {
		return
	}
	fsync, _ := m.cfg.Disk.State()
	if took := m.backend.changed(fsync); took > 0 {
		m.metrics.commit(took)
	}
}

// commitNow returns after a commit. etcd does not defer one that deletes a record, such as a lease. It follows
// batchTxBuffered.Unlock.
func (m *Member) commitNow() {
	if !m.Joined() {
		return
	}
	b, began := &m.backend, time.Now()
	b.mu.Lock()
	b.saved = b.inFile()
	b.mu.Unlock()
	for range 2 {
		fsync, _ := m.cfg.Disk.State()
		b.mu.Lock()
		b.from, b.until = time.Now(), time.Now().Add(fsync)
		b.mu.Unlock()
		_ = b.await(m.ctx) // an error means that the process was killed
	}
	m.metrics.commit(time.Since(began))
}

// readable returns when a read may look at this member's store: a linearizable one once
// that is up to date.
func (m *Member) readable(ctx context.Context, serializable bool) error {
	if !serializable {
		if err := m.linearize(ctx); err != nil {
			return err
		}
	}
	if inspectedFrom(ctx) != nil {
		return nil
	}
	if err := m.awaitDefragment(ctx); err != nil {
		return err
	}
	return m.backend.await(ctx)
}
