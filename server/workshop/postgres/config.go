package postgres

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
)

// Defaults for the URL parameters pool_max_conns and connect_timeout.
const (
	defaultPoolSize = "10"
	minPoolSize     = 3
	defaultTimeout  = 5 * time.Second
)

// errURL quotes nothing, because any part of a malformed URL can be part of the password.
var errURL = errors.New("invalid database URL: expected postgres://USER:PASSWORD@HOST:PORT/DATABASE?PARAMETER=VALUE. " +
	"Check the name and value of each parameter. " +
	"Percent-encode special characters such as @ / ? # & % in the password, or set PGPASSWORD")

var (
	unambiguousURL   = regexp.MustCompile(`^postgres(ql)?://([^@/?#]*@)?[^@#]*$`)
	connectionString = regexp.MustCompile(`(?i)\w\w://|postgres(ql)?:|password\s*=|\w:[^\\/]+@`)
)

// LooksLikeURL reports whether text may be a connection string, valid or not, and must not be printed.
func LooksLikeURL(text string) bool { return connectionString.MatchString(text) }

func parseURL(url string) (config *pgx.ConnConfig, poolSize int, err error) {
	if url = strings.TrimSpace(url); !unambiguousURL.MatchString(url) {
		return nil, 0, errURL
	}
	config, err = pgx.ParseConfig(url)
	if file, ok := errors.AsType[*fs.PathError](err); ok {
		return nil, 0, fmt.Errorf("cannot read a certificate, key or service file of the database URL: %w", file.Err)
	}
	// Errors quote these fields. A wrong separator moves the password into them.
	if err != nil || strings.Contains(config.User, ":") || LooksLikeURL(config.User+" "+config.Host+" "+config.Database) {
		return nil, 0, errURL
	}
	parameters := config.RuntimeParams
	poolSize, err = strconv.Atoi(cmp.Or(parameters["pool_max_conns"], defaultPoolSize))
	if err != nil || poolSize < minPoolSize {
		return nil, 0, fmt.Errorf("pool_max_conns in the database URL must be a number of at least %d", minPoolSize)
	}
	delete(parameters, "pool_max_conns")
	parameters["application_name"] = cmp.Or(parameters["application_name"], "quorumlab")
	config.ConnectTimeout = cmp.Or(config.ConnectTimeout, defaultTimeout)
	// Of several hosts, use the writable one. target_session_attrs=primary would accept a former primary too.
	config.ValidateConnect = pgconn.ValidateConnectTargetSessionAttrsReadWrite
	return config, poolSize, nil
}

// All timeouts are multiples of connect_timeout, so one parameter adapts them to a slow database.
func (db *DB) lockTimeout() time.Duration      { return 2 * db.config.ConnectTimeout }
func (db *DB) statementTimeout() time.Duration { return 6 * db.config.ConnectTimeout }

// configure prepares a session. The idle timeout and the keepalives release the locks of a server that has frozen or
// lost power. Queries read a few rows by index, and a plan that was cached while a table was small must do so too.
func (db *DB) configure(ctx context.Context, conn *pgx.Conn) error {
	_, err := conn.Exec(ctx, fmt.Sprintf(`SET lock_timeout = %d; SET idle_in_transaction_session_timeout = %d;
		SET tcp_keepalives_idle = 30; SET tcp_keepalives_interval = 10; SET tcp_keepalives_count = 3;
		SET default_transaction_isolation = 'read committed'; SET jit = off; SET enable_seqscan = off`,
		db.lockTimeout().Milliseconds(), db.statementTimeout().Milliseconds()))
	if err != nil {
		_ = conn.Close(ctx)
	}
	return err
}

// Patient exempts the statements of a long operation, such as a migration, from the statement timeout.
func Patient(ctx context.Context) context.Context { return context.WithValue(ctx, patientKey{}, true) }

type patientKey struct{}

func (db *DB) limit(ctx context.Context) (context.Context, context.CancelFunc) {
	if ctx.Value(patientKey{}) != nil {
		return ctx, func() {}
	}
	return context.WithTimeout(ctx, db.statementTimeout())
}
