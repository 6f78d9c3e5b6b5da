package snapfile

import (
	"bytes"
	"sync"
)

// ImportCache remembers the snapshot file that was read last, because a restore reads the same one for every member. The
// bytes must never change, as with those of files.FS.ReadShared, and callers share the result. The zero value is ready,
// and safe for concurrent use.
type ImportCache struct {
	mu   sync.Mutex
	last parsed
}

type parsed struct {
	data             []byte
	read, verified   bool
	file             *File
	readErr, hashErr error
}

func (c *ImportCache) entry(data []byte) *parsed {
	if !bytes.Equal(data, c.last.data) {
		c.last = parsed{data: data}
	}
	return &c.last
}

// Read is [Read].
func (c *ImportCache) Read(data []byte) (*File, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	p := c.entry(data)
	if !p.read {
		p.file, p.readErr = Read(p.data)
		p.read = true
	}
	return p.file, p.readErr
}

// Verify is [Verify].
func (c *ImportCache) Verify(data []byte) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	p := c.entry(data)
	if !p.verified {
		p.hashErr, p.verified = Verify(data), true
	}
	return p.hashErr
}
