package store_test

import (
	"context"
	"errors"
	"path/filepath"
	"strings"
	"testing"

	"quorumlab/server/internal/workshop/store"
	"quorumlab/server/internal/workshop/store/sqldb"
	. "quorumlab/server/internal/workshop/workshoptest"
)

func TestMigrationWritesABackupFirst(t *testing.T) {
	SQLiteOnly(t)
	ctx, dir := t.Context(), ReleasedData(t)
	dump := func(path string) string {
		db, version, err := sqldb.OpenExisting(ctx, path)
		NoError(t, err)
		defer db.Close()
		if version != 1 {
			t.Errorf("%s has schema %d, want 1", path, version)
		}
		return DumpFile(t, path)
	}
	NoError(t, store.Backup(ctx, dir, filepath.Join(t.TempDir(), "manual")))
	db, _, err := sqldb.OpenExisting(ctx, filepath.Join(dir, sqldb.SqliteName))
	NoError(t, err)
	if _, err := sqldb.Migrate(ctx, db, filepath.Join(dir, "no such directory", sqldb.SqliteName)); err == nil {
		t.Error("migrated without a backup")
	}
	NoError(t, db.Close())
	original := dump(filepath.Join(dir, sqldb.SqliteName)) // nothing so far may have migrated it
	s, err := store.Open(ctx, dir)
	NoError(t, err)
	NoError(t, s.Close())
	if dump(s.MigrationBackup()) != original {
		t.Error("the backup differs from the database before the migration")
	}
	for _, dir := range []string{dir, t.TempDir()} {
		s, err := store.Open(ctx, dir)
		NoError(t, err)
		NoError(t, s.Close())
		if backup := s.MigrationBackup(); backup != "" {
			t.Errorf("a current or new database was backed up to %s", backup)
		}
	}
}

func TestNoMigrationUnderARunningServer(t *testing.T) {
	SQLiteOnly(t)
	dir := ReleasedData(t)
	release, err := sqldb.LockDirectory(t.Context(), dir)
	NoError(t, err)
	if _, err := store.OpenShared(t.Context(), dir); !errors.Is(err, sqldb.ErrInUse) {
		t.Fatalf("got %v, want ErrInUse", err)
	}
	release()
	s, err := store.OpenShared(t.Context(), dir)
	NoError(t, err)
	if s.MigrationBackup() == "" {
		t.Error("the database was not migrated after the server stopped")
	}
	NoError(t, s.Close())

	// A current database can be shared with a server.
	release, err = sqldb.LockDirectory(t.Context(), dir)
	NoError(t, err)
	defer release()
	s, err = store.OpenShared(t.Context(), dir)
	NoError(t, err)
	NoError(t, s.Close())
}

func TestRestoreRefusesADirectory(t *testing.T) {
	SQLiteOnly(t)
	_, err := store.Restore(t.Context(), t.TempDir(), ReleasedDir)
	if err == nil || !strings.Contains(err.Error(), "expected a backup file") {
		t.Errorf("got %v", err)
	}
}

func TestAnInterruptedMigrationSaysWhatToDo(t *testing.T) {
	dir := ReleasedData(t)
	ctx, interrupt := context.WithCancel(t.Context())
	interrupt()
	if _, err := store.Open(ctx, dir); !errors.Is(err, context.Canceled) || !strings.Contains(err.Error(), "start again") {
		t.Errorf("got %v, want advice", err)
	}
	_, err := OpenStore(t, dir).Records.WorkshopByID(t.Context(), ReleasedWorkshop)
	NoError(t, err)
}
