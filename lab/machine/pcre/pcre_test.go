package pcre

import "testing"

// TestMatch has what grep -oP of PCRE 8.39 and later prints first for the same
// expression and line; "-" is no match.
func TestMatch(t *testing.T) {
	for _, x := range [][3]string{
		{`"revision":\K\d+`, `{"revision":42,"x":7}`, "42"},
		{`(?<="leader":)\d+`, `"leader":17,`, "17"},
		{`\d+(?= USD)`, "5 EUR 100 USD", "100"},
		{`foo(?!bar)\w+`, "foobar foobaz", "foobaz"},
		{`(?<!\d)\d{2}(?!\d)`, "123 45 6", "45"},
		{`(\w)\1`, "abccd", "cc"},
		{`(?<q>['"]).*?\k<q>`, `say "it's" or 'so'`, `"it's"`},
		{`a++b`, "aaab", "aaab"},
		{`a++ab`, "aaab", "-"},
		{`(?i)ETCD-\d`, "etcd-3", "etcd-3"},
		{`(?:a|ab)(?:c|bcd)`, "abcd", "abcd"},
		{`[^\s,]+$`, "a, b,c d", "d"},
		{`[[:upper:]][[:lower:]]*?r`, "the Leader", "Leader"},
		{`\bm[1-3]\b`, "m12 m2", "m2"},
		{`x{2,3}?`, "xxxx", "xx"},
		{`\Qa.b\E+`, "axb a.bb", "a.bb"},
	} {
		rx, err := Compile(x[0], "")
		if err != nil {
			t.Errorf("%s: %v", x[0], err)
			continue
		}
		got := "-"
		if spans, err := rx.Match(x[1], 0); err != nil {
			t.Errorf("%s: %v", x[0], err)
		} else if spans != nil {
			got = x[1][spans[0]:spans[1]]
		}
		if got != x[2] {
			t.Errorf("%s in %s: got %s, want %s", x[0], x[1], got, x[2])
		}
	}
	if _, err := Compile("(a", ""); err == nil {
		t.Error("an open parenthesis compiles")
	}
	rx, _ := Compile(`(a*)*(a*)*b`, "")
	if _, err := rx.Match("aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa", 0); err != ErrTooLong {
		t.Errorf("a match without end: %v", err)
	}
}
