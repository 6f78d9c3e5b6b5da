package web_test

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

	"quorumlab/server/internal/workshop"
	"quorumlab/server/internal/workshop/web"
	. "quorumlab/server/internal/workshop/workshoptest"
)

// storedValues returns the values in a data directory, regardless of the order of rows.
func storedValues(t *testing.T, dir string) []string {
	s, err := web.Open(t.Context(), dir)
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
		NoError(t, web.MoveToPostgres(ctx, from, url, NoProgress))
		if _, err := os.Stat(from + "/move-staging"); ReadFile(t, from, DatabaseFile) != original || err == nil {
			t.Errorf("%s: the source changed", name)
		}
		NoError(t, web.MoveToSQLite(ctx, url, back, NoProgress))
		ExpectText(t, fmt.Sprint(web.MoveToPostgres(ctx, back, url, NoProgress)), "already has data")
		ExpectText(t, fmt.Sprint(web.MoveToSQLite(ctx, url, from, NoProgress)), "already has data")
		if want := storedValues(t, from); len(want) < 500 || !slices.Equal(storedValues(t, back), want) {
			t.Errorf("%s: the copy differs from the %d values of the source", name, len(want))
		}
	}
}

func TestAFailedMoveCanBeRepeated(t *testing.T) {
	ctx, url, from := t.Context(), EmptyDatabase(t), ReleasedData(t)
	source, err := web.Open(ctx, from)
	NoError(t, err)
	_, err = source.Exec(ctx, "UPDATE submissions SET state = 'waiting'; UPDATE workshops SET title = ?", "a\x00\xff")
	NoError(t, errors.Join(err, source.Close()))
	release, err := web.Lock(ctx, from)
	NoError(t, err)
	ExpectText(t, fmt.Sprint(web.MoveToPostgres(ctx, from, url, NoProgress)), "a server is using")
	release()

	execute := func(statement string) {
		s, err := web.OpenPostgres(ctx, url, Discard)
		NoError(t, err)
		ExpectText(t, fmt.Sprint(web.MoveToSQLite(ctx, url, t.TempDir(), NoProgress)), "a server or grader is using")
		_, err = s.Exec(ctx, statement)
		NoError(t, errors.Join(err, s.Close()))
	}
	execute("CREATE RULE damage AS ON INSERT TO works DO ALSO UPDATE works SET ticks = 7")
	ExpectText(t, fmt.Sprint(web.MoveToPostgres(ctx, from, url, NoProgress)), "works: verification failed")
	execute("DROP RULE damage ON works")

	interrupted, interrupt := context.WithCancel(ctx)
	defer interrupt()
	err = web.MoveToPostgres(interrupted, from, url, func(table web.TableCopy) {
		if table.Name == "submissions" {
			interrupt()
		}
	})
	ExpectText(t, fmt.Sprint(err), "nothing was copied")

	repaired := 0
	if NoError(t, web.MoveToPostgres(ctx, from, url, func(table web.TableCopy) { repaired += table.Repaired })); repaired != 1 {
		t.Errorf("%d values were repaired, want 1", repaired)
	}
	moved, err := web.OpenPostgres(ctx, url, Discard)
	NoError(t, err)
	defer moved.Close()
	running, stop := context.WithCancel(ctx)
	var grader sync.WaitGroup
	grader.Go(func() { web.NewJudging(moved, PassAll, GradeScript, Discard).Run(running) })
	defer grader.Wait()
	defer stop()
	WaitFor(t, "the waiting submissions are graded", func() bool {
		states, err := moved.SelectStrings(ctx, "SELECT DISTINCT state FROM submissions")
		NoError(t, err)
		return slices.Equal(states, []string{workshop.StateJudged})
	})
}
