package queuestore

import (
	"quorumlab/server/workshop/postgres"
	"quorumlab/server/workshop/store/sqldb"
)

// Store is the grading queue. It is safe for concurrent use.
type Store struct {
	db   *sqldb.DB
	jobs *postgres.JobQueue // nil on SQLite

	observed observedQueue
}

// New returns the queue of a database. On PostgreSQL, it is shared with other processes.
func New(db *sqldb.DB) (*Store, error) {
	if !db.Shared() {
		return &Store{db: db}, nil
	}
	shared, err := postgres.NewJobQueue(db.PG.DB)
	if err != nil {
		return nil, err
	}
	return &Store{db: db, jobs: shared}, nil
}
