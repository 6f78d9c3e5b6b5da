package sqldb

import (
	"context"
	"fmt"
	"path/filepath"
	"testing"
	"time"
)

func newTestPool(t *testing.T) *readPool {
	db, err := connectSQLite(filepath.Join(t.TempDir(), SqliteName), 1)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = db.Close() })
	return newSQLitePool(db)
}

func TestPreparedStatementsAreBounded(t *testing.T) {
	pool := newTestPool(t)
	for i := range maxStatements + 10 {
		var sum int
		if err := pool.QueryRowContext(t.Context(), fmt.Sprint("SELECT ? + ", i), 1).Scan(&sum); err != nil || sum != i+1 {
			t.Fatalf("1 + %d = %d, %v", i, sum, err)
		}
	}
	if len(pool.statements) != maxStatements {
		t.Errorf("%d statements are prepared, want %d", len(pool.statements), maxStatements)
	}
}

func TestAPreparedStatementWorksAfterAnInterruption(t *testing.T) {
	const count = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ?) SELECT max(i) FROM n"
	pool, n := newTestPool(t), 0
	ctx, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond)
	defer cancel()
	if err := pool.QueryRowContext(ctx, count, 100_000_000).Scan(&n); err == nil {
		t.Fatal("the query was not interrupted")
	}
	if err := pool.QueryRowContext(t.Context(), count, 3).Scan(&n); err != nil || n != 3 || pool.statements[count] == nil {
		t.Errorf("counted to %d with the statements %v: %v", n, pool.statements, err)
	}
}
