package store_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop/store"
	"quorumlab/server/workshop/store/sqldb"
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

func TestMigrationsAreNumberedWithoutGaps(t *testing.T) {
	files, err := sqldb.Migrations.ReadDir("migrations")
	NoError(t, err)
	for i, file := range files {
		if want := fmt.Sprintf("%03d_", i+1); !strings.HasPrefix(file.Name(), want) {
			t.Errorf("%s must start with %s", file.Name(), want)
		}
	}
}

func schemaOf(t *testing.T, path string) int64 {
	t.Helper()
	db, version, err := sqldb.OpenExisting(t.Context(), path)
	NoError(t, err)
	NoError(t, db.Close())
	return version
}

// expectFiles compares the files of a data directory, apart from the database and its lock.
func expectFiles(t *testing.T, dir string, want ...string) {
	t.Helper()
	entries, err := os.ReadDir(dir)
	NoError(t, err)
	var got []string
	for _, entry := range entries {
		if name := entry.Name(); name != sqldb.SqliteName && name != sqldb.LockFile {
			got = append(got, filepath.Join(dir, name))
		}
	}
	if fmt.Sprint(got) != fmt.Sprint(want) {
		t.Errorf("the directory has %q, want %q", got, want)
	}
}

// upgrade opens a data directory as a command does, and returns the backup that it reports.
func upgrade(t *testing.T, dir string) string {
	t.Helper()
	s, err := store.OpenShared(t.Context(), dir)
	NoError(t, err)
	NoError(t, s.Close())
	return s.MigrationBackup()
}

func TestAFailedUpgradeChangesNothing(t *testing.T) {
	SQLiteOnly(t)
	dir := ReleasedData(t)
	path := filepath.Join(dir, sqldb.SqliteName)
	execute := func(statement string) {
		NoError(t, os.WriteFile(path, []byte(sqliteFile(t, ReadFile(t, path), statement)), 0o600))
	}
	execute("CREATE TABLE regrades (obstacle)") // of migration 15
	before := DumpFile(t, path)
	for range 2 {
		_, err := store.Open(t.Context(), dir)
		ExpectText(t, fmt.Sprint(err), "regrades already exists")
	}
	if DumpFile(t, path) != before {
		t.Errorf("the database was changed, and has schema %d", schemaOf(t, path))
	}
	expectFiles(t, dir)
	execute("DROP TABLE regrades")
	backup := upgrade(t, dir)
	expectFiles(t, dir, backup)
	if got := schemaOf(t, backup); got != 1 {
		t.Errorf("the backup has schema %d, want 1", got)
	}
}

func TestAKilledUpgradeLeavesOneBackup(t *testing.T) {
	SQLiteOnly(t)
	const staged = "class.sqlite.before-migration"
	for moment, leftovers := range map[string][]string{
		"during the backup": {staged + ".partial-a1", staged + ".partial-a1-journal", "class.sqlite.schema-1.20261221-091500.partial-b2"},
		"before the commit": {staged, "restore-staging/class.sqlite", "move-staging/class.sqlite"},
		"after the commit":  {staged},
	} {
		t.Run(moment, func(t *testing.T) {
			dir := ReleasedData(t)
			if moment == "after the commit" {
				NoError(t, os.Remove(upgrade(t, dir)))
			}
			for _, name := range leftovers {
				path := filepath.Join(dir, name)
				NoError(t, os.MkdirAll(filepath.Dir(path), 0o700))
				NoError(t, os.WriteFile(path, []byte(ReadFile(t, ReleasedDir, sqldb.SqliteName)), 0o600))
			}
			backup := upgrade(t, dir)
			expectFiles(t, dir, backup)
			if got := schemaOf(t, backup); got != 1 {
				t.Errorf("the backup has schema %d, want 1", got)
			}
		})
	}
}

// An earlier release committed each migration separately, so it could stop at any schema.
func TestEverySchemaIsUpgraded(t *testing.T) {
	SQLiteOnly(t)
	files, err := sqldb.Migrations.ReadDir("migrations")
	NoError(t, err)
	content := ReadFile(t, ReleasedDir, sqldb.SqliteName)
	for version := int64(2); version < sqldb.NewestSchema; version++ {
		up, _, _ := strings.Cut(ReadFile(t, "sqldb/migrations", files[version-1].Name()), "-- +goose Down")
		content = sqliteFile(t, content, fmt.Sprintf("BEGIN; %s\nINSERT INTO goose_db_version (version_id, is_applied) VALUES (%d, 1); COMMIT", up, version))
		dir := t.TempDir()
		path := filepath.Join(dir, sqldb.SqliteName)
		NoError(t, os.WriteFile(path, []byte(content), 0o600))
		if backup := upgrade(t, dir); schemaOf(t, backup) != version || schemaOf(t, path) != sqldb.NewestSchema {
			t.Errorf("schema %d became %d, with the backup %s", version, schemaOf(t, path), backup)
		}
	}
}

func TestOnlyTheOperatorsAccountsKeepALastingRightToCreate(t *testing.T) {
	dir := t.TempDir()
	content := sqliteFile(t, ReadFile(t, ReleasedDir, "../41589f08", sqldb.SqliteName), `
		INSERT INTO instructors (id, name, password, created) VALUES
			('linked', 'linked', 'hash', 1), ('invited', 'invited', 'hash', 1), ('lms', 'lms', '', 1), ('listed', 'listed', '', 1);
		INSERT INTO account_identities VALUES ('lti:https://lms.test', 'a', 'lms', ''), ('lti:https://lms.test', 'b', 'linked', ''),
			('https://id.test', 'c', 'listed', '');
		INSERT INTO changes (id, workshop, made, who, what) VALUES
			('a', 'w', 200, 'invited', 'invited joined as co-instructor'), ('b', 'w', 9000000, 'linked', 'linked joined as co-instructor')`)
	NoError(t, os.WriteFile(filepath.Join(dir, sqldb.SqliteName), []byte(content), 0o600))
	s := OpenStore(t, dir)
	for account, want := range map[string]bool{"linked": true, "listed": true, "invited": false, "lms": false} {
		if got, err := s.SignIn.MayCreateWorkshops(t.Context(), account); got != want || err != nil {
			t.Errorf("%s may create workshops: %v, %v", account, got, err)
		}
	}
}
