package ltistore

import (
	"time"

	"quorumlab/server/workshop/store/gradestore"
	"quorumlab/server/workshop/store/peoplestore"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/signinstore"
	"quorumlab/server/workshop/store/sqldb"
	"quorumlab/server/workshop/store/workshopstore"
)

// Store stores what connects workshops to an LMS. It is safe for concurrent use.
type Store struct {
	db        *sqldb.DB
	records   *records.Store
	workshops *workshopstore.Store
	people    *peoplestore.Store
	signIn    *signinstore.Store
	grades    *gradestore.Store
}

// New returns a store that uses the given topics, which must have the same database.
func New(
	db *sqldb.DB,
	shared *records.Store,
	workshops *workshopstore.Store,
	people *peoplestore.Store,
	signIn *signinstore.Store,
	grades *gradestore.Store,
) *Store {
	return &Store{db: db, records: shared, workshops: workshops, people: people, signIn: signIn, grades: grades}
}

// Now makes the store an lti.Host.
func (s *Store) Now() time.Time { return s.db.Now() }
