package explain

import (
	"slices"

	"quorumlab/lab/etcd/member"
	"quorumlab/lab/event"
	"quorumlab/lab/machine/shell"
)

// history is what events have told about the past.
type history struct {
	changes   map[change]origin
	running   map[change]int64 // when the latest process started
	dataDirs  map[string]string
	votes     map[string]event.Event // the latest of each member
	forcedOut map[string]forcedStart // the one that dropped a member
	apiUp     map[string]bool
	failures  map[string]failure
	powered   map[string]int64 // when a site's power last returned; -1 while it is off
	// hadManifest has the programs that the kubelet has run on a machine.
	hadManifest map[change]bool

	leader, formerLeader string
	elected              int64 // when leader won
	term                 uint64
	transferAsked        int64
	transferee           string   // the ID that it named
	listed               []string // the member list
	listedAt             int64    // when it last changed
	life                 string   // of the cluster at the latest survey
	restored             restore
	replacedAt           int64 // when the key space last came from another data directory
	moved                move
	forced               forcedStart
	expired, watched     *event.Event // the latest of a lease and of a new watch, with the cluster's Rev; may be nil
	expiredEmpty         *event.Event // a later expiry than expired that deleted no keys; may be nil
	measured             event.Event  // of the running line's latest `lab measure`: OK if any site could write
	solved               bool         // the learner has passed the exercise
	hinted               bool         // `lab why` has said that it counts as a hint
}

// change is a program on a machine, whose exit has an origin. Without a machine, it is the alarm with that name.
type change struct{ machine, what string }

// failure is the first of a member's exits in a row with one kind of error.
type failure struct {
	kind event.Cause
	at   int64
	last int64 // the latest of those exits
}

// restore is the latest time that the key space was replaced with an older one.
type restore struct {
	at, from, to int64  // to is 0 if the new data may reach from, as after the replay of a log
	replaced     string // the life of the cluster until then, as in disk.Identity
	emptiedBy    move   // zero unless it began again in a new, empty directory
}

// Observe takes note of an event. It is called with the event lock held, so it only queues the event for the next
// call that may look at the simulation.
func (x *Explainer) Observe(e *event.Event) {
	switch e.Type {
	case event.KV:
		before := x.revision.Swap(e.Rev)
		if e.What == "state" && e.First == 0 {
			x.enqueue(event.Event{T: e.T, Type: e.Type, What: e.What, Rev: e.Rev, Index: uint64(before), Commit: e.Commit})
		}
	case event.Request:
		if e.Method == "MoveLeader" {
			x.enqueue(*e)
		}
	case event.Role:
		if e.Role != "pre-candidate" || !x.inOutage.Load() { // those repeat for as long as it lasts
			x.enqueue(*e)
		}
	case event.Lease, event.Watch:
		if len(x.Fleet.All()) == 0 && (e.What == "expired" || e.What == "created") { // Kubernetes has many of its own
			noted := *e
			noted.Rev = x.revision.Load()
			x.enqueue(noted)
		}
	case event.Workload:
		x.enqueue(*e)
	case event.Process:
		if slices.Contains(daemons, e.What) {
			x.enqueue(*e)
		}
	case event.Member, event.Machine, event.Membership, event.Vote, event.API, event.Alarm, event.Link, event.Disk,
		event.Firewall, event.Verdict, event.Measure, event.Site:
		x.enqueue(*e)
	}
}

var daemons = []string{"etcd", "kube-apiserver", "haproxy", "kubelet"}

func (x *Explainer) enqueue(e event.Event) {
	x.queueMu.Lock()
	defer x.queueMu.Unlock()
	x.queue = append(x.queue, e)
	x.queued.Store(true)
}

// catchUp processes the queued events.
func (x *Explainer) catchUp() {
	if !x.queued.Swap(false) {
		return
	}
	x.queueMu.Lock()
	events := x.queue
	x.queue = nil
	x.queueMu.Unlock()
	for _, e := range events {
		x.learn(&e)
	}
}

