package store

// examstoreT stores exam attempts. It is safe for concurrent use.
type examstoreT struct {
	db        *sqldbT
	records   *recordsT
	work      *workstoreT
	workshops *workshopstoreT
}

// newexamstore returns a store that uses the given topics, which must have the same database.
func newexamstore(
	db *sqldbT,
	shared *recordsT,
	work *workstoreT,
	workshops *workshopstoreT,
) *examstoreT {
	return &examstoreT{db: db, records: shared, work: work, workshops: workshops}
}
