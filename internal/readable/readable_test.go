package readable

import (
	"strings"
	"testing"
)

func TestText(t *testing.T) {
	for in, want := range map[string]string{
		`backup\größe "1".db`:     `backup\größe "1".db`,
		"\x1b[2J\r\n\x7f":         `\x1b[2J\r\n\x7f`,
		"\u202e\u009b\xff":        `\u202e\u009b\xff`,
		strings.Repeat("ab", 200): strings.Repeat("ab", 75) + "…" + strings.Repeat("ab", 75),
	} {
		if got := Text(in); got != want {
			t.Errorf("Text(%q) = %q, want %q", in, got, want)
		}
	}
}

func TestBytes(t *testing.T) {
	for in, want := range map[int64]string{0: "0 B", 1023: "1023 B", 1536: "1.5 KiB", 1<<20 - 1: "1 MiB", 8 << 30: "8 GiB"} {
		if got := Bytes(in); got != want {
			t.Errorf("Bytes(%d) = %q, want %q", in, got, want)
		}
	}
}

func TestEditDistance(t *testing.T) {
	for pair, want := range map[[2]string]int{{"", "ab"}: 2, {"get", "get"}: 0, {"gte", "get"}: 1, {"kitten", "sitting"}: 3} {
		if got := EditDistance(pair[0], pair[1]); got != want {
			t.Errorf("EditDistance(%q) = %d, want %d", pair, got, want)
		}
	}
}
