package store

// gradestoreT reads and overrides grades. It is safe for concurrent use.
type gradestoreT struct {
	db      *sqldbT
	records *recordsT
	work    *workstoreT
}

// newgradestore returns a store that uses the given topics, which must have the same database.
func newgradestore(db *sqldbT, shared *recordsT, work *workstoreT) *gradestoreT {
	return &gradestoreT{db: db, records: shared, work: work}
}
