package workstore

import (
	"quorumlab/server/workshop/store/queuestore"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
)

// Store stores learners' work. It is safe for concurrent use.
type Store struct {
	db      *sqldb.DB
	records *records.Store
	queue   *queuestore.Store
}

// New returns a store that uses the given topics, which must have the same database.
func New(db *sqldb.DB, shared *records.Store, queue *queuestore.Store) *Store {
	return &Store{db: db, records: shared, queue: queue}
}
