package class

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
)

func noProgress(TableCopy) {}

// storedValues returns the values in a data directory, regardless of the order of rows.
func storedValues(t *testing.T, dir string) []string {
	s, err := Open(t.Context(), dir)
	noError(t, err)
	noError(t, s.Close())
	values := dumpFile(t, filepath.Join(dir, databaseFile), "goose_db_version", "sqlite_sequence", "pending_erasures")
	return slices.Sorted(strings.Lines(values))
}

func TestMoveThereAndBack(t *testing.T) {
	postgresOnly(t)
	current := t.TempDir()
	noError(t, newTown(t).store.Backup(t.Context(), filepath.Join(current, databaseFile)))
	for name, from := range map[string]string{"current": current, "released": releasedData(t)} {
		ctx, url, back := t.Context(), emptyDatabase(t), t.TempDir()
		original := readFile(t, from, databaseFile)
		noError(t, MoveToPostgres(ctx, from, url, noProgress))
		if _, err := os.Stat(from + "/move-staging"); readFile(t, from, databaseFile) != original || err == nil {
			t.Errorf("%s: the source changed", name)
		}
		noError(t, MoveToSQLite(ctx, url, back, noProgress))
		expectText(t, fmt.Sprint(MoveToPostgres(ctx, back, url, noProgress)), "already has data")
		expectText(t, fmt.Sprint(MoveToSQLite(ctx, url, from, noProgress)), "already has data")
		if want := storedValues(t, from); len(want) < 500 || !slices.Equal(storedValues(t, back), want) {
			t.Errorf("%s: the copy differs from the %d values of the source", name, len(want))
		}
	}
}

func TestAFailedMoveCanBeRepeated(t *testing.T) {
	ctx, url, from := t.Context(), emptyDatabase(t), releasedData(t)
	source, err := Open(ctx, from)
	noError(t, err)
	_, err = source.exec(ctx, "UPDATE submissions SET state = 'waiting'; UPDATE workshops SET title = ?", "a\x00\xff")
	noError(t, errors.Join(err, source.Close()))
	release, err := Lock(ctx, from)
	noError(t, err)
	expectText(t, fmt.Sprint(MoveToPostgres(ctx, from, url, noProgress)), "a server is using")
	release()

	execute := func(statement string) {
		s, err := OpenPostgres(ctx, url, discard)
		noError(t, err)
		expectText(t, fmt.Sprint(MoveToSQLite(ctx, url, t.TempDir(), noProgress)), "a server or grader is using")
		_, err = s.exec(ctx, statement)
		noError(t, errors.Join(err, s.Close()))
	}
	execute("CREATE RULE damage AS ON INSERT TO works DO ALSO UPDATE works SET ticks = 7")
	expectText(t, fmt.Sprint(MoveToPostgres(ctx, from, url, noProgress)), "works: verification failed")
	execute("DROP RULE damage ON works")

	interrupted, interrupt := context.WithCancel(ctx)
	defer interrupt()
	err = MoveToPostgres(interrupted, from, url, func(table TableCopy) {
		if table.Name == "submissions" {
			interrupt()
		}
	})
	expectText(t, fmt.Sprint(err), "nothing was copied")

	repaired := 0
	if noError(t, MoveToPostgres(ctx, from, url, func(table TableCopy) { repaired += table.Repaired })); repaired != 1 {
		t.Errorf("%d values were repaired, want 1", repaired)
	}
	moved, err := OpenPostgres(ctx, url, discard)
	noError(t, err)
	defer moved.Close()
	running, stop := context.WithCancel(ctx)
	var grader sync.WaitGroup
	grader.Go(func() { NewJudging(moved, pass, tryScript, discard).Run(running) })
	defer grader.Wait()
	defer stop()
	waitFor(t, "the waiting submissions are graded", func() bool {
		states, err := moved.words(ctx, "SELECT DISTINCT state FROM submissions")
		noError(t, err)
		return slices.Equal(states, []string{judged})
	})
}
