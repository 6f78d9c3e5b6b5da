// Package readable writes text for people and their programs: sizes, counts, untrusted names, JSON and CSV.
//
// May import: nothing.
package readable

import (
	"errors"
	"fmt"
	"io/fs"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

const maxTextBytes = 300

// Text escapes control characters, invisible characters and invalid UTF-8 as Go does, and replaces the middle of a
// long text with an ellipsis.
func Text(s string) string {
	s = shorten(s)
	var out strings.Builder
	for s != "" {
		r, n := utf8.DecodeRuneInString(s)
		if strconv.IsPrint(r) && (r != utf8.RuneError || n > 1) {
			out.WriteString(s[:n])
		} else {
			quoted := strconv.Quote(s[:n])
			out.WriteString(quoted[1 : len(quoted)-1])
		}
		s = s[n:]
	}
	return out.String()
}

// FindControl returns the first control character other than a tab or a line ending, and its offset or -1.
func FindControl(s string) (char rune, offset int) {
	for offset, char := range s {
		if unicode.IsControl(char) && char != '\t' && char != '\n' && char != '\r' {
			return char, offset
		}
	}
	return 0, -1
}

func shorten(s string) string {
	if len(s) <= maxTextBytes {
		return s
	}
	return strings.ToValidUTF8(s[:maxTextBytes/2], "") + "…" + strings.ToValidUTF8(s[len(s)-maxTextBytes/2:], "")
}

// Bytes formats a size in binary units, such as "512 B", "1.5 MiB" or "8 GiB".
func Bytes(n int64) string {
	size, units := float64(n), []string{"B", "KiB", "MiB", "GiB", "TiB"}
	for size >= 1023.95 && len(units) > 1 {
		size, units = size/1024, units[1:]
	}
	return strings.TrimSuffix(fmt.Sprintf("%.1f", size), ".0") + " " + units[0]
}

// WithoutPath removes the system call and the path from the error of a filesystem.
func WithoutPath(err error) error {
	if failed, ok := errors.AsType[*fs.PathError](err); ok {
		return failed.Err
	}
	return err
}
