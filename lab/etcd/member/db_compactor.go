package member

import (
	"time"

	"quorumlab/lab/etcd/api"
)

// revisionCompactionCheck is the fixed interval of --auto-compaction-mode=revision.
const revisionCompactionCheck = 5 * time.Minute

// autoCompact implements --auto-compaction-retention. Only the leader compacts, so only its setting counts.
func (m *Member) autoCompact() {
	switch retention, _ := m.cfg.Settings.Retention(); { // it was validated
	case retention.Period > 0:
		m.compactPeriodically(retention.Period)
	case retention.Revisions > 0:
		m.every(revisionCompactionCheck, func() {
			m.compactTo(m.machine.store.Rev()-retention.Revisions, "revision",
				field("revision-compaction-retention", retention.Revisions))
		})
	}
}

// compactPeriodically compacts once per period, but at least hourly, to the revision that was current one period ago.
func (m *Member) compactPeriodically(period time.Duration) {
	select {
	case <-m.joined:
	case <-m.ctx.Done():
	}
	interval := min(period, time.Hour)
	step := max(interval/10, shortestPeriod)
	samples, due := []int64{m.machine.store.Rev()}, time.Now().Add(period)
	m.every(step, func() {
		if !time.Now().Before(due) && m.compactTo(samples[0], "periodic", field("compact-period", period)) {
			due = time.Now().Add(interval)
		}
		if samples = append(samples, m.machine.store.Rev()); len(samples) > int(period/step)+1 {
			samples = samples[1:]
		}
	})
}

// compactTo reports whether this member, as the leader, compacted to a revision.
func (m *Member) compactTo(revision int64, mode string, retention attr) bool {
	if !m.leads() || revision <= max(m.machine.store.CompactRev(), 0) {
		return false
	}
	log := func(level, verb string, more ...attr) {
		m.line(level, "", "", verb+" auto "+mode+" compaction", append([]attr{field("revision", revision), retention}, more...)...)
	}
	log("info", "starting")
	began := time.Now()
	_, err := m.submit(m.ctx, &Command{
		Compaction: &api.CompactionRequest{Revision: revision}, User: "root", AuthRevision: m.machine.auth.Revision(),
	})
	if err != nil {
		log("warn", "failed", field("error", err.Error()))
		return false
	}
	log("info", "completed", field("took", time.Since(began)))
	return true
}
