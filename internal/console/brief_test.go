package console

import (
	"strings"
	"testing"
)

func TestBrief(t *testing.T) {
	got := Brief("a.sh: " + strings.Repeat("é", 100_000) + " is too long\n\tnext \x1b[2J")
	if len(got) > 2000 || !strings.HasPrefix(got, "a.sh: é") || !strings.HasSuffix(got, "é is too long\n\tnext \\x1b[2J") {
		t.Errorf("got %d bytes: %.2000s", len(got), got)
	}
}
