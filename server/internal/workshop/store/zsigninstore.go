package store

// signinstoreT stores accounts and sessions. It is safe for concurrent use.
type signinstoreT struct {
	db      *sqldbT
	records *recordsT
}

// newsigninstore returns a store that uses the given topics, which must have the same database.
func newsigninstore(db *sqldbT, shared *recordsT) *signinstoreT {
	return &signinstoreT{db: db, records: shared}
}
