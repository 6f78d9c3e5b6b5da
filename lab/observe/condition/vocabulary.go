package condition

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"go.starlark.net/starlark"
)

func sortedKeys[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }

// name is a plain name.
type name struct {
	doc     string
	timed   bool // changes with the clock alone
	members bool // is a list of them
	of      func(*Model) starlark.Value
}

// names are the plain names; m1 to m9, for the members, come on top of them.
var names = sync.OnceValue(func() map[string]name {
	return map[string]name{
		"leader": {doc: "the leader that can currently commit writes, because it is up and connected to a quorum; " +
			"None if there is none", of: func(m *Model) starlark.Value { return m.memberOrNone(m.leader()) }},
		"leaders": {doc: "all running members that consider themselves leader, including an isolated leader that has " +
			"not stepped down yet", of: func(m *Model) starlark.Value { return m.memberList(m.leaders()) }},
		"members": {members: true, doc: "all members of the cluster, voters and learners, in order", of: func(m *Model) starlark.Value { return m.memberList(m.members()) }},
		"voters":  {members: true, doc: "the voting members, in order", of: func(m *Model) starlark.Value { return m.memberList(m.voters()) }},
		"learners": {members: true, doc: "the learner (non-voting) members, in order", of: func(m *Model) starlark.Value {
			return m.memberList(m.which(func(mb *member) bool { return mb.learner }))
		}},
		"machines": {members: true, doc: "all machines, including those whose member was removed or never added", of: func(m *Model) starlark.Value { return m.memberList(m.machines) }},
		"first":    {doc: "the state at the first prompt: first.leader, first.term, first.revision, first.acked", of: firstOf},

		"quorum":      {doc: "the number of voters that form a majority: half of them, rounded down, plus one", of: func(m *Model) starlark.Value { return number(m.quorum()) }},
		"quorum_lost": {doc: "True if no member is connected to a quorum, so no leader can be elected", of: func(m *Model) starlark.Value { return starlark.Bool(m.quorumLost()) }},
		"cut_links":   {doc: "how many links between members are cut, counting each direction", of: func(m *Model) starlark.Value { return number(m.cutLinks()) }},
		"partitioned": {doc: "True if cut links or blocked peer ports split the members into groups, whether or not " +
			"they are running", of: func(m *Model) starlark.Value { return starlark.Bool(len(m.groups(m.linked)) > 1) }},
		"elections": {doc: "the number of elections won since the first prompt", of: func(m *Model) starlark.Value { return number(m.elections) }},
		"term":      {doc: "the highest term on any member's disk", of: func(m *Model) starlark.Value { return number(m.term()) }},

		"revision":    {doc: "the latest committed revision of the keyspace", of: func(m *Model) starlark.Value { return number(m.keys.revision) }},
		"acked_count": {doc: "how many writes were acknowledged to clients", of: func(m *Model) starlark.Value { return number(m.requests.acknowledged) }},
		"lost":        {doc: "the keys whose latest acknowledged write is missing from the committed data", of: func(m *Model) starlark.Value { return stringList(m.lost()) }},
		"writes": {doc: "the number of client writes by outcome: writes.ok, writes.failed, writes.unknown (may " +
			"or may not have been applied)", of: writesOf},
		"reads": {doc: "the number of client reads by outcome: reads.ok, reads.failed, reads.unknown", of: readsOf},

		"compacted": {doc: "the revision up to which history has been compacted, manually or automatically; 0 if " +
			"it has not", of: func(m *Model) starlark.Value { return number(m.compacted()) }},
		"fallen": {doc: "the last member that went down or was paused while it was the leader, since the first " +
			"prompt; None if there is none", of: func(m *Model) starlark.Value { return m.memberOrNone(m.fallen) }},
		"survivors": {
			members: true, of: func(m *Model) starlark.Value { return m.memberList(m.survivors()) },
			doc: "the voters that have stayed up since the member in fallen went down; empty once that member has come back",
		},
		"fallen_at": {doc: "when the member in fallen went down or was paused, in simulated seconds; None if there is none",
			of: func(m *Model) starlark.Value { return moment(m.fallenMicros) }},
		"previous": {doc: "the leader before the current or most recent one; None if the leader has not changed " +
			"since the first prompt", of: func(m *Model) starlark.Value { return m.memberOrNone(m.previous) }},
		"alarms": {doc: "the active alarms, such as NOSPACE, with one entry per affected member", of: alarmsOf},
		"leases": {doc: "lease counts: leases.live (current), and leases.granted, leases.expired and " +
			"leases.revoked (since the first prompt)", of: leasesOf},
		"watches":     {doc: "watch counts since the first prompt: watches.created, watches.compacted, watches.events", of: watchesOf},
		"split_votes": {doc: "the terms since the first prompt that had two or more candidates and no winner", of: splitVotes},
		"restores": {doc: "the number of snapshot restores, even if their files are gone; those of the setup count",
			of: func(m *Model) starlark.Value { return starlark.MakeInt64(m.files.restores) }},
		"first_saved_at": {doc: "when a snapshot was first saved since the first prompt, even if its file is gone, in " +
			"simulated seconds, or None",
			of: func(m *Model) starlark.Value { return moment(m.files.firstSavedMicros) }},
		"first_verified_at": {doc: "when a snapshot was first verified or restored, even if its file is gone, in " +
			"simulated seconds, or None",
			of: func(m *Model) starlark.Value { return moment(m.files.firstVerifiedMicros) }},
		"stale_reads": {doc: "the number of reads since the first prompt that were served from a revision older than " +
			"the committed one", of: func(m *Model) starlark.Value { return number(m.sinceReady().staleReads) }},

		"snapshots": {doc: "the existing snapshot files, oldest first, in the form that saved(path) returns", of: snapshotsOf},
		"faults":    {doc: "the number of faults injected since the first prompt", of: func(m *Model) starlark.Value { return number(m.countFaults("", "")) }},
		"ran": {doc: "the number of commands that the user has completed: ran.ok (exit code 0), ran.failed " +
			"(any other exit code)", of: ranOf},

		"sites": {doc: "the names of the sites, in order", of: func(m *Model) starlark.Value { return stringList(m.siteNames()) }},
		"sites_changed": {doc: "True while a machine's site or a round trip differs from what it was at the first prompt",
			of: func(m *Model) starlark.Value { return starlark.Bool(m.ready && m.layout() != m.first.layout) }},

		"api":      {doc: "True if a Kubernetes API server is responding and can reach etcd", of: func(m *Model) starlark.Value { return starlark.Bool(m.cluster.answers()) }},
		"api_down": {doc: "seconds without a working API server since the first prompt", timed: true, of: func(m *Model) starlark.Value { return seconds(m.cluster.downMicros) }},

		"now":         {doc: "simulated seconds since the simulation started", timed: true, of: func(m *Model) starlark.Value { return seconds(m.nowMicros) }},
		"elapsed":     {doc: "simulated seconds since the first prompt", timed: true, of: func(m *Model) starlark.Value { return seconds(m.elapsedMicros()) }},
		"unavailable": {doc: "seconds without a leader since the first prompt", timed: true, of: func(m *Model) starlark.Value { return seconds(m.unavailableMicros) }},
	}
})

