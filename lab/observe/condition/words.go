package condition

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"

	"go.starlark.net/starlark"

	"quorumlab/internal/readable"
	"quorumlab/lab/event"
)

// The tables in this file give every name of the vocabulary a sentence, so that feedback never quotes a condition.
// Their entries are templates for fill.

var nameWords = map[string]string{
	"acked_count": "clients have had %s writes acknowledged",
	"alarms":      "active alarms: %s|no alarm is active",
	"api":         "an API server is responding|no API server is responding",
	"api_down":    "no API server worked for %s s",
	"compacted":   "the history is compacted up to revision %s|the history is not compacted",
	"cut_links":   "links that are cut: %s, counting each direction|no link is cut",
	"elapsed":     "%s s since the first prompt",
	"elections":   "a leader was elected %t|there has been no election",
	"fallen":      "%s went down while it was the leader|no leader has gone down",
	"fallen_at":   "the leader went down at %c|no leader has gone down",
	"faults":      "faults injected: %s|no fault was injected",
	"leader":      "%s leads|no member leads a quorum",
	"leaders":     "acting as leader: %s|no member is acting as leader",
	"learners":    "learners: %s|there is no learner",
	"lost":        "acknowledged writes lost: %s|no acknowledged write is lost",
	"machines":    "the machines are %s",
	"members":     "members: %s|there are no members",
	"now":         "the simulation has run for %s s",
	"partitioned": "the network is partitioned|the network is not partitioned",
	"previous":    "%s was the previous leader|the leader has not changed",
	"quorum":      "the quorum is %s",
	"quorum_lost": "no member is connected to a quorum|a quorum is connected",
	"revision":    "the current revision is %s",
	"sites":       "sites: %s|there are no sites",
	"snapshots":   "snapshots: %s|no snapshot has been saved",
	"split_votes": "the vote was split %t|there has been no split vote",
	"survivors":   "%s kept running|no member has kept running throughout a leader's outage",
	"restores":    "a snapshot was restored %t|no snapshot has been restored",
	"stale_reads": "a read returned stale data %t|no read has returned stale data",
	"term":        "the term is %s",
	"unavailable": "there was no leader for %s s",
	"voters":      "voting members: %s|there are no voting members",

	"first_saved_at":    "the first snapshot was saved at %c|no snapshot has been saved",
	"first_verified_at": "a snapshot was first verified at %c|no snapshot has been verified",

	"sites_changed": "a machine's site or a round trip was changed|the sites and round trips are unchanged",
}

// attributeWords follow the name of a member. addAttribute has the others.
var attributeWords = map[string]string{
	"address":              "has the address %v",
	"applied":              "has applied the log up to index %s",
	"client_port":          "accepts connections on port 2379|is blocked on port 2379",
	"commit":               "has committed the log up to index %s",
	"corrupt":              "has a damaged log|has an intact log",
	"data_dir":             "uses the data directory %v|has no data directory",
	"defragmented":         "was defragmented|has not been defragmented since the last compaction",
	"defragmented_leading": "was defragmented as the leader|was not defragmented as the leader",
	"defragmenting":        "is defragmenting|is not defragmenting",
	"elected_at":           "was elected at %c|has not been elected",
	"heartbeat_ms":         "has a heartbeat interval of %s ms|has never been started",
	"rounded_election_ms":  "has a rounded election timeout of %s ms|has never been started",
	"election_ms":          "has an election timeout of %s ms|has never been started",
	"fsync_ms":             "has an fsync latency of %s ms|has the default fsync latency",
	"full":                 "has a full disk|has free disk space",
	"hash":                 "has data with the hash %v|has no data",
	"index":                "has log entries up to index %s",
	"installed":            "has received a snapshot from the leader|has not received a snapshot from the leader",
	"learner":              "has the learner role|does not have the learner role",
	"led":                  "was elected %t|has not been elected",
	"peer_port":            "accepts connections on port 2380|is blocked on port 2380",
	"promoted":             "was promoted|has not been promoted",
	"reconfigured":         "has different flags than at the start|has the same flags as at the start",
	"rev":                  "is at revision %s",
	"role":                 "has the role %v|is down",
	"site":                 "is in site %v|is not in a site",
	"started_at":           "was last started at %c",
	"starts":               "was started %t|has not been started or restarted",
	"term":                 "is in term %s",
	"truncated":            "has discarded log entries|has not discarded a log entry",
	"voted_for":            "has voted for %s|has not voted",
	"voter":                "is among the voting members|is not among the voting members",
	"wiped":                "has an empty disk|has data on disk",
	"wiped_at":             "was wiped at %c|has not been wiped",
}

