package gradestore

import (
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
	"quorumlab/server/workshop/store/workstore"
)

// Store reads and overrides grades. It is safe for concurrent use.
type Store struct {
	db      *sqldb.DB
	records *records.Store
	work    *workstore.Store
}

// New returns a store that uses the given topics, which must have the same database.
func New(db *sqldb.DB, shared *records.Store, work *workstore.Store) *Store {
	return &Store{db: db, records: shared, work: work}
}
