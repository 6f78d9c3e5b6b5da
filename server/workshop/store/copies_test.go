package store_test

import (
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store"
	"quorumlab/server/workshop/store/sqldb"
)

const replacedName = sqldb.SqliteName + ".20261221-091500"

func expectInNoFile(t *testing.T, dir string, texts ...string) {
	t.Helper()
	entries, err := os.ReadDir(dir)
	NoError(t, err)
	for _, entry := range entries {
		for _, text := range texts {
			if strings.Contains(ReadFile(t, dir, entry.Name()), text) {
				t.Errorf("%s has %q", entry.Name(), text)
			}
		}
	}
}

// copyOpenDatabase leaves what a restore does after a crash: a database whose latest rows are in its log.
func copyOpenDatabase(t *testing.T, dir string) string {
	t.Helper()
	for _, suffix := range []string{"", sqldb.WalSuffix, "-shm"} {
		NoError(t, os.WriteFile(filepath.Join(dir, replacedName+suffix), []byte(ReadFile(t, dir, sqldb.SqliteName+suffix)), 0o600))
	}
	return filepath.Join(dir, replacedName)
}

func TestEveryErasureCoversCopies(t *testing.T) {
	SQLiteOnly(t)
	for _, kind := range []string{"person", "own data", "workshop", "retention"} {
		t.Run(kind, func(t *testing.T) {
			ctx, dir := t.Context(), t.TempDir()
			r := NewRoomIn(t, dir, PassAll)
			ada, bob := r.NewInstructor("Ada"), r.NewVisitor()
			id, code := ada.NewWorkshop("W", "kill-the-leader")
			_, otherCode := ada.NewWorkshop("Other", "kill-the-leader")
			bob.SendForm("/join", "code", code, "name", "Bob Private")
			bob.SendNews(NewsOf(0, "a private command"))
			r.NewVisitor().SendForm("/join", "code", otherCode, "name", "Cid Remains")
			ada.SendForm("/class/w/" + id + "/archive")
			replaced := copyOpenDatabase(t, dir)
			w, person := &workshop.Workshop{ID: id}, Column(t, r.Store, "SELECT id FROM learners WHERE workshop = ?", id)[0]
			_, question := ada.SendForm("/class/w/"+id+"/erase", "ask", "1")
			ExpectText(t, question, "1 rollback file")
			_, page := ada.Visit("/class/w/" + id + "/storage")
			ExpectText(t, page, replacedName)

			var err error
			switch kind {
			case "person":
				err = r.Store.Erasure.ErasePerson(ctx, w, person, "Erased a person")
			case "own data":
				err = r.Store.Erasure.EraseLearnersData(ctx, w, person)
			case "workshop":
				err = r.Store.Erasure.EraseWorkshop(ctx, id)
			case "retention":
				_, err = r.Store.Erasure.Expire(ctx, time.Now().Add(time.Hour))
			}
			NoError(t, err)
			expectInNoFile(t, dir, "Bob Private", "a private command", person)
			ExpectText(t, ReadFile(t, replaced), "Cid Remains")
		})
	}
}

// The copy of each release must lose exactly the rows that the migrated database loses.
func TestErasureInTheBackupsOfReleases(t *testing.T) {
	SQLiteOnly(t)
	samples, err := filepath.Glob(ReleasedDir + "../*/" + sqldb.SqliteName)
	NoError(t, err)
	for _, sample := range samples {
		t.Run(filepath.Base(filepath.Dir(sample)), func(t *testing.T) {
			ctx, dir := t.Context(), t.TempDir()
			_, err := store.Restore(ctx, dir, sample)
			NoError(t, err)
			s := OpenStore(t, dir)
			backup := s.MigrationBackup()
			version := schemaOf(t, backup)
			expectSameRows := func() {
				t.Helper()
				rolledBack := t.TempDir()
				_, err := store.Restore(ctx, rolledBack, backup)
				NoError(t, err)
				old := OpenStore(t, rolledBack)
				for _, table := range Column(t, s, "SELECT name FROM sqlite_master WHERE type = 'table' AND name <> 'pending_erasures'") {
					count := "SELECT count(*) FROM " + table
					if table == "changes" {
						count += " WHERE what <> 'Erased a person'"
					}
					if got, want := Column(t, old, count)[0], Column(t, s, count)[0]; got != want {
						t.Errorf("%s has %s rows after a rollback, want %s", table, got, want)
					}
				}
			}
			finishErasures := func() {
				t.Helper()
				dbOf(s).Eraser.Next = time.Time{}
				NoError(t, s.Erase(ctx))
				expectSameRows()
			}
			dbOf(s).Eraser.Next = time.Now().Add(time.Hour)
			people := Column(t, s, "SELECT id FROM learners WHERE merged = '' AND trial = 0 ORDER BY id")
			people = people[:(len(people)+1)/2]
			for _, id := range people {
				w := &workshop.Workshop{ID: Column(t, s, "SELECT workshop FROM learners WHERE id = ?", id)[0]}
				NoError(t, s.Erasure.ErasePerson(ctx, w, id, "Erased a person"))
			}
			finishErasures()
			expectInNoFile(t, dir, people...)
			dbOf(s).Eraser.Next = time.Now().Add(time.Hour)
			for _, id := range Column(t, s, "SELECT id FROM workshops") {
				NoError(t, s.Erasure.EraseWorkshop(ctx, id))
			}
			finishErasures()
			if got := schemaOf(t, backup); got != version {
				t.Errorf("the backup has schema %d, want %d", got, version)
			}
		})
	}
}

