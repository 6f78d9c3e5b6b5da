package shell

import (
	"strings"
	"testing"
)

// TestEx types lines behind the colon of vi and looks at the file, and at what was said.
func TestEx(t *testing.T) {
	const text = "name: etcd\npath: /var/lib/etcd\npath: /var/log\nend\n"
	for _, c := range []struct{ typed, want, said string }{
		{"%s#/var/lib/nothing#x#\nq", text, "E486: Pattern not found: /var/lib/nothing"},
		{"%s#lib/etcd$#lib/restored#\nx", "name: etcd\npath: /var/lib/restored\npath: /var/log\nend\n", `"f" 4L, 54B written`},
		{"/log/s/path/PATH/\nwq", "name: etcd\npath: /var/lib/etcd\nPATH: /var/log\nend\n", ""},
		{"g/path/d\nx", "name: etcd\nend\n", ""},
		{"v/path/d\nx", "path: /var/lib/etcd\npath: /var/log\n", ""},
		{"2,3d\nu\n$d\nx", "name: etcd\npath: /var/lib/etcd\npath: /var/log\n", ""},
		{"1a\nnew: 1\n.\nx", "name: etcd\nnew: 1\npath: /var/lib/etcd\npath: /var/log\nend\n", ""},
		{"1i\nfirst\n.\nx", "first\nname: etcd\npath: /var/lib/etcd\npath: /var/log\nend\n", ""},
		{"$m0\nx", "end\nname: etcd\npath: /var/lib/etcd\npath: /var/log\n", ""},
		{"1t$\nx", "name: etcd\npath: /var/lib/etcd\npath: /var/log\nend\nname: etcd\n", ""},
		{"%s/PATH\\c/x/gi\nx", "name: etcd\nx: /var/lib/etcd\nx: /var/log\nend\n", ""},
		{"d\nq\nq!", text, "E37: No write since last change (add ! to override)"},
		{"9p\nq", text, "E16: Invalid range"},
		{"nosuch\nq", text, "E492: Not an editor command: nosuch"},
		{"2,3nu\nq", text, "  2 path: /var/lib/etcd\n  3 path: /var/log"},
		{"=\nq", text, "4\n"},
	} {
		files, said := map[string]string{"f": text}, &strings.Builder{}
		e := &ex{name: "f", out: said, write: func(name, text string) error { files[name] = text; return nil }}
		e.load(text)
		for line := range strings.SplitSeq(c.typed, "\n") {
			if e.ended {
				t.Errorf("%q: it ended before %q", c.typed, line)
			}
			if err := e.do(line); err != nil {
				said.WriteString(err.Error() + "\n")
			}
		}
		if c.want != "" && (files["f"] != c.want || !e.ended) {
			t.Errorf("%q gives\n%s", c.typed, files["f"])
		}
		if !strings.Contains(said.String(), c.said) {
			t.Errorf("%q says %q, want %q", c.typed, said, c.said)
		}
	}
}
