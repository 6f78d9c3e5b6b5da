package backup

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/klauspost/compress/zstd"

	"quorumlab/internal/readable"
)

// The code in unpack*.go finds an etcd snapshot in a compressed file, or in a tar or zip file. It recognizes formats and
// snapshots by their content. An entry's name is only ever text, never a path. Memory and work are bounded for any input.

// ExtractOptions configure Extract.
type ExtractOptions struct {
	Limit    int64                   // of the snapshot's size, in bytes; required
	Entry    string                  // selects one of several snapshots, by the name that an Error listed
	Progress func(done, total int64) // in bytes of the archive; optional
	Inspect  func(OtherFile)         // receives every other entry that has content and can be opened; optional
}

// Found describes the snapshot that Extract found.
type Found struct {
	Format string `json:"format"`          // such as "gzip", "tar", "tar.gz" or "zip"; empty if the file is not an archive
	Entry  string `json:"entry,omitempty"` // in a tar or zip file
	Bytes  int64  `json:"bytes"`
	Note   string `json:"note,omitempty"` // names other entries that could be backups, but could not be read
}

// ArchiveEntry is a file in an archive.
type ArchiveEntry struct {
	Name     string `json:"name"`               // printable and unique; "outer/inner" in a nested archive
	Bytes    int64  `json:"bytes"`              // as the archive lists it
	Modified string `json:"modified,omitempty"` // to the minute
}

// ExtractKind is the reason for an Error.
type ExtractKind string

// The reasons for an Error.
const (
	Damaged     ExtractKind = "damaged"
	Unsupported ExtractKind = "unsupported" // a known format that must be unpacked or decrypted first
	TooLarge    ExtractKind = "too-large"
	NoSnapshot  ExtractKind = "no-snapshot"
	Choose      ExtractKind = "choose" // Options.Entry must name one of Error.Entries
)

// ExtractError says why a file yields no snapshot. Its message is printable, and reads well after the file's name and a colon.
type ExtractError struct {
	Kind    ExtractKind    `json:"kind"`
	Message string         `json:"message"`
	Entries []ArchiveEntry `json:"entries,omitempty"`
}

func (e *ExtractError) Error() string { return e.Message }

func refuse(kind ExtractKind, format string, args ...any) *ExtractError {
	return &ExtractError{Kind: kind, Message: fmt.Sprintf(format, args...)}
}

const (
	maxDepth     = 6 // of archives and compression within each other
	maxEntries   = 200_000
	maxSnapshots = 1000
	maxNoted     = 5
	// spareBytes is how much may be unpacked in addition to a few snapshots. A data directory has several WAL files of
	// 64 MB, however small its database is.
	spareBytes = 1 << 30
)

// Extract writes the snapshot in an archive to dst. If src is not an archive, it writes nothing and returns an empty
// Format: the caller reads src, which need not be a valid snapshot. After an error, what dst received is unusable.
// Errors are of type *Error, or come from ctx, src or dst.
func Extract(ctx context.Context, dst io.Writer, src io.ReaderAt, size int64, o ExtractOptions) (Found, error) {
	return extract(ctx, dst, src, size, o, bounds{work: 4*o.Limit + spareBytes, window: maxWindow})
}

// bounds are smaller in tests.
type bounds struct {
	work   int64  // bytes that all layers together may produce
	window uint64 // of a zstd frame
}

func extract(ctx context.Context, dst io.Writer, src io.ReaderAt, size int64, o ExtractOptions, b bounds) (Found, error) {
	s := &search{ExtractOptions: o, bounds: b, ctx: ctx, dst: dst, names: map[string]int{}}
	s.left = b.work + 3*size
	s.spare = b.work
	s.Entry = withoutDot(s.Entry)
	s.src = &source{search: s, file: src, size: size}
	err := s.stream(io.NewSectionReader(s.src, 0, size), ArchiveEntry{Bytes: size}, 0)
	if err := s.outcome(err); err != nil {
		return Found{}, err
	}
	s.found.Note = s.note()
	return s.found, nil
}

