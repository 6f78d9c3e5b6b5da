package sqldb

import (
	"context"
	"database/sql"
	"strings"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/metrics"
)

// Querier is the read pool or a transaction.
type Querier interface {
	QueryContext(ctx context.Context, query string, args ...any) (*sql.Rows, error)
}

type ScanFunc = func(...any) error

// EachRow calls do for every row of a query.
func EachRow(ctx context.Context, db Querier, do func(ScanFunc) error, query string, args ...any) error {
	if _, inTransaction := db.(*sql.Tx); inTransaction {
		// Interrupting a statement can roll back the transaction, which other requests share.
		ctx = context.WithoutCancel(ctx)
	} else {
		defer metrics.Since(metrics.DatabaseReads, time.Now())
	}
	rows, err := db.QueryContext(ctx, query, args...)
	if err != nil {
		return err
	}
	defer rows.Close()
	for rows.Next() {
		if err := do(rows.Scan); err != nil {
			return err
		}
	}
	return rows.Err()
}

// SelectAll returns one T per row. columns gives the scan destinations within a T.
func SelectAll[T any](ctx context.Context, db Querier, columns func(*T) []any, query string, args ...any) ([]*T, error) {
	var all []*T
	err := EachRow(ctx, db, func(scan ScanFunc) error {
		all = append(all, new(T))
		return scan(columns(all[len(all)-1])...)
	}, query, args...)
	return all, err
}

// First returns the first result of a query, or [workshop.ErrNone].
func First[T any](all []*T, err error) (*T, error) {
	if err != nil {
		return nil, err
	}
	if len(all) == 0 {
		return nil, workshop.ErrNone
	}
	return all[0], nil
}

// ExecAll runs several statements with the same arguments.
func ExecAll(tx *sql.Tx, statements []string, args ...any) error {
	for _, statement := range statements {
		if _, err := tx.Exec(statement, args...); err != nil {
			return err
		}
	}
	return nil
}

// Subqueries for the learner entries of the person, or of the workshop, whose ID is the first argument.
const (
	PersonEntries   = "(SELECT id FROM learners WHERE id = ?1 OR merged = ?1)"
	WorkshopEntries = "(SELECT id FROM learners WHERE workshop = ?1)"
)

// MaxListedEntries is how many entries a query names one by one. Beyond that, it reads the whole workshop.
const MaxListedEntries = 100

// byEntry maps the ID of every entry of some people in one workshop to its person.
type byEntry map[string]*workshop.Learner

func EntriesOf(people []*workshop.Learner) byEntry {
	entries := byEntry{}
	for _, l := range people {
		for _, id := range l.EntryIDs() {
			entries[id] = l
		}
	}
	return entries
}

// Each runs a query in which {entries} stands for the entries, and whose first column is an entry's
// ID. It scans the other columns into dest before each call of do.
func (entries byEntry) Each(ctx context.Context, db Querier, query string, dest []any, do func(*workshop.Learner)) error {
	if len(entries) == 0 {
		return nil
	}
	var args []any
	for id := range entries {
		args = append(args, id)
	}
	list := "(?" + strings.Repeat(", ?", len(args)-1) + ")"
	if len(args) > MaxListedEntries {
		list, args = WorkshopEntries, []any{entries[args[0].(string)].Workshop}
	}
	var id string
	dest = append([]any{&id}, dest...)
	return EachRow(ctx, db, func(scan ScanFunc) error {
		err := scan(dest...)
		if l := entries[id]; err == nil && l != nil {
			do(l)
		}
		return err
	}, strings.Replace(query, "{entries}", list, 1), args...)
}

// CheckCount returns exceeded if a query's result is greater than limit.
func CheckCount(tx *sql.Tx, limit int64, exceeded error, query string, args ...any) error {
	var count int64
	if err := tx.QueryRow(query, args...).Scan(&count); err != nil || count <= limit {
		return err
	}
	return exceeded
}

// BatchValues limits the values in one INSERT statement.
const BatchValues = 500

// StorableText replaces the bytes that PostgreSQL rejects. A crashing lab can print anything.
func StorableText(text string) string {
	return strings.ReplaceAll(strings.ToValidUTF8(text, "\uFFFD"), "\x00", "\uFFFD")
}
