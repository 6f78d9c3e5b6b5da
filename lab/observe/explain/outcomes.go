package explain

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"syscall"

	"quorumlab/internal/readable"
	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/auth"
	"quorumlab/lab/event"
	"quorumlab/lab/kube/object"
)

var (
	growingMethods = []string{"Put", "Txn", "LeaseGrant"}
	writeMethods   = append([]string{"DeleteRange"}, growingMethods...)
	localMethods   = []string{"Status", "HashKV", "Defragment", "Snapshot", "Watch"}
)

func (c *call) mayHaveWritten() bool {
	return c.reply.Unknown && slices.Contains(writeMethods, c.reply.Method)
}

func (c *call) noun() string {
	switch {
	case slices.Contains(writeMethods, c.reply.Method):
		return "write"
	case c.reply.Method == "Range":
		return "read"
	case c.reply.Method == "Watch":
		return "watch"
	}
	return "request"
}

func (c *call) cause() event.Cause { return event.Cause(c.reply.Why) }

// waited reports whether a delay or a change of the leader can explain the failure.
func (c *call) waited() bool {
	why := c.cause()
	return why == event.CauseTimeout || why == event.CauseNoAnswer || why == event.CauseNoLeader || why == event.CauseCanceled
}

var failureWords = map[event.Cause]string{
	event.CauseTimeout:  "timed out",
	event.CauseNoAnswer: "got no connection in time",
	event.CauseRefused:  "failed because the connection was refused",
	event.CauseAddress:  "was not sent, because its endpoint is not a valid address",
	event.CausePeerPort: "did not reach etcd's client API",
	event.CauseTLS:      "failed while the connection was being set up",
	event.CauseCanceled: "was still waiting when it was interrupted",
}

func howItFailed(why event.Cause, err string) string {
	return cmp.Or(failureWords[why], "failed with "+code(err))
}

// causeOfAPIError returns why a request to the API server failed, as far as the wording depends on it.
func causeOfAPIError(err error) event.Cause {
	status, answered := errors.AsType[*object.Status](err)
	switch {
	case errors.Is(err, context.DeadlineExceeded):
		return event.CauseTimeout
	case errors.Is(err, syscall.ECONNREFUSED):
		return event.CauseRefused
	case answered && status.Message == auth.ErrPermissionDenied.Error(): // the API server passes etcd's error on
		return event.CauseAuth
	}
	return ""
}

// etcdOutcome explains requests that failed or were answered from an old revision. It returns nil if all is well.
func (s *survey) etcdOutcome(u *Use, calls []*call) *chain {
	c := &chain{}
	for _, one := range calls {
		if one.reply.OK {
			s.whyStale(c, one)
		} else {
			s.whyFailed(c, u, one, len(calls) > 1)
		}
	}
	if len(c.sentences) == 0 {
		return nil
	}
	if first := calls[0]; !first.reply.OK {
		s.conclude(c, first.began)
	}
	if one := find(calls, (*call).mayHaveWritten); one != nil {
		c.say(roleFact, onUnknownOutcome, evidence{member: one.reply.Member, what: "terminal"},
			"The write was sent but not answered, so the client cannot know whether it took effect.")
		if s.wasWritten(one) {
			c.say(roleFact, onUnknownOutcome, evidence{member: one.reply.Member},
				"It was committed, but %s could not confirm that in time.", one.reply.Member)
		} else if one.pending {
			c.say(roleFact, onUnknownOutcome, evidence{member: one.reply.Member},
				"It may still be waiting in a peer connection, so it can take effect later, even after a newer write.")
		}
	}
	return c
}

