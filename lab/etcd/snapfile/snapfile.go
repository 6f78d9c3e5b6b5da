// Package snapfile is the format of snapshot files, as `etcdctl snapshot save`
// writes and `etcdutl` reads them.
//
// A snapshot is a bbolt database with etcd's buckets, followed by its SHA-256. Files in the format of earlier
// releases can still be read.
package snapfile

import (
	"bufio"
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"iter"
	"maps"
	"slices"
	"strconv"
	"strings"

	"quorumlab/internal/backup/bolt"
	"quorumlab/lab"
	"quorumlab/lab/etcd/api"
)

// Sizes in bytes.
const (
	PageBytes = bolt.PageBytes
	SumBytes  = sha256.Size
)

// Revision is one change of one key: Main counts transactions from 2, Sub the
// changes within one. A tombstone's KV holds the key only.
type Revision struct {
	Main, Sub int64
	Tombstone bool
	KV        *api.KeyValue
}

// Lease is a lease with the seconds it was granted for.
type Lease struct {
	ID           int64 `pb:"1"`
	TTL          int64 `pb:"2"`
	RemainingTTL int64 `pb:"3"`
}

// Meta is what a snapshot holds beside the key space. All of it is optional.
type Meta struct {
	Version         string // storage version, such as "3.6.0"
	CompactRevision int64  // of the last compaction; 0 or less: never compacted
	Index, Term     uint64 // of the last applied entry
	Members         []*api.Member
	Removed         []uint64 // members that were removed for good
	Leases          []Lease
	Alarms          []*api.AlarmMember
	Auth            api.AuthState // users, roles and whether they matter
	Free            []byte        // the content of free pages, which is written but not read
}

// Info describes a file that was written.
type Info struct {
	Bytes    int64 // of the file, checksum included
	Revision int64 // last in the file; 0 if there is none
	SHA256   [SumBytes]byte
}

// Write writes a snapshot to w: meta and all revisions, which must be in order. It iterates over them once, and holds
// a copy of them in memory. The only errors are w's own.
func Write(w io.Writer, meta Meta, revisions iter.Seq[Revision]) (Info, error) {
	var all []Revision
	for r := range revisions {
		if r.KV != nil { // the sequence may reuse its memory
			r.KV = new(*r.KV)
			r.KV.Key, r.KV.Value = bytes.Clone(r.KV.Key), bytes.Clone(r.KV.Value)
		}
		all = append(all, r)
	}
	return Stream(w, meta, slices.Values(all))
}

// Stream is Write without the copy. It iterates over the revisions twice, and must get the same ones both times.
func Stream(w io.Writer, meta Meta, revisions iter.Seq[Revision]) (info Info, err error) {
	buckets := []bolt.Bucket{{Name: "key", Pairs: func(yield func(key, value []byte) bool) {
		var pair []byte
		for r := range revisions {
			pair = AppendKey(pair[:0], r)
			n := len(pair)
			pair, info.Revision = api.Append(pair, r.KV), r.Main
			if !yield(pair[:n], pair[n:]) {
				return
			}
		}
	}}}
	for name, pairs := range meta.buckets() {
		buckets = append(buckets, bolt.Bucket{Name: name, Pairs: pairs.sorted})
	}
	lab.SortFunc(buckets, func(a, b bolt.Bucket) int { return strings.Compare(a.Name, b.Name) })
	sum := sha256.New()
	out := bufio.NewWriterSize(io.MultiWriter(w, sum), 32<<10)
	size, _ := bolt.Write(out, buckets, meta.Free) // Flush repeats the error
	if err := out.Flush(); err != nil {
		return Info{}, err
	}
	info.Bytes = size + SumBytes
	sum.Sum(info.SHA256[:0])
	_, err = w.Write(info.SHA256[:])
	return info, err
}

type pairs map[string][]byte

func (p pairs) sorted(yield func(key, value []byte) bool) {
	for _, key := range slices.Sorted(maps.Keys(p)) {
		if !yield([]byte(key), p[key]) {
			return
		}
	}
}