// fieldWords follow the subject of a record, if it has one.
var fieldWords = map[string]string{
	"first.acked":          "%s writes were acknowledged before the exercise began",
	"first.leader":         "%s was the initial leader|there was no initial leader",
	"first.revision":       "the initial revision was %s",
	"first.term":           "the initial term was %s",
	"leases.expired":       "leases expired: %s|no lease has expired",
	"leases.granted":       "leases granted: %s|no lease was granted",
	"leases.live":          "active leases: %s|no lease is active",
	"leases.revoked":       "leases revoked: %s|no lease was revoked",
	"machine.power_offs":   "was powered off %t|has not been powered off",
	"machine.boots":        "was booted %t|has not been rebooted",
	"machine.on":           "is powered on|is powered off",
	"object.name":          "exists",
	"object.node":          "is on %v|is not on a node",
	"object.ready":         "has %s ready",
	"object.restarts":      "has restarted %t|has not restarted",
	"object.state":         "is %v|has no status",
	"object.there":         "exists",
	"object.wanted":        "is scaled to %s",
	"process.at_boot":      "was started by the latest boot|was not started by a reboot, or failed afterwards",
	"process.exit":         "last exited with status %s",
	"process.since":        "last started or exited at %c",
	"process.starts":       "was started %t|has not been started or restarted",
	"process.up":           "is running|is not running",
	"ran.failed":           "commands that failed: %s|no command has failed",
	"ran.ok":               "commands that succeeded: %s|no command has succeeded",
	"reads.failed":         "reads that failed: %s|no read has failed",
	"reads.ok":             "reads that succeeded: %s|no read has succeeded",
	"reads.unknown":        "reads that timed out: %s|no read has timed out",
	"request.asked_rev":    "asked for revision %s|asked for the latest revision",
	"request.at":           "was sent at %c",
	"request.client_cert":  "used a client certificate|used no client certificate",
	"request.compares":     "was guarded by a comparison|was not guarded by a comparison",
	"request.repeats":      "repeated a comparison that was true before|did not repeat a comparison that was true before",
	"request.down":         "was sent while these members were down: %s|was sent while no member was down",
	"request.insecure":     "did not verify the server's certificate|did not skip the verification of the server",
	"request.found":        "returned the value|returned no value",
	"request.guarded":      "compared its own key|did not compare its own key",
	"request.keys_only":    "asked for no values|asked for values",
	"request.member":       "went to %s|reached no member",
	"request.serializable": "was serializable|was linearizable",
	"request.value":        "had the value %s",
	"restore.at":           "was restored at %c",
	"restore.rev":          "was restored to revision %s",
	"site.cut_from":        "is cut off from %s|is not cut off from any site",
	"site.on":              "has power|has no power",
	"site.voters":          "has these voting members: %s|has no voting member",
	"snapshot.at":          "was saved at %c",
	"snapshot.bytes":       "has %s bytes",
	"snapshot.keys":        "has %s keys",
	"snapshot.path":        "is a snapshot",
	"snapshot.restored":    "has been restored|has not been restored",
	"snapshot.rev":         "is a snapshot of revision %s",
	"snapshot.verified":    "is verified|has not been verified",
	"restore.size":         "was restored into a cluster of size %s",
	"restore.peer_url":     "was restored with the peer URL %s",
	"snapshot.restored_at": "was restored at %c|has not been restored",
	"snapshot.verified_at": "was verified at %c|has not been verified",
	"watch.began":          "began at %c",
	"watch.first_told":     "first reported revision %s",
	"watch.from_rev":       "began at revision %s",
	"watch.member":         "was served by %s|was served by no member",
	"watch.past":           "replayed earlier changes|did not replay earlier changes",
	"watch.survived":       "began before the leader failed|did not begin before a leader failed",
	"watch.told":           "has reported changes up to revision %s",
	"watches.compacted":    "a watch was rejected because of compaction|no watch was rejected because of compaction",
	"watches.created":      "watches created: %s|no watch was created",
	"watches.events":       "watch events delivered: %s|no watch has reported a change",
	"writes.failed":        "writes that failed: %s|no write has failed",
	"writes.ok":            "writes acknowledged: %s|no write was acknowledged",
	"writes.unknown":       "writes with an unknown outcome: %s|no write has an unknown outcome",
}

