package datadir

import (
	"net/url"
	"testing"
)

func TestSQLiteURI(t *testing.T) {
	for _, test := range []struct{ goos, path, want string }{
		{"windows", `C:\Users\Ada\db`, "file:///C:/Users/Ada/db"},
		{"windows", `d:/C# course/100%\db`, "file:///d:/C%23%20course/100%25/db"},
		{"windows", `C:\Übung\db`, "file:///C:/%C3%9Cbung/db"},
		{"windows", `\\server\share\db`, "file:////server/share/db"},
		{"windows", `\\?\C:\long\db`, "file:///C:/long/db"},
		{"windows", `\\?\UNC\server\share\db`, "file:////server/share/db"},
		{"windows", `\\?\Volume{1}\db`, "file:////%3F/Volume%7B1%7D/db"},
		{"linux", `/srv/a\b?c#d/db`, "file:///srv/a%5Cb%3Fc%23d/db"},
	} {
		t.Run(test.path, func(t *testing.T) {
			got := sqliteURI(test.goos, test.path, url.Values{"mode": {"rw"}})
			if want := test.want + "?mode=rw"; got != want {
				t.Errorf("got %s, want %s", got, want)
			}
		})
	}
}
