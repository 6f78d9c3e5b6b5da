package store

import "time"

// ltistoreT stores what connects workshops to an LMS. It is safe for concurrent use.
type ltistoreT struct {
	db        *sqldbT
	records   *recordsT
	workshops *workshopstoreT
	people    *peoplestoreT
	signIn    *signinstoreT
	grades    *gradestoreT
}

// newltistore returns a store that uses the given topics, which must have the same database.
func newltistore(
	db *sqldbT,
	shared *recordsT,
	workshops *workshopstoreT,
	people *peoplestoreT,
	signIn *signinstoreT,
	grades *gradestoreT,
) *ltistoreT {
	return &ltistoreT{db: db, records: shared, workshops: workshops, people: people, signIn: signIn, grades: grades}
}

// Now makes the store an lti.Host.
func (s *ltistoreT) Now() time.Time { return s.db.Now() }
