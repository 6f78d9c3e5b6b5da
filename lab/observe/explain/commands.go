package explain

import (
	"cmp"
	"errors"
	"fmt"
	"path"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"quorumlab/lab/etcd/client"
	"quorumlab/lab/etcd/tool"
	"quorumlab/lab/event"
	"quorumlab/lab/kube/kubeconfig"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/rest"
	"quorumlab/lab/machine/shell"
)

// This file follows the requests of the learner's commands. outcomes.go explains them.

const (
	// maxCalls bounds the failed requests of one command that are explained: one for each member of a large cluster.
	maxCalls = 9
	// retryGap is how long a line that fails in a loop keeps one explanation, in microseconds.
	retryGap = 2_000_000
)

// terminal is what `lab why` needs to know about a terminal's latest lines.
type terminal struct {
	n          int    // the line that trouble is about
	trouble    *chain // nil if its requests went well
	at         int64  // when trouble was explained
	recovered  bool   // a later command of the line succeeded
	unknown    *call  // the write in trouble whose outcome is unknown
	needsState bool   // trouble says too little for `lab why`, which describes the present state instead
	mistake    *chain // about a command of that line that sent no request
	failed     int    // the latest line that exited with an error
	measured   bool   // that line's `lab measure` could not write

	line, previous typedLine
}

// call is a request to etcd that has ended.
type call struct {
	by             shell.Author
	request, reply event.Event
	config         *client.Config // nil for curl
	began, ended   int64
	revision       int64         // of the cluster when it began
	write          *writeRequest // nil unless the learner's request can change something
	pending        bool          // it has timed out, but may still reach a leader
	decided        bool          // if it has not been applied, it never will be
}

// apiCall is a request to the API server that has ended.
type apiCall struct {
	context      *kubeconfig.Context
	method, path string
	err          error
}

// Use follows the requests of one process. Its methods are safe for concurrent use.
type Use struct {
	x          *Explainer
	by         shell.Author
	name, host string
	began      int64
	typedTxn   bool // the learner wrote its comparisons, unlike those of a lock
	transfers  bool // it is `etcdctl move-leader`

	dialed atomic.Bool // it may have opened streams, of which only failures are followed

	mu       sync.Mutex
	underWay map[uint64]*call
	suspects []*call // requests that failed or may be stale, at most one per member
	latest   *call   // the latest request that has ended
	talked   bool
	polled   []string // if it transfers, the members that have told it their status
	objects  writtenObjects
	api      *apiCall // the latest that failed, or else the latest

	explained *chain // set by End, if it made an explanation
}

// Follow starts to follow a process that may talk to etcd or the API server.
func (x *Explainer) Follow(p *shell.Process) *Use {
	return &Use{
		x: x, by: p.Author(), name: path.Base(p.Args[0]), host: p.Host, began: x.Micros(),
		typedTxn:  p.Author().Line != "" && slices.Contains(p.Args, "txn"),
		transfers: path.Base(p.Args[0]) == "etcdctl" && slices.Contains(p.Args, "move-leader"),
	}
}

// Dialer returns the dialer for the process.
func (u *Use) Dialer(origin client.Origin) client.Dialer {
	return func(config client.Config) client.Client {
		u.dialed.Store(true)
		return client.NewDialer(u.Origin(origin, &config))(config)
	}
}

// Origin returns an origin whose requests are followed. config may be nil.
func (u *Use) Origin(origin client.Origin, config *client.Config) client.Origin {
	if emit := origin.Emit; u.by != (shell.Author{}) {
		origin.Renewed = func() { u.x.Fleet.Record.Affected(u.by) }
		origin.StreamFailed = func(reply event.Event) {
			u.observe(&event.Event{Type: event.Request, Method: reply.Method, Rev: reply.Rev}, config)
			u.observe(&reply, config)
		}
		origin.Emit = func(e event.Event) {
			u.observe(&e, config)
			emit(e)
		}
	}
	return origin
}

