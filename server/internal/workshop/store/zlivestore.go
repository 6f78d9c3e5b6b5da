package store

import "quorumlab/server/internal/live"

// livestoreT stores live teaching. It is safe for concurrent use.
type livestoreT struct {
	db      *sqldbT
	records *recordsT
	work    *workstoreT
	hub     live.Hub
}

// newlivestore returns a store that uses the given topics, which must have the same database.
func newlivestore(db *sqldbT, shared *recordsT, work *workstoreT) *livestoreT {
	return &livestoreT{db: db, records: shared, work: work}
}

// Streams returns the number of open event streams of this process.
func (s *livestoreT) Streams() int { return s.hub.Streams() }
