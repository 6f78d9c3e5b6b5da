package signinstore

import (
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
)

// Store stores accounts and sessions. It is safe for concurrent use.
type Store struct {
	db      *sqldb.DB
	records *records.Store
}

// New returns a store that uses the given topics, which must have the same database.
func New(db *sqldb.DB, shared *records.Store) *Store {
	return &Store{db: db, records: shared}
}