func (m *Model) compacted() (rev int64) {
	for _, mb := range m.members() {
		rev = max(rev, mb.compacted)
	}
	return rev
}

func (m *Model) elapsedMicros() int64 {
	if !m.ready {
		return 0
	}
	return m.nowMicros - m.readyMicros
}

func firstOf(m *Model) starlark.Value {
	return record{kind: "first", fields: starlark.StringDict{
		"leader":   m.memberOrNone(m.byName[m.first.leader]),
		"term":     number(m.first.term),
		"revision": number(m.first.revision),
		"acked":    number(m.first.acked),
	}}
}

func writesOf(m *Model) starlark.Value {
	r := &m.requests
	return outcomes("writes", r.writesOK, r.writesFailed, r.writesUnknown)
}

func readsOf(m *Model) starlark.Value {
	r := &m.requests
	return outcomes("reads", r.readsOK, r.readsFailed, r.readsUnknown)
}

func outcomes(kind string, ok, bad, dunno int) starlark.Value {
	return record{kind: kind, fields: starlark.StringDict{"ok": number(ok), "failed": number(bad), "unknown": number(dunno)}}
}

func ranOf(m *Model) starlark.Value {
	return record{kind: "ran", fields: starlark.StringDict{"ok": number(m.ran.ok), "failed": number(m.ran.failed)}}
}

func snapshotsOf(m *Model) starlark.Value {
	var all []starlark.Value
	for _, s := range m.snapshots() {
		all = append(all, s.value())
	}
	return starlark.NewList(all)
}

func (s *snapshot) value() starlark.Value {
	if s == nil {
		return starlark.None
	}
	return record{kind: "snapshot", subject: strings.TrimPrefix(s.path, absolute(".")+"/"), fields: starlark.StringDict{
		"path":     starlark.String(s.path),
		"rev":      number(s.rev),
		"keys":     number(s.keys),
		"bytes":    number(s.bytes),
		"at":       seconds(s.atMicros),
		"verified": starlark.Bool(s.verifiedMicros > 0), "restored": starlark.Bool(s.restoredMicros > 0),
		"verified_at": moment(s.verifiedMicros), "restored_at": moment(s.restoredMicros),
	}}
}

func (r *restored) value(member string) starlark.Value {
	if r == nil {
		return starlark.None
	}
	return record{kind: "restore", subject: member, fields: starlark.StringDict{
		"rev":      number(r.rev),
		"at":       seconds(r.atMicros),
		"size":     number(r.members),
		"peer_url": starlark.String(r.peerURL),
	}}
}