// keyWords are for the functions whose only argument is a text, which they follow in quotes.
var keyWords = map[string]string{
	"acked":      "was last acknowledged with the value %s|has no acknowledged write",
	"create":     "was created at revision %s|does not exist",
	"intact":     "is as it was before the failure|is not as it was before the failure",
	"lease_of":   "has a lease|has no lease",
	"leased_at":  "has a lease that was granted at %c|has no lease",
	"missing":    "has deleted or changed keys: %s|has no deleted or changed keys",
	"mod":        "was last modified at revision %s|does not exist",
	"retried":    "was written again without a check|was not written again without a check",
	"stale":      "was read with a stale value|was not read with a stale value",
	"term_of":    "was written in term %s|does not exist",
	"ttl_of":     "has a lease of %s s|has no lease",
	"version":    "was written %t|does not exist",
	"was":        "was initially %s|did not exist initially",
	"watches_on": "has a watch that reported a change|has no watch that reported a change",
	"watched":    "has a watch that reported revision %s|has no watch that reported a change",

	"compacted_watches": "had a watch that was rejected because of compaction|had no watch that was rejected because of compaction",

	"expired_after": "had a lease that expired after %s s|was not removed by the expiry of its lease",
	"times_written": "was written %t|has never been written",
}

var outcomeWords = map[string]string{
	pending:      "has had no response yet",
	acknowledged: "was acknowledged",
	failed:       "was rejected",
	unknown:      "timed out",
}

func (f *facts) addAttribute(v memberValue, name string) {
	m, mb := v.model, v.member
	attribute := memberAttributes()[name].of
	_, inner, inContainer := strings.Cut(mb.dataDir, "/rootfs/")
	switch {
	case name == "name" || attribute == nil:
	case name == "data_dir" && inContainer:
		f.add(mb.name, "uses the data directory /"+inner+" inside its container, where no volume is mounted")
	case attributeWords[name] != "":
		f.add(mb.name, fill(attributeWords[name], attribute(m, mb)))
	case name == "changed_at":
		f.add(mb.name, fill("was "+mb.change+" at %c|has not been started, wiped or restored", attribute(m, mb)))
	case mb.state == "down" && mb.why != "":
		f.add(mb.name, "is down ("+mb.why+")")
	case mb.state == "starting":
		f.add(mb.name, "is running but not serving clients yet")
	case !mb.up() || name != "healthy" && name != "leader":
		f.add(mb.name, "is "+mb.state)
	case name == "leader" && mb.takes == mb.name:
		f.add(mb.name, "acts as leader")
	case name == "leader":
		f.add(mb.name, fill("follows %v|knows no leader", starlark.String(mb.takes)))
	case m.leader() == nil:
		f.add("", fill(nameWords["leader"], starlark.None))
	default:
		f.add(mb.name, fill("is healthy|cannot reach the leader", attribute(m, mb)))
	}
}

func (f *facts) addField(r record, name string) {
	outcome := words0(r.field("outcome"))
	switch {
	case r.field(name) == nil:
	case r.summary != "":
		f.add(r.subject, r.summary)
	case r.kind == "object" && name == "ready":
		f.add(r.subject, fmt.Sprintf("has %s of %s ready", r.field("ready"), r.field("wanted")))
	case name == "done" && outcome == acknowledged && !bool(r.field(name).Truth()):
		f.add(r.subject, "was skipped, because its transaction took the other branch")
	case name == "done" || name == "outcome" || name == "cause":
		f.add(r.subject, cmp.Or(causeWords[event.Cause(words0(r.field("cause")))], outcomeWords[outcome]))
	default:
		f.add(r.subject, fill(fieldWords[r.kind+"."+name], r.field(name)))
	}
}

// phrase describes the result v of a call.
type phrase func(f *facts, m *Model, a arguments, v starlark.Value)

