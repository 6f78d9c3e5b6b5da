package content

import (
	"strings"
	"testing"
)

func TestControls(t *testing.T) {
	read := func(field string) (*Lesson, error) {
		return Read("x", "x.md", []byte("---\ntitle: T\norder: 1\nminutes: 1\nsummary: S\n"+field+"\n---\n"), false)
	}
	for field, want := range map[string][]string{
		"":                              nil,
		"controls: []":                  controls,
		"controls: [network, timeline]": controls[2:],
	} {
		if lesson, err := read(field); err != nil || lesson.HiddenControls != strings.Join(want, " ") {
			t.Errorf("%q hides %q, want %q (error: %v)", field, lesson.HiddenControls, want, err)
		}
	}
	for field, want := range map[string]string{
		"controls:\n  - logs\n  - raftlog": `x.md:8: controls: unknown control "raftlog"; valid controls are timeline, network,`,
		"controls: timeline":               "x.md:6: controls: expected a list",
		"controls:":                        "x.md:6: controls: expected a list",
	} {
		if _, err := read(field); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", field, err, want)
		}
	}
}
