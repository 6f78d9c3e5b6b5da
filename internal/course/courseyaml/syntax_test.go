package courseyaml

import (
	"strings"
	"testing"
)

func TestSyntaxErrors(t *testing.T) {
	for _, test := range []struct {
		text   string
		line   int
		ending string
	}{
		{"title: Outage: March\nb: 1\n", 1, `title: "Outage: March"`},
		{"a: 1\ntitle: Do this:", 2, `title: "Do this:"`},
		{"a: 1\ntitle: `etcdctl` fails\n", 2, "title: \"`etcdctl` fails\""},
		{"a: 1\nb: 2\ntitle: \"No\" leader\nc: 3\n", 3, `title: "\"No\" leader"`},
		{"a: 1\ntitle: 'It's down'\n", 2, `title: "It's down"`},
		{"a: 1\ntitle: [Draft] Disks\n", 2, `title: "[Draft] Disks"`},
		{"a: 1\ntitle: *Really* slow\n", 2, `title: "*Really* slow"`},
		{"start: |\n  a: b: c\nsteps:\n  - title: A: b\n  - title: C: d\n", 4, `- title: "A: b"`},
		{"hints:\n  - fine\n  - @here\n", 3, `- "@here"`},
		{"summary: One\n  and two: three\n", 2, "a value that contains a colon"},
		{"a: 1\nb: {title: A: b}\n", 2, "a value that contains a colon"},
		{"a: 1\nallow: {delete: [*]} # all\n", 2, "starts with * or &"},
		{"a: 1\nb:\n  c: 1\n  d: 2\n e: 3\n", 5, "did not find expected key; check the indentation"},
		{"steps:\n  - id: a\n   hold: 5s\n", 3, "check the indentation"},
		{"{\\rtf1\\ansi\n{\\fonttbl\\f0 Helvetica;}\nname: A\\\n}", 1, "save it as plain text"},
		{"```yaml\na: 1\n```\n", 1, "the one at the end"},
		{"a: 1\nb: \"open\nc: 1\n", 2, `this value has no closing "`},
		{"a: 1\nb: \"open\nc: 1\nd: \"x: y\"\ne: 2\n", 2, `this value has no closing "`},
		{"a: 'open\nb: 'x'\n", 1, "this value has no closing '"},
		{"a: [1,\n  2]\nb: {c: 3 # three\nd: |\n  text\n", 3, "this value has no closing }"},
		{"a:\n  - [1, 2\n  - 3\n", 2, "this value has no closing ]"},
		{"a: b: c\n" + strings.Repeat("\n", 5000), 1, "a value that contains a colon"},
	} {
		_, errs := Parse([]byte(test.text))
		line, message := errs[0].Line, errs[0].Text
		if line != test.line || !strings.HasSuffix(message, test.ending) {
			t.Errorf("%.80q: got %d: %s; want %d: …%s", test.text, line, message, test.line, test.ending)
		}
	}
}
