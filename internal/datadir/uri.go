package datadir

import (
	"net/url"
	"runtime"
	"strings"
)

// SQLiteURI returns the URI file name of an absolute path.
func SQLiteURI(path string, query url.Values) string { return sqliteURI(runtime.GOOS, path, query) }

// sqliteURI leaves the authority empty: SQLite rejects a drive letter or a server name there.
func sqliteURI(goos, path string, query url.Values) string {
	if goos == "windows" {
		path = strings.ReplaceAll(path, `\`, "/")
		if share, ok := strings.CutPrefix(path, "//?/UNC/"); ok {
			path = "//" + share
		} else if drive, ok := strings.CutPrefix(path, "//?/"); ok && strings.Index(drive, ":") == 1 {
			path = drive
		}
		if !strings.HasPrefix(path, "/") {
			path = "/" + path
		}
	}
	return (&url.URL{Scheme: "file", Path: path, RawQuery: query.Encode()}).String()
}
