package saved

import (
	"strings"
	"testing"
)

const title = "# Die Wähler\nzwei €\n"

func TestText(t *testing.T) {
	const refusal = "the file is not UTF-8 text; save it as UTF-8"
	for _, test := range []struct{ name, data, want, cause string }{
		{"plain", title, title, ""},
		{"empty", "", "", ""},
		{"BOM", "\xef\xbb\xbf" + title, title, ""},
		{"Windows' lines", strings.ReplaceAll(title, "\n", "\r\n"), title, ""},
		{"an old Mac's lines", strings.ReplaceAll(title, "\n", "\r"), title, ""},
		{"a carriage return inside a line", "a\rb\n", "a\rb\n", ""},
		{"UTF-16 of Windows", "\xff\xfe#\x00 \x00\xac\x20\r\x00\n\x00", "# €\n", ""},
		{"UTF-16, the other way round", "\xfe\xff\x00#\x00 \x20\xac\x00\n", "# €\n", ""},
		{"only a BOM", "\xef\xbb\xbf", "", ""},
		{"characters across the decoder's buffers", strings.Repeat(title, 5000), strings.Repeat(title, 5000), ""},
		{"UTF-16 without a mark", "#\x00 \x00a\x00\n\x00", "", "line 1: " + refusal},
		{"UTF-32", "\xff\xfe\x00\x00a\x00\x00\x00", "", "line 1: " + refusal},
		{"Windows-1252", "# Die\r\nW\xe4hler\r\n", "", "line 2: " + refusal},
		{"Windows-1252 after a BOM", "\xef\xbb\xbf# Die\nW\xe4hler\n", "", "line 2: " + refusal},
		{"Windows-1252 late in a file", strings.Repeat(title, 5000) + "W\xe4hler\n" + title, "", "line 10001: " + refusal},
		{"UTF-8, cut off", "eins\nzwei \xe2\x82", "", "line 2: " + refusal},
		{"no text", "\x89PNG\r\n", "", "line 1: " + refusal},
		{"zero bytes", "abc\n\x00\x00\n", "", "line 2: " + refusal},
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
