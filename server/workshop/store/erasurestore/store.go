package erasurestore

import (
	"quorumlab/server/workshop/store/peoplestore"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
)

// Store deletes and erases. It is safe for concurrent use.
type Store struct {
	db      *sqldb.DB
	records *records.Store
	people  *peoplestore.Store
}

// New returns a store that uses the given topics, which must have the same database.
func New(db *sqldb.DB, shared *records.Store, people *peoplestore.Store) *Store {
	return &Store{db: db, records: shared, people: people}
}