// search is one pass over an archive. It writes the first snapshot that matches, and continues to the end, because
// other snapshots and gzip's checksum come later.
type search struct {
	ExtractOptions
	bounds
	ctx     context.Context
	src     *source
	dst     io.Writer
	buffers [maxDepth + 1]*bufio.Reader // by depth

	decoders  []*zstd.Decoder
	zstdDepth int // how many of them are in use

	left    int64 // of the work
	spare   int64 // further work, for Options.Inspect
	entries int

	snapshots []ArchiveEntry
	names     map[string]int // how many snapshots have each name
	selected  bool
	found     Found

	fatal  error         // ends the search
	failed *ExtractError // concerns the selected snapshot, or an archive around it
	unread *ExtractError // the first entry that could not be read, and so could hold a snapshot
	asked  *ExtractError // why the entry that Options.Entry names is not a snapshot

	noted   []string // why the first few entries were skipped
	skipped int
}

// skip records an entry that yields no snapshot, but could have been meant as one.
func (s *search) skip(e ArchiveEntry, why *ExtractError) {
	if why.Kind != NoSnapshot {
		s.unread = cmp.Or(s.unread, why)
	}
	if e.Name == s.Entry {
		s.asked = why
	}
	if s.skipped++; s.skipped <= maxNoted {
		s.noted = append(s.noted, why.Message)
	}
}

func (s *search) note() string {
	note := strings.Join(s.noted, "; ")
	if s.skipped > maxNoted {
		note += fmt.Sprintf("; and %d more", s.skipped-maxNoted)
	}
	return note
}

// outcome decides what the caller must hear first. err concerns the file as a whole.
func (s *search) outcome(err error) error {
	var limit *ExtractError
	switch {
	case errors.As(s.fatal, &limit) && s.failed != nil:
		return s.failed
	case s.fatal != nil:
		return s.fatal
	case err != nil:
		return explain(err, ArchiveEntry{})
	case s.Entry != "" && s.found.Entry == "" && (s.found.Format == "" || isCompression(s.found.Format)):
		return refuse(NoSnapshot, "it is not a tar or zip file, so it has no entry %s", readable.Text(s.Entry))
	case s.found.Format == "":
		return nil
	case !s.selected && s.asked != nil:
		return s.asked
	case len(s.snapshots) == 0 && s.unread != nil:
		return s.unread
	case len(s.snapshots) == 0 && s.skipped > 0:
		return refuse(NoSnapshot, "this %s file contains no etcd snapshot or database: %s", s.found.Format, s.note())
	case len(s.snapshots) == 0:
		return refuse(NoSnapshot, "this %s file contains no etcd snapshot or database", s.found.Format)
	case !s.selected:
		return &ExtractError{Choose, "it contains no snapshot named " + readable.Text(s.Entry), s.snapshots}
	case s.Entry == "" && len(s.snapshots) > 1:
		return &ExtractError{Choose, fmt.Sprintf("it contains %d snapshots", len(s.snapshots)), s.snapshots}
	case s.failed != nil:
		return s.failed
	}
	return nil
}

// stream searches the content of the file (at depth 0), of an entry, or of a layer of compression.
func (s *search) stream(r io.Reader, e ArchiveEntry, depth int) error {
	if depth > maxDepth {
		return refuse(Unsupported, "%s has too many archives within each other; unpack it first", e.subject())
	}
	if s.buffers[depth] == nil {
		s.buffers[depth] = bufio.NewReaderSize(nil, 2*headBytes)
	}
	in := s.buffers[depth]
	in.Reset(&meter{search: s, r: r})
	head, err := in.Peek(headBytes)
	format := identify(head)
	switch {
	case format.advice != "":
		return refuse(Unsupported, "%s is %s, which Quorum Lab does not open; %s", e.subject(), format.name, format.advice)
	case isCompression(format.name):
		s.found.Format = cmp.Or(s.found.Format, format.name)
		return s.decompress(format, in, e, depth)
	case format == tarFormat:
		s.found.Format = cmp.Or(compressedTar[s.found.Format], s.found.Format, format.name)
		return s.tar(in, e, depth)
	case format == zipFormat && depth == 0:
		s.found.Format = format.name
		return s.zip()
	case format == zipFormat: // its directory is at the end, which a stream cannot seek
		return refuse(Unsupported, "%s is a zip file within another archive; unpack the outer one first", e.subject())
	case depth == 0:
		s.found.Bytes = e.Bytes
		return s.checkSize(e, e.Bytes)
	case format == boltFormat:
		return s.snapshot(in, e)
	case err == nil || err == io.EOF:
		failed := e.failedBackup(len(head) == 0)
		unread := s.inspect(OtherFile{ArchiveEntry: e, Reported: failed != nil, Content: in})
		return cmp.Or(failed, unread)
	}
	return err
}