// buckets returns all of etcd's buckets but "key".
func (meta Meta) buckets() map[string]pairs {
	b := map[string]pairs{
		"alarm": {}, "auth": {}, "authRoles": {}, "authUsers": {}, "cluster": {}, "lease": {}, "members": {},
		"members_removed": {}, "meta": {"consistent_index": big64(meta.Index), "term": big64(meta.Term)},
	}
	for _, a := range meta.Alarms {
		b["alarm"][string(api.Marshal(a))] = nil
	}
	if meta.Auth.Enabled {
		b["auth"]["authEnabled"] = []byte{1}
	}
	if meta.Auth.Revision > 1 {
		b["auth"]["authRevision"] = big64(meta.Auth.Revision)
	}
	for _, r := range meta.Auth.Roles {
		b["authRoles"][r.Name] = api.Marshal(r)
	}
	for _, u := range meta.Auth.Users {
		b["authUsers"][u.Name] = api.Marshal(u)
	}
	for _, l := range meta.Leases {
		b["lease"][string(big64(uint64(l.ID)))] = api.Marshal(&l)
	}
	for _, m := range meta.Members {
		b["members"][hexID(m.ID)], _ = json.Marshal(memberRecord{m.ID, m.PeerURLs, m.IsLearner, m.Name, m.ClientURLs})
	}
	for _, id := range meta.Removed {
		b["members_removed"][hexID(id)] = []byte("removed")
	}
	if meta.CompactRevision > 0 {
		rev := AppendKey(nil, Revision{Main: meta.CompactRevision})
		b["meta"]["finishedCompactRev"], b["meta"]["scheduledCompactRev"] = rev, rev
	}
	if meta.Version != "" {
		b["cluster"]["clusterVersion"], b["meta"]["storageVersion"] = []byte(meta.Version), []byte(meta.Version)
	}
	return b
}

// memberRecord is a member as etcd stores it.
type memberRecord struct {
	ID         uint64   `json:"id"`
	PeerURLs   []string `json:"peerURLs"`
	IsLearner  bool     `json:"isLearner,omitempty"`
	Name       string   `json:"name,omitempty"`
	ClientURLs []string `json:"clientURLs,omitempty"`
}

// AppendKey writes a revision's key as etcd does: Main, '_', Sub, and 't' for
// a tombstone.
func AppendKey(dst []byte, r Revision) []byte {
	dst = binary.BigEndian.AppendUint64(dst, uint64(r.Main))
	dst = append(dst, '_')
	dst = binary.BigEndian.AppendUint64(dst, uint64(r.Sub))
	if r.Tombstone {
		dst = append(dst, 't')
	}
	return dst
}

func parseKey(b []byte) (Revision, bool) {
	if len(b) != 17 && (len(b) != 18 || b[17] != 't') || b[8] != '_' {
		return Revision{}, false
	}
	return Revision{
		Main:      int64(binary.BigEndian.Uint64(b)),
		Sub:       int64(binary.BigEndian.Uint64(b[9:])),
		Tombstone: len(b) == 18,
	}, true
}

func big64(n uint64) []byte { return binary.BigEndian.AppendUint64(nil, n) }

func hexID(id uint64) string { return strconv.FormatUint(id, 16) }

// How a file can be wrong. Their texts are what etcdutl prints.
var (
	ErrShort       = errors.New("invalid argument") // no room for a checksum; etcdutl prints "seek NAME: " before it
	ErrMissingHash = errors.New("snapshot missing hash but --skip-hash-check=false")
	ErrInvalid     = bolt.ErrInvalid
	ErrDamaged     = bolt.ErrFault // a part is missing: the real etcdutl dies of SIGBUS
)

// SumError is a checksum that does not fit.
type SumError struct{ Want, Got [SumBytes]byte }

func (e *SumError) Error() string {
	return fmt.Sprintf("expected sha256 %v, got %v", e.Want, e.Got)
}

// HasSum tells whether a file of so many bytes ends in a checksum.
func HasSum(bytes int) bool { return bytes%512 == SumBytes }

// Verify checks the checksum: ErrShort, ErrMissingHash or a *SumError.
func Verify(b []byte) error {
	if len(b) < SumBytes {
		return ErrShort
	}
	if !HasSum(len(b)) {
		return ErrMissingHash
	}
	body, sum := b[:len(b)-SumBytes], b[len(b)-SumBytes:]
	e := &SumError{Want: [SumBytes]byte(sum), Got: sha256.Sum256(body)}
	if e.Want != e.Got {
		return e
	}
	return nil
}
