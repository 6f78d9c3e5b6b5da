package store_test

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
	"sync"
	"testing"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop/store"
	"quorumlab/server/workshop/store/sqldb"
)

func TestMigratingPostgres(t *testing.T) {
	ctx, url := t.Context(), EmptyDatabase(t)+"&pool_max_conns=3"
	start := func() error {
		s, err := store.OpenPostgres(ctx, url, Discard)
		if err != nil {
			return err
		}
		return s.Close()
	}
	admin, err := store.Connect(url, Discard)
	NoError(t, err)
	defer admin.Close()
	execute := func(statement string) {
		_, err := dbOf(admin).Exec(ctx, statement)
		NoError(t, err)
	}
	execute("CREATE TABLE invoices ()")
	ExpectText(t, fmt.Sprint(start()), "not a Quorum Lab database")
	execute("DROP TABLE invoices")

	var servers sync.WaitGroup
	errs := make([]error, 4)
	for i := range errs {
		servers.Go(func() { errs[i] = start() })
	}
	servers.Wait()
	NoError(t, errors.Join(errs...))

	if used, _, err := dbOf(admin).FileUsage(ctx); used == 0 {
		t.Errorf("the database has no size: %v", err)
	}
	execute("INSERT INTO " + sqldb.VersionTable + " (version_id, is_applied) VALUES (999, true)")
	NoError(t, start())
	ExpectText(t, fmt.Sprint(store.BackupPostgres(ctx, url, t.TempDir()+"/backup")), "use the release that last migrated it")
	execute("UPDATE installation SET oldest_schema = 999")
	ExpectText(t, fmt.Sprint(start()), "written by a later release")
}

func TestMigrationsAllowRollingUpdates(t *testing.T) {
	breaking := regexp.MustCompile(`DROP (TABLE|COLUMN|VIEW)|RENAME|ALTER COLUMN \w+ TYPE|ADD COLUMN[^;]*NOT NULL;`)
	files, err := sqldb.Migrations.ReadDir("migrations")
	NoError(t, err)
	for _, file := range files {
		up, _, _ := strings.Cut(ReadFile(t, "sqldb/migrations", file.Name()), "-- +goose Down")
		if found := breaking.FindString(up); found != "" && !strings.Contains(up, "SET oldest_schema") {
			t.Errorf("%s: %q breaks running servers, so it must set installation.oldest_schema", file.Name(), found)
		}
	}
}

func TestAFailedUpgradeOfPostgresChangesNothing(t *testing.T) {
	ctx, url := t.Context(), EmptyDatabase(t)
	admin, err := store.Connect(url, Discard)
	NoError(t, err)
	defer admin.Close()
	_, err = dbOf(admin).Exec(ctx, "CREATE VIEW regrades AS SELECT 1") // in the way of migration 15
	NoError(t, err)
	ExpectText(t, fmt.Sprint(admin.Prepare(ctx)), "already exists")
	if version, err := sqldb.PostgresVersion(ctx, dbOf(admin).PG); version != 0 || err != nil {
		t.Errorf("the database has schema %d: %v", version, err)
	}
	_, err = dbOf(admin).Exec(ctx, "DROP VIEW regrades")
	NoError(t, err)
	NoError(t, admin.Prepare(ctx))
}
