package workshoptest

import (
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"quorumlab/internal/datadir"
	"quorumlab/internal/test/pgtest"
	"quorumlab/server/workshop/postgres"
	"quorumlab/server/workshop/store"
	"quorumlab/server/workshop/store/signinstore"
)

const databaseVariable = "QUORUMLAB_TEST_DATABASE"

// OnPostgres selects the database for all tests. It is set by QUORUMLAB_TEST_DATABASE=postgres.
var OnPostgres = os.Getenv(databaseVariable) == "postgres"

// PostgresServer is the temporary server of the PostgreSQL pass.
var PostgresServer *pgtest.Server

// Discard is a logger without output.
var Discard = slog.New(slog.DiscardHandler)

// database is a store's database with a connection for the test, so that the store need not expose its own.
type database struct {
	hasSnapshot bool

	*sql.DB
	url    string   // on PostgreSQL
	tables []string // of data, as opposed to migrations

	version string            // changes with every commit
	dumps   map[string]string // of that version, by what they omit
}

var (
	databases   = map[string]*database{} // by directory
	connections = map[*store.Store]*database{}

	// Emptying or copying a database is much faster than migrating a new one.
	freeDatabases []*database
	emptySQLite   []byte
)

// RunTests is the TestMain of every workshop package. Their tests must not run in parallel.
func RunTests(m *testing.M) {
	signinstore.PasswordMemory = 64
	if OnPostgres {
		var err error
		PostgresServer, err = pgtest.Start(pgtest.Options{})
		if errors.Is(err, pgtest.ErrNotInstalled) && os.Getenv("CI") == "" {
			fmt.Println("SKIP workshop tests on PostgreSQL:", err)
			return
		} else if err != nil {
			panic(err)
		}
		defer PostgresServer.Stop()
	}
	m.Run()
}

// SQLiteOnly skips a test in the PostgreSQL pass.
func SQLiteOnly(t *testing.T) {
	if OnPostgres {
		t.Skip("runs in the SQLite pass")
	}
}

// PostgresOnly skips a test in the SQLite pass.
func PostgresOnly(t *testing.T) {
	if !OnPostgres {
		t.Skip("runs with QUORUMLAB_TEST_DATABASE=postgres")
	}
}

// EmptyDatabase returns the URL of a new PostgreSQL database, or skips the test. Its timeouts allow for an overloaded
// machine.
func EmptyDatabase(t *testing.T) string {
	PostgresOnly(t)
	url, err := PostgresServer.CreateDatabase()
	NoError(t, err)
	return url + "&connect_timeout=60"
}

// OpenStore opens a data directory until the test ends. On PostgreSQL, each directory stands for one database, which
// starts as a copy of the directory's SQLite database if there is one.
func OpenStore(t *testing.T, dir string) (s *store.Store) {
	t.Helper()
	_ = os.Getenv(databaseVariable) // Go's test cache sees only the variables that are read while a test runs
	db, err := databases[dir], error(nil)
	if db == nil {
		db = prepareDatabase(t, dir)
		databases[dir] = db
		t.Cleanup(func() { delete(databases, dir) })
	}
	if OnPostgres {
		s, err = store.OpenPostgres(t.Context(), db.url, Discard)
	} else {
		s, err = store.Open(t.Context(), dir)
	}
	NoError(t, err)
	connections[s] = db
	t.Cleanup(func() {
		delete(connections, s)
		_ = s.Close()
	})
	return s
}

func prepareDatabase(t *testing.T, dir string) *database {
	path := filepath.Join(dir, DatabaseFile)
	_, err := os.Stat(path)
	hasData := err == nil
	if !OnPostgres {
		if !hasData {
			NoError(t, os.WriteFile(path, migratedSQLite(t), 0o600))
		}
		return openSQLite(t, path)
	}
	db := &database{}
	if len(freeDatabases) > 0 && !hasData {
		db, freeDatabases = freeDatabases[0], freeDatabases[1:]
		db.execute(t, "DELETE FROM "+strings.Join(db.dataTables(t), "; DELETE FROM "))
	} else {
		if db.url = EmptyDatabase(t); hasData {
			NoError(t, store.MoveToPostgres(t.Context(), dir, db.url, func(store.TableCopy) {}))
		}
		pool, err := postgres.Open(db.url, Discard)
		NoError(t, err)
		NoError(t, pool.Check(t.Context()))
		db.DB = pool.DB
	}
	t.Cleanup(func() { freeDatabases = append(freeDatabases, db) })
	return db
}

func migratedSQLite(t *testing.T) []byte {
	if emptySQLite == nil {
		dir := t.TempDir()
		s, err := store.Open(t.Context(), dir)
		NoError(t, err)
		NoError(t, s.Close())
		emptySQLite = []byte(ReadFile(t, dir, DatabaseFile))
	}
	return emptySQLite
}

func openSQLite(t *testing.T, path string) *database {
	db, err := sql.Open("sqlite", datadir.SQLiteURI(path, url.Values{"_pragma": {"busy_timeout(60000)", "synchronous(OFF)"}}))
	NoError(t, err)
	db.SetMaxOpenConns(1) // data_version and attached databases belong to a connection
	t.Cleanup(func() { _ = db.Close() })
	return &database{DB: db}
}