func (s *survey) whyFailed(c *chain, u *Use, one *call, nameMember bool) {
	asked, subject := one.reply.Member, "Your "+one.noun()
	if u.name == "kubeadm" {
		subject = "kubeadm's etcd request"
	}
	if nameMember && asked != "" {
		subject += " to " + asked
	}
	c.say(roleSymptom, "", evidence{member: asked, what: "terminal"}, "%s %s.", subject,
		howItFailed(one.cause(), one.reply.Error))
	if one.cause().Rejected() {
		s.whyRefused(c, one)
		return
	}
	if u.transfers && one.reply.Method == "Status" {
		c.link(onTransfer, asked, "`etcdctl move-leader` asks each endpoint in turn whether it is the leader, and gives up "+
			"at the first that does not respond. It needs only the leader's endpoint.")
	}
	r := request{
		local: one.request.Serializable || slices.Contains(localMethods, one.reply.Method),
		grows: slices.Contains(growingMethods, one.reply.Method), took: micros(one.ended - one.began),
		unsent: one.cause().Unsent(),
	}
	if one.reply.Method == "Watch" && one.cause() == event.CauseNoLeader {
		r.local = false
		c.link(onWatches, asked, "A member without a leader cancels such a watch, because it would miss new writes.")
	}
	if !one.waited() {
		r.took = 0
	}
	if one.cause() == event.CauseDropped {
		c.blame(s.transfer(asked))
		s.whyNotTransferred(c, s.transferee)
		return
	}
	if r.took > 0 {
		one.pending = s.whyLost(c, one)
		if one.reply.Method == "MoveLeader" {
			s.whyNotTransferred(c, one.request.Value)
		}
	}
	switch n := s.node(asked); {
	case one.config != nil:
		client := etcdClient{endpoints: one.config.Endpoints}
		client.party = party{
			machine: u.host, config: one.config.TLS, name: u.name, owns: "The client certificate of " + u.name,
		}
		s.whyEtcdFails(c, client, asked, r)
		if n != nil && len(c.causes) == 0 && s.whyDown(n) != nil && one.reply.Unknown {
			c.link(onUnknownOutcome, asked, "%s received the request, but never answered.", asked)
			c.blame(s.whyDown(n)...)
		}
	case n != nil:
		s.whyCurlFails(c, u, one, n, r)
	}
	if len(c.causes) == 0 && s.elected < one.began && one.cause() == event.CauseTimeout {
		s.blameShortDeadline(c, u.host, s.seat(asked), r)
	}
}

// whyCurlFails goes by the cause alone where TLS matters, because curl's events do not tell its settings.
func (s *survey) whyCurlFails(c *chain, u *Use, one *call, n *Node, r request) {
	curl := etcdClient{party: party{machine: u.host, name: u.name}, connected: true}
	_, obstacles, _ := s.connect(curl, fmt.Sprint(n.Address(), ":", one.reply.Port))
	switch {
	case obstacles != nil:
		c.blame(obstacles...)
	case one.cause() == event.CauseTLS:
		c.blame(cause{
			kind: "tls", lesson: onTLS, evidence: evidence{member: n.Name(), what: "terminal"},
			clause: "The TLS handshake with " + n.Name() + " ended with " + code(one.reply.Error),
		})
	case one.cause() == event.CauseDisconnected && one.ended-one.began < slowRequest &&
		n.Process.Inspect().ClientScheme(n.Address(), one.reply.Port) == "https":
		c.blame(cause{
			kind: "tls", lesson: onTLS, evidence: evidence{member: n.Name()},
			clause: "The port of " + etcdOn(n) + " requires TLS, and closes a connection that uses `http://`",
		})
	default:
		r.grows = r.grows || one.cause() == event.CauseUnhealthy
		s.whyMemberFails(c, n, r)
	}
}

// conclude completes the explanation of a request for which the present state shows no cause.
func (s *survey) conclude(c *chain, began int64) {
	if len(c.causes) == 0 && s.elected > began && s.formerLeader != "" {
		c.say(roleLink, onFailover, evidence{member: s.history.leader, at: s.elected},
			"The leader changed to %s at %s, while the request was waiting.",
			s.history.leader, readable.Clock(s.elected))
		s.whyLeaderLost(c, s.seat(s.formerLeader))
	}
	if len(c.causes) == 0 && s.reference != nil && s.elected < s.transferAsked && s.transferring(began) {
		c.blame(s.transfer(s.history.leader))
		s.whyNotTransferred(c, s.transferee)
	}
	if len(c.causes) == 0 {
		s.blameRecentOutage(c, began)
	}
	if len(c.causes) == 0 {
		s.admitIgnorance(c)
	}
}

