package class

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// releasedWorkshop is the ID of the workshop in [releasedData].
const releasedWorkshop = "bsavo2kuf4cprmtd"

// classDir is server/class, which has the fixtures. Each test starts in the directory of its package.
var classDir = func() string {
	dir, _ := os.Getwd()
	for dir != filepath.Dir(dir) && filepath.Base(dir) != "server" {
		dir = filepath.Dir(dir)
	}
	return filepath.Join(dir, "class")
}()

// releasedDir has the database and the exports of release c7c4cfd. It ends with a slash.
var releasedDir = classDir + "/testdata/c7c4cfd/"

func noError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func readFile(t *testing.T, path ...string) string {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(path...))
	noError(t, err)
	return string(content)
}

// releasedData returns a data directory with the database of release c7c4cfd.
func releasedData(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	_, err := Restore(t.Context(), dir, releasedDir+databaseFile)
	noError(t, err)
	return dir
}

func TestMigrationWritesABackupFirst(t *testing.T) {
	sqliteOnly(t)
	ctx, dir := t.Context(), releasedData(t)
	dump := func(path string) string {
		db, version, err := openExisting(ctx, path)
		noError(t, err)
		defer db.Close()
		if version != 1 {
			t.Errorf("%s has schema %d, want 1", path, version)
		}
		return dumpFile(t, path)
	}
	noError(t, Backup(ctx, dir, filepath.Join(t.TempDir(), "manual")))
	db, _, err := openExisting(ctx, filepath.Join(dir, file))
	noError(t, err)
	if _, err := migrate(ctx, db, filepath.Join(dir, "no such directory", file)); err == nil {
		t.Error("migrated without a backup")
	}
	noError(t, db.Close())
	original := dump(filepath.Join(dir, file)) // nothing so far may have migrated it
	s, err := Open(ctx, dir)
	noError(t, err)
	noError(t, s.Close())
	if dump(s.MigrationBackup()) != original {
		t.Error("the backup differs from the database before the migration")
	}
	for _, dir := range []string{dir, t.TempDir()} {
		s, err := Open(ctx, dir)
		noError(t, err)
		noError(t, s.Close())
		if backup := s.MigrationBackup(); backup != "" {
			t.Errorf("a current or new database was backed up to %s", backup)
		}
	}
}

func TestNoMigrationUnderARunningServer(t *testing.T) {
	dir := releasedData(t)
	release, err := Lock(t.Context(), dir)
	noError(t, err)
	if _, err := OpenShared(t.Context(), dir); !errors.Is(err, ErrInUse) {
		t.Fatalf("got %v, want ErrInUse", err)
	}
	release()
	store, err := OpenShared(t.Context(), dir)
	noError(t, err)
	if store.MigrationBackup() == "" {
		t.Error("the database was not migrated after the server stopped")
	}
	noError(t, store.Close())

	// A current database can be shared with a server.
	release, err = Lock(t.Context(), dir)
	noError(t, err)
	defer release()
	store, err = OpenShared(t.Context(), dir)
	noError(t, err)
	noError(t, store.Close())
}

func TestRestoreRefusesADirectory(t *testing.T) {
	_, err := Restore(t.Context(), t.TempDir(), releasedDir)
	if err == nil || !strings.Contains(err.Error(), "expected a backup file") {
		t.Errorf("got %v", err)
	}
}