// DatabaseURL returns the URL of a store from [OpenStore] on PostgreSQL.
func DatabaseURL(s *store.Store) string { return connections[s].url }

// Execute runs SQL in the database of a store from [OpenStore].
func Execute(t *testing.T, s *store.Store, statement string, args ...any) {
	t.Helper()
	connections[s].execute(t, statement, args...)
}

func (db *database) execute(t *testing.T, statement string, args ...any) {
	t.Helper()
	db.version = "" // data_version ignores this connection's own commits
	_, err := db.Exec(statement, args...)
	NoError(t, err)
}

// Column returns the result of a query with one column, in the database of a store from [OpenStore].
func Column(t *testing.T, s *store.Store, query string, args ...any) []string {
	t.Helper()
	return connections[s].column(t, query, args...)
}

func (db *database) column(t *testing.T, query string, args ...any) (all []string) {
	t.Helper()
	rows, err := db.Query(query, args...)
	NoError(t, err)
	defer rows.Close()
	for rows.Next() {
		all = append(all, "")
		NoError(t, rows.Scan(&all[len(all)-1]))
	}
	NoError(t, rows.Err())
	return all
}

func (db *database) dataTables(t *testing.T) []string {
	if db.tables == nil && db.url != "" {
		db.tables = db.column(t,
			"SELECT tablename FROM pg_tables WHERE schemaname = 'public' AND tablename !~ 'migration|installation'")
	} else if db.tables == nil {
		db.tables = db.column(t, "SELECT name FROM sqlite_master WHERE type = 'table' ORDER BY name")
	}
	return db.tables
}

// Snapshot saves the rows of a store from [OpenStore], and returns a function that puts them back. It replaces
// the store's previous snapshot.
func Snapshot(t *testing.T, s *store.Store) (restore func()) {
	db := connections[s]
	save, load := "ATTACH ':memory:' AS saved;", "BEGIN;"
	if db.hasSnapshot {
		save = "DETACH saved;" + save
	}
	db.hasSnapshot = true
	if OnPostgres { // a replica does not check foreign keys
		save = "DROP SCHEMA IF EXISTS saved CASCADE; CREATE SCHEMA saved;"
		load = "BEGIN; SET LOCAL session_replication_role = replica;"
	}
	for _, table := range db.dataTables(t) {
		if !strings.HasPrefix(table, "sqlite_") {
			save += fmt.Sprintf("CREATE TABLE saved.%s AS SELECT * FROM %[1]s;", table)
			load += fmt.Sprintf("DELETE FROM %s; INSERT INTO %[1]s SELECT * FROM saved.%[1]s;", table)
		}
	}
	db.execute(t, save)
	return func() { db.execute(t, load+"COMMIT") }
}

// Dump returns the values in the database of a store from [OpenStore], without some tables and columns.
func Dump(t *testing.T, s *store.Store, but ...string) string {
	t.Helper()
	db, query, read := connections[s], "PRAGMA data_version", (*database).dumpSQLite
	if OnPostgres {
		query, read = "SELECT pg_current_snapshot()::text", (*database).dumpPostgres
	}
	// Tests compare dumps after thousands of requests, most of which commit nothing.
	if version := db.column(t, query)[0]; version != db.version {
		db.version, db.dumps = version, map[string]string{}
	}
	key := strings.Join(but, " ")
	if db.dumps[key] == "" {
		db.dumps[key] = read(db, t, but)
	}
	return db.dumps[key]
}

// DumpFile is [Dump] for a SQLite file, which it does not migrate.
func DumpFile(t *testing.T, path string, but ...string) string {
	db := openSQLite(t, path)
	defer db.Close()
	return db.dumpSQLite(t, but)
}

func (db *database) dumpSQLite(t *testing.T, but []string) string {
	var all strings.Builder
	for _, table := range db.dataTables(t) {
		if slices.Contains(but, table) {
			continue
		}
		rows, err := db.Query("SELECT * FROM " + table + " ORDER BY rowid")
		NoError(t, err)
		columns, err := rows.Columns()
		NoError(t, err)
		cells, into := make([]any, len(columns)), make([]any, len(columns))
		for i := range cells {
			into[i] = &cells[i]
		}
		for rows.Next() {
			NoError(t, rows.Scan(into...))
			for i, name := range columns {
				if !slices.Contains(but, name) {
					fmt.Fprintf(&all, "%s.%s: %v\n", table, name, cells[i])
				}
			}
		}
		NoError(t, rows.Err())
	}
	return all.String()
}

// dumpPostgres omits the bookkeeping that a server on SQLite holds in memory.
func (db *database) dumpPostgres(t *testing.T, but []string) string {
	var selects []string
	for _, table := range db.dataTables(t) {
		if !slices.Contains(but, table) && table != "failed_attempts" && !strings.HasPrefix(table, "river_") {
			selects = append(selects, fmt.Sprintf("SELECT '%s ' || (to_jsonb(t) - '{%s}'::text[])::text FROM %[1]s AS t",
				table, strings.Join(but, ",")))
		}
	}
	return strings.Join(db.column(t, strings.Join(selects, " UNION ALL ")+" ORDER BY 1"), "\n")
}

// DatabaseFile is the SQLite database in a data directory.
const DatabaseFile = "class.sqlite"

// NoProgress ignores the progress of a move.
func NoProgress(store.TableCopy) {}
