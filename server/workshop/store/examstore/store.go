package examstore

import (
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
	"quorumlab/server/workshop/store/workshopstore"
	"quorumlab/server/workshop/store/workstore"
)

// Store stores exam attempts. It is safe for concurrent use.
type Store struct {
	db        *sqldb.DB
	records   *records.Store
	work      *workstore.Store
	workshops *workshopstore.Store
}

// New returns a store that uses the given topics, which must have the same database.
func New(
	db *sqldb.DB,
	shared *records.Store,
	work *workstore.Store,
	workshops *workshopstore.Store,
) *Store {
	return &Store{db: db, records: shared, work: work, workshops: workshops}
}
