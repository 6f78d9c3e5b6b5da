package savedtext

import (
	"strings"
	"testing"
)

const title = "# Die Wähler\nzwei €\n"

func TestText(t *testing.T) {
	for _, test := range []struct{ name, data, want, cause string }{
		{"plain", title, title, ""},
		{"empty", "", "", ""},
		{"BOM", "\xef\xbb\xbf" + title, title, ""},
		{"Windows' lines", strings.ReplaceAll(title, "\n", "\r\n"), title, ""},
		{"an old Mac's lines", strings.ReplaceAll(title, "\n", "\r"), title, ""},
		{"a carriage return inside a line", "a\rb\n", "a\rb\n", ""},
		{"UTF-16 of Windows", "\xff\xfe#\x00 \x00\xac\x20\r\x00\n\x00", "# €\n", ""},
		{"UTF-16, the other way round", "\xfe\xff\x00#\x00 \x20\xac\x00\n", "# €\n", ""},
		{"UTF-16 without a mark", "#\x00 \x00\xe4\x00\n\x00", "# ä\n", ""},
		{"UTF-16, cut off", "\xff\xfe#\x00 ", "", "truncated"},
		{"Windows-1252", "# Die\nW\xe4hler\n", "", `line 2: the character after "W" is not valid UTF-8 (it may be Windows-1252)`},
		{"Windows-1252 in the last byte", "caf\xe9", "", "not saved as UTF-8"},
		{"UTF-8, cut off", "eins\nzwei \xe2\x82", "", "line 2: the file is truncated in the middle of a character"},
		{"no text", "\x89PNG\r\n", "", "line 1"},
		{"zero bytes", "abc\n\x00\x00", "", "line 2: this is not a text file"},
	} {
		t.Run(test.name, func(t *testing.T) {
			got, err := Text([]byte(test.data))
			if test.cause == "" && (err != nil || string(got) != test.want) {
				t.Errorf("got %q, %v", got, err)
			}
			if test.cause != "" && (err == nil || !strings.Contains(err.Error(), test.cause)) {
				t.Errorf("got %q, %v; expected an error with %q", got, err, test.cause)
			}
		})
	}
}
