package snapfile

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"io"
	"iter"
	"slices"
	"strconv"
	"unsafe"

	"quorumlab/internal/backup/bolt"
	"quorumlab/lab/etcd/api"
)

// File is a snapshot that was read. It keeps the bytes it was read from.
type File struct {
	Meta
	Size     int64  // of the database, without the checksum
	Revision int64  // last in the file; 0 if there is none
	Keys     int64  // that are not deleted
	Entries  int    // revisions in the file, with earlier ones and tombstones
	Hash     uint32 // CRC-32C over all buckets: names, keys and values

	StoredKeys     int64 // different keys among the entries, deleted or not
	LeasedKeys     int64 // of Keys, those that have a lease
	LeasedKeyBytes int64 // their total length

	db      database
	current []bool // for each entry, whether it is the present state of a key
}

// database is a bbolt file, or a legacy one.
type database interface {
	Walk(bucket func(name []byte) bolt.Visit) error
	Size() int64
	CheckMetaPages() error
	Touch()
}

func open(b []byte) (database, error) {
	if isLegacy(b) {
		return openLegacy(b)
	}
	return bolt.Open(b)
}

// detailed has the text of a specific error, and also matches ErrInvalid or ErrDamaged.
type detailed struct{ err, kind error }

func (d detailed) Error() string   { return d.err.Error() }
func (d detailed) Unwrap() []error { return []error{d.err, d.kind} }

func ofKind(err, kind error) error {
	if err == ErrInvalid || err == ErrDamaged {
		return err
	}
	return detailed{err, kind}
}

// HasFreePages reports whether the file has deleted data that defragmentation would remove.
func (f *File) HasFreePages() bool {
	db, ok := f.db.(*bolt.DB)
	return ok && db.HasFreePages()
}

// Latest is the revision a store has that holds this snapshot.
func (f *File) Latest() int64 { return max(1, f.Revision, f.CompactRevision) }

// Read parses a snapshot, with or without checksum, which it does not verify (as etcdutl does not either). Errors have
// the texts of etcdutl, and match ErrInvalid or ErrDamaged.
func Read(b []byte) (*File, error) {
	db, err := open(b)
	if err != nil {
		return nil, ofKind(err, ErrInvalid)
	}
	f := &File{Size: db.Size(), db: db}
	s := scan{file: f, latest: map[string]version{}}
	hash := func(b []byte) { f.Hash = crc32.Update(f.Hash, castagnoli, b) }
	err = db.Walk(func(name []byte) bolt.Visit {
		hash(name)
		s.bucket = string(name)
		return func(key, value []byte) error {
			hash(key)
			hash(value)
			if !s.pair(key, value) {
				return fmt.Errorf("error during bucket key iteration, name: %.64q err: cannot unmarshal value, key: %.64q",
					name, key)
			}
			return nil
		}
	})
	if err != nil {
		return nil, ofKind(err, ErrDamaged)
	}
	slices.SortFunc(f.Members, func(a, b *api.Member) int { return cmp.Compare(a.ID, b.ID) })
	f.StoredKeys = int64(len(s.latest))
	return f, nil
}

// CheckPages is what bbolt's own check finds first: a meta page that has another
// page's number. To open the file does not need it.
func CheckPages(b []byte) error {
	db, err := open(b)
	if err != nil {
		return err
	}
	return db.CheckMetaPages()
}

// Touch does to a file what opening it for writing does: the checksum fits no
// longer. It reports whether b is a snapshot at all.
func Touch(b []byte) bool {
	db, err := open(b)
	if err == nil {
		db.Touch()
	}
	return err == nil
}

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// scan reads the pairs of all buckets into a File.
type scan struct {
	file   *File
	bucket string
	latest map[string]version // by key
	kv     api.KeyValue
}

// version is what a scan remembers of a revision.
type version struct {
	entry  int32
	leased bool
}

func (s *scan) pair(key, value []byte) bool {
	f := s.file
	switch s.bucket {
	case "key":
		return s.revision(key, value)
	case "alarm":
		a := &api.AlarmMember{}
		f.Alarms = append(f.Alarms, a)
		return api.Unmarshal(key, a) == nil
	case "auth", "authRoles", "authUsers":
		return s.auth(string(key), value)
	case "lease":
		var l Lease
		err := api.Unmarshal(value, &l)
		f.Leases = append(f.Leases, l)
		return err == nil
	case "members":
		var m memberRecord
		err := json.Unmarshal(value, &m)
		f.Members = append(f.Members, &api.Member{ID: m.ID, Name: m.Name, PeerURLs: m.PeerURLs, ClientURLs: m.ClientURLs, IsLearner: m.IsLearner})
		return err == nil
	case "members_removed":
		id, err := strconv.ParseUint(string(key), 16, 64)
		f.Removed = append(f.Removed, id)
		return err == nil
	case "meta":
		return s.meta(string(key), value)
	}
	return true
}

func (s *scan) revision(key, value []byte) bool {
	r, ok := decode(key, value, &s.kv)
	if !ok {
		return false
	}
	f := s.file
	name := unsafe.String(unsafe.SliceData(r.KV.Key), len(r.KV.Key)) // the file outlives the scan
	count := func(v version, sign int64) {
		f.Keys += sign
		if v.leased {
			f.LeasedKeys, f.LeasedKeyBytes = f.LeasedKeys+sign, f.LeasedKeyBytes+sign*int64(len(name))
		}
	}
	if earlier, ok := s.latest[name]; ok && f.current[earlier.entry] {
		f.current[earlier.entry] = false
		count(earlier, -1)
	}
	this := version{entry: int32(f.Entries), leased: r.KV.Lease != 0}
	if s.latest[name] = this; !r.Tombstone {
		count(this, 1)
	}
	f.Revision, f.Entries, f.current = r.Main, f.Entries+1, append(f.current, !r.Tombstone)
	return true
}

