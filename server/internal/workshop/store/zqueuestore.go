package store

import "quorumlab/server/internal/jobs"

// queuestoreT is the grading queue. It is safe for concurrent use.
type queuestoreT struct {
	db   *sqldbT
	jobs *jobs.Queue // nil on SQLite
}

// newqueuestore returns the queue of a database. On PostgreSQL, it is shared with other processes.
func newqueuestore(db *sqldbT) (*queuestoreT, error) {
	if !db.Shared() {
		return &queuestoreT{db: db}, nil
	}
	shared, err := jobs.New(db.pg.DB)
	if err != nil {
		return nil, err
	}
	return &queuestoreT{db: db, jobs: shared}, nil
}
