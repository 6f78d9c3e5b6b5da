package explain

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/member"
	"quorumlab/lab/etcd/mvcc"
	"quorumlab/lab/event"
	"quorumlab/lab/machine/changes"
	"quorumlab/lab/machine/shell"
)

// The code in writes*.go adds to the record of changes what a learner's client has changed in etcd or Kubernetes. It compares
// the state before and after a request, so a request that is refused or changes nothing leaves no entry.

// maxValueBytes is the size of the largest value that the journal has.
const maxValueBytes = 1 << 10

// settings is one part of a member's state, apart from its keys.
type settings map[changes.Subject]changes.Value

// method says what a method of etcd's API can change.
type method struct {
	keys     bool
	settings func(*member.Member) settings // may be nil
	always   bool                          // if it succeeds, it has changed something
}

var methods = map[string]method{
	"Put": {keys: true, always: true}, "DeleteRange": {keys: true}, "Txn": {keys: true},

	"LeaseGrant": {settings: leases}, "LeaseRevoke": {keys: true, settings: leases},

	"MemberAdd": {settings: members}, "MemberRemove": {settings: members, always: true},
	"MemberUpdate": {settings: members}, "MemberPromote": {settings: members},

	"AuthEnable": {settings: access}, "AuthDisable": {settings: access},
	"UserAdd": {settings: access}, "UserDelete": {settings: access}, "UserChangePassword": {settings: access},
	"UserGrantRole": {settings: access}, "UserRevokeRole": {settings: access},
	"RoleAdd": {settings: access}, "RoleDelete": {settings: access},
	"RoleGrantPermission": {settings: access}, "RoleRevokePermission": {settings: access},

	"Alarm": {settings: alarms}, "Downgrade": {settings: downgrade},
	"Compact": {always: true}, "Defragment": {always: true}, "MoveLeader": {always: true},
}

// canWrite reports whether a method of etcd's API can change anything.
func canWrite(name string) bool {
	_, found := methods[name]
	return found
}

// writeRequest is a request that is under way.
type writeRequest struct {
	asked    event.Event
	member   *member.Member
	revision int64
	before   settings
}

// beginWrite notes the state of the member that gets a request, for which CanWrite holds. The member is nil if it is down.
func beginWrite(asked *event.Event, m *member.Member) *writeRequest {
	r := &writeRequest{asked: *asked, member: m}
	if m == nil {
		return r
	}
	r.revision = m.Inspect().Store().Rev()
	if read := methods[asked.Method].settings; read != nil {
		r.before = read(m)
	}
	return r
}

// End records what the request has changed. A write with an unknown outcome has an effect, but no entry.
func (r *writeRequest) End(record *changes.Record, by shell.Author, reply *event.Event) {
	how := methods[r.asked.Method]
	if reply.Unknown && r.asked.Method != "Alarm" || reply.OK && how.always {
		record.Affected(by)
	}
	if !reply.OK || r.member == nil {
		return
	}
	origin := changes.Origin{By: by}
	if how.settings != nil {
		after := how.settings(r.member)
		subjects := slices.AppendSeq(slices.Collect(maps.Keys(after)), maps.Keys(r.before))
		slices.SortFunc(subjects, func(a, b changes.Subject) int {
			return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Name, b.Name))
		})
		for _, subject := range slices.Compact(subjects) {
			if r.asked.Method != "LeaseGrant" || after[subject].Exists { // another lease may have expired meanwhile
				record.Set(changes.Entry{Origin: origin, Subject: subject, Old: r.before[subject], New: after[subject]})
			}
		}
	}
	if !how.keys || reply.Rev <= r.revision {
		return
	}
	everything := mvcc.Interval{Key: []byte{0}, End: []byte{0}}
	events, _, _ := r.member.Inspect().Store().Since(reply.Rev, everything, true) // none if they are compacted
	for _, e := range events {
		if e.Kv.ModRevision == reply.Rev && r.covers(e) {
			entry := changes.Entry{Origin: origin, Subject: changes.Subject{Kind: changes.Key, Name: string(e.Kv.Key)}}
			entry.Old = keyValue(e.PrevKv)
			if e.Type != api.EventDelete {
				entry.New = keyValue(e.Kv)
			}
			record.Affected(by) // the same value gets a new revision
			record.Set(entry)
		}
	}
}

