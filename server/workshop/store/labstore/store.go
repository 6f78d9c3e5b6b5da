package labstore

import "quorumlab/server/workshop/store/sqldb"

// Store stores labs and assets. It is safe for concurrent use.
type Store struct {
	db   *sqldb.DB
	labs labCache
}

// New returns a store for a database.
func New(db *sqldb.DB) *Store {
	return &Store{db: db}
}