func TestAnInterruptedErasureReachesTheCopies(t *testing.T) {
	SQLiteOnly(t)
	for _, next := range []string{"start", "restore"} {
		t.Run(next, func(t *testing.T) {
			ctx, dir := t.Context(), ReleasedData(t)
			s, err := store.Open(ctx, dir)
			NoError(t, err)
			dbOf(s).Eraser.Next = time.Now().Add(time.Hour)
			NoError(t, s.Erasure.ErasePerson(ctx, &workshop.Workshop{ID: ReleasedWorkshop}, "pjbvbumidzgc5u5h", "Erased a person"))
			NoError(t, s.Close())
			ExpectText(t, ReadFile(t, s.MigrationBackup()), "Learner Two")
			if next == "start" {
				NoError(t, OpenStore(t, dir).Erase(ctx))
			} else {
				_, err = store.Restore(ctx, dir, s.MigrationBackup())
				NoError(t, err)
			}
			expectInNoFile(t, dir, "Learner Two", "L. Two", "two@example.org")
			ExpectText(t, ReadFile(t, s.MigrationBackup()), "Learner One has until")
		})
	}
}

func TestACopyCanKnowAPersonDifferently(t *testing.T) {
	SQLiteOnly(t)
	ctx, dir := t.Context(), t.TempDir()
	s := OpenStore(t, dir)
	w, err := AddWorkshop(ctx, s, "ada", workshop.Rules{Title: "W"}, "lab", []*workshop.Edition{{ID: "a"}})
	NoError(t, err)
	add := func(name string) string {
		l, _, err := AddLearner(ctx, s, w, name)
		NoError(t, err)
		return l.ID
	}
	bob, alias, unmerged, lost := add("Bob Private"), add("Private Alias"), add("Cid Unmerged"), add("Dee Lost")
	Execute(t, s, "UPDATE learners SET merged = ?1, parent = ?1 WHERE id IN (?2, ?3)", bob, alias, unmerged)
	replaced := copyOpenDatabase(t, dir)

	// A restore loses three entries and the merges, and Bob joins again.
	Execute(t, s, "DELETE FROM learners WHERE id IN (?, ?, ?)", bob, alias, lost)
	Execute(t, s, "UPDATE learners SET merged = '', parent = ''")
	NoError(t, s.Erasure.ErasePerson(ctx, w, add("bob private"), "Erased a person"))
	expectInNoFile(t, dir, "Bob Private", "Private Alias")
	rolledBack := t.TempDir()
	_, err = store.Restore(ctx, rolledBack, replaced)
	NoError(t, err)
	if got := fmt.Sprint(Column(t, OpenStore(t, rolledBack), "SELECT name FROM learners WHERE merged = '' ORDER BY name")); got != "[Cid Unmerged Dee Lost]" {
		t.Errorf("the copy has %s", got)
	}
}

func TestADamagedCopyIsDeletedByAnErasure(t *testing.T) {
	SQLiteOnly(t)
	good := ReadFile(t, ReleasedDir, sqldb.SqliteName)
	const page = 4096
	for _, test := range []struct{ suffix, content string }{
		{"", good[page:]}, {"", good[:20*page] + strings.Repeat("\x00", page) + good[21*page:]}, {sqldb.WalSuffix, "Learner Two"},
	} {
		dir := ReleasedData(t)
		NoError(t, os.WriteFile(filepath.Join(dir, replacedName+test.suffix), []byte(test.content), 0o600))
		s, log := OpenStore(t, dir), new(strings.Builder)
		s.SetLogger(slog.New(slog.NewTextHandler(log, nil)))
		NoError(t, s.Erasure.EraseWorkshop(t.Context(), ReleasedWorkshop))
		expectInNoFile(t, dir, "Learner Two")
		ExpectText(t, log.String(), "database copy deleted", replacedName, "damaged")
	}
}

func TestACopyThatCannotBeRewrittenStaysPending(t *testing.T) {
	SQLiteOnly(t)
	ctx, dir := t.Context(), ReleasedData(t)
	s := OpenStore(t, dir)
	free, calls := dbOf(s).Storage.Free, 0
	dbOf(s).Storage.Free = func() int64 {
		if calls++; calls == 1 {
			return 0
		}
		return free()
	}
	NoError(t, s.Erasure.EraseWorkshop(ctx, ReleasedWorkshop))
	expectOnDisk(t, dir, false, "Learner Two")
	ExpectText(t, ReadFile(t, s.MigrationBackup()), "Learner Two")
	dbOf(s).Eraser.Next = time.Time{}
	NoError(t, s.Erase(ctx))
	expectInNoFile(t, dir, "Learner Two", ReleasedWorkshop)
}

func TestCopiesExpire(t *testing.T) {
	SQLiteOnly(t)
	ctx, dir, now := t.Context(), t.TempDir(), time.Now()
	const ancient, operators = "class.sqlite.schema-7.20200101-000000", "class.sqlite.20200101-000000.keep"
	later := "class.sqlite." + now.UTC().AddDate(0, 0, 10).Format("20060102-150405") + "-2"
	for _, name := range []string{ancient, operators, later, later + "-wal", later + "-shm"} {
		NoError(t, os.WriteFile(filepath.Join(dir, name), nil, 0o600))
	}
	s, err := store.Open(ctx, dir)
	NoError(t, err)
	for _, step := range []struct{ days, copies int }{{29, 2}, {31, 1}, {39, 1}, {41, 0}} {
		s.SetClock(func() time.Time { return now.AddDate(0, 0, step.days) })
		NoError(t, s.ExpireCopies(ctx))
		if copies, err := s.Copies(ctx); err != nil || len(copies) != step.copies {
			t.Errorf("after %d days: %v, %v; want %d copies", step.days, copies, err, step.copies)
		}
	}
	NoError(t, s.Close())
	expectFiles(t, dir, filepath.Join(dir, operators))
}
