package postgres

import (
	"sync"
	"time"
)

// Now returns the database server's time, accurate to about one network round trip. It does not depend on this
// machine's wall clock, except before the first successful health check.
func (db *DB) Now() time.Time { return db.clock.at(time.Now()) }

// clock extrapolates from a reading of the database's clock with the local monotonic clock.
type clock struct {
	mu            sync.RWMutex
	remote, local time.Time
}

func (c *clock) at(local time.Time) time.Time {
	c.mu.RLock()
	defer c.mu.RUnlock()
	if c.local.IsZero() {
		return local
	}
	return c.remote.Add(local.Sub(c.local))
}

// observe takes a reading that was made between two local times. It corrects the clock as little as possible, so a
// slow response does not move it.
func (c *clock) observe(remote, sent, received time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	switch expected := c.local.Add(remote.Sub(c.remote)); {
	case c.local.IsZero() || expected.After(received):
		c.remote, c.local = remote, received
	case expected.Before(sent):
		c.remote, c.local = remote, sent
	}
}
