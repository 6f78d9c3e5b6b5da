package sqldb

import (
	"context"
	"database/sql"
	"strings"
	"sync"
)

// maxStatements is well above the number of the store's queries. Any further ones are parsed on each use.
const maxStatements = 500

// readPool keeps its queries prepared, because SQLite takes longer to parse most of them than to run them.
type readPool struct {
	*sql.DB

	mu         sync.Mutex
	statements map[string]*sql.Stmt // nil on PostgreSQL, whose driver has its own cache
}

func newSQLitePool(db *sql.DB) *readPool {
	return &readPool{DB: db, statements: map[string]*sql.Stmt{}}
}

func (p *readPool) QueryContext(ctx context.Context, query string, args ...any) (*sql.Rows, error) {
	if statement := p.prepared(ctx, query); statement != nil {
		return statement.QueryContext(ctx, args...)
	}
	return p.DB.QueryContext(ctx, query, args...)
}

func (p *readPool) QueryRowContext(ctx context.Context, query string, args ...any) *sql.Row {
	if statement := p.prepared(ctx, query); statement != nil {
		return statement.QueryRowContext(ctx, args...)
	}
	return p.DB.QueryRowContext(ctx, query, args...)
}

// prepared returns nil if the query must run unprepared, which also reports any error in it.
func (p *readPool) prepared(ctx context.Context, query string) *sql.Stmt {
	if p.statements == nil || strings.Contains(query, "?, ?") { // a list would need a statement for each length
		return nil
	}
	p.mu.Lock()
	statement, full := p.statements[query], len(p.statements) >= maxStatements
	p.mu.Unlock()
	if statement != nil || full {
		return statement
	}
	statement, err := p.PrepareContext(ctx, query) // without the lock, because it may wait for a connection
	if err != nil {
		return nil
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if earlier := p.statements[query]; earlier != nil {
		_ = statement.Close()
		return earlier
	}
	p.statements[query] = statement
	return statement
}
