package postgres

import (
	"errors"
	"fmt"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"
)

// ErrUnavailable is wrapped by every error after which the same operation can succeed later. A write that fails with
// it may have been committed.
var ErrUnavailable = errors.New("the database is unavailable")

// SQLSTATE codes.
const (
	deadlockDetected      = "40P01"
	insufficientPrivilege = "42501"
	invalidSchemaName     = "3F000"
	diskFull              = "53100"
	readOnlyTransaction   = "25006"
)

func unavailable(cause error) error { return fmt.Errorf("%w: %w", ErrUnavailable, cause) }

// code returns the SQLSTATE, or "" if the error is not from the server.
func code(err error) string {
	if failure, ok := errors.AsType[*pgconn.PgError](err); ok {
		return failure.Code
	}
	return ""
}

// IsDiskFull reports whether the database server is out of disk space.
func IsDiskFull(err error) bool { return code(err) == diskFull }

// isTransient covers the classes for connections, resources, shutdown and I/O, as well as lock timeouts and failover.
func isTransient(err error) bool {
	state := code(err)
	for _, prefix := range []string{"08", "53", "55", "57", "58", readOnlyTransaction} {
		if strings.HasPrefix(state, prefix) {
			return true
		}
	}
	return false
}

// connectError describes a failed connection. It does not wrap pgx's error, which holds the credentials.
func connectError(err error) error {
	plain := errors.New(strings.Join(strings.Fields(err.Error()), " "))
	switch state := code(err); {
	case state == "" || isTransient(err):
		return unavailable(plain)
	case state == "42704" || state == "42602" || state == "42601" || state == "22023":
		return errURL // the server quotes the rejected parameter, which may be the rest of a password
	}
	// The server's refusal would otherwise follow the failed attempt with TLS.
	refusal, _ := errors.AsType[*pgconn.PgError](err)
	return fmt.Errorf("the database refused the connection: %s (SQLSTATE %s)", refusal.Message, refusal.Code)
}

// ExplainSetup adds advice to an error from creating the tables.
func ExplainSetup(err error) error {
	switch code(err) {
	case insufficientPrivilege:
		return fmt.Errorf("cannot create tables. Make the URL's user the owner of the database or schema: %w", err)
	case invalidSchemaName:
		return fmt.Errorf("cannot create tables. Create the schema that search_path names: %w", err)
	}
	return err
}
