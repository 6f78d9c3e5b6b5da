package records

import "quorumlab/server/workshop/store/sqldb"

// Store reads and changes what the topics share. It is safe for concurrent use.
type Store struct {
	db       *sqldb.DB
	editions editionCache
}

// New returns a store for a database.
func New(db *sqldb.DB) *Store {
	return &Store{db: db}
}