// recordFields documents the fields of what is neither a name nor a member.
var recordFields = map[string]string{
	"leases.live":          "leases that currently exist",
	"leases.granted":       "leases granted since the first prompt",
	"leases.expired":       "leases that expired since the first prompt",
	"leases.revoked":       "leases revoked since the first prompt",
	"watches.created":      "watches created since the first prompt",
	"watches.compacted":    "watches rejected since the first prompt because their revision was compacted",
	"watches.events":       "watch events delivered since the first prompt",
	"first.leader":         "the leader at the first prompt; use up(first.leader) to test whether it is still running",
	"first.term":           "the term at the first prompt",
	"first.revision":       "the committed revision at the first prompt",
	"first.acked":          "the number of writes acknowledged before the first prompt",
	"writes.ok":            "writes that were acknowledged",
	"writes.failed":        "writes that were definitely not applied",
	"writes.unknown":       "writes that may or may not have been applied",
	"reads.ok":             "reads that succeeded",
	"reads.failed":         "reads that were rejected",
	"reads.unknown":        "reads that timed out",
	"ran.ok":               "commands that exited with code 0",
	"ran.failed":           "commands that exited with a nonzero code",
	"saved(path).path":     "the file's full path",
	"saved(path).rev":      "the revision of the snapshot",
	"saved(path).keys":     "the number of keys in the snapshot",
	"saved(path).bytes":    "the size of the snapshot",
	"saved(path).at":       "when the snapshot was saved, in simulated seconds",
	"saved(path).verified": "whether the snapshot has been checked with etcdutl snapshot status",
	"saved(path).restored": "whether the snapshot has been restored with etcdutl snapshot restore",
	"request.done": "whether the request was acknowledged and executed; False in a transaction branch that " +
		"was not taken",
	"request.outcome":      "\"acknowledged\", \"failed\", \"unknown\" or \"pending\"",
	"request.value":        "the value that the request writes",
	"request.member":       "the member that received the request",
	"request.asked_rev":    "the requested revision; 0 means the latest",
	"request.compares":     "whether the request is part of a transaction with a comparison",
	"request.serializable": "whether the read is serializable, so a member may serve it from local data",
	"request.client_cert":  "whether the client was configured with a certificate",
	"request.insecure":     "whether the client skips verification of the server's certificate",
	"request.found":        "whether a read returned the key's value. A read of an absent key is done, but has not found it",
	"request.guarded":      "whether the request is part of a transaction that compares the request's own key",
	"request.keys_only":    "whether a read requests only keys or a count, without values",
	"request.down":         "the members that were down or paused when the request was sent",
	"request.at":           "when the request was sent, in simulated seconds",
	"watch.began":          "when the watch started, in simulated seconds",
	"watch.from_rev":       "the start revision of the watch",
	"watch.member":         "the member that serves the watch, or that served it last",
	"watch.told":           "the latest revision that the watch delivered",
	"watch.survived":       "whether the watch started before the most recent leader failure",
	"watch.past":           "whether the watch started from a past revision",

	"machine(name).power_offs": "the number of times it was powered off since the first prompt; a reboot does not count",
	"request.repeats":          "whether the same comparisons were true in an earlier transaction",
	"watch.first_told":         "the revision of the first response that the watch delivered",

	"saved(path).verified_at": "when the snapshot was first verified, in simulated seconds; None if it was not",
	"saved(path).restored_at": "when the snapshot was first restored, in simulated seconds; None if it was not",
	"request.cause": "why the request failed, or None: " + causeNames() + `. "address" includes an unanswered ` +
		"request to anything but port 2379 of an etcd machine",

	"site(name).on":       "whether the site has power",
	"site(name).cut_from": "the names of the sites to which all of its links are cut",
	"site(name).voters":   "the voting members in the site, running or not",

	"machine(name).on":    "whether the machine is powered on",
	"machine(name).boots": "the number of boots since the first prompt",
	"process.up":          "whether the process is running",
	"process.starts":      "the number of times the process has started since the first prompt",
	"process.exit":        "the exit code of its last run",
	"process.since":       "when the process last started or exited, in simulated seconds",
	"process.at_boot": "whether it is running, was started by the latest boot since the first prompt, and has not " +
		"exited with an error since. A start more than 3 seconds after the boot counts only if the learner has not " +
		"changed the machine in between",
	"restored(m).rev":      "the revision of the snapshot",
	"restored(m).size":     "the number of members in the restore's --initial-cluster",
	"restored(m).peer_url": "the restore's --initial-advertise-peer-urls",
	"restored(m).at":       "when the snapshot was restored, in simulated seconds",

	"object(kind, name).there": "whether the object exists",
	"object(kind, name).name":  "the name of the object, as namespace/name if it is namespaced",
	"object(kind, name).state": "the status of a node or Pod in kubectl get, such as Ready, Running or " +
		"Terminating; for a Lease, its holder",
	"object(kind, name).node":     "the node that a Pod is assigned to",
	"object(kind, name).ready":    "the number of ready containers in a Pod, or ready Pods in a Deployment",
	"object(kind, name).wanted":   "the desired number of containers or Pods",
	"object(kind, name).restarts": "the restart count of a Pod's containers",
}

