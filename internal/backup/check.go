// Package backup checks an etcd snapshot or database without restoring it, and describes what it contains. It retains
// no values, so its memory grows only with the number of keys and with the largest page.
//
// [Extract] first finds the snapshot in an archive. The CLI imports this package, and the page runs it in tools.wasm,
// in a Worker that exists for one file. The package bolt, below it, is the file format, which the simulation uses too.
//
// May import: internal/etcdversion, internal/readable.
package backup

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"strings"

	"quorumlab/internal/backup/bolt"
	"quorumlab/internal/etcdversion"
)

// MaxBytes is the largest file that callers should accept. etcd recommends a quota of at most 8 GiB, and a database
// that has reached its quota is somewhat larger than that.
const MaxBytes = 9 << 30

const (
	useAnother = "Use another backup. If the cluster still runs, take a new one with `etcdctl snapshot save`."
	copyAgain  = "Copy the file again from where it was saved, in binary mode, and check that no disk was full. " +
		"If the original is the same, use another backup."
)

// Check examines a file. Damage is a Report that is not Intact; an error means that the file could not be checked.
// progress may be nil.
func Check(ctx context.Context, file io.ReaderAt, size int64, progress func(done, total int64)) (*Report, error) {
	in := &input{ctx: ctx, file: file, size: size, total: size, progress: progress}
	if hasChecksum(size) {
		in.total *= 2
	}
	r := newReport(size)
	if err := cmp.Or(r.check(in), in.err); err != nil {
		return nil, err
	}
	r.Intact = len(r.Problems) == 0
	return r, nil
}

// DamagedArchive is the report for a file that cannot be unpacked. reason is a clause, as Extract words it.
func DamagedArchive(reason string) *Report {
	r := newReport(0)
	r.problem(KindArchive, copyAgain, "The snapshot cannot be unpacked, because %s.", reason)
	return r
}

// Unchecked is the report for a file that could not be checked.
func Unchecked(cause error) *Report {
	r := newReport(0)
	r.problem(KindUnchecked, "Fix the cause, and check the file again.", "The file could not be checked: %s",
		strings.Join(strings.Fields(cause.Error()), " "))
	return r
}

func newReport(size int64) *Report {
	return &Report{FileBytes: size, Checksum: ChecksumUnknown, Problems: []Finding{}, Warnings: []Finding{}}
}

func (r *Report) problem(kind, advice, format string, args ...any) {
	r.Problems = append(r.Problems, Finding{kind, fmt.Sprintf(format, args...), advice})
}

func (r *Report) warn(kind, advice, format string, args ...any) {
	r.Warnings = append(r.Warnings, Finding{kind, fmt.Sprintf(format, args...), advice})
}

func (r *Report) check(in *input) error {
	db, err := bolt.NewChecker(in, in.size)
	switch {
	case in.err != nil:
		return in.err
	case err != nil:
		r.unopened(in, err)
		return nil
	case in.size < db.Size():
		r.problem(KindTruncated, copyAgain, "The file is truncated: it has %s bytes, but its database has %s.",
			number(in.size), number(db.Size()))
		return nil
	}
	buckets := &buckets{}
	err = db.Buckets(buckets.add) // Check reports an error again
	if err == nil && len(buckets.known) < 2 {
		r.problem(KindNotDatabase, expected, "The file is a bbolt database of another program: it does not have etcd's buckets.")
		return nil
	}
	if err := r.checkSum(in, db); err != nil {
		return err
	}
	records := newRecords()
	var damage *bolt.PageError
	if err := db.Check(records.bucket); errors.As(err, &damage) {
		r.problem(KindPages, r.adviceForDamage(), "The database's structure is damaged: %s (at byte %s).",
			damage, number(int64(damage.Page)*db.PageBytes()))
		return nil
	} else if err != nil {
		return err
	}
	if r.Contents, err = records.contents(db, in); err != nil {
		return err
	}
	r.judge(db, buckets, records)
	return nil
}

const expected = "Pass a file that `etcdctl snapshot save` wrote, or a copy of `member/snap/db` from a data directory."

// firstPage is how a database starts: the header of meta page 0, and bbolt's magic number.
const firstPage = "\x00\x00\x00\x00\x00\x00\x00\x00\x04\x00\x00\x00\x00\x00\x00\x00\xed\xda\x0c\xed"