// callWords has a phrase for every function except count and before, whose arguments are explained instead.
var callWords = sync.OnceValue(func() map[string]phrase {
	// of is for a function whose first argument is the subject. {} stands for the second argument.
	of := func(template string) phrase {
		return func(f *facts, _ *Model, a arguments, v starlark.Value) {
			f.add(cmp.Or(a.text(0), a[0].String()), fill(replaceArgument(template, a[len(a)-1]), v))
		}
	}
	field := func(name string) phrase {
		return func(f *facts, _ *Model, _ arguments, v starlark.Value) { f.addField(v.(record), name) }
	}
	all := map[string]phrase{
		"asked": describeRequests, "succeeded": countedRequests((*deed).carriedOut, "succeeded"),
		"failed": countedRequests((*deed).failed, "failed"), "unserved": countedRequests((*deed).unserved, "failed"),
		"called": countedCalls("served"), "refused": countedCalls("refused"),
		"outcome": latestRequest("write to"), "read": latestRequest("read of"),
		"machine": field("on"), "process": field("up"), "object": field("there"),
		"connected":     of("is connected to {}|is not connected to {}"),
		"cut":           of("cannot send to {}|can send to {}"),
		"latency":       of("has a latency of %s ms to {}|has the default latency"),
		"packet_loss":   of("loses %s percent of its packets to {}|loses no packets"),
		"rebooted":      describeReboot,
		"restored":      of("was restored from a snapshot|has not been restored from a snapshot"),
		"saved":         describeSaved,
		"verified":      of("is verified|has not been verified"),
		"wiped":         of("was wiped|has not been wiped"),
		"unmet":         func(f *facts, _ *Model, a arguments, _ starlark.Value) { f.add("", a.text(0)) },
		"up":            func(f *facts, _ *Model, a arguments, _ starlark.Value) { f.addAttribute(a[0].(memberValue), "up") },
		"lost_database": of("was started without its database file|has not lost its database file"),
		"committed": func(f *facts, _ *Model, a arguments, v starlark.Value) {
			if v == starlark.None {
				f.add(strconv.Quote(a.text(0)), "does not exist")
			} else {
				f.add(strconv.Quote(a.text(0)), "is "+words1(v))
			}
		},
		"exits": func(f *facts, _ *Model, a arguments, v starlark.Value) {
			f.addf("%s with status %s", fill("a command exited %t|no command has exited", v), a[0])
		},
		"fault": func(f *facts, _ *Model, a arguments, v starlark.Value) {
			command := "lab " + a.text(0)
			if mb := a.member(1); mb != nil {
				command += " " + mb.name
			}
			f.add(strconv.Quote(command), fill("was run %t|has not been run", v))
		},
		"groups": func(f *facts, m *Model, _ arguments, v starlark.Value) {
			if groups := m.groups(m.connected); len(groups) == 1 && slices.Contains(slices.Collect(maps.Values(m.cut)), true) {
				f.addf("some links are cut, but the running members (%s) still form one group", words1(v))
			} else if len(groups) == 1 {
				f.addf("all running members (%s) can reach each other", words1(v))
			} else {
				f.add("", fill("the members form "+groupSizes(groups)+" (%s)|no member is running", v))
			}
		},
		"keys": counted("key", "under"),
		"pods": counted("Pod", "with the prefix"),

		"site": field("on"), "survives": describeSurvival, "slowest_write_ms": describeSlowestWrite,
		"round_trip": func(f *facts, m *Model, a arguments, v starlark.Value) {
			if _, known := m.routes[[2]string{a.text(0), a.text(1)}]; known {
				f.addf("the round trip between %s and %s is %s ms", a.text(0), a.text(1), words1(v))
			} else {
				f.addf("there is no route between %s and %s", a.text(0), a.text(1))
			}
		},
		"write_ms": func(f *facts, m *Model, a arguments, v starlark.Value) {
			f.add("", m.writeWords(a.text(0), a.member(1), float64(v.(starlark.Float))))
		},
	}
	for name, template := range keyWords {
		all[name] = func(f *facts, m *Model, a arguments, v starlark.Value) {
			text := fill(template, v)
			if _, exists := m.keys.committed(a.text(0)); !exists && text == "has no lease" {
				text = "does not exist"
			}
			f.add(strconv.Quote(a.text(0)), text)
		}
	}
	return all
})

func replaceArgument(template string, argument starlark.Value) string {
	return strings.ReplaceAll(template, "{}", argument.String())
}

// groupSizes describes a partition, as in "3 groups of 2" or "groups of 4 and 2".
func groupSizes(groups [][]*member) string {
	var sizes []string
	for _, group := range groups {
		sizes = append(sizes, strconv.Itoa(len(group)))
	}
	last := len(sizes) - 1
	switch {
	case last < 0:
		return "no groups"
	case sizes[0] == sizes[last]: // they are sorted by size
		return readable.Count(len(sizes), "group") + " of " + sizes[0]
	}
	return "groups of " + strings.Join(sizes[:last], ", ") + " and " + sizes[last]
}

// describeSaved also names the learner's latest snapshot, which may have gone to the wrong path.
func describeSaved(f *facts, m *Model, a arguments, v starlark.Value) {
	f.add(a.text(0), fill("is a snapshot|is not a saved snapshot, or was changed afterwards", v))
	all := m.snapshots()
	if v == starlark.None && len(all) > 0 && all[len(all)-1].atMicros > m.readyMicros {
		f.addField(all[len(all)-1].value().(record), "at")
	}
}

