package operate

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"sync"
)

// scratch holds a copy of a backup, in memory or in a temporary file that the first write creates. A backup contains
// secrets, so the file is private. Except on Windows it has no name either, and disappears even if the process is killed.
type scratch struct {
	inMemory bool

	mu     sync.Mutex // an interrupted copy may still write while Close runs
	memory []byte
	file   *os.File
	named  bool
	closed bool
}

func (s *scratch) Write(p []byte) (n int, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case s.closed:
		return 0, os.ErrClosed
	case s.inMemory:
		s.memory = append(s.memory, p...)
		return len(p), nil
	case s.file == nil:
		s.file, err = os.CreateTemp("", "quorumlab-backup-")
		s.named = err == nil && os.Remove(s.file.Name()) != nil
	}
	if err == nil {
		n, err = s.file.Write(p)
	}
	if err != nil {
		err = fmt.Errorf("cannot store a temporary copy: %w; set TMPDIR (TMP on Windows) to a directory with enough space", err)
	}
	return n, err
}

func (s *scratch) ReadAt(p []byte, at int64) (int, error) {
	var from io.ReaderAt = s.file
	if s.file == nil {
		from = bytes.NewReader(s.memory)
	}
	return from.ReadAt(p, at)
}

func (s *scratch) Close() (err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.file != nil {
		err = s.file.Close()
		if s.named {
			err = os.Remove(s.file.Name())
		}
	}
	s.memory, s.file, s.closed = nil, nil, true
	return err
}
