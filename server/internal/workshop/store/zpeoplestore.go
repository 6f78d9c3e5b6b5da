package store

// peoplestoreT stores learners. It is safe for concurrent use.
type peoplestoreT struct {
	db        *sqldbT
	records   *recordsT
	work      *workstoreT
	workshops *workshopstoreT
}

// newpeoplestore returns a store that uses the given topics, which must have the same database.
func newpeoplestore(
	db *sqldbT,
	shared *recordsT,
	work *workstoreT,
	workshops *workshopstoreT,
) *peoplestoreT {
	return &peoplestoreT{db: db, records: shared, work: work, workshops: workshops}
}
