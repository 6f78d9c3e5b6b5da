// Package store has the queries, transactions, migrations and backups of workshops, for SQLite and PostgreSQL.
//
// Exported methods take values, never SQL fragments, and return no connection or transaction. So every transaction and
// every lock is in this package, where the order in writelocks.go prevents deadlocks.
package store
