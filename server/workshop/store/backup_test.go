package store_test

import (
	"database/sql"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store"
	"quorumlab/server/workshop/store/sqldb"
)

// sqliteFile returns the content of a database file after running a statement on it.
func sqliteFile(t *testing.T, content, statement string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "db")
	NoError(t, os.WriteFile(path, []byte(content), 0o600))
	db, err := sql.Open("sqlite", path)
	NoError(t, err)
	_, err = db.Exec(statement)
	NoError(t, errors.Join(err, db.Close()))
	return ReadFile(t, path)
}

func TestRestoreWithUnusableFiles(t *testing.T) {
	SQLiteOnly(t)
	good := ReadFile(t, ReleasedDir, sqldb.SqliteName)
	const page, later = 4096, "INSERT INTO goose_db_version (version_id, is_applied) VALUES (999, 1)"
	for _, test := range []struct{ name, content, want string }{
		{"no bytes", "", "it is empty"},
		{"text", strings.Repeat("Dear Ada\n", 100), "not a database"},
		{"foreign", sqliteFile(t, "", "CREATE TABLE workshops (name)"), "not a Quorum Lab database"},
		{"truncated", good[:len(good)/2], "malformed"},
		{"zeroed page", good[:20*page] + strings.Repeat("\x00", page) + good[21*page:], "damaged"},
		{"newer", sqliteFile(t, good, later), "later release"},
	} {
		t.Run(test.name+" as the backup", func(t *testing.T) {
			dir, backup := ReleasedData(t), filepath.Join(t.TempDir(), "backup")
			NoError(t, os.WriteFile(backup, []byte(test.content), 0o600))
			_, err := store.Restore(t.Context(), dir, backup)
			if err == nil || !strings.Contains(err.Error(), test.want) || !strings.Contains(err.Error(), backup) {
				t.Errorf("got %v, want the file name and %q", err, test.want)
			}
			if ReadFile(t, dir, sqldb.SqliteName) != good {
				t.Error("the database was changed")
			}
		})
		t.Run(test.name+" as the database", func(t *testing.T) {
			dir := t.TempDir()
			NoError(t, os.WriteFile(filepath.Join(dir, sqldb.SqliteName), []byte(test.content), 0o600))
			before, err := store.Restore(t.Context(), dir, ReleasedDir+sqldb.SqliteName)
			NoError(t, err)
			if ReadFile(t, dir, sqldb.SqliteName) != good || ReadFile(t, before) != test.content {
				t.Error("want the backup in place and the previous file unchanged")
			}
		})
	}
}

// The log of a crashed server must not be applied to the backup, and must survive for an undo.
func TestRestoreAfterACrash(t *testing.T) {
	SQLiteOnly(t)
	ctx, running, crashed := t.Context(), t.TempDir(), t.TempDir()
	NewRoomIn(t, running, PassAll).NewInstructor("Ada").NewWorkshop("Only in the log", "put-and-get")
	for _, name := range []string{sqldb.SqliteName, sqldb.SqliteName + sqldb.WalSuffix} {
		NoError(t, os.WriteFile(filepath.Join(crashed, name), []byte(ReadFile(t, running, name)), 0o600))
	}
	backup := ReleasedDir + sqldb.SqliteName
	for _, want := range []string{"Fixture workshop, open", "Only in the log", "Fixture workshop, open"} {
		before, err := store.Restore(ctx, crashed, backup)
		NoError(t, err)
		s, err := store.Open(ctx, crashed)
		NoError(t, err)
		titles, err := dbOf(s).SelectStrings(ctx, "SELECT title FROM workshops")
		NoError(t, errors.Join(err, s.Close()))
		if len(titles) != 1 || titles[0] != want || before == backup {
			t.Fatalf("restored %s (previous: %s): got %q, want %q", backup, before, titles, want)
		}
		backup = before
	}
}

func TestBackupNeedsADatabase(t *testing.T) {
	SQLiteOnly(t)
	dir := t.TempDir()
	err := store.Backup(t.Context(), dir, filepath.Join(dir, "backup"))
	if left, _ := os.ReadDir(dir); err == nil || !strings.Contains(err.Error(), "no database") || len(left) > 0 {
		t.Errorf("got %v and the files %v; want an error and no files", err, left)
	}
}