// attribute is one of a member.
type attribute struct {
	doc string
	of  func(*Model, *member) starlark.Value
}

// memberAttributes are what m.NAME can be.
var memberAttributes = sync.OnceValue(func() map[string]attribute {
	return map[string]attribute{
		"voter":   {"True if it is a voting member", func(_ *Model, mb *member) starlark.Value { return starlark.Bool(mb.voter) }},
		"learner": {"True if it is a learner (non-voting) member", func(_ *Model, mb *member) starlark.Value { return starlark.Bool(mb.learner) }},
		"name":    {"its name, such as \"m1\"", func(_ *Model, mb *member) starlark.Value { return starlark.String(mb.name) }},
		"data_dir": {"the data directory that it last started with, as a path on its machine; empty in a " +
			"cluster without a topology", func(_ *Model, mb *member) starlark.Value { return starlark.String(mb.dataDir) }},
		"address":              {"its IP address", func(_ *Model, mb *member) starlark.Value { return starlark.String(mb.address) }},
		"up":                   {"True if the member is running and not paused", func(_ *Model, mb *member) starlark.Value { return starlark.Bool(mb.up()) }},
		"state":                {"up, down, paused or starting", func(_ *Model, mb *member) starlark.Value { return starlark.String(mb.state) }},
		"why":                  {"the reason for its state: started, killed, stopped, paused, or an error message", func(_ *Model, mb *member) starlark.Value { return starlark.String(mb.why) }},
		"role":                 {"follower, pre-candidate, candidate or leader; None while it is down", func(_ *Model, mb *member) starlark.Value { return stringOrNone(mb.role, mb.role != "") }},
		"leader":               {"the member that it considers the leader, or None", func(m *Model, mb *member) starlark.Value { return m.memberOrNone(m.byName[mb.takes]) }},
		"voted_for":            {"the member it last voted for, or None", func(m *Model, mb *member) starlark.Value { return m.memberOrNone(m.byName[mb.votedFor]) }},
		"term":                 {"the term on its disk", func(_ *Model, mb *member) starlark.Value { return number(mb.term) }},
		"index":                {"the index of the last entry in its log", func(_ *Model, mb *member) starlark.Value { return number(mb.index) }},
		"commit":               {"the highest index it knows to be committed", func(_ *Model, mb *member) starlark.Value { return number(mb.commit) }},
		"applied":              {"the highest index it has applied", func(_ *Model, mb *member) starlark.Value { return number(mb.applied) }},
		"rev":                  {"the revision of its local keyspace", func(_ *Model, mb *member) starlark.Value { return number(mb.rev) }},
		"hash":                 {"the hash of its local keyspace, which is equal on members with the same data", func(_ *Model, mb *member) starlark.Value { return starlark.String(mb.hash) }},
		"healthy":              {"True if it is up, and either is the leader or can reach the leader", func(m *Model, mb *member) starlark.Value { return starlark.Bool(m.healthy(mb)) }},
		"starts":               {"the number of times the process has started since the first prompt", func(_ *Model, mb *member) starlark.Value { return number(mb.starts) }},
		"started_at":           {"when its process last started, in simulated seconds", func(_ *Model, mb *member) starlark.Value { return seconds(mb.startedMicros) }},
		"truncated":            {"the number of times the end of its log was truncated since the first prompt", func(_ *Model, mb *member) starlark.Value { return number(mb.truncated) }},
		"installed":            {"the number of Raft snapshots that it received from a leader since the first prompt", func(_ *Model, mb *member) starlark.Value { return number(mb.installed) }},
		"promoted":             {"True if it was promoted from learner to voter since the first prompt", func(_ *Model, mb *member) starlark.Value { return starlark.Bool(mb.promoted) }},
		"defragmented":         {"the number of times its database was defragmented since the last compaction", func(_ *Model, mb *member) starlark.Value { return number(mb.defragmented) }},
		"defragmenting":        {"True while its database is being defragmented, so that it serves no requests", func(_ *Model, mb *member) starlark.Value { return starlark.Bool(mb.defragmenting) }},
		"defragmented_leading": {"True if it was the leader when its database was last defragmented", func(_ *Model, mb *member) starlark.Value { return starlark.Bool(mb.defragmentedLeading) }},
		"led":                  {"the number of times it became leader since the first prompt", func(_ *Model, mb *member) starlark.Value { return number(mb.led) }},
		"reconfigured":         {"True if it last started with different flags than it had at the first prompt", func(_ *Model, mb *member) starlark.Value { return starlark.Bool(mb.flags != mb.firstFlags) }},
		"wiped":                {"True if its disk was wiped and has not been restored or written to since", func(_ *Model, mb *member) starlark.Value { return starlark.Bool(mb.empty) }},
		"fsync_ms":             {"the fsync latency of its disk, in milliseconds", func(_ *Model, mb *member) starlark.Value { return starlark.Float(float64(mb.fsyncMicros) / 1e3) }},
		"full":                 {"True while its disk is full", func(_ *Model, mb *member) starlark.Value { return starlark.Bool(mb.full) }},
		"corrupt":              {"True while its log is damaged", func(_ *Model, mb *member) starlark.Value { return starlark.Bool(mb.corrupt) }},
		"client_port":          {"True unless a firewall drops its port 2379", func(_ *Model, mb *member) starlark.Value { return starlark.Bool(!mb.clientPortClosed) }},
		"peer_port":            {"True unless a firewall drops its port 2380", func(_ *Model, mb *member) starlark.Value { return starlark.Bool(!mb.peerPortClosed) }},

		"site": {"the name of its site; empty if it is in none",
			func(m *Model, mb *member) starlark.Value { return starlark.String(m.siteOf(mb.name)) }},
		"heartbeat_ms": {"the heartbeat interval of its latest process, in milliseconds",
			func(_ *Model, mb *member) starlark.Value { return starlark.Float(float64(mb.heartbeatMicros) / 1e3) }},
		"rounded_election_ms": {"its election timeout, rounded down to whole heartbeat intervals as etcd does",
			func(_ *Model, mb *member) starlark.Value {
				return starlark.Float(float64(mb.electionMicros-mb.electionMicros%max(1, mb.heartbeatMicros)) / 1e3)
			}},
		"election_ms": {"the election timeout of its latest process, in milliseconds",
			func(_ *Model, mb *member) starlark.Value { return starlark.Float(float64(mb.electionMicros) / 1e3) }},
		"elected_at": {"when it last became leader, in simulated seconds; None if it never did",
			func(_ *Model, mb *member) starlark.Value { return moment(mb.electedMicros) }},
		"wiped_at": {"when its disk was first wiped since the first prompt, in simulated seconds, or None",
			func(_ *Model, mb *member) starlark.Value { return moment(mb.wipedMicros) }},
		"changed_at": {"when it was first started, wiped or restored since the first prompt, in simulated seconds, or None",
			func(_ *Model, mb *member) starlark.Value { return moment(mb.changedMicros) }},
	}
})

