package livestore

import (
	"quorumlab/server/workshop/live"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
	"quorumlab/server/workshop/store/workstore"
)

// Store stores live teaching. It is safe for concurrent use.
type Store struct {
	db      *sqldb.DB
	records *records.Store
	work    *workstore.Store
	hub     live.Hub
}

// New returns a store that uses the given topics, which must have the same database.
func New(db *sqldb.DB, shared *records.Store, work *workstore.Store) *Store {
	return &Store{db: db, records: shared, work: work}
}

// Streams returns the number of open event streams of this process.
func (s *Store) Streams() int { return s.hub.Streams() }
