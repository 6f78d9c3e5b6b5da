package exercises

import (
	"strings"
	"testing"
)

func withYAML(old, replacement string) map[string]string {
	return map[string]string{"exercise.yaml": strings.Replace(good, old, replacement, 1)}
}

func TestVersion1KeepsItsHash(t *testing.T) {
	if load(t, folder(withYAML("level: 2", "level: 2\nversion: 1"))).SHA256 != load(t, folder(nil)).SHA256 {
		t.Error("`version: 1` changes the compiled exercise")
	}
}

func TestStepWithACheckIsFinalByDefault(t *testing.T) {
	for fields, want := range map[string]bool{
		"hold: 1s":                           false,
		"final: true":                        true,
		"check: test -f x":                   true,
		"final: false\n    check: test -f x": false,
	} {
		files := withYAML("within: 1m", fields)
		files["exercise.yaml"] += "version: 2\n"
		if got := load(t, folder(files)).Spec.Steps[1].Final; got != want {
			t.Errorf("%q: final is %t", fields, got)
		}
	}
}

func TestErrorsNameTheirCause(t *testing.T) {
	for _, test := range []struct{ name, old, replacement, want string }{
		{"tab", "    within", "\twithin", ":17:1: this is a tab"},
		{"no-break indentation", "    within", "  \u00a0\u00a0within", ":17:3: this is a no-break space (U+00A0)"},
		{"no-break after a colon", "within: ", "within:\u00a0", ":17:12: this is a no-break space"},
		{"no-break in braces", "commands: 3", "commands:\u00a03", "this is a no-break space"},
		{"shell syntax", "within: 1m", "check: |\n      true\n      echo 'x", ":19: shell syntax"},
		{"no-break in a check", "within: 1m", "check: |\n      true\n      test\u00a0x", ":19:"},
		{"no-break between arguments", "within: 1m", "check: expect a\u00a0b c", ":17:20: this is a no-break space"},
		{"folded check", "within: 1m", "check: >\n      true\n      false", "write `check: |`"},
		{"process substitution", "within: 1m", "check: diff <(ls) x", ":17: process substitution"},
		{"check without a version", "within: 1m", "check: test -f x", "require `version: 2`"},
		{"unquoted pattern", "level: 2", "level: 2\nallow: {delete: [*]}", "put quotes around"},
		{"no condition", "until: not up(first.leader)", "points: 1", "a step must have until, check, or both"},
		{"no version", "level: 2", "level: 2\nallow: {insecure: true}", "require `version: 2`"},
		{"future version", "level: 2", "level: 2\nversion: 3", "from 1 to 2"},
	} {
		t.Run(test.name, func(t *testing.T) {
			_, err := Load(Folder{FS: folder(withYAML(test.old, test.replacement))})
			if err == nil || !strings.Contains(strings.Split(err.Error(), "\n")[0], test.want) {
				t.Errorf("got %v, want %q first", err, test.want)
			}
		})
	}
}
