package courseyaml

import (
	"fmt"
	"strings"
	"testing"
)

func TestWarnings(t *testing.T) {
	for text, want := range map[string]string{
		"never:\n- say: Member #2 is down":              "2: say: YAML drops the text from # on",
		"start: |\n  true\n  etcdctl put city “Oslo”\n": "3: start: the shell reads a curly quote",
		"steps:\n- check: expect 'The key' “Jane” a":    "2: check: the shell reads a curly quote",
		"say: 'Member #2 is down'":                      "",
		"title: A # draft\nminutes: 5 #estimate":        "",
		"start: echo 'a “b”' # “c”":                     "",
	} {
		got := ""
		for _, w := range Warnings([]byte(text)) {
			got += fmt.Sprintf("%d: %s", w.Line, w.Text)
		}
		if !strings.HasPrefix(got, want) || (got == "") != (want == "") {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}