// argument says what a function takes.
type argument string

// The kinds of argument.
const (
	aMember      argument = "member"
	aString      argument = "string"
	aList        argument = "list"
	aNumber      argument = "number"
	aTime        argument = "time"
	aKeyOrMember argument = "key or member"
	aKind        argument = "kind"
	aVerb        argument = "lab subcommand" // one that makes a fault
)

// function is one that conditions may call. The last of its arguments may be
// left out if least says so.
type function struct {
	usage, doc string
	takes      []argument
	least      int // arguments at least; 0 means all
	call       func(*Model, arguments) starlark.Value
}

// arguments are checked before a function sees them; an absent one is nil.
type arguments []starlark.Value

func (a arguments) member(i int) *member {
	if i < len(a) {
		if v, ok := a[i].(memberValue); ok {
			return v.member
		}
	}
	return nil
}

func (a arguments) text(i int) string {
	if i < len(a) {
		s, _ := starlark.AsString(a[i])
		return s
	}
	return ""
}

var functions = sync.OnceValue(func() map[string]function {
	return map[string]function{
		"up": {"up(m)", "True if the member is running and not paused", []argument{aMember}, 0, func(_ *Model, a arguments) starlark.Value { return starlark.Bool(a.member(0).up()) }},
		"connected": {"connected(a, b)", "True if both members are up and can reach each other in both directions", []argument{aMember, aMember}, 0, func(m *Model, a arguments) starlark.Value {
			return starlark.Bool(m.connected(a.member(0), a.member(1)))
		}},
		"cut": {"cut(a, b)", "True if the link from a to b is cut", []argument{aMember, aMember}, 0, func(m *Model, a arguments) starlark.Value {
			return starlark.Bool(m.cut[[2]string{a.member(0).name, a.member(1).name}])
		}},
		"latency": {"latency(a, b)",
			"the latency that was set on the link from a to b, in milliseconds; 0 if none was set. The " +
				"distance between sites does not count", []argument{aMember, aMember}, 0, func(m *Model, a arguments) starlark.Value {
				return starlark.Float(float64(m.latencyMicros[[2]string{a.member(0).name, a.member(1).name}]) / 1e3)
			}},
		"packet_loss": {"packet_loss(a, b)", "the percentage of packets that the link from a to b loses",
			[]argument{aMember, aMember}, 0, func(m *Model, a arguments) starlark.Value {
				return starlark.Float(float64(m.lossPermille[[2]string{a.member(0).name, a.member(1).name}]) / 10)
			}},
		"groups": {"groups()",
			"the running members, grouped into lists of members that can reach each other, largest group first", nil, 0, groupsOf},
		"committed": {"committed(key)", "the latest committed value of a key, or None", []argument{aString}, 0, func(m *Model, a arguments) starlark.Value { return stringOrNone(m.keys.committed(a.text(0))) }},
		"term_of":   {"term_of(key)", "the Raft term in which a key was last written; 0 if the key does not exist", []argument{aString}, 0, func(m *Model, a arguments) starlark.Value { return number(m.keys.values[a.text(0)].term) }},
		"keys":      {"keys(prefix)", "the committed keys that begin with prefix, in order", []argument{aString}, 0, func(m *Model, a arguments) starlark.Value { return stringList(m.keys.withPrefix(a.text(0))) }},
		"acked": {"acked(key)",
			"the value of the latest acknowledged write to a key; None if there was none, or if it was a deletion", []argument{aString}, 0, ackedOf},
		"outcome": {"outcome(key)",
			`the outcome of the latest write to a key, as seen by the client: "acknowledged", "failed", "unknown" ` +
				`(may have been applied) or "pending"; None if there was no write`, []argument{aString}, 0, outcomeOfKey},
		"saved": {"saved(path)", "the snapshot that was saved, copied or moved to a path, or None", []argument{aString}, 0, func(m *Model, a arguments) starlark.Value { return m.saved(a.text(0)).value() }},
		"verified": {"verified(path)",
			"True if the snapshot at a path has been checked successfully with etcdutl snapshot status", []argument{aString}, 0, verifiedOf},
		"restored": {"restored(m)",
			"details of the snapshot restore that created the member's current data directory, or None", []argument{aMember}, 0, func(_ *Model, a arguments) starlark.Value { return a.member(0).restored.value(a.member(0).name) }},
		"wiped": {"wiped(m)",
			"the number of times the member's disk was wiped since the first prompt; use m.wiped to test whether it " +
				"is empty now", []argument{aMember}, 0, func(_ *Model, a arguments) starlark.Value { return number(a.member(0).wipes) }},
		"lost_database": {"lost_database(m)",
			"True if the member has been started without its member/snap/db since the first prompt, even if etcd " +
				"then rebuilt it. A wiped disk does not count", []argument{aMember}, 0,
			func(_ *Model, a arguments) starlark.Value { return starlark.Bool(a.member(0).lostDatabase) }},
		"called": {"called(method, m)",
			"the number of successful calls to a method (Compact, Defragment, MoveLeader, ...) since the first " +
				"prompt; the responding member m is optional", []argument{aString, aMember}, 1, calledOf},
		"refused": {"refused(method, m)",
			"the number of calls to a method that failed or got no response since the first prompt; m is optional", []argument{aString, aMember}, 1, refusedOf},
		"exits": {"exits(code)", "the number of the user's commands that exited with this code", []argument{aNumber}, 0, exitsOf},
		"watched": {"watched(key)",
			"the latest revision delivered since the first prompt to a watch on this key or on a key with this " +
				"prefix; 0 if there is none", []argument{aString}, 0, watchedOf},
		"read": {"read(key)",
			`the outcome of the latest read of a key, or of a range that starts at it: "acknowledged", "failed" or ` +
				`"unknown"; None if there was no read`, []argument{aString}, 0, readOf},
		"stale": {"stale(key)",
			"True if, since the first prompt, a read of a key (or of a range that starts at it) missed the key's " +
				"latest change", []argument{aString}, 0, func(m *Model, a arguments) starlark.Value { return starlark.Bool(m.sinceReady().stale[a.text(0)]) }},
		"expired_after": {"expired_after(key)",
			"if a key is gone because its lease expired, the seconds from the grant to the expiry; otherwise 0",
			[]argument{aString}, 0, expiredAfterOf},
		"times_written": {"times_written(key)",
			"like version(), but also counts the writes before the key was deleted", []argument{aString}, 0, timesWrittenOf},
		"version":  {"version(key)", "the number of writes to a key since it was created; 0 if the key does not exist", []argument{aString}, 0, versionOf},
		"mod":      {"mod(key)", "the revision at which a key was last modified; 0 if the key does not exist", []argument{aString}, 0, modOf},
		"create":   {"create(key)", "the revision at which a key was created; 0 if the key does not exist", []argument{aString}, 0, createOf},
		"lease_of": {"lease_of(key)", "the ID of the lease that a key is attached to, or None", []argument{aString}, 0, leaseOf},
		"fault": {"fault(verb, m)",
			"the number of faults injected with a lab subcommand (kill, stop, pause, wipe, partition, ...) since the " +
				"first prompt; m is optional", []argument{aVerb, aMember}, 1, faultOf},
		"succeeded": {"succeeded(kind, key, m)",
			`the number of successful client requests since the step became active. The kind is "put", "get" or ` +
				`"delete" (in any form: by prefix, in a transaction or with curl), "health" (a status or health ` +
				`request), or a method such as "MemberAdd". A read counts only if it returned the value. The key and the ` +
				`responding member m are optional`, []argument{aString, aKeyOrMember, aMember}, 1, succeededOf},
		"failed": {"failed(kind, key, m)",
			"like succeeded(), but counts requests that were rejected, timed out or reached no member", []argument{aString, aKeyOrMember, aMember}, 1, countDeeds((*deed).failed)},
		"unserved": {"unserved(kind, key, m)",
			"like failed(), but counts only requests that the cluster could not serve, as when the member is down, " +
				"blocked or has no quorum. A wrong address or port, a TLS error and an invalid request do not count",
			[]argument{aString, aKeyOrMember, aMember}, 1, countDeeds((*deed).unserved)},
		"before": {"before(earlier, later)",
			"True if the first time is not after the second. None means that something has not happened yet, so only " +
				`the second may be None: before(saved("a.db").verified_at, m1.wiped_at)`,
			[]argument{aTime, aTime}, 0, beforeOf},
		"asked": {"asked(kind, key, m)",
			"like succeeded(), but lists all matching requests, successful or not, with their arguments and results: " +
				"r.done, r.found, r.outcome, r.cause, r.value, r.member, r.asked_rev, r.compares, r.serializable, r.at", []argument{aString, aKeyOrMember, aMember}, 1, askedOf},
		"retried": {"retried(key)",
			"the number of times a write with an unknown outcome was retried without first reading the key or using " +
				"a comparison", []argument{aString}, 0, retriedOf},
		"missing": {"missing(prefix)",
			"the keys under a prefix that existed at the first prompt and are now missing or have a different value", []argument{aString}, 0, func(m *Model, a arguments) starlark.Value { return stringList(m.missing(a.text(0))) }},
		"was": {"was(key)", "the value of a key at the first prompt, or None", []argument{aString}, 0, wasOf},
		"intact": {"intact(key)",
			"whether a key has the value that it had before the exercise's `fault`; its feedback does not reveal that value",
			[]argument{aString}, 0, isIntact},
		"leased_at": {"leased_at(key)",
			"when a key's lease was granted, in simulated seconds; 0 if the key has no lease", []argument{aString}, 0, leasedAt},
		"ttl_of": {"ttl_of(key)",
			"the TTL that a key's lease was granted with, in seconds; 0 if the key has no lease", []argument{aString}, 0, ttlOf},
		"compacted_watches": {"compacted_watches(key)",
			"like watches_on(), but lists the watches that include this key and were rejected because of compaction",
			[]argument{aString}, 0, compactedWatchesOn},
		"watches_on": {"watches_on(key)",
			"the watches on this key, or on keys with this prefix, that delivered an event: w.began, w.from_rev, " +
				"w.told, w.past. A watch that resumes on another member counts as the same watch", []argument{aString}, 0, watchesOn},
		"machine": {"machine(name)", `a machine in the topology, by name: machine("node01").on, .boots`, []argument{aString}, 0, machineOf},
		"process": {"process(machine, name)",
			`a process on a machine, tracked across restarts: process("controlplane", "kube-apiserver").up, .starts, ` +
				".exit, .since", []argument{aString, aString}, 0, processOf},
		"object": {"object(kind, name)",
			`a Kubernetes object as stored in etcd: object("deployments", "shop/web").there, .state, .node, .ready, ` +
				".wanted, .restarts. Supported kinds are nodes, pods, deployments, replicasets, daemonsets, " +
				"statefulsets and leases (for leader election)", []argument{aKind, aString}, 0, objectOf},
		"pods": {"pods(prefix)",
			"the Pods whose namespace/name starts with the prefix, in order, in the form that object() returns", []argument{aString}, 0, podsOf},
		"rebooted": {"rebooted(machine)",
			"True if the machine is on and has booted since the step became active", []argument{aString}, 0, rebootedOf},
		"site": {"site(name)", `a site, by name: site("east").on, .cut_from, .voters`, []argument{aString}, 0, siteRecord},
		"round_trip": {"round_trip(site, site)",
			"the round-trip time between two sites, or within one, in milliseconds; infinite if there is no such site",
			[]argument{aString, aString}, 0, func(m *Model, a arguments) starlark.Value {
				return starlark.Float(m.roundTrip(a.text(0), a.text(1)))
			}},
		"survives": {"survives(site)", "True if the voters outside the site form a quorum, whether or not they are running",
			[]argument{aString}, 0, func(m *Model, a arguments) starlark.Value { return starlark.Bool(m.survives(a.text(0))) }},
		"write_ms": {"write_ms(site, m)",
			"the network time of a write from a site, in milliseconds, if m is the leader and all voters are running: a " +
				"round trip to m, and one from m to its nearest quorum. Disks and faults do not count",
			[]argument{aString, aMember}, 0, func(m *Model, a arguments) starlark.Value {
				return starlark.Float(m.writeMillis(a.text(0), a.member(1), m.voters()))
			}},
		"slowest_write_ms": {"slowest_write_ms(site)",
			"the highest write_ms after the loss of this site, for every possible leader and every remaining site with a " +
				"voter; infinite if no quorum remains",
			[]argument{aString}, 0, func(m *Model, a arguments) starlark.Value {
				millis, _, _ := m.slowestWrite(a.text(0))
				return starlark.Float(millis)
			}},
		"unmet": {"unmet(message)",
			`always False. In CLAUSE or unmet("…"), the message is the feedback while the clause is false`,
			[]argument{aString}, 0, func(*Model, arguments) starlark.Value { return starlark.False }},
		"count": {"count(list)", "how many items of a list are true", []argument{aList}, 0, countOf},
	}
})

