package explain

import (
	"slices"
	"strings"

	"quorumlab/lab/api"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/recording"
)

var (
	growingMethods = []string{"Put", "Txn", "LeaseGrant"}
	writeMethods   = append([]string{"DeleteRange"}, growingMethods...)
	localMethods   = []string{"Status", "HashKV", "Defragment", "Snapshot", "Watch"}
	// symptomErrors are parts of etcd's errors that describe the cluster. Its other errors describe the request.
	symptomErrors = []string{"timed out", "leader", "space exceeded", "corrupt", "stopped", "too many requests"}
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
	}
	return "request"
}

func (c *call) wasRefused() bool {
	has := func(part string) bool { return strings.Contains(c.reply.Error, part) }
	return (has("etcdserver: ") || has("auth: ") || has("HTTP status 40")) && (has("learner") || !slices.ContainsFunc(symptomErrors, has))
}

func howItFailed(err string) string {
	if strings.Contains(err, "deadline exceeded") || strings.Contains(err, "timed out") ||
		strings.HasPrefix(err, "no response within") {
		return "timed out"
	}
	if strings.Contains(err, "connection refused") {
		return "failed because the connection was refused"
	}
	if _, detail, found := strings.Cut(err, `desc = "`); found { // gRPC's wrapping says nothing
		err = strings.TrimSuffix(detail, `"`)
	}
	return "failed with " + code(err)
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
	if nameMember && asked != "" {
		subject += " to " + asked
	}
	c.say(roleSymptom, "", evidence{member: asked, what: "terminal"}, "%s %s.", subject, howItFailed(one.reply.Error))
	if one.wasRefused() {
		s.whyRefused(c, one)
		return
	}
	r := request{
		local: one.request.Serializable || slices.Contains(localMethods, one.reply.Method),
		grows: slices.Contains(growingMethods, one.reply.Method), took: micros(one.ended - one.began),
	}
	if howItFailed(one.reply.Error) != "timed out" && !strings.Contains(one.reply.Error, "leader") {
		r.took = 0
	}
	if strings.Contains(one.reply.Error, "raft proposal dropped") {
		c.blame(s.transfer(asked))
		s.whyNotTransferred(c)
		return
	}
	if r.took > 0 {
		one.pending = s.whyLost(c, one)
		if one.reply.Method == "MoveLeader" {
			s.whyNotTransferred(c)
		}
	}
	switch n := s.node(asked); {
	case one.config != nil:
		client := etcdClient{endpoints: one.config.Endpoints}
		client.party = party{u.host, one.config.TLS, "etcdctl", "The client certificate of etcdctl"}
		s.whyEtcdFails(c, client, asked, r)
		if n != nil && len(c.causes) == 0 && s.whyDown(n) != nil && one.reply.Unknown {
			c.link(onUnknownOutcome, asked, "%s received the request, but never answered.", asked)
			c.blame(s.whyDown(n)...)
		}
	case n != nil: // curl's events do not tell its TLS settings
		c.blame(s.whyDown(n)...)
		c.blame(s.trace(u.host, address{host: n.Address(), port: recording.ClientPort}).obstacles()...)
		if len(c.causes) == 0 {
			s.whyMemberFails(c, n, r)
		}
	}
}

func (s *survey) whyRefused(c *chain, one *call) {
	asked := one.reply.Member
	refused := cause{
		kind: "refused", evidence: evidence{member: asked, what: "terminal"},
		clause: asked + " received the request and refused it, for the reason in that error",
	}
	switch leader := s.leader(); {
	case strings.Contains(one.reply.Error, "not supported for learner"):
		refused.clause, refused.lesson = asked+" {is} a learner, which does not serve such requests", onLearners
	case leader != nil && (strings.Contains(one.reply.Error, "unhealthy cluster") ||
		strings.Contains(one.reply.Error, "not enough started members")):
		c.link(onUnsafeChanges, asked, "etcd refuses a membership change that could cost it the quorum.")
		s.blameUnreached(c, leader)
		if len(c.causes) > 0 {
			return
		}
		refused.clause, refused.lesson = "It requires that the members have been connected for five seconds", onUnsafeChanges
	}
	c.blame(refused)
}

// conclude completes the explanation of a request for which the present state shows no cause.
func (s *survey) conclude(c *chain, began int64) {
	if len(c.causes) == 0 && s.elected > began && s.formerLeader != "" {
		c.say(roleLink, onFailover, evidence{member: s.history.leader, at: s.elected},
			"The leader changed to %s at %s, while the request was waiting.",
			s.history.leader, clock(s.elected))
		s.whyLeaderLost(c, s.seat(s.formerLeader))
	}
	if len(c.causes) == 0 && s.reference != nil && s.elected < s.transferAsked && s.transferring(began) {
		c.blame(s.transfer(s.history.leader))
		s.whyNotTransferred(c)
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
	c.say(roleSymptom, "", terminal, "Your kubectl request %s.", howItFailed(last.err.Error()))
	if isRefusal(last.err) {
		answer := "refused it, for the reason in that error"
		if object.IsReason(last.err, "NotFound") {
			answer = "found no such object"
		}
		c.blame(cause{kind: "refused", evidence: terminal, clause: "The API server received the request and " + answer})
		c.note(slices.Concat(s.wrongData(), stale)...)
		return c
	}
	r := request{grows: last.method != "GET", took: micros(s.now - u.began)}
	s.whyAPIFails(c, kubeClient("kubectl", u.host, last.context), last.context.Server, r)
	if strings.Contains(last.err.Error(), "etcdserver: permission denied") {
		c.blame(s.lacksPermission()...)
	}
	s.concludeAPI(c, u.began)
	return c
}
