package explain

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"quorumlab/lab/etcd/member"
	"quorumlab/lab/observe/damage"
)

const (
	// writeTimeout is the default --command-timeout of etcdctl.
	writeTimeout = 5 * time.Second
	appliedPoll  = 10 * time.Millisecond
)

// TryWrites starts a write through each member that serves clients and can reach the leader. The result reports the
// failures once all writes have ended, which takes a few ticks in a healthy cluster.
func (a *Auditor) TryWrites() (result func() (failed []damage.Finding, done bool)) {
	var through []*seat
	a.examine(func(now *audit) { through = now.writable() })
	errs, ended := make([]error, len(through)), make(chan struct{})
	go func() {
		defer close(ended)
		ctx, cancel := context.WithTimeout(context.Background(), writeTimeout)
		defer cancel()
		var writers sync.WaitGroup
		for i, one := range through {
			writers.Go(func() { errs[i] = one.node.Process.TryWrite(ctx) })
		}
		writers.Wait()
		awaitApplied(ctx, through)
	}()
	return func() ([]damage.Finding, bool) {
		select {
		case <-ended:
		default:
			return nil, false
		}
		i := slices.IndexFunc(errs, func(err error) bool { return err != nil })
		if i < 0 {
			return nil, true
		}
		text := fmt.Sprintf("A write through %s fails with %s. Run `lab why` to find the cause.", through[i].name, code(errs[i].Error()))
		return []damage.Finding{{Kind: damage.Writes, Text: text}}, true
	}
}

// writable returns the members to write through. There are none if a disk is full, because that member would exit. The
// exercise has allowed whatever is slow, so a slow member is tried only if no other is left.
func (a *audit) writable() (through []*seat) {
	leader := a.leader()
	if leader == nil {
		return nil
	}
	for _, one := range a.running() {
		if a.fullDisk(one.node) != nil {
			return nil
		}
		if !one.learner && one.node.Process.Joined() && a.between(leader, one) == nil {
			through = append(through, one)
		}
	}
	quick := slices.DeleteFunc(slices.Clone(through), func(one *seat) bool {
		return a.slowDisk(one.node) != nil || a.wire(leader, one).slow != nil
	})
	if len(quick) > 0 {
		return quick
	}
	return through
}

// awaitApplied waits until each member has applied the writes through the others too. Otherwise a goal that compares
// their applied indexes would be false because of the audit.
func awaitApplied(ctx context.Context, seats []*seat) {
	var members []member.Inspection
	var latest uint64
	for _, one := range seats {
		members = append(members, one.node.Process.Inspect())
		latest = max(latest, one.node.Process.Inspect().Applied())
	}
	for ctx.Err() == nil && slices.ContainsFunc(members, func(m member.Inspection) bool { return m.Applied() < latest }) {
		time.Sleep(appliedPoll)
	}
}