func TestDirectoryNames(t *testing.T) {
	SQLiteOnly(t)
	for _, name := range []string{"C# course", "why?mode=ro", "100%", "a%20b", "Übung 課", `a\b`, "file:x", "it's"} {
		t.Run(name, func(t *testing.T) {
			ctx, backup := t.Context(), filepath.Join(name, name)
			t.Chdir(t.TempDir())
			release, err := sqldb.LockDirectory(ctx, name)
			NoError(t, err)
			s, err := store.Open(ctx, name)
			NoError(t, err)
			NoError(t, errors.Join(store.Backup(ctx, name, backup), s.Close()))
			release()
			_, err = store.Restore(ctx, name, backup)
			NoError(t, err)
			if entries, _ := os.ReadDir("."); len(entries) != 1 {
				t.Errorf("stray files: %v", entries)
			}
			if info, err := os.Stat(backup); err != nil || info.Mode().Perm() != 0o600 {
				t.Errorf("the backup must have mode 0600: %v, %v", info, err)
			}
		})
	}
}

// TestTheDatabase is opened again with all that is in it, copied while it is used, and not
// touched if it is of a later release.
func TestTheDatabase(t *testing.T) {
	SQLiteOnly(t)
	folder, ctx := t.TempDir(), t.Context()
	s, err := store.Open(ctx, folder)
	if err != nil {
		t.Fatal(err)
	}
	w, err := AddWorkshop(ctx, s, "ada", workshop.Rules{Title: "W"}, "lab", []*workshop.Edition{{ID: "a"}, {ID: "b"}})
	if err != nil {
		t.Fatal(err)
	}
	if err := s.Backup(ctx, folder+"/copy.sqlite"); err != nil {
		t.Fatal(err)
	}
	if err := s.Backup(ctx, folder+"/copy.sqlite"); err == nil {
		t.Error("a backup was overwritten")
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	if s, err = store.Open(ctx, folder); err != nil {
		t.Fatal(err)
	}
	if again, err := s.Workshops.Workshop(ctx, "ada", w.ID); err != nil || strings.Join(again.Tasks, " ") != "a b" {
		t.Errorf("%+v, %v", again, err)
	}
	if _, err := dbOf(s).Writer.DB.Exec("INSERT INTO goose_db_version (version_id, is_applied) VALUES (999, 1)"); err != nil {
		t.Fatal(err)
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	if _, err := store.Open(ctx, folder); err == nil || !strings.Contains(err.Error(), "later release") {
		t.Errorf("a database of a later release: %v", err)
	}
}

// TestRestore goes back to a backup and keeps what was there; not below a running server.
func TestRestore(t *testing.T) {
	SQLiteOnly(t)
	ctx, folder := t.Context(), t.TempDir()
	make := func(title string) {
		t.Helper()
		s, err := store.Open(ctx, folder)
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		if _, err := AddWorkshop(ctx, s, "ada", workshop.Rules{Title: title}, "lab", []*workshop.Edition{{ID: "a"}}); err != nil {
			t.Fatal(err)
		}
		if title == "first" {
			if err := s.Backup(ctx, folder+"/backup"); err != nil {
				t.Fatal(err)
			}
		}
	}
	titles := func() string {
		t.Helper()
		s, err := store.Open(ctx, folder)
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		all, err := dbOf(s).SelectStrings(ctx, "SELECT title FROM workshops ORDER BY title")
		if err != nil {
			t.Fatal(err)
		}
		return strings.Join(all, " ")
	}
	make("first")
	make("second")
	release, err := sqldb.LockDirectory(ctx, folder)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := store.Restore(ctx, folder, folder+"/backup"); !errors.Is(err, sqldb.ErrInUse) {
		t.Errorf("below a running server: %v", err)
	}
	release()
	if err := os.WriteFile(folder+"/letter", []byte("Dear Ada"), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := store.Restore(ctx, folder, folder+"/letter"); err == nil || titles() != "first second" {
		t.Errorf("a letter as a backup: %v, and there is %s", err, titles())
	}
	before, err := store.Restore(ctx, folder, folder+"/backup")
	if err != nil || titles() != "first" {
		t.Errorf("%v; there is %s, expected first", err, titles())
	}
	if _, err := store.Restore(ctx, folder, before); err != nil || titles() != "first second" {
		t.Errorf("and back: %v; there is %s", err, titles())
	}
	if left, _ := filepath.Glob(folder + "/restore-*"); len(left) > 0 {
		t.Errorf("left behind: %v", left)
	}
}
