package explain

import (
	"fmt"
	"slices"
	"strings"

	"quorumlab/internal/readable"
	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/member"
	"quorumlab/lab/event"
)

// nearlyFullPercent of its quota is the size at which a database is mentioned.
const nearlyFullPercent = 90

// emptyDatabaseBytes is a size that no compaction or defragmentation gets a database below.
const emptyDatabaseBytes = 20 << 10

func (s *survey) fullDisk(n *Node) []cause {
	if _, full := n.Disk.State(); !full {
		return nil
	}
	c := cause{
		kind: "disk-full", lesson: onFullDisks, evidence: evidence{member: n.Name()},
		origin: s.originOf(n.Name(), event.ChangedDisk, "full"),
	}
	return []cause{c.about(n.Name(), "The disk of %s {is} full", "The disks of %s {are} full")}
}

func (s *survey) slowDisk(n *Node) []cause {
	fsync, _ := n.Disk.State()
	if fsync < notableDelay || fsync <= s.Fsync {
		return nil
	}
	c := cause{
		kind: "disk-slow", lesson: onSlowDisks, delay: fsync, evidence: evidence{member: n.Name(), what: "chart", key: "fsync"},
		origin: s.originOf(n.Name(), event.ChangedDisk, "slow"),
	}
	what := " taking " + duration(fsync) + " for each sync"
	c = c.about(n.Name(), "The disk of %s {is}"+what, "The disks of %s {are}"+what)
	if n.Runs("dd") {
		c.kind, c.lead = "disk-busy", fmt.Sprintf("The disk of %s takes %s for each sync.", n.Name(), duration(fsync))
		c = c.about(n.Name(), "A `dd` process {is} saturating the disk of %s", "")
		c.origin = s.originOf(n.Name(), event.ChangedDisk, "busy")
	}
	return []cause{c}
}

// alarms returns the causes of the active alarms. NOSPACE stops only requests that make the database grow.
func (s *survey) alarms() (noSpace, corrupt []cause) {
	if s.reference == nil {
		return nil, nil
	}
	full, different := s.reference.Inspect().Alarms()
	for _, id := range full {
		c := cause{
			kind: "alarm", lesson: onNoSpace, clause: "The NOSPACE alarm {is} active", origin: s.changes[change{what: "NOSPACE"}],
			lead: "The database has room again, but etcd refuses writes until its alarm is disarmed.",
		}
		when := ""
		if c.at != 0 { // an alarm that came with restored data has no time
			when = " at " + readable.Clock(c.at)
		}
		if !s.reference.Inspect().HasMember(id) {
			c.lead = "A former member raised the NOSPACE alarm. Its removal did not clear the alarm, and etcd refuses " +
				"writes until that is disarmed."
		} else if n := s.nodeWithID(id); n != nil && n.Last != nil {
			if crowded := s.crowdedDatabase(n); crowded != nil {
				c = crowded[0]
				c.lead = "etcd raised the NOSPACE alarm" + when + ", and refuses writes until it is disarmed."
			}
		}
		noSpace = append(noSpace, c)
	}
	if different == nil {
		return noSpace, nil
	}
	// The member that the alarm names is no evidence: it only differs from the leader, which may be the corrupt one.
	corrupt = append(s.diverged(), cause{
		kind: "alarm", lesson: onCorruptAlarm, clause: "The CORRUPT alarm {is} active", origin: s.changes[change{what: "CORRUPT"}],
		lead: "Once etcd has found that its members differ, it refuses requests for keys until its alarm is disarmed.",
	})
	return noSpace, corrupt
}

func (n *Node) isCrowded() bool {
	quota := n.Last.Inspect().Quota()
	file, _ := n.Last.Inspect().Store().Size()
	return quota >= 0 && file >= quota/100*nearlyFullPercent
}

// crowdedDatabase returns why a node's database is at or near its quota, or nil if it is not.
func (s *survey) crowdedDatabase(n *Node) []cause {
	if !n.isCrowded() {
		return nil
	}
	quota := n.Last.Inspect().Quota()
	file, used := n.Last.Inspect().Store().Size()
	whose := ""
	if slices.ContainsFunc(s.running(), func(one *seat) bool { return !one.node.isCrowded() }) {
		whose = " of " + n.Name()
	}
	c := cause{lesson: onDatabaseGrowth, evidence: evidence{member: n.Name(), what: "chart", key: "db-size"}}
	hasMore := func(other *Node) bool { return other.Last != nil && other.Last.Inspect().Quota()/2 > quota }
	switch {
	case slices.ContainsFunc(s.nodes, hasMore) && used >= quota/4*3, quota <= emptyDatabaseBytes:
		c.kind, c.evidence.key = "quota", "quota"
		c.clause = fmt.Sprintf("The quota of %s {is} only %s, too little for its database{,}", n.Name(), size(quota))
		c.origin = s.originOfFlag(n.Machine, "etcd", "quota-backend-bytes")
	case used < file/2:
		c.kind, c.lesson = "fragmented", onNoSpace
		c.clause = fmt.Sprintf("The database file%s {is} filling its quota of %s, mostly with free pages that only "+
			"defragmentation releases{,}", whose, size(quota))
	default:
		c.kind, c.clause = "database-full", fmt.Sprintf("The database%s {is} filling its quota of %s", whose, size(quota))
		if prefix, bytes := largestPrefix(n.Last); used < file/4*3 {
			c.clause += ", partly with free pages that only defragmentation releases{,}"
		} else if bytes > used/2 {
			c.clause += ", mostly with keys under " + code(prefix)
		} else if prefix == "" {
			c.clause += ", mostly with old revisions that only compaction removes"
		}
	}
	return []cause{c}
}

// largestPrefix returns the top-level prefix with the most data. It is "" if old revisions take more than all keys.
func largestPrefix(m *member.Member) (largest string, bytes int64) {
	sizes, total := map[string]int64{}, int64(0)
	for _, kv := range read(m, "\x00", "\x00", false) {
		prefix := string(kv.Key)
		if i := strings.Index(prefix[min(1, len(prefix)):], "/"); i >= 0 {
			prefix = prefix[:i+2]
		}
		sizes[prefix] += int64(len(kv.Key) + len(kv.Value))
		if total += int64(len(kv.Key) + len(kv.Value)); sizes[prefix] > bytes {
			largest, bytes = prefix, sizes[prefix]
		}
	}
	if _, used := m.Inspect().Store().Size(); total < used/4 {
		return "", 0
	}
	return largest, bytes
}

// read returns keys from a member's own copy.
func read(m *member.Member, key, end string, keysOnly bool) []*api.KeyValue {
	r, err := m.Inspect().Store().Range(&api.RangeRequest{Key: []byte(key), RangeEnd: []byte(end), KeysOnly: keysOnly})
	if err != nil {
		return nil
	}
	return r.Kvs
}
