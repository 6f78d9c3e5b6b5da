package backup

import (
	"io"

	"quorumlab/internal/readable"
)

// stop ends the search. The archive packages pass errors on as their own, so recording the cause here is what keeps a
// full disk or a canceled context from being reported as damage.
func (s *search) stop(err error) error {
	if s.fatal == nil {
		s.fatal = err
	}
	return s.fatal
}

// charge accounts for bytes that a layer produced, and returns an error if the search must end.
func (s *search) charge(n int64) error {
	s.left -= n
	switch {
	case s.ctx.Err() != nil:
		return s.stop(s.ctx.Err())
	case s.left < 0:
		return s.stop(refuse(TooLarge, "searching it would unpack more than %s; unpack the snapshot that you need",
			readable.Bytes(s.work)))
	}
	return s.fatal
}

// countEntry bounds the work on entries that have no content.
func (s *search) countEntry() error {
	if s.entries++; s.entries > maxEntries {
		return s.tooManyEntries()
	}
	return s.charge(0)
}

func (s *search) tooManyEntries() error {
	return s.stop(refuse(TooLarge, "it has too many entries to search; unpack the snapshot that you need"))
}

// meter charges for a layer's output. It repeats its first error, which bufio.Reader reports only once.
type meter struct {
	*search
	r   io.Reader
	err error
}

func (m *meter) Read(p []byte) (n int, err error) {
	if m.err == nil {
		n, m.err = m.r.Read(p)
		if err := m.charge(int64(n)); err != nil {
			m.err = err
		}
	}
	return n, m.err
}

// source charges for reading the archive, because the entries of a zip file can overlap.
type source struct {
	*search
	file       io.ReaderAt
	size, read int64
	stopAt     int64 // if not 0, a limit of read while a zip directory is loaded
}

func (s *source) ReadAt(p []byte, at int64) (int, error) {
	if at < 0 || at >= s.size { // an offset in a damaged zip file
		return 0, io.EOF
	}
	if s.stopAt != 0 && s.read > s.stopAt {
		return 0, s.tooManyEntries()
	}
	n, err := s.file.ReadAt(p, at)
	if err != nil && err != io.EOF {
		return n, s.stop(err)
	}
	if s.read += int64(n); s.Progress != nil {
		s.Progress(min(s.read, s.size), s.size)
	}
	if err := s.charge(int64(n)); err != nil {
		return n, err
	}
	return n, err
}

// sink writes to the destination, whose errors end the search.
type sink struct{ *search }

func (s sink) Write(p []byte) (int, error) {
	n, err := s.dst.Write(p)
	if err != nil {
		return n, s.stop(err)
	}
	return n, nil
}
