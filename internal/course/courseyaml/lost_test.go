package courseyaml

import (
	"fmt"
	"strings"
	"testing"
)

func TestTextThatWouldBeLostIsRefused(t *testing.T) {
	for text, want := range map[string]string{
		"never:\n- say: Member #2 is down":       `2: YAML drops "#2 is down"`,
		"change:\n- deployments/a/b #spec":       `2: YAML drops "#spec"`,
		"goal: #1 in the class\nid: a":           `1: YAML drops "#1 in the class"`,
		`title: "a\0"`:                           "1: this value has a control character (U+0000)",
		"title: !!binary YRs=":                   "1: this value has a control character (U+001B)",
		"title: a\n---\nThe rest of the title":   "3: this starts a second YAML document",
		"say: 'Member #2 is down'":               "",
		"title: A # draft\nminutes: 5 #estimate": "",
		"steps: #two\n- a\n#b\n- c":              "",
		`start: "printf '\e'"`:                   "",
	} {
		got := ""
		_, errs := Parse([]byte(text))
		for _, e := range errs {
			got += fmt.Sprintf("%d: %s", e.Line, e.Text)
		}
		if !strings.HasPrefix(got, want) || (got == "") != (want == "") {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}
