package member

import (
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// announceAfter is how long a leader has sent nothing to a follower when it sends
// its new commit index alone. While it is busy, entries carry the index along.
const announceAfter = 5 * time.Millisecond

// announcer tells followers of a commit as promptly as etcd's leader does. raft
// itself tells them with the next entries, or after its commit timeout.
type announcer struct {
	sync.Mutex
	open   []*pipeline
	commit uint64 // the newest commit index
	due    bool   // it will be looked at soon
}

func (a *announcer) add(p *pipeline) {
	a.Lock()
	defer a.Unlock()
	a.open = append(a.open, p)
}

func (a *announcer) remove(p *pipeline) {
	a.Lock()
	defer a.Unlock()
	a.open = slices.DeleteFunc(a.open, func(one *pipeline) bool { return one == p })
}

// wake wakes the sender of every pipeline.
func (a *announcer) wake() {
	a.Lock()
	defer a.Unlock()
	for _, p := range a.open {
		p.wake()
	}
}

// committed is told of each commit; who does not lead has no pipelines.
func (a *announcer) committed(index uint64) {
	a.Lock()
	defer a.Unlock()
	a.commit = max(a.commit, index)
	if !a.due && len(a.open) > 0 {
		a.due = true
		time.AfterFunc(announceAfter, a.announce)
	}
}

func (a *announcer) announce() {
	a.Lock()
	defer a.Unlock()
	a.due = false
	for _, p := range a.open {
		behind, quiet := p.standing(a.commit)
		switch {
		case behind && quiet:
			go p.tell(a.commit) // a peer that is cut off takes long
		case behind && !a.due:
			a.due = true
			time.AfterFunc(announceAfter, a.announce)
		}
	}
}

// standing tells whether the follower was not sent a commit index yet, and
// whether nothing else was lately.
func (p *pipeline) standing(commit uint64) (behind, quiet bool) {
	select {
	case p.sending <- struct{}{}:
		defer p.sent()
		return p.last != nil && p.commit < commit, time.Since(p.at) >= announceAfter
	default: // what is being sent has it, or the next that is
		return false, false
	}
}

// tell sends a commit index alone: an append without entries, behind the last
// one that was sent. What becomes of it is raft's to see, as of any other.
func (p *pipeline) tell(commit uint64) {
	p.sending <- struct{}{}
	defer p.sent()
	if p.commit >= commit {
		return
	}
	args := *p.last
	if n := len(args.Entries); n > 0 {
		args.PrevLogEntry, args.PrevLogTerm, args.Entries = args.Entries[n-1].Index, args.Entries[n-1].Term, nil
	}
	args.LeaderCommitIndex = commit
	_, _ = p.send(&args, new(raft.AppendEntriesResponse)) // raft meets the same error with its next append
}
