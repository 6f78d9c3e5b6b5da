package store

// erasurestoreT deletes and erases. It is safe for concurrent use.
type erasurestoreT struct {
	db      *sqldbT
	records *recordsT
	people  *peoplestoreT
}

// newerasurestore returns a store that uses the given topics, which must have the same database.
func newerasurestore(db *sqldbT, shared *recordsT, people *peoplestoreT) *erasurestoreT {
	return &erasurestoreT{db: db, records: shared, people: people}
}