// covers reports whether the request can have made a change. One that changes nothing returns another client's revision.
func (r *writeRequest) covers(e *api.Event) bool {
	holds := func(key, end string) bool { return mvcc.Interval{Key: []byte(key), End: []byte(end)}.Holds(e.Kv.Key) }
	switch r.asked.Method {
	case "DeleteRange":
		return e.Type == api.EventDelete && holds(r.asked.Key, r.asked.End)
	case "LeaseRevoke":
		return e.Type == api.EventDelete && e.PrevKv != nil && e.PrevKv.Lease != 0
	case "Txn":
		return slices.ContainsFunc(r.asked.Ops, func(op event.Op) bool {
			return (op.Op == "put" || op.Op == "delete") && holds(op.Key, op.End)
		})
	}
	return true
}

func keyValue(kv *api.KeyValue) changes.Value {
	if kv == nil {
		return changes.Value{}
	}
	value := changes.Value{Exists: true}
	isText := len(kv.Value) <= maxValueBytes && utf8.Valid(kv.Value) && !slices.Contains(kv.Value, 0)
	if isText && !strings.HasPrefix(string(kv.Key), "/registry/secrets/") {
		value.Text = string(kv.Value)
	} else {
		value.Digest = fmt.Sprint(kv.ModRevision)
	}
	if kv.Lease != 0 {
		value.Attributes = fmt.Sprintf("lease %016x", uint64(kv.Lease))
	}
	return value
}

func leases(m *member.Member) settings {
	all := settings{}
	for _, l := range m.Inspect().Leases() {
		subject := changes.Subject{Kind: changes.Lease, Name: fmt.Sprintf("%016x", uint64(l.ID))}
		all[subject] = changes.Text(fmt.Sprintf("TTL %d s", l.TTL))
	}
	return all
}

func members(m *member.Member) settings {
	all := settings{}
	for _, one := range m.Members() {
		value := changes.Text(strings.Join(one.PeerURLs, ","))
		if one.IsLearner {
			value.Attributes = "learner"
		}
		all[changes.Subject{Kind: changes.Member, Name: fmt.Sprintf("%x", one.ID)}] = value
	}
	return all
}

func alarms(m *member.Member) settings {
	all := settings{}
	noSpace, corrupt := m.Inspect().Alarms()
	all[changes.Subject{Kind: changes.Alarm, Name: "NOSPACE"}] = changes.Value{Exists: noSpace != nil}
	all[changes.Subject{Kind: changes.Alarm, Name: "CORRUPT"}] = changes.Value{Exists: corrupt != nil}
	return all
}

func downgrade(m *member.Member) settings {
	target := m.Inspect().DowngradeTarget()
	return settings{{Kind: changes.Downgrade}: {Exists: target != "", Text: target}}
}

var permissionTypes = map[int32]string{0: "read", 1: "write", 2: "readwrite"}

// access returns the users with one role per line, and the roles with one permission per line.
func access(m *member.Member) settings {
	state := m.Inspect().Auth()
	all := settings{{Kind: changes.Auth}: {Exists: state.Enabled}}
	for _, user := range state.Users {
		value := changes.Text(strings.Join(user.Roles, "\n"))
		value.Digest = changes.Digest(user.Password)
		all[changes.Subject{Kind: changes.User, Name: user.Name}] = value
	}
	for _, role := range state.Roles {
		var lines []string
		for _, p := range role.Permissions {
			keys := fmt.Sprintf("only the key %q", p.Key)
			if len(p.RangeEnd) > 0 {
				keys = fmt.Sprintf("the range [%q, %q)", p.Key, p.RangeEnd)
			}
			lines = append(lines, permissionTypes[p.PermType]+" on "+keys)
		}
		all[changes.Subject{Kind: changes.Role, Name: role.Name}] = changes.Text(strings.Join(lines, "\n"))
	}
	return all
}