// unopened explains a file that has no usable meta page.
func (r *Report) unopened(in *input, err error) {
	head := make([]byte, min(in.size, 64<<10))
	_, _ = in.ReadAt(head, 0) // in.err has the error
	switch start := int64(bytes.Index(head, []byte(firstPage))); {
	case in.size == 0:
		r.problem(KindTruncated, "Check the output of the job that saved or copied it. "+useAnother, "The file is empty.")
	case start > 0:
		r.problem(KindLength, fmt.Sprintf("Pass the snapshot through `tail -c +%d`, and check the result.", start+1),
			"The file has %s before its database, such as a login banner or other output of the job that copied it.",
			count(start, "byte"))
	case err != bolt.ErrInvalid && in.size < 5*bolt.PageBytes: // the smallest database
		r.problem(KindTruncated, copyAgain, "The file is truncated: it has only %s bytes.", number(in.size))
	case err != bolt.ErrInvalid:
		r.problem(KindPages, useAnother, "The database's structure is damaged: both of its meta pages are invalid.")
	case bytes.HasPrefix(head, []byte("SQLite format 3")):
		r.problem(KindNotDatabase, expected, "The file is a SQLite database, which k3s uses by default instead of etcd.")
	case isZeros(head[:min(len(head), 512)]):
		r.problem(KindPages, copyAgain, "The file starts with zeros where a database has its meta pages.")
	default:
		r.problem(KindNotDatabase, expected, "The file is not an etcd snapshot or database, or its start has been overwritten.")
	}
}

// hasChecksum follows etcdutl, which recognizes a checksum by the file's size.
func hasChecksum(size int64) bool { return size%512 == sha256.Size }

// minSumBytes is how much of a checksum must remain to show that the data is unchanged.
const minSumBytes = 8

func (r *Report) checkSum(in *input, db *bolt.Checker) error {
	extra := in.size % db.PageBytes()
	if r.Checksum = ChecksumAbsent; extra == 0 {
		r.checkPaddedSum(in, db)
		return in.err
	}
	if hasChecksum(in.size) && in.sumMatches(in.size-sha256.Size) {
		r.Checksum = ChecksumValid
		return nil
	}
	end := db.Size() + sha256.Size // of the file that etcd saved
	unchanged := in.size != end && in.size >= db.Size()+minSumBytes && in.sumMatches(db.Size())
	switch {
	case unchanged && in.size > end:
		r.Checksum = ChecksumUnusable
		r.problem(KindLength, fmt.Sprintf("To repair the snapshot, pass it through `head -c %d`.", end),
			"The file has %s after its checksum, so `etcdutl snapshot restore` refuses it.", count(in.size-end, "byte"))
	case unchanged:
		r.Checksum = ChecksumUnusable
		r.problem(KindLength, "Find out why the file was cut off, such as a full disk.",
			"The file's checksum is cut off after %d of 32 bytes, so `etcdutl snapshot restore` refuses it.", in.size-db.Size())
	case hasChecksum(in.size):
		r.Checksum = ChecksumMismatch
		r.problem(KindChecksum, copyAgain, "The SHA-256 checksum does not match: the file has changed since etcd saved it, "+
			"and `etcdutl snapshot restore` refuses it.")
	default:
		r.problem(KindLength, copyAgain, "The file has %s after its last page, where a snapshot has a checksum of 32 bytes. "+
			"Its end was cut off, or something was appended.", count(extra, "byte"))
		if next := in.afterDatabase(db); isSum(next, db) && len(next) > sha256.Size && isZeros(next[sha256.Size:]) {
			r.paddedMismatch()
		}
	}
	return in.err
}

// checkPaddedSum tells a snapshot that was padded to whole pages, as dd and tapes do, from a copy of member/snap/db.
func (r *Report) checkPaddedSum(in *input, db *bolt.Checker) {
	if !isSum(in.afterDatabase(db), db) {
		return
	}
	in.total *= 2
	if in.sumMatches(db.Size()) {
		r.Checksum = ChecksumUnusable
	} else {
		r.paddedMismatch()
	}
}

func (r *Report) paddedMismatch() {
	r.Checksum = ChecksumMismatch
	r.problem(KindChecksum, copyAgain, "The SHA-256 checksum does not match: the file has changed since etcd saved it. "+
		"It was also padded, so `etcdutl snapshot restore` reports a missing checksum.")
}

// afterDatabase returns up to a page of what follows the last page.
func (in *input) afterDatabase(db *bolt.Checker) []byte {
	next := make([]byte, min(db.PageBytes(), in.size-db.Size()))
	_, _ = in.ReadAt(next, db.Size()) // in.err has the error
	return next
}

// isSum reports whether the bytes after the last page can only be a checksum. A member's own file continues with zeros,
// or with a page of a later transaction, which starts with its number.
func isSum(next []byte, db *bolt.Checker) bool {
	if len(next) < sha256.Size || isZeros(next[:sha256.Size]) {
		return false
	}
	return binary.LittleEndian.Uint64(next) != uint64(db.Size()/db.PageBytes())
}

func isZeros(b []byte) bool { return len(bytes.TrimLeft(b, "\x00")) == 0 }

// hashBytes is small enough to stay in the CPU's cache between the read and the hash.
const hashBytes = 128 << 10