// whyStale explains a read whose keys have newer values elsewhere. It adds nothing if they do not.
func (s *survey) whyStale(c *chain, one *call) {
	asked := s.seat(one.reply.Member)
	if asked == nil || asked.absent != nil || s.reference == asked.node.Process {
		return
	}
	same := func(a, b *api.KeyValue) bool { return a.ModRevision == b.ModRevision }
	key, end := one.request.Key, one.request.End
	if one.request.Rev != 0 || slices.EqualFunc(read(asked.node.Process, key, end, true), read(s.reference, key, end, true), same) {
		return
	}
	c.say(roleSymptom, onStaleReads, evidence{member: asked.name, what: "terminal"},
		"Your read returned stale data: %s answered from revision %d, but the cluster had reached revision %d.",
		asked.name, one.reply.Rev, one.revision)
	c.link(onStaleReads, asked.name, "A serializable read comes from the member's own copy, without asking the leader.")
	if leader := s.leader(); leader != nil {
		c.blame(s.between(leader, asked)...)
		c.blame(slices.Concat(s.slowDisk(asked.node), s.wire(leader, asked).slow)...)
	} else {
		s.blameUnreached(c, asked)
	}
	if len(c.causes) == 0 {
		c.say(roleFact, onReplication, evidence{member: asked.name}, "Nothing is holding %s back now, so it will catch up.", asked.name)
	}
}

// wasWritten reports whether a call is a put whose key has received its value since.
func (s *survey) wasWritten(put *call) bool {
	if put.request.Method != "Put" || s.reference == nil {
		return false
	}
	kvs := read(s.reference, put.request.Key, "", false)
	return len(kvs) == 1 && kvs[0].ModRevision > put.revision && string(kvs[0].Value) == put.request.Value
}

// sayWhetherWritten tells what has become of a put with an unknown outcome.
func (s *survey) sayWhetherWritten(c *chain, put *call) {
	if put.request.Method != "Put" || s.reference == nil {
		return
	}
	key := put.request.Key
	switch kvs := read(s.reference, key, "", false); {
	case s.wasWritten(put):
		c.say(roleFact, onUnknownOutcome, evidence{}, "%s has that value now, from revision %d.", code(key), kvs[0].ModRevision)
	case len(kvs) == 1 && kvs[0].ModRevision <= put.revision, len(kvs) == 0 && s.revision.Load() == put.revision:
		if put.decided {
			c.say(roleFact, onUnknownOutcome, evidence{}, "It did not: the new leader does not have the write, so it is lost.")
		} else {
			c.say(roleFact, onUnknownOutcome, evidence{}, "So far, it has not.")
		}
	}
}

// kubectlOutcome explains a kubectl that failed or read from a stale cache. It returns nil if all is well.
func (s *survey) kubectlOutcome(u *Use, last *apiCall, failed bool) *chain {
	c, terminal := &chain{}, evidence{member: u.host, what: "terminal"}
	var stale []cause
	for _, a := range s.apiServers() {
		stale = append(stale, s.staleCache(a)...)
	}
	switch {
	case !failed && (stale == nil || last.method != "GET"):
		return nil
	case !failed:
		c.say(roleSymptom, onAPICache, terminal, "kubectl may have shown stale data, because lists come from the API server's cache.")
		c.blame(slices.Concat(s.emptiedCluster(), stale)...)
		return c
	}
	why := causeOfAPIError(last.err)
	c.say(roleSymptom, "", terminal, "Your %s request %s.", u.name, howItFailed(why, last.err.Error()))
	if isRefusal(last.err) {
		var restored []cause
		answer := "refused it, for the reason in that error"
		if object.IsReason(last.err, "NotFound") {
			answer, restored = "found no such object", s.restoredData()
			_, rest, namespaced := strings.Cut(last.path, "/namespaces/")
			if namespace, _, inside := strings.Cut(rest, "/"); namespaced && inside && last.method != "POST" {
				answer += " in the namespace " + code(namespace)
			}
		}
		c.blame(cause{kind: "refused", evidence: terminal, clause: "The API server received the request and " + answer})
		c.note(slices.Concat(s.wrongData(), stale, restored, s.failedRestore(), s.unusedRestores(u.host),
			s.duplicateManifests(u.host))...)
		return c
	}
	r := request{grows: last.method != "GET", took: micros(s.now - u.began), answered: isFromEtcd(last.err.Error())}
	s.whyAPIFails(c, kubeClient(u.name, u.host, last.context), last.context.Server, r)
	if why == event.CauseAuth {
		c.blame(s.lacksPermission()...)
	}
	s.concludeAPI(c, u.began, last.err.Error())
	return c
}
