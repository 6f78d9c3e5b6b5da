package store

// labstoreT stores labs and assets. It is safe for concurrent use.
type labstoreT struct {
	db   *sqldbT
	labs labCache
}

// newlabstore returns a store for a database.
func newlabstore(db *sqldbT) *labstoreT {
	return &labstoreT{db: db}
}
