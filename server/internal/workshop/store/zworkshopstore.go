package store

// workshopstoreT stores workshops. It is safe for concurrent use.
type workshopstoreT struct {
	db      *sqldbT
	records *recordsT
	work    *workstoreT
}

// newworkshopstore returns a store that uses the given topics, which must have the same database.
func newworkshopstore(db *sqldbT, shared *recordsT, work *workstoreT) *workshopstoreT {
	return &workshopstoreT{db: db, records: shared, work: work}
}