func groupsOf(m *Model, _ arguments) starlark.Value {
	var all []starlark.Value
	for _, group := range m.groups(m.connected) {
		all = append(all, m.memberList(group))
	}
	return starlark.NewList(all)
}

func ackedOf(m *Model, a arguments) starlark.Value {
	ack := m.requests.acked(a.text(0))
	if ack == nil || ack.deletes {
		return starlark.None
	}
	return stringOrNone(ack.value, true)
}

func outcomeOfKey(m *Model, a arguments) starlark.Value {
	outcome := m.requests.outcome(a.text(0))
	return stringOrNone(outcome, outcome != "")
}

func verifiedOf(m *Model, a arguments) starlark.Value {
	s := m.saved(a.text(0))
	return starlark.Bool(s != nil && s.verifiedMicros > 0)
}

func faultOf(m *Model, a arguments) starlark.Value {
	member := ""
	if mb := a.member(1); mb != nil {
		member = mb.name
	}
	return number(m.countFaults(a.text(0), member))
}

func countOf(_ *Model, a arguments) starlark.Value {
	n := 0
	iter := a[0].(starlark.Iterable).Iterate()
	defer iter.Done()
	for item := starlark.Value(nil); iter.Next(&item); {
		if item.Truth() {
			n++
		}
	}
	return number(n)
}