func (u *Use) observe(e *event.Event, config *client.Config) {
	u.mu.Lock()
	defer u.mu.Unlock()
	if e.Type == event.Request {
		if u.underWay == nil {
			u.underWay = map[uint64]*call{}
		}
		u.underWay[e.ID] = &call{by: u.by, request: *e, config: config, began: u.x.Micros(), revision: u.x.revision.Load()}
		u.x.noteMembershipRequest(u.underWay[e.ID])
		if u.by.Line != "" && canWrite(e.Method) {
			u.underWay[e.ID].write = beginWrite(e, u.x.Process(e.Member))
		}
		return
	}
	c := u.underWay[e.ID]
	if e.Type != event.Reply || c == nil {
		return
	}
	delete(u.underWay, e.ID)
	c.reply, c.ended, u.talked = *e, u.x.Micros(), true
	u.latest = c
	u.x.noteMembershipRequest(c)
	if c.write != nil {
		c.write.End(u.x.Fleet.Record, u.by, e)
	}
	if e.OK && e.Method == "Txn" && u.typedTxn {
		u.x.latestTxn.Store(c)
	}
	if e.OK && e.Method == "Status" && u.transfers && e.Member != "" && !slices.Contains(u.polled, e.Member) {
		u.polled = append(u.polled, e.Member)
	}
	if e.OK && e.Method == "Compact" {
		u.x.Fleet.Record.Add(u.by, "", event.ChangedCompact, fmt.Sprint(c.request.Rev))
	}
	abandoned := c.cause() == event.CauseCanceled && c.ended-c.began < slowRequest
	if c.began == c.ended { // a request that was never sent is reported when the client gives up
		c.began = u.began
	}
	u.suspects = slices.DeleteFunc(u.suspects, func(old *call) bool {
		sameTarget := old.reply.Member == e.Member || u.name == "kubeadm" && old.config == config // it retries anywhere
		return sameTarget && (!e.OK || old.reply.Method == e.Method)
	})
	behind := e.OK && e.Method == "Range" && e.Rev < c.revision
	if (behind || !e.OK && !abandoned) && len(u.suspects) < maxCalls {
		u.suspects = append(u.suspects, c)
	}
}

// APIRequestEnded takes note of a request of kubectl.
func (u *Use) APIRequestEnded(at *kubeconfig.Context, r *rest.Request, answer *rest.Answer, err error) {
	u.mu.Lock()
	defer u.mu.Unlock()
	if u.by.Line != "" {
		u.objects.Answered(u.x.Fleet.Record, u.by, r, answer)
	}
	if u.talked = true; err != nil || u.api == nil || u.api.err == nil {
		u.api = &apiCall{at, r.Method, r.Path, err}
	}
}

// APIAttemptEnded takes note of a request of kubeadm. That retries, so only its last one counts.
func (u *Use) APIAttemptEnded(at *kubeconfig.Context, r *rest.Request, err error) {
	u.mu.Lock()
	defer u.mu.Unlock()
	if err == nil && r.Method != "GET" {
		u.x.Fleet.Record.Affected(u.by)
	}
	if u.talked, u.api = true, nil; err != nil {
		u.api = &apiCall{at, r.Method, r.Path, err}
	}
}

// End explains the process if it failed or read stale data, and returns its exit code. The explanation is made now,
// because the rest of the line may change the cluster, and emitted by LineEnded.
func (u *Use) End(exit int) int {
	u.mu.Lock()
	suspects, api, talked := slices.Clone(u.suspects), u.api, u.talked
	polled := slices.Clone(u.polled)
	u.mu.Unlock()
	x := u.x
	isJob := u.by.Unit != "" && u.by.Line != ""
	if u.by.N == 0 && !isJob || !x.enter() {
		return exit
	}
	defer x.mu.Unlock()
	if !isJob {
		if line := x.terminal(u.by.Session).lineOf(u.by); line != nil {
			line.ending = u
		}
	}
	if !talked {
		return exit
	}
	if isJob {
		x.jobEnded(u, suspects, exit)
		return exit
	}
	t := x.terminalAt(u.by)
	if t == nil {
		return exit
	}
	failed := exit != 0 && api != nil && api.err != nil
	missedLeader := exit == tool.ExitBadArgs && len(polled) > 0 // it checks its arguments before it polls
	if len(suspects) == 0 && !failed && !missedLeader && (api == nil || x.restored.at == 0) {
		t.recovered = true
		return exit
	}
	if t.trouble != nil && x.Micros()-t.at < retryGap && !t.recovered {
		return exit
	}
	examine := x.look
	if exit == 0 { // only staleness is in question
		examine = x.survey
	}
	s := examine()
	var c *chain
	switch {
	case missedLeader:
		c = s.noLeaderEndpoint(polled)
	case len(suspects) == 0:
		c = s.kubectlOutcome(u, api, failed)
	default:
		c = s.etcdOutcome(u, suspects)
	}
	if t.recovered = c == nil; c != nil {
		u.explained = c
		t.trouble, t.at, t.unknown = c, s.now, find(suspects, (*call).mayHaveWritten)
		for i := range c.sentences {
			if c.sentences[i].Panel != "terminal" { // LineEnded knows when that has the output
				c.sentences[i].At = cmp.Or(c.sentences[i].At, s.now)
			}
		}
	}
	return exit
}

