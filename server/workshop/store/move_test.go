package store_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/grading"
	"quorumlab/server/workshop/store"
	"quorumlab/server/workshop/store/labstore"
	"quorumlab/server/workshop/store/sqldb"
)

func TestAFailedMoveCanBeRepeated(t *testing.T) {
	ctx, url, from := t.Context(), EmptyDatabase(t), ReleasedData(t)
	source, err := store.Open(ctx, from)
	NoError(t, err)
	_, err = dbOf(source).Exec(ctx, "UPDATE submissions SET state = 'waiting'; UPDATE workshops SET title = ?", "a\x00\xff")
	NoError(t, errors.Join(err, source.Close()))
	release, err := sqldb.LockDirectory(ctx, from)
	NoError(t, err)
	ExpectText(t, fmt.Sprint(store.MoveToPostgres(ctx, from, url, NoProgress)), "a server is using")
	release()

	execute := func(statement string) {
		s, err := store.OpenPostgres(ctx, url, Discard)
		NoError(t, err)
		ExpectText(t, fmt.Sprint(store.MoveToSQLite(ctx, url, t.TempDir(), NoProgress)), "a server or grader is using")
		NoError(t, s.Labs.AddServed(ctx, []labstore.ServedVersion{{SHA256: "a"}})) // as a server does; it is not data
		served, err := s.Labs.WasServed(ctx, labstore.ServedVersion{SHA256: "a", Lab: "b"})
		if !served {
			t.Errorf("the version was not recorded: %v", err)
		}
		_, err = dbOf(s).Exec(ctx, statement)
		NoError(t, errors.Join(err, s.Close()))
	}
	execute("CREATE RULE damage AS ON INSERT TO works DO ALSO UPDATE works SET ticks = 7")
	ExpectText(t, fmt.Sprint(store.MoveToPostgres(ctx, from, url, NoProgress)), "works: verification failed")
	execute("DROP RULE damage ON works")

	interrupted, interrupt := context.WithCancel(ctx)
	defer interrupt()
	err = store.MoveToPostgres(interrupted, from, url, func(table store.TableCopy) {
		if table.Name == "submissions" {
			interrupt()
		}
	})
	ExpectText(t, fmt.Sprint(err), "nothing was copied")

	repaired := 0
	if NoError(t, store.MoveToPostgres(ctx, from, url, func(table store.TableCopy) { repaired += table.Repaired })); repaired != 1 {
		t.Errorf("%d values were repaired, want 1", repaired)
	}
	moved, err := store.OpenPostgres(ctx, url, Discard)
	NoError(t, err)
	defer moved.Close()
	running, stop := context.WithCancel(ctx)
	var grader sync.WaitGroup
	grader.Go(func() { CollectAndGrade(running, grading.NewJudging(moved, PassAll, GradeScript, Discard)) })
	defer grader.Wait()
	defer stop()
	WaitFor(t, "the waiting submissions are graded", func() bool {
		states, err := dbOf(moved).SelectStrings(ctx, "SELECT DISTINCT state FROM submissions")
		NoError(t, err)
		return slices.Equal(states, []string{workshop.StateJudged})
	})
}
