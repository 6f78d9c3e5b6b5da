package transcript

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"quorumlab/internal/test/golden"
	"quorumlab/internal/test/testlab"
	"quorumlab/lab/observe/scenario"
)

// TestTheHarness replays a recording that the lab made of itself: what the
// harness does between typing and recording is right if the same comes out.
func TestTheHarness(t *testing.T) {
	const file = "testdata/harness.jsonl"
	s, err := scenario.Read(file)
	if err != nil {
		t.Fatal(err)
	}
	result, err := Replay(context.Background(), testlab.Module(t), s, Options{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range result.Problems {
		t.Errorf("%s:%d: %s", file, p.Line, p.Text)
	}
	got := Text(result.Recorded)
	if golden.Updating() {
		golden.Check(t, file, string(got))
	}
	want, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if got, want := withoutTimes(got), withoutTimes(want); !bytes.Equal(got, want) {
		a, b := strings.Split(string(want), "\n"), strings.Split(string(got), "\n")
		changed := slices.DeleteFunc(lineDiff(a, b), func(l string) bool { return strings.HasPrefix(l, "  ") })
		t.Errorf("%s:\n%s", file, strings.Join(changed, "\n"))
	}
}

// varying is what another build of the lab may have otherwise: times, and the
// words of a member's log.
var varying = regexp.MustCompile(`"ms": \d+|"lines": \[.*?\]`)

func withoutTimes(text []byte) []byte { return varying.ReplaceAll(text, []byte("…")) }

// A step that cannot be done is told with its line, and the rest goes on.
func TestProblems(t *testing.T) {
	const head = `{"scenario": "s", "cluster": {"members": 1, "leader": "m1", "names": ["m1"], "addresses": {"m1": {"client": "http://127.0.0.1:2379", "peer": "http://127.0.0.1:2380"}}}}` + "\n"
	for _, c := range []struct{ step, want string }{
		{`{"fault": "kill", "member": "m9"}`, `2: lab kill m9: exit 2: lab kill: there is no member "m9"`},
		{`{"do": "copy-file", "from": "a", "to": "b"}`, "2: cp 'a' 'b': cp: cannot stat 'a': No such file or directory"},
		{`{"do": "edit-file", "file": "a", "op": "flip", "at": 0}`, "2: a: base64: a: No such file or directory"},
		{`{"do": "wait_leader"}`, ""},
		{`{"bg": "end", "id": "x", "cmd": "cat", "stdout": ""}`, `2: there is no command "x" in the background`},
		{`{"cmd": "cat", "stdout": "", "capture": {"X": {"regex": "(.+)"}}}`, `2: capture X: "(.+)" is not in the output`},
	} {
		s, err := scenario.Parse(strings.NewReader(head+c.step+"\n"+`{"cmd": "echo on", "stdout": "on\n", "exit": 0}`), "f.jsonl")
		if err != nil {
			t.Fatal(err)
		}
		result, err := Replay(context.Background(), testlab.Module(t), s, Options{Seed: 1})
		if err != nil {
			t.Fatal(err)
		}
		got := ""
		for _, p := range result.Problems {
			got += fmt.Sprintf("%d: %s", p.Line, p.Text)
		}
		if !strings.HasPrefix(got, c.want) || (got == "") != (c.want == "") {
			t.Errorf("%s:\n got %q\nwant %q", c.step, got, c.want)
		}
		if last := result.Recorded.Steps[1]; last.Stdout != "on\n" {
			t.Errorf("%s: the step that followed printed %q", c.step, last.Stdout)
		}
	}
}

func TestLineDiff(t *testing.T) {
	got := strings.Join(lineDiff([]string{"a", "b", "c"}, []string{"a", "x", "c", "d"}), "|")
	if want := "  a|- b|+ x|  c|+ d"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