// sumMatches reports whether the first n bytes are followed by their checksum, or by as much of it as the file has.
func (in *input) sumMatches(n int64) bool {
	sum, want := sha256.New(), make([]byte, min(sha256.Size, in.size-n))
	_, _ = io.CopyBuffer(sum, io.NewSectionReader(in, 0, n), make([]byte, hashBytes)) // in.err has the error
	_, _ = in.ReadAt(want, n)
	return in.err == nil && bytes.HasPrefix(sum.Sum(nil), want)
}

func (r *Report) adviceForDamage() string {
	switch {
	case r.Checksum == ChecksumValid || r.Checksum == ChecksumUnusable:
		return "The checksum matches, so the member's own database was already damaged. Take a snapshot from another member, " +
			"or use an earlier backup."
	case r.Checksum == ChecksumAbsent && !r.has(KindLength):
		return "Copying `member/snap/db` while etcd runs can cause this. " + useAnother
	}
	return copyAgain
}

// judge adds the findings about a database whose pages could be read.
func (r *Report) judge(db *bolt.Checker, buckets *buckets, records *records) {
	switch {
	case !buckets.has("key") || !buckets.has("meta"):
		r.problem(KindRecords, r.adviceForDamage(), "The database lacks the bucket `key` or `meta`.")
	case records.invalid > 0:
		r.problem(KindRecords, r.adviceForDamage(), "The database has %s, starting with %s. "+
			"etcd may fail to start, or serve wrong data.", count(records.invalid, "invalid record"), records.firstInvalid)
	case r.Checksum == ChecksumUnusable && len(r.Problems) == 0:
		r.warn(KindNoChecksum, fmt.Sprintf("To repair the snapshot, pass it through `head -c %d`.", db.Size()+sha256.Size),
			"The file was padded after its checksum, so `etcdutl snapshot restore` finds none and refuses it. "+
				"The checksum matches, so the data is unchanged.")
	case r.Checksum == ChecksumUnusable:
		r.Problems[0].Advice += " The data is unchanged, so `--skip-hash-check` restores it correctly."
	case len(r.Problems) > 0:
		r.Problems[0].Advice += " As a last resort, `--skip-hash-check` restores it, possibly with wrong keys or values."
	case r.Checksum == ChecksumAbsent:
		r.warn(KindNoChecksum, "Restore it with `--skip-hash-check`. Prefer `etcdctl snapshot save` for backups.",
			"The file has no checksum, which is normal for a copy of `member/snap/db`. A changed byte in a key or value "+
				"cannot be detected, and the latest writes may be only in the member's WAL.")
	}
	if r.Keys == 0 {
		r.warn(KindNoKeys, "Unless you expect that, check that the backup job uses the right endpoint.", "The database has no keys.")
	}
	if !db.HasBothMetaPages() {
		r.warn(KindMetaPage, "Prefer another backup.",
			"One of the two meta pages is invalid. etcd uses the other, which may lack the last transaction.")
	}
	if !db.HasExactIndex() {
		r.warn(KindIndex, "Take a snapshot from another member, or use an earlier backup.",
			"A key in the index of the pages is wrong. etcd can read the data, but may crash at a write or a compaction.")
	}
	if buckets.unknown > 0 {
		r.warn(KindUnknownBucket, "Unless another version of etcd wrote it, prefer another backup.",
			"The database has a bucket that etcd %s does not use.", etcdversion.Newest.Series())
	}
	for _, version := range []string{r.StorageVersion, r.ClusterVersion} {
		if major, minor, ok := parseVersion(version); ok && (major != 3 || int(minor) > etcdversion.Newest.Minor) {
			r.warn(KindVersion, "Check and restore it with the `etcdutl` of that version.",
				"The database is from etcd %d.%d, and this check knows the formats of 3.0 to %s.",
				major, minor, etcdversion.Newest.Series())
			break
		}
	}
	r.warnOfMissingData(buckets, records)
	r.warnOfAuth(records)
	r.warnOfAlarms()
	r.warnOfQuota()
	r.warnOfSecrets()
}

// input reads the file, reports progress, and remembers an error so that it cannot be mistaken for damage.
type input struct {
	ctx               context.Context
	file              io.ReaderAt
	size, done, total int64
	progress          func(done, total int64)
	err               error
}

func (in *input) ReadAt(p []byte, at int64) (int, error) {
	if in.err = cmp.Or(in.err, in.ctx.Err()); in.err != nil || len(p) == 0 {
		return 0, in.err
	}
	n, err := in.file.ReadAt(p, at)
	if n < len(p) {
		if in.err = err; err == io.EOF {
			in.err = errors.New("the file became shorter during the check")
		}
		return n, in.err
	}
	if in.done += int64(n); in.progress != nil {
		in.progress(min(in.done, in.total), in.total)
	}
	return n, nil
}
