package store

// recordsT reads and changes what the topics share. It is safe for concurrent use.
type recordsT struct {
	db       *sqldbT
	editions editionCache
}

// newrecords returns a store for a database.
func newrecords(db *sqldbT) *recordsT {
	return &recordsT{db: db}
}
