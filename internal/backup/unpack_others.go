package backup

import (
	"errors"
	"io"
)

// OtherFile is an entry that is not the extracted snapshot.
type OtherFile struct {
	ArchiveEntry
	Snapshot bool      // it starts like a database
	Reported bool      // Found.Note names it
	Content  io.Reader // decompressed, and valid only during the call
}

var errNotSearched = errors.New("not searched")

// inspect passes an entry to Options.Inspect, and returns the error that ended its content early.
//
// The reading is paid from s.spare and not from s.left, so that it cannot make the search for the snapshot fail.
func (s *search) inspect(other OtherFile) error {
	if s.Inspect == nil || other.Name == "" {
		return nil
	}
	floor := s.left
	s.left += s.spare
	content := &allowance{search: s, r: other.Content, floor: floor}
	other.Content = content
	s.Inspect(other)
	s.spare = max(0, s.left-floor)
	s.left -= s.spare
	if content.err == io.EOF {
		return nil
	}
	return content.err
}

// allowance reads until the search has only floor left.
type allowance struct {
	*search
	r     io.Reader
	floor int64
	err   error
}

func (a *allowance) Read(p []byte) (n int, err error) {
	if a.err == nil && a.left <= a.floor {
		a.err = errNotSearched
	}
	if a.err == nil {
		n, a.err = a.r.Read(p)
	}
	return n, a.err
}
