package sqldb

import (
	"database/sql"
	"slices"
)

// Lock names what a transaction needs for itself. On PostgreSQL, these are advisory locks that the transaction
// takes first and holds until it ends. SQLite has a single writer and ignores them.
//
// To avoid deadlocks, combine locks in this order: platforms, accounts, workshop, learner.
type Lock []lockStatement

type lockStatement struct {
	query string
	args  []any
}

// NoLock is for a transaction that makes no decision from rows that another one could change.
var NoLock Lock

// LockAccounts guards staff accounts, their links and sessions, and their number of workshops.
var LockAccounts = LockName("quorumlab accounts")

func LockName(name string) Lock {
	return Lock{{"SELECT pg_advisory_xact_lock(hashtextextended($1, 0))", []any{name}}}
}

// LockWorkshop excludes every other change in a workshop, including those of its learners.
func LockWorkshop(id string) Lock { return LockName(id) }

// LockPart guards one part of a workshop, such as a presentation, while its learners keep working.
func LockPart(workshopID, part string) Lock {
	return Lock{{`SELECT pg_advisory_xact_lock_shared(hashtextextended($1, 0)),
		pg_advisory_xact_lock(hashtextextended($1 || $2, 0))`, []any{workshopID, part}}}
}

// LockLearner guards the work of the people whom some entries belong to.
func LockLearner(entries ...string) (lock Lock) {
	for _, entry := range slices.Compact(slices.Sorted(slices.Values(entries))) {
		// The person can change in a merge while this waits for the workshop, so the entry is locked too.
		lock = append(lock, lockStatement{`SELECT pg_advisory_xact_lock_shared(hashtextextended(workshop, 0)),
			pg_advisory_xact_lock(hashtextextended(nullif(merged, ''), 0)), pg_advisory_xact_lock(hashtextextended(id, 0))
			FROM learners WHERE id = $1`, []any{entry}})
	}
	return lock
}

func (lock Lock) And(next Lock) Lock { return slices.Concat(lock, next) }

func (lock Lock) Take(tx *sql.Tx) error {
	for _, statement := range lock {
		if _, err := tx.Exec(statement.query, statement.args...); err != nil {
			return err
		}
	}
	return nil
}

// RequireRow returns ErrNone if a row was erased after the request loaded it.
func RequireRow(tx *sql.Tx, table, id string) error {
	return TranslateNoRows(tx.QueryRow("SELECT 1 FROM "+table+" WHERE id = ?", id).Scan(new(int)))
}