// builtin wraps a function for Starlark; it finds the model in the thread.
func (f function) builtin(name string) starlark.Value {
	return starlark.NewBuiltin(name, func(thread *starlark.Thread, _ *starlark.Builtin, args starlark.Tuple, kwargs []starlark.Tuple) (starlark.Value, error) {
		if len(kwargs) > 0 {
			return nil, fmt.Errorf("%s takes no named arguments: %s", name, f.usage)
		}
		for i, want := range f.takes {
			if i < len(args) {
				if err := want.check(args[i]); err != nil {
					return nil, fmt.Errorf("%s: %w", f.usage, err)
				}
			}
		}
		return f.call(thread.Local(modelLocal).(*Model), arguments(args)), nil
	})
}

func (want argument) check(v starlark.Value) error {
	switch want {
	case aMember:
		if _, ok := v.(memberValue); !ok {
			return fmt.Errorf("expected a member, not %s", words1(v))
		}
	case aKeyOrMember:
		_, key := v.(starlark.String)
		if _, ok := v.(memberValue); !ok && !key {
			return fmt.Errorf("expected a key in quotes or a member, not %s", words1(v))
		}
	case aString:
		if _, ok := v.(starlark.String); !ok {
			return fmt.Errorf("expected a quoted string, not %s", words1(v))
		}
	case aKind, aVerb:
		s, _ := starlark.AsString(v)
		if there := choices[want]; !slices.Contains(there, s) {
			return fmt.Errorf("expected a %s in quotes, not %s%s", want, words1(v), didYouMean(s, there))
		}
	case aNumber:
		if _, ok := v.(starlark.Int); !ok {
			return fmt.Errorf("expected an integer, not %s", words1(v))
		}
	case aTime:
		if _, ok := starlark.AsFloat(v); !ok && v != starlark.None {
			return fmt.Errorf("expected a time, such as m1.wiped_at, not %s", words1(v))
		}
	case aList:
		if _, ok := v.(starlark.Iterable); !ok {
			return fmt.Errorf("expected a list, not %s", words1(v))
		}
	}
	return nil
}