func describeReboot(f *facts, m *Model, a arguments, v starlark.Value) {
	switch machine := machineOf(m, a).(record); {
	case !bool(machine.field("on").Truth()):
		f.addField(machine, "on")
	case bool(v.Truth()):
		f.addField(machine, "boots")
	case !bool(machine.field("boots").Truth()):
		f.addField(machine, "boots")
		for _, name := range sortedKeys(m.computers) { // the learner may have rebooted the wrong one
			if other := m.computers[name]; other.boots > 0 {
				f.add(name, "was rebooted at "+readable.Clock(other.bootedMicros))
			}
		}
	default:
		f.add(machine.subject, "was rebooted too early to count for this step")
	}
}

func counted(noun, preposition string) phrase {
	return func(f *facts, _ *Model, a arguments, v starlark.Value) {
		found := "is no " + noun
		if n := starlark.Len(v); n == 1 {
			found = "is " + readable.Count(n, noun)
		} else if n > 1 {
			found = "are " + readable.Count(n, noun)
		}
		f.addf("there %s %s %q", found, preposition, a.text(0))
	}
}

func countedCalls(verb string) phrase {
	return func(f *facts, _ *Model, a arguments, v starlark.Value) {
		f.add(server(a), "has "+verb+fill(" a| no", v)+" "+requestName(a)+fill(" %t|", v))
	}
}

func latestRequest(noun string) phrase {
	return func(f *facts, _ *Model, a arguments, v starlark.Value) {
		if v == starlark.None {
			f.addf("there has been no %s %q", noun, a.text(0))
		} else {
			f.addf("the latest %s %q %s", noun, a.text(0), outcomeWords[words0(v)])
		}
	}
}

// requestName names what the arguments of asked() select, as in: write to "name".
func requestName(a arguments) string {
	key, _ := a.named()
	kind := a.text(0)
	switch noun := map[string]string{"put": "write", "get": "read", "delete": "deletion", "health": "health check"}[kind]; {
	case noun == "":
		return kind + " request"
	case key == "":
		return noun
	case kind == "put":
		return fmt.Sprintf("write to %q", key)
	default:
		return fmt.Sprintf("%s of %q", noun, key)
	}
}

// server names the member that the arguments of asked() select.
func server(a arguments) string {
	if _, mb := a.named(); mb != nil {
		return mb.name
	}
	return "the cluster"
}

func through(a arguments) string {
	if _, mb := a.named(); mb != nil {
		return " through " + mb.name
	}
	return ""
}

func describeRequests(f *facts, m *Model, a arguments, _ starlark.Value) {
	describeLatest(f, m, a, func(*deed) bool { return true })
}

func countedRequests(counts func(*deed) bool, outcome string) phrase {
	return func(f *facts, m *Model, a arguments, v starlark.Value) {
		if v.Truth() {
			f.add("a "+requestName(a)+through(a), outcome+fill(" %t", v))
		} else {
			describeLatest(f, m, a, counts)
		}
	}
}

// describeLatest says what became of the latest matching request. Without one, it describes the nearest: a request
// that went elsewhere, or one that would have counted if its step had been active.
func describeLatest(f *facts, m *Model, a arguments, counts func(*deed) bool) {
	if list := askedOf(m, a).(*starlark.List); list.Len() > 0 {
		latest, field := list.Index(list.Len()-1).(record), "done"
		if a.text(0) == "get" && bool(latest.field("done").Truth()) && !bool(latest.field("found").Truth()) {
			field = "found"
		}
		f.addField(latest, field)
		return
	}
	key, _ := a.named()
	none, elsewhere := "has received no "+requestName(a), m.find(a.text(0), key, nil)
	defer m.Since(m.sinceMicros)
	m.Since(0)
	for _, d := range slices.Backward(deedsOf(m, a)) {
		if counts(d) {
			f.add(server(a), none+" since this step began (the one at "+readable.Clock(d.atMicros)+" came too early)")
			return
		}
	}
	if len(deedsOf(m, a)) > 0 {
		none += " since this step began"
	}
	f.add(server(a), none)
	if len(elsewhere) == 0 {
		return
	}
	if latest := elsewhere[len(elsewhere)-1]; latest.misdirected() {
		f.add("the latest one", causeWords[latest.cause])
	} else if latest.member != "" {
		f.add("the latest one", "went to "+latest.member)
	}
}
