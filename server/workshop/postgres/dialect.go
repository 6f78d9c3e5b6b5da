package postgres

import (
	"database/sql/driver"
	"regexp"
	"strconv"
	"strings"
	"unicode/utf8"
)

// translate converts a statement, and its arguments in place. Statements that already use $1 stay unchanged,
// because ? is also a PostgreSQL operator.
func translate(query string, args []driver.NamedValue) string {
	for i := range args {
		if text, ok := args[i].Value.(string); ok {
			args[i].Value = Text(text)
		}
	}
	if len(args) == 0 || strings.Contains(query, "$1") {
		return query
	}
	return numberPlaceholders(query)
}

// numberPlaceholders rewrites ? and ?N outside string literals. As in SQLite, ? follows the highest number so far.
func numberPlaceholders(query string) string {
	out := make([]byte, 0, len(query)+32)
	highest, quoted := 0, false
	for i := 0; i < len(query); i++ {
		if quoted = quoted != (query[i] == '\''); quoted || query[i] != '?' {
			out = append(out, query[i])
			continue
		}
		n := 0
		for ; i+1 < len(query) && '0' <= query[i+1] && query[i+1] <= '9'; i++ {
			n = 10*n + int(query[i+1]-'0')
		}
		if n == 0 {
			n = highest + 1
		}
		highest = max(highest, n)
		out = strconv.AppendInt(append(out, '$'), int64(n), 10)
	}
	return string(out)
}

// Text replaces NUL and each byte of invalid UTF-8, which PostgreSQL rejects, with U+FFFD.
func Text(text string) string {
	if !utf8.ValidString(text) {
		text = string([]rune(text))
	}
	return strings.ReplaceAll(text, "\x00", "\uFFFD")
}

var (
	sqliteOnly = regexp.MustCompile(`(?s)-- sqlite only.*?-- end\b`)
	textType   = regexp.MustCompile(`\bTEXT\b`)
)

// Migration converts a migration. It drops the lines from "-- sqlite only" to "-- end",
// enables the lines that start with "-- postgres:", and makes text sort by bytes as in SQLite.
func Migration(up string) string {
	up = strings.ReplaceAll(sqliteOnly.ReplaceAllString(up, ""), "\n-- postgres:", "\n")
	return textType.ReplaceAllString(up, `TEXT COLLATE "C"`)
}
