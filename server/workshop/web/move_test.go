package web_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop/store"
)

// storedValues returns the values in a data directory, regardless of the order of rows.
func storedValues(t *testing.T, dir string) []string {
	s, err := store.Open(t.Context(), dir)
	NoError(t, err)
	NoError(t, s.Close())
	values := DumpFile(t, filepath.Join(dir, DatabaseFile), "goose_db_version", "sqlite_sequence", "pending_erasures")
	return slices.Sorted(strings.Lines(values))
}

func TestMoveThereAndBack(t *testing.T) {
	PostgresOnly(t)
	current := t.TempDir()
	NoError(t, newTown(t).store.Backup(t.Context(), filepath.Join(current, DatabaseFile)))
	for name, from := range map[string]string{"current": current, "released": ReleasedData(t)} {
		ctx, url, back := t.Context(), EmptyDatabase(t), t.TempDir()
		original := ReadFile(t, from, DatabaseFile)
		NoError(t, store.MoveToPostgres(ctx, from, url, NoProgress))
		if _, err := os.Stat(from + "/move-staging"); ReadFile(t, from, DatabaseFile) != original || err == nil {
			t.Errorf("%s: the source changed", name)
		}
		NoError(t, store.MoveToSQLite(ctx, url, back, NoProgress))
		ExpectText(t, fmt.Sprint(store.MoveToPostgres(ctx, back, url, NoProgress)), "already has data")
		ExpectText(t, fmt.Sprint(store.MoveToSQLite(ctx, url, from, NoProgress)), "already has data")
		if want := storedValues(t, from); len(want) < 500 || !slices.Equal(storedValues(t, back), want) {
			t.Errorf("%s: the copy differs from the %d values of the source", name, len(want))
		}
	}
}
