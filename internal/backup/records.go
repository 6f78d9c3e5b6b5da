package backup

import (
	"cmp"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"quorumlab/internal/backup/bolt"
	"quorumlab/internal/readable"
)

// readers has a function for each bucket of etcd 3.6 and 3.7 (server/storage/schema), which reports whether a pair is valid.
var readers = map[string]func(r *records, key, value []byte) bool{
	"alarm": (*records).alarm, "auth": (*records).auth, "authRoles": (*records).role, "authUsers": (*records).user,
	"cluster": (*records).cluster, "key": (*records).revision, "lease": (*records).lease, "members": (*records).member,
	"members_removed": (*records).removedMember, "meta": (*records).meta,
}

// buckets tells etcd's databases from those of other programs.
type buckets struct {
	known   []string
	unknown int
}

func (b *buckets) add(name []byte) {
	if readers[string(name)] == nil {
		b.unknown++
	} else {
		b.known = append(b.known, string(name))
	}
}

func (b *buckets) has(name string) bool { return slices.Contains(b.known, name) }

// missing returns the first bucket that every etcd creates and this database lacks, or "".
func (b *buckets) missing() string {
	for _, name := range slices.Sorted(maps.Keys(readers)) {
		if !b.has(name) {
			return name
		}
	}
	return ""
}

// A member or an alarm beyond these bounds counts as invalid, which keeps the report small for any file.
const maxMembers, maxMemberBytes = 1000, 16 << 10

// records reads the pairs of all buckets.
type records struct {
	Contents
	keys          *keySpace
	hash          uint32
	sub           int64 // of the last revision
	lastGap       int64 // the last revision at which a record is missing
	hasRoot       bool  // a user who can administer the cluster
	hasBinaryRole bool
	invalid       int64
	firstInvalid  string // where it is. It quotes nothing, because a damaged key can contain a part of a value
}

func newRecords() *records {
	return &records{Contents: Contents{Members: []Member{}, Alarms: []Alarm{}}, keys: newKeySpace()}
}

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

func (r *records) bucket(bucket []byte) bolt.Visit {
	r.hash = crc32.Update(r.hash, castagnoli, bucket)
	name := string(bucket)
	read := readers[name]
	return func(key, value []byte) error {
		r.hash = crc32.Update(crc32.Update(r.hash, castagnoli, key), castagnoli, value)
		if read == nil || read(r, key, value) {
			return nil
		}
		if r.invalid++; r.invalid == 1 {
			r.firstInvalid = fmt.Sprintf("one in the bucket `%s`", name)
			if name == "key" && r.Revision > 0 {
				r.firstInvalid = fmt.Sprintf("the one after revision %d", r.Revision)
			}
		}
		return nil
	}
}

// contents completes the description after the last pair.
func (r *records) contents(db *bolt.Checker, in *input) (*Contents, error) {
	c := r.Contents
	c.Hash, c.Keys, c.Kubernetes = fmt.Sprintf("%x", r.hash), int64(r.keys.live.count()), r.keys.kubernetes
	c.Space, c.Secrets = r.keys.groups.space(c.Kubernetes), r.keys.secrets.summary()
	var scan scanner
	for at, size := range db.Free() {
		c.Space.FreeBytes += size
		c.Secrets.UnencryptedInFreePages += scan.plainSecrets(io.NewSectionReader(in, at, size))
	}
	c.Secrets.UnencryptedInFreePages += scan.plainSecrets(io.NewSectionReader(in, db.Size(), in.size-db.Size()))
	c.Kubernetes = c.Kubernetes || c.Secrets.UnencryptedInFreePages > 0
	c.Space.DatabaseBytes = db.Size()
	c.Space.OverheadBytes = db.Size() - c.Space.LiveBytes - c.Space.HistoryBytes - c.Space.FreeBytes
	slices.SortStableFunc(c.Members, func(a, b Member) int { return cmp.Compare(a.Name, b.Name) })
	return &c, in.err
}

// parseRevision reads the main revision, '_' and the sub revision.
func parseRevision(b []byte) (main, sub int64, ok bool) {
	if len(b) != 17 || b[8] != '_' {
		return 0, 0, false
	}
	main, sub = int64(binary.BigEndian.Uint64(b)), int64(binary.BigEndian.Uint64(b[9:]))
	return main, sub, main >= 0 && sub >= 0
}

func (r *records) revision(key, value []byte) bool {
	const keyField, createField, modField, versionField, valueField = 1, 2, 3, 4, 5 // of mvccpb.KeyValue
	size, tombstone := len(key)+len(value), len(key) == 18 && key[17] == 't'
	if tombstone {
		key = key[:17]
	}
	main, sub, isRevision := parseRevision(key)
	kv, isKeyValue := decode(value, "bvvvbv", nil)
	switch {
	case !isRevision || !isKeyValue || main == r.Revision && sub == r.sub:
		return false
	case len(value) == 0 && !tombstone: // `etcdutl snapshot restore --bump-revision` writes this
	case len(kv[keyField].body) == 0:
		return false
	case !tombstone && (kv[modField].number != uint64(main) || kv[createField].number > uint64(main)):
		return false
	}
	switch {
	case main == r.Revision && sub != r.sub+1, main != r.Revision && sub != 0, len(value) == 0:
		r.lastGap = main
	case main > max(r.Revision, 1)+1: // the first write has revision 2
		r.lastGap = main - 1
	}
	r.Revision, r.sub = main, sub
	r.Revisions++
	if follows := r.keys.add(kv[keyField].body, kv[valueField].body, kv[versionField].number, size, tombstone); !follows {
		r.lastGap = main
	}
	return true
}

