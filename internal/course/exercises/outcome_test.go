package exercises

import (
	"reflect"
	"strings"
	"testing"

	"quorumlab/grader"
	"quorumlab/lab/observe/damage"
)

func withYAML(old, replacement string) map[string]string {
	return map[string]string{"exercise.yaml": strings.Replace(good, old, replacement, 1)}
}

func TestVersionChangesNothing(t *testing.T) {
	if load(t, folder(withYAML("level: 2", "level: 2\nversion: 2"))).SHA256 != load(t, folder(nil)).SHA256 {
		t.Error("`version: 2` changes the compiled exercise")
	}
}

func TestAStateIsFinalByDefault(t *testing.T) {
	for fields, want := range map[string]bool{
		"until: not up(m1)":                  true,
		"until: m1.up":                       true,
		`until: succeeded("put") and leader`: true,
		"check: test -f x":                   true,
		`until: succeeded("put", m1)`:        false,
		`until: any([r.done for r in asked("put")]) and writes.failed == 0`: false,
		"until: leader\n    while: partitioned":                             false,
		"until: not up(m1)\n    final: false":                               false,
		"check: test -f x\n    holds_until: LATER":                          false,
	} {
		later := load(t, folder(nil)).Spec.Steps[1].ID
		files := withYAML("until: not up(first.leader)", strings.ReplaceAll(fields, "LATER", later))
		if got := load(t, folder(files)).Spec.Steps[0].Final; got != want {
			t.Errorf("%q: final is %t", fields, got)
		}
	}
}

func TestAllowBroken(t *testing.T) {
	files := withYAML("level: 2", "level: 2\nallow: {broken: {member: 2, peers: [m1, m3], slow: m2, alarm: All}}")
	want := []grader.Exception{
		{Kind: damage.Member, Count: 2}, {Kind: damage.Peers, Machines: []string{"m1", "m3"}},
		{Kind: damage.Slow, Machines: []string{"m2"}}, {Kind: damage.Alarm},
	}
	if got := load(t, folder(files)).Spec.Allow.Broken; !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v", got)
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
		{"unquoted pattern", "level: 2", "level: 2\nallow: {delete: [*]}", "put quotes around"},
		{"no condition", "until: not up(first.leader)", "points: 1", "a step must have until, check, or both"},
		{"the first version", "level: 2", "level: 2\nversion: 1", "version: remove this line"},
		{"unknown damage", "level: 2", "level: 2\nallow: {broken: {members: 1}}", "valid fields are member, "},
		{"unknown machine", "level: 2", "level: 2\nallow: {broken: {member: [m1, m7]}}", `among m1, m2, m3, not "m7"`},
		{"a switch for a count", "level: 2", "level: 2\nallow: {broken: {member: true}}", "expected a number, all"},
		{"no machines", "level: 2", "level: 2\nallow: {broken: {member: 0}}", "at least 1"},
		{"a count of alarms", "level: 2", "level: 2\nallow: {broken: {alarm: 1}}", "alarm: expected all"},
		{"holds until nothing", "within: 1m", "holds_until: nowhere", ":17:18: holds_until: no step follows"},
		{"holds until a typo", "hold: 5s", "holds_until: [wirte]", "expected the ID of one later step: write"},
		{"a kind without machines", "level: 2", "level: 2\nallow: {broken: member}", "such as {member: 1}"},
		{"too many machines", "level: 2", "level: 2\nallow: {broken: {member: 7}}", "only 3 machines"},
		{"a kubelet without a topology", "level: 2", "level: 2\nallow: {broken: {kubelet: 1}}", "only a cluster with a topology"},
		{"final and holds_until", "within: 1m", "final: true\n    holds_until: x", "remove final or holds_until"},
	} {
		t.Run(test.name, func(t *testing.T) {
			_, err := Load(Folder{FS: folder(withYAML(test.old, test.replacement))})
			if err == nil || !strings.Contains(strings.Split(err.Error(), "\n")[0], test.want) {
				t.Errorf("got %v, want %q first", err, test.want)
			}
		})
	}
}
