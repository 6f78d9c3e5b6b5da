package transfer

import (
	"bytes"
	"sync"

	"quorumlab/lab/snapfile"
)

// Cache remembers the snapshot file that was read last, because a restore reads the same one for every member. The
// bytes must never change, as with those of files.FS.ReadShared, and callers share the result. The zero value is ready,
// and safe for concurrent use.
type Cache struct {
	mu   sync.Mutex
	last parsed
}

type parsed struct {
	data             []byte
	read, verified   bool
	file             *snapfile.File
	readErr, hashErr error
}

func (c *Cache) entry(data []byte) *parsed {
	if !bytes.Equal(data, c.last.data) {
		c.last = parsed{data: data}
	}
	return &c.last
}

// Read is [snapfile.Read].
func (c *Cache) Read(data []byte) (*snapfile.File, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	p := c.entry(data)
	if !p.read {
		p.file, p.readErr = snapfile.Read(p.data)
		p.read = true
	}
	return p.file, p.readErr
}

// Verify is [snapfile.Verify].
func (c *Cache) Verify(data []byte) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	p := c.entry(data)
	if !p.verified {
		p.hashErr, p.verified = snapfile.Verify(data), true
	}
	return p.hashErr
}