// failedBackup returns an error for an entry that is not a snapshot, if a failed backup job could have left it. Only
// this warning depends on a name. Hidden files are markers, or the metadata of macOS.
func (e ArchiveEntry) failedBackup(empty bool) error {
	name := strings.ToLower(e.Name[strings.LastIndexAny(e.Name, `/\`)+1:])
	switch {
	case name == "" || name[0] == '.':
		return nil
	case empty:
		return refuse(NoSnapshot, "%s is empty", e.subject())
	}
	name = "." + strings.TrimSuffix(strings.TrimSuffix(name, ".gz"), ".part")
	if strings.HasSuffix(name, ".db") || strings.HasSuffix(name, ".snapshot") {
		return refuse(NoSnapshot, "%s is not an etcd snapshot", e.subject())
	}
	return nil
}

// entry searches a file in an archive. An error in it does not end the search, which may find a usable snapshot.
func (s *search) entry(open func() (io.Reader, error), parent ArchiveEntry, name string, size int64, modified time.Time, depth int) {
	e := ArchiveEntry{Name: readable.Text(cmp.Or(withoutDot(name), "(unnamed)")), Bytes: size}
	if parent.Name != "" {
		e.Name = parent.Name + "/" + e.Name
	}
	if modified.Year() > 1980 { // what zip has for no date
		e.Modified = modified.Format("2006-01-02 15:04")
	}
	selectedBefore := s.selected
	var r io.Reader
	var err error
	if size == 0 {
		err = e.failedBackup(true)
	} else if r, err = open(); err == nil {
		err = s.stream(r, e, depth+1)
	}
	switch {
	case err == nil || s.fatal != nil:
	case s.selected != selectedBefore:
		s.failed = cmp.Or(s.failed, explain(err, e))
	default:
		s.skip(e, explain(err, e))
	}
}

func withoutDot(name string) string {
	for strings.HasPrefix(name, "./") {
		name = name[2:]
	}
	return name
}

// snapshot lists a snapshot, and writes it if it is the one to extract.
func (s *search) snapshot(in io.Reader, e ArchiveEntry) error {
	if len(s.snapshots) == maxSnapshots {
		return s.stop(refuse(TooLarge, "it contains more than %d snapshots; unpack the one that you need", maxSnapshots))
	}
	for name := e.Name; s.names[e.Name] > 0; { // tar and zip allow the same name twice
		s.names[name]++
		e.Name = fmt.Sprintf("%s#%d", name, s.names[name])
	}
	s.names[e.Name]++
	s.snapshots = append(s.snapshots, e)
	switch {
	case s.selected && s.Entry == "": // the caller must choose first
		return nil
	case s.Entry != "" && s.Entry != e.Name:
		return s.inspect(OtherFile{ArchiveEntry: e, Snapshot: true, Content: in})
	}
	s.selected, s.found.Entry = true, e.Name
	var err error
	s.found.Bytes, err = io.CopyBuffer(sink{s}, io.LimitReader(in, s.Limit), make([]byte, 256<<10))
	if err != nil {
		return err
	}
	more, err := io.Copy(io.Discard, io.LimitReader(in, 1)) // reaching the end also verifies a checksum
	return cmp.Or(s.checkSize(e, s.found.Bytes+more), err)
}

func (s *search) checkSize(e ArchiveEntry, size int64) error {
	switch {
	case size <= s.Limit:
		return nil
	case s.found.Format == "":
		return refuse(TooLarge, "it is larger than the limit of %s", readable.Bytes(s.Limit))
	}
	return refuse(TooLarge, "%s unpacks to more than the limit of %s", e.subject(), readable.Bytes(s.Limit))
}

func (e ArchiveEntry) subject() string {
	if e.Name == "" {
		return "it"
	}
	return "the entry " + e.Name
}
