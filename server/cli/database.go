package cli

import (
	"cmp"
	"errors"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/spf13/pflag"

	"quorumlab/server/workshop/postgres"
)

const DatabaseVariable = "QUORUMLAB_DATABASE"

// DatabaseFlag adds --database, and returns a function for its value. The environment variable is not the flag's
// default, because the help text would show its password.
func DatabaseFlag(flags *pflag.FlagSet) func() string {
	url := flags.String("database", "",
		"PostgreSQL `URL` of the workshop database, such as postgres://USER@HOST/NAME (default: $"+DatabaseVariable+")")
	return func() string { return cmp.Or(*url, os.Getenv(DatabaseVariable)) }
}

// CheckLocation validates --data together with --database. Preferring one would silently split a class in two.
func CheckLocation(dir, database string) error {
	switch {
	case IsDatabaseURL(dir):
		return errors.New("--data takes a directory. For PostgreSQL, use --database")
	case dir != "" && database != "":
		return errors.New("use either --data or --database ($" + DatabaseVariable + "), not both")
	}
	return nil
}

// IsDatabaseURL includes malformed URLs, which must not become the name of a directory.
func IsDatabaseURL(text string) bool {
	_, err := os.Stat(text)
	return err != nil && postgres.LooksLikeURL(text)
}

// WithoutPasswords removes misplaced database URLs from an error that quotes the command line.
func WithoutPasswords(message string, args []string) string {
	for _, arg := range args {
		if _, value, ok := strings.Cut(arg, "="); ok && strings.HasPrefix(arg, "-") {
			arg = value
		}
		if !strings.HasPrefix(arg, "http") && IsDatabaseURL(arg) && strings.ContainsAny(arg, "@=") {
			const hidden = "[hidden URL]"
			message = strings.NewReplacer(strconv.Quote(arg), hidden, arg, hidden, filepath.Clean(arg), hidden).Replace(message)
		}
	}
	return message
}