func (s *scan) auth(key string, value []byte) bool {
	a := &s.file.Auth
	switch s.bucket {
	case "authRoles":
		r := &api.AuthRole{}
		a.Roles = append(a.Roles, r)
		return api.Unmarshal(value, r) == nil
	case "authUsers":
		u := &api.AuthUser{}
		a.Users = append(a.Users, u)
		return api.Unmarshal(value, u) == nil
	}
	switch {
	case key == "authEnabled":
		a.Enabled = len(value) == 1 && value[0] == 1
	case key == "authRevision" && len(value) == 8:
		a.Revision = binary.BigEndian.Uint64(value)
	}
	return true
}

func (s *scan) meta(key string, value []byte) bool {
	switch key {
	case "consistent_index", "term":
		if len(value) != 8 {
			return false
		}
		n := binary.BigEndian.Uint64(value)
		if key == "term" {
			s.file.Term = n
		} else {
			s.file.Index = n
		}
	case "finishedCompactRev", "scheduledCompactRev": // etcd finishes a scheduled compaction when it starts
		r, ok := parseKey(value)
		s.file.CompactRevision = max(s.file.CompactRevision, r.Main)
		return ok
	case "storageVersion":
		s.file.Version = string(value)
	}
	return true
}

// decode reads a revision into kv. Its key and value refer to the given bytes where they can.
func decode(key, value []byte, kv *api.KeyValue) (Revision, bool) {
	r, ok := parseKey(key)
	if r.KV = kv; !ok || r.Main < 0 || r.Sub < 0 {
		return r, false
	}
	if decodeInPlace(value, kv) {
		return r, true
	}
	*kv = api.KeyValue{}
	return r, api.Unmarshal(value, kv) == nil
}

// decodeInPlace reads a KeyValue as etcd writes it, without reflection or copies. It leaves anything else, such as an
// unknown field, to api.Unmarshal.
func decodeInPlace(b []byte, kv *api.KeyValue) bool {
	*kv = api.KeyValue{}
	for len(b) > 0 {
		tag := b[0]
		n, size := binary.Uvarint(b[1:])
		if size <= 0 {
			return false
		}
		b = b[1+size:]
		switch fits := n > 0 && n <= uint64(len(b)); {
		case tag == 1<<3|2 && fits:
			kv.Key, b = b[:n:n], b[n:]
		case tag == 2<<3:
			kv.CreateRevision = int64(n)
		case tag == 3<<3:
			kv.ModRevision = int64(n)
		case tag == 4<<3:
			kv.Version = int64(n)
		case tag == 5<<3|2 && fits:
			kv.Value, b = b[:n:n], b[n:]
		case tag == 6<<3:
			kv.Lease = int64(n)
		default:
			return false
		}
	}
	return true
}

// Revisions goes through the key space in order. Each revision is decoded
// afresh; it shares no memory with the file.
func (f *File) Revisions() iter.Seq[Revision] {
	return func(yield func(Revision) bool) {
		for r := range f.SharedRevisions() {
			r.KV.Key, r.KV.Value = bytes.Clone(r.KV.Key), bytes.Clone(r.KV.Value)
			if !yield(r) {
				return
			}
		}
	}
}

// SharedRevisions is Revisions with keys and values that refer to the file, which must not change afterwards.
func (f *File) SharedRevisions() iter.Seq[Revision] {
	return func(yield func(Revision) bool) {
		f.eachRevision(func(key, value []byte) bool {
			r, _ := decode(key, value, &api.KeyValue{})
			return yield(r)
		})
	}
}

// eachRevision visits the encoded revisions in order, until visit returns false.
func (f *File) eachRevision(visit func(key, value []byte) bool) {
	if f.db == nil {
		return
	}
	_ = f.db.Walk(func(name []byte) bolt.Visit { // Read has checked everything
		if string(name) != "key" {
			return nil
		}
		return func(key, value []byte) error {
			if !visit(key, value) {
				return io.EOF
			}
			return nil
		}
	})
}

// HashKV is etcd's hash of a key space as of revision rev (0: the newest): CRC-32C over
// the bucket's name and every revision, without those that compaction at
// compact would have removed (server/storage/mvcc/hash.go). compact 0 or less
// means that there was no compaction.
func HashKV(revisions iter.Seq[Revision], rev, compact int64) uint32 {
	keep := kept(revisions, rev, compact)
	h := crc32.New(castagnoli)
	_, _ = h.Write([]byte("key"))
	var buf []byte
	for r := range revisions {
		switch {
		case rev > 0 && r.Main > rev,
			compact > 0 && r.Main == compact && r.Tombstone,
			compact > 0 && r.Main <= compact && len(keep) > 0 && keep[string(r.KV.Key)] != [2]int64{r.Main, r.Sub}:
			continue
		}
		buf = api.Append(AppendKey(buf[:0], r), r.KV)
		_, _ = h.Write(buf)
	}
	return h.Sum32()
}

// kept is the newest revision of each key that lives at rev.
func kept(revisions iter.Seq[Revision], rev, compact int64) map[string][2]int64 {
	if compact <= 0 {
		return nil
	}
	keep := map[string][2]int64{}
	for r := range revisions {
		switch {
		case rev > 0 && r.Main > rev:
		case r.Tombstone:
			delete(keep, string(r.KV.Key))
		default:
			keep[string(r.KV.Key)] = [2]int64{r.Main, r.Sub}
		}
	}
	return keep
}