func (r *records) meta(key, value []byte) bool {
	switch string(key) {
	case "consistent_index", "term":
		return len(value) == 8
	case "finishedCompactRev", "scheduledCompactRev": // etcd finishes a scheduled compaction when it starts
		main, _, ok := parseRevision(value)
		if ok {
			r.CompactedRevision = max(r.CompactedRevision, main)
		}
		return ok
	case "confState":
		var state struct{ Voters, Learners []uint64 }
		return len(value) <= maxMemberBytes && json.Unmarshal(value, &state) == nil
	case "storageVersion": // empty during an upgrade, and introduced with 3.6, which can downgrade it to 3.5
		major, minor, ok := parseVersion(string(value))
		if ok {
			r.StorageVersion = string(value)
		}
		return len(value) == 0 || ok && (major > 3 || major == 3 && minor >= 5)
	}
	return true
}

// parseVersion accepts what etcd stores, which is always MAJOR.MINOR.0.
func parseVersion(text string) (major, minor uint64, ok bool) {
	text, isWhole := strings.CutSuffix(text, ".0")
	first, second, _ := strings.Cut(text, ".")
	major, err1 := strconv.ParseUint(first, 10, 16)
	minor, err2 := strconv.ParseUint(second, 10, 16)
	return major, minor, isWhole && len(text) < 12 && err1 == nil && err2 == nil
}

func (r *records) cluster(key, value []byte) (ok bool) {
	switch string(key) {
	case "clusterVersion":
		if _, _, ok = parseVersion(string(value)); ok {
			r.ClusterVersion = string(value)
		}
		return ok
	case "downgrade":
		var downgrade struct {
			Target  string `json:"target-version"`
			Enabled bool   `json:"enabled"`
		}
		err := json.Unmarshal(value, &downgrade)
		_, _, ok = parseVersion(downgrade.Target)
		return err == nil && (ok || !downgrade.Enabled)
	}
	return true
}

func (r *records) member(key, value []byte) bool {
	var m struct {
		ID                   uint64
		Name                 string
		PeerURLs, ClientURLs []string
		IsLearner            bool
	}
	if len(r.Members) == maxMembers || len(value) > maxMemberBytes || json.Unmarshal(value, &m) != nil ||
		string(key) != strconv.FormatUint(m.ID, 16) {
		return false
	}
	r.Members = append(r.Members, Member{string(key), readable.Text(m.Name), texts(m.PeerURLs), texts(m.ClientURLs), m.IsLearner})
	return true
}

func texts(untrusted []string) []string {
	printable := make([]string, len(untrusted))
	for i, text := range untrusted {
		printable[i] = readable.Text(text)
	}
	return printable
}

func (r *records) removedMember(key, _ []byte) bool {
	_, err := strconv.ParseUint(string(key), 16, 64)
	return err == nil
}

func (r *records) alarm(key, _ []byte) bool {
	const memberField, typeField = 1, 2 // of etcdserverpb.AlarmMember
	types := []string{"NONE", "NOSPACE", "CORRUPT"}
	alarm, ok := decode(key, "vv", nil)
	if !ok || alarm[typeField].number >= uint64(len(types)) || len(r.Alarms) == maxMembers {
		return false
	}
	if kind := alarm[typeField].number; kind != 0 {
		r.Alarms = append(r.Alarms, Alarm{strconv.FormatUint(alarm[memberField].number, 16), types[kind]})
	}
	return true
}

func (r *records) lease(key, value []byte) bool {
	r.Leases++
	lease, ok := decode(value, "vvv", nil) // leasepb.Lease, which starts with its ID
	return ok && len(key) == 8 && binary.BigEndian.Uint64(key) == lease[1].number
}

func (r *records) auth(key, value []byte) bool {
	switch string(key) {
	case "authEnabled":
		r.AuthEnabled = string(value) == "\x01"
		return r.AuthEnabled || string(value) == "\x00"
	case "authRevision":
		return len(value) == 8
	}
	return true
}

func (r *records) user(key, value []byte) bool {
	r.Users++
	user, ok := decode(value, "bbbb", nested(4, "v")) // authpb.User: name, password, roles, options
	if !ok {
		return false
	}
	roles := rolesOf(value)
	for _, role := range roles {
		r.hasBinaryRole = r.hasBinaryRole || !utf8.ValidString(role)
	}
	if string(key) == "root" {
		r.hasRoot = isAdministrator(user, roles)
	}
	return string(user[1].body) == string(key)
}

func (r *records) role(key, value []byte) bool {
	role, ok := decode(value, "bb", nested(2, "vbb")) // authpb.Role: name, permissions
	return ok && string(role[1].body) == string(key)
}