func (x *Explainer) learn(e *event.Event) {
	switch e.Type {
	case event.Workload:
		x.workload = e
		return
	case event.Lease:
		// Every `etcdctl lock` leaves an empty lease behind, which must not hide an expiry that deleted keys.
		if last := x.expired; last == nil || e.Keys > 0 || last.Keys == 0 || e.T-last.T >= remembered {
			x.expired, x.expiredEmpty = e, nil
		} else {
			x.expiredEmpty = e
		}
		return
	case event.Watch:
		x.watched = e
		return
	case event.Measure:
		e.OK = e.OK || x.measured.OK && x.measured.T == e.T
		x.measured = *e
		return
	case event.Site:
		if e.State == "off" {
			x.powered[e.What] = -1
		} else if x.powered[e.What] < 0 {
			x.powered[e.What] = e.T
		}
		return
	case event.Vote:
		x.votes[e.Member] = *e
		return
	case event.Request:
		x.transferAsked = e.T
		x.transferee = e.Value
	case event.KV:
		x.replacedAt = e.T
		if before := int64(e.Index); x.started && e.Rev < before {
			x.restored = restore{at: e.T, from: before, to: e.Rev, replaced: x.life}
			if e.Commit > 0 {
				x.restored.to = 0
			} else if e.Rev <= 1 && e.T-x.moved.at < recoveryTime {
				x.restored.emptiedBy = x.moved
			}
		} else if r := &x.restored; r.at != 0 { // the data was replaced again, which may have undone the loss
			if r.at, r.to, r.emptiedBy = e.T, e.Rev, (move{}); e.Commit > 0 || e.Rev >= r.from {
				r.to = 0
			}
		}
	case event.Role:
		if e.Role == "leader" {
			x.formerLeader, x.leader, x.elected, x.term = x.leader, e.Member, e.T, e.Term
			x.electionDue = x.ready
		}
	case event.Alarm:
		if alarm := (change{what: e.Text}); e.What == "disarmed" {
			delete(x.changes, alarm)
		} else if x.changes[alarm].at == 0 {
			x.changes[alarm] = origin{at: e.T}
		}
	case event.Verdict:
		x.solved = x.solved || e.Passed
	case event.API:
		x.apiUp[e.Member] = e.State == "up"
	case event.Membership:
		x.learnMembership(e)
	case event.Member:
		x.learnMember(e)
		x.learnFailure(e)
	case event.Process:
		x.learnProcess(e)
		x.learnFailure(e)
	}
	x.lookSoon()
}

func (x *Explainer) learnMembership(e *event.Event) {
	now := slices.Concat(e.Members, e.Learners)
	for _, name := range now {
		if e.What == "added" && !slices.Contains(x.listed, name) {
			x.Fleet.Record.Add(x.whoAsked("MemberAdd"), name, event.ChangedAdded, "")
		}
	}
	for _, name := range x.listed {
		if e.Why == "forced" && !slices.Contains(now, name) {
			x.learnForcedOut(name, now, e.T)
		}
		if e.What == "removed" && !slices.Contains(now, name) {
			x.Fleet.Record.Add(x.whoAsked("MemberRemove"), name, event.ChangedRemoved, "")
		}
	}
	x.listed, x.listedAt = now, e.T
}

func (x *Explainer) learnMember(e *event.Event) {
	exit := change{e.Member, "etcd"}
	if e.Path != "" {
		if before := x.dataDirs[e.Member]; before != "" && before != e.Path {
			x.moved = move{e.Member, before, e.Path, e.T}
		}
		x.dataDirs[e.Member] = e.Path
	}
	switch _, wasDown := x.changes[exit]; {
	case e.State == "up":
		delete(x.changes, exit)
		delete(x.failures, e.Member)
	case e.State == "starting" && e.Why == "started":
		x.running[exit] = e.T
	case e.State == "down" && (e.Why == "stopped" || e.Why == "killed"):
		x.changes[exit] = x.signaled(exit, e.T)
	case e.State == "down" && (!wasDown || e.Why == member.ReasonRemoved): // a crash loop began with its first crash
		x.changes[exit] = origin{at: e.T}
	}
}

func (x *Explainer) learnProcess(e *event.Event) {
	process := change{e.Member, e.What}
	switch {
	case e.State == "up":
		x.running[process] = e.T
		if m := x.Fleet.Named(e.Member); m != nil && exists(m, manifestOf(e.What)) {
			x.hadManifest[process] = true
		}
	case e.What != "etcd": // member events say more
		x.changes[process] = x.signaled(process, e.T)
	}
}

func (x *Explainer) learnFailure(e *event.Event) {
	if e.State != "down" {
		return
	}
	for _, n := range x.Nodes() {
		if n.Name() != e.Member || !n.hasFailed() {
			continue
		}
		f := x.failures[e.Member]
		if f.at == 0 || f.kind != n.Cause {
			f = failure{kind: n.Cause, at: e.T}
		}
		f.last = e.T
		x.failures[e.Member] = f
	}
}

// noteMembershipRequest follows the requests that can change the membership, which happens on another member. While one
// is in progress, etcd ignores a second.
func (x *Explainer) noteMembershipRequest(c *call) {
	method := c.request.Method
	if method != "MemberAdd" && method != "MemberRemove" {
		return
	}
	x.queueMu.Lock()
	defer x.queueMu.Unlock()
	switch first := x.asking[method]; {
	case c.ended == 0 && (first == nil || first.ended != 0):
		x.asking[method] = c
	case first == c && !c.reply.OK && !c.reply.Unknown:
		delete(x.asking, method)
	}
}

func (x *Explainer) whoAsked(method string) (by shell.Author) {
	x.queueMu.Lock()
	defer x.queueMu.Unlock()
	if c := x.asking[method]; c != nil {
		by = c.by
	}
	delete(x.asking, method)
	return by
}