func (x *Explainer) terminal(session int) *terminal {
	if x.terminals[session] == nil {
		x.terminals[session] = &terminal{}
	}
	return x.terminals[session]
}

// terminalAt moves a terminal on to a command's line. It returns nil for a background job of an earlier line.
func (x *Explainer) terminalAt(by shell.Author) *terminal {
	t := x.terminal(by.Session)
	if by.N < t.n {
		return nil
	}
	if by.N > t.n {
		*t = terminal{n: by.N, failed: t.failed, measured: t.measured, line: t.line, previous: t.previous}
	}
	return t
}

// LineEnded emits the explanation of a typed line, if it has one. Call it before the line's exit event.
func (x *Explainer) LineEnded(session, n, exit int) {
	if !x.enter() {
		return
	}
	defer x.mu.Unlock()
	if len(x.current) > 0 { // a repair need not produce an event, as when a directory is moved back
		x.lookSoon()
	}
	t := x.terminal(session)
	if exit != 0 {
		t.failed, t.measured = n, x.measured.Type != "" && !x.measured.OK
	}
	x.measured = event.Event{}
	if t.n == n && t.recovered && exit == 0 {
		t.trouble = nil
	}
	if t.n == n && t.trouble == nil && exit != 0 {
		t.trouble = t.mistake
	}
	if t.line.n == n && (t.n < n || t.trouble == nil) {
		cmd := t.line.subject()
		if c := x.explainWithoutRequest(cmd); c != nil && (exit != 0 || cmd.Status == 0) {
			x.terminalAt(cmd.By).trouble = c
			t.needsState = cmd.Status != 0 && !cmd.isUsageError()
		}
	} else if t.line.n == n && t.n == n && t.trouble == t.mistake && t.line.subject() != nil {
		x.listChanges(t.mistake, t.line.subject())
	}
	if t.n == n && t.trouble != nil {
		for i := range t.trouble.sentences {
			t.trouble.sentences[i].At = cmp.Or(t.trouble.sentences[i].At, x.Micros())
		}
		x.emit(t.trouble, "command", session, n)
	}
}

// answer returns what `lab why` says, and the number of the command that it is about, if any.
func (x *Explainer) answer(by shell.Author) (c *chain, n int) {
	t := x.terminal(by.Session)
	if by.N == 0 || t.trouble == nil || t.n < by.N-1 || t.needsState {
		c = &chain{}
		if failed := by.N > 1 && t.failed == by.N-1; failed && t.measured {
			c.say(roleFact, "", evidence{what: "terminal"}, "`lab measure` could not write. This is the present state.")
		} else if failed {
			c.say(roleFact, "", evidence{what: "terminal"}, "The lab saw no failed request to etcd or the API server from "+
				"your last command, so read its own output for the reason. This is the present state.")
		}
		var broken []string
		if x.brokenRules != nil {
			broken = x.brokenRules()
		}
		state := x.look().state(broken)
		c.sentences = append(c.sentences, state.sentences...)
		if cmd := t.lastCommand(by); cmd != nil && cmd.isWorthAList() {
			x.listChanges(state, cmd)
			c.changes = state.changes
			if len(c.changes) > 0 && len(state.mentioned) == 0 && state.sentences[0].Role == roleHealthy {
				c.sentences = state.sentences[:1] // the rest would only push the list out of sight
			}
		}
		return c, 0
	}
	c = &chain{sentences: slices.Clone(t.trouble.sentences), changes: t.trouble.changes}
	if t.unknown != nil {
		x.survey().sayWhetherWritten(c, t.unknown)
	}
	return c, t.n
}

func micros(n int64) time.Duration { return time.Duration(n) * time.Microsecond }

// isRefusal reports whether the API server understood a request and rejected it.
func isRefusal(err error) bool {
	status, ok := errors.AsType[*object.Status](err)
	return ok && status.Code >= 400 && status.Code < 500 && status.Code != 401 && status.Code != 429
}
