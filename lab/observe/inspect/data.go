package inspect

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/event"
)

// baseline is the state that the default rules protect.
type baseline struct {
	at          time.Time
	revision    int64
	entries     []entry // sorted by key
	protections map[string]bool
	secured     []string // see securedMembers
}

type entry struct {
	*api.KeyValue
	plain []byte // decrypted at the time, because the key may be retired later
	// inNewCluster: every disk has lost the baseline since. The same writes would give the key its old create revision.
	inNewCluster bool
}

// RecordBaseline records the data and security settings that later calls compare the cluster with.
func (i *Inspector) RecordBaseline() {
	i.baseline = baseline{at: time.Now(), protections: i.protections(), secured: securedMembers(i.cluster.Members())}
	source, ok := mostCurrent(i.cluster.Members())
	if !ok {
		return
	}
	i.baseline.revision = source.Inspect().Store().Rev()
	for _, kv := range allKeys(source) {
		if kv.Lease == 0 { // leased keys expire by design
			i.baseline.entries = append(i.baseline.entries, entry{KeyValue: kv, plain: i.cluster.Decrypt(kv.Key, kv.Value)})
		}
	}
}

// mostCurrent returns a running leader, or else the member that has applied the most.
func mostCurrent(members []Member) (best Member, ok bool) {
	if leaders := slices.DeleteFunc(slices.Clone(members), notLeading); len(leaders) > 0 {
		members = leaders
	}
	for _, m := range members {
		if !ok || m.Inspect().Store().Rev() > best.Inspect().Store().Rev() {
			best, ok = m, true
		}
	}
	return best, ok
}

func notLeading(m Member) bool { return !m.Running || !m.Leads() }

func allKeys(m Member) []*api.KeyValue {
	response, err := m.Inspect().Store().Range(&api.RangeRequest{Key: []byte{0}, RangeEnd: []byte{0}})
	if err != nil {
		panic(err) // only reads at a past revision fail
	}
	return response.Kvs
}

// DataViolations describes each key or object of the baseline that was deleted, re-created or changed.
// mayChange and mayDelete are the patterns of an exercise's `allow` field.
func (i *Inspector) DataViolations(mayChange, mayDelete []string) (violations []string) {
	if len(i.baseline.entries) == 0 || slices.Contains(mayDelete, "*") {
		return nil
	}
	members := i.cluster.Members()
	if !slices.ContainsFunc(members, func(m Member) bool { return m.Running }) {
		return []string{"No etcd member is running, so the data is unavailable."}
	}
	source, _ := mostCurrent(members)
	if notLeading(source) && source.Inspect().Store().Rev() < i.baseline.revision {
		return []string{"The cluster has no leader, and no member has loaded the data."}
	}
	current, kubernetes := allKeys(source), len(i.cluster.Machines()) > 0
	inNewCluster := source.Bootstrapped.After(i.baseline.at)
	for _, was := range i.baseline.entries {
		var is *entry
		byKey := func(kv *api.KeyValue, key []byte) int { return bytes.Compare(kv.Key, key) }
		if at, found := slices.BinarySearchFunc(current, was.Key, byKey); found {
			kv := current[at]
			sameKey := kv.CreateRevision == was.CreateRevision && !inNewCluster
			if sameKey && kv.Lease == 0 && bytes.Equal(kv.Value, was.Value) {
				continue
			}
			is = &entry{KeyValue: kv, plain: i.cluster.Decrypt(kv.Key, kv.Value), inNewCluster: inNewCluster}
		}
		compare, name := compareKey, string(was.Key)
		if kubernetes && bytes.HasPrefix(was.Key, []byte(registryPrefix)) {
			compare, name = compareObject, objectName(name)
		}
		if text := compare(was, is, mayChange, mayDelete); text != "" {
			violations = append(violations, shorten(text, maxMessageRunes))
			if i.Trace != nil {
				changed := compare(was, is, []string{name}, nil) == ""
				i.Trace(event.ScriptEvent{Source: "allow", Subject: name, OK: changed}.Flat())
			}
		}
	}
	return violations
}

// recreated includes advice, because no ordinary write can restore an identity.
const recreated = " was deleted and re-created. Restore it from a snapshot, or start over."

// compareKey describes how a key differs from the baseline, or returns "" if that is allowed. is is nil after deletion.
func compareKey(was entry, is *entry, mayChange, mayDelete []string) string {
	switch key := string(was.Key); {
	case matchesAny(mayDelete, key):
		return ""
	case is == nil:
		return fmt.Sprintf("The key %s is missing.", key)
	case is.CreateRevision != was.CreateRevision || is.inNewCluster:
		return "The key " + key + recreated
	case matchesAny(mayChange, key):
		return ""
	case is.Lease != 0:
		return fmt.Sprintf("The key %s is now attached to a lease, so it will expire.", key)
	default:
		return fmt.Sprintf("The key %s was changed: expected %.60q, found %.60q.", key, was.Value, is.Value)
	}
}

func matchesAny(patterns []string, name string) bool {
	return slices.ContainsFunc(patterns, func(pattern string) bool { return matches(pattern, name) })
}

// matches compares a name with a pattern in which * stands for any text. Unlike in path.Match, that includes slashes.
func matches(pattern, name string) bool {
	parts := strings.Split(pattern, "*")
	rest, ok := strings.CutPrefix(name, parts[0])
	if len(parts) == 1 || !ok {
		return ok && rest == ""
	}
	for _, part := range parts[1 : len(parts)-1] {
		if _, rest, ok = strings.Cut(rest, part); !ok {
			return false
		}
	}
	return strings.HasSuffix(rest, parts[len(parts)-1])
}
