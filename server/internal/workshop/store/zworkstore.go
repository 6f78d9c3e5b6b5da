package store

// workstoreT stores learners' work. It is safe for concurrent use.
type workstoreT struct {
	db      *sqldbT
	records *recordsT
	queue   *queuestoreT
}

// newworkstore returns a store that uses the given topics, which must have the same database.
func newworkstore(db *sqldbT, shared *recordsT, queue *queuestoreT) *workstoreT {
	return &workstoreT{db: db, records: shared, queue: queue}
}
