package triage

import (
	"context"
	"fmt"
	"os/exec"
	"path"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"quorumlab/exercises"
)

// failingWith returns a case that fails in lab.wasm with one seed, and counts its runs there.
func failingWith(failing uint64, runs *int) Case {
	return Case{
		Name: "case",
		InWasm: func(seed uint64) string {
			*runs++
			if seed == failing {
				return "in wasm"
			}
			return ""
		},
		Command: func(seed uint64) string { return fmt.Sprint("repeat ", seed) },
	}
}

func TestJudge(t *testing.T) {
	listed := Exceptions{"case": "its cause"}
	passed := Run{Seed: 3}
	failed := Run{Seed: 3, Problem: "natively"}
	crashed := Run{Seed: 3, Problem: "natively", Crashed: true}
	for _, test := range []struct {
		name       string
		exceptions Exceptions
		native     Run
		failing    uint64 // seed
		want       Verdict
		wantRuns   int
	}{
		{"a pass", nil, passed, 3, Verdict{}, 0},
		{"the same seed reproduces it", nil, failed, 3, Verdict{"natively", "seed 3: in wasm", "repeat 3"}, 1},
		{"a later seed reproduces it", nil, failed, 9, Verdict{"natively", "seed 9: in wasm", "repeat 9"}, 7},
		{"no seed reproduces it", nil, failed, 0, Verdict{"natively", "passes with seeds 3 to 52", ""}, 50},
		{"another case is listed", Exceptions{"other": "x"}, failed, 0, Verdict{"natively", "passes with", ""}, 50},
		{"listed", listed, failed, 0, Verdict{"", "as listed (its cause)", ""}, 5},
		{"listed, and the last seed fails", listed, failed, 7, Verdict{"in wasm", "seed 7", "repeat 7"}, 5},
		{"listed, and only lab.wasm fails", listed, passed, 4, Verdict{"in wasm", "seed 4", "repeat 4"}, 2},
		{"listed, and both pass", listed, passed, 0, Verdict{}, 5},
		{"listed, and it crashes", listed, crashed, 0, Verdict{"natively", "in the player", ""}, 50},
	} {
		runs := 0
		got := test.exceptions.Judge(t.Context(), failingWith(test.failing, &runs), test.native)
		if test.want.Detail != "" && strings.Contains(got.Detail, test.want.Detail) {
			got.Detail = test.want.Detail
		}
		if got != test.want || runs != test.wantRuns {
			t.Errorf("%s: got %+v after %d runs, want %+v after %d", test.name, got, runs, test.want, test.wantRuns)
		}
	}
}

func TestSearchEndsAtItsTimeLimit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		slow := Case{InWasm: func(uint64) string {
			time.Sleep(50 * time.Second)
			return ""
		}}
		got := Exceptions{}.Judge(t.Context(), slow, Run{Seed: 1, Problem: "natively"})
		if got.Problem != "natively" || !strings.Contains(got.Detail, "seeds 1 to 3,") {
			t.Errorf("got %+v", got)
		}
	})
}

func TestAnInterruptedCaseNeitherPassesNorNamesASeed(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	interrupt()
	for _, exceptions := range []Exceptions{nil, {"case": "its cause"}} {
		got := exceptions.Judge(ctx, failingWith(1, new(int)), Run{Seed: 1, Problem: "natively"})
		if got.Problem == "" || got.Command != "" {
			t.Errorf("with %v: got %+v", exceptions, got)
		}
	}
}

func TestTheListIsShort(t *testing.T) {
	const most = 10
	if listed := Listed(); len(listed) > most {
		t.Errorf("exceptions.txt has %d cases, and may have %d: fix some of them", len(listed), most)
	}
}

// A subtest's name cannot be checked here. If it is mistyped, the case gets no exception.
func TestListedCasesExist(t *testing.T) {
	exists := func(name string) bool {
		if exercise, attempt, isAttempt := strings.Cut(name, ":"); isAttempt && !strings.HasPrefix(name, "Test") {
			all, _ := exercises.All()
			_, causes, _ := exercises.OnCall(nil)
			return slices.ContainsFunc(append(causes, all...), func(e *exercises.Exercise) bool {
				isNamed := func(s exercises.Script) bool { return s.Name == path.Base(attempt) }
				isStandard := attempt == "solution" || attempt == "empty attempt"
				isStored := slices.ContainsFunc(slices.Concat(e.Alternatives, e.Wrong), isNamed)
				return e.ID == exercise && (isStandard || isStored)
			})
		}
		test, _, _ := strings.Cut(name, "/")
		grep := exec.Command("grep", "-rqF", "--include=*_test.go", "func "+test+"(", "internal", "server", "wasm")
		grep.Dir = "../.."
		return grep.Run() == nil
	}
	for name := range Listed() {
		if !exists(name) {
			t.Errorf("exceptions.txt lists %s, which is neither an attempt nor a test that can run in lab.wasm", name)
		}
	}
	for name, want := range map[string]bool{
		"TestLessonBlocks/elections": true, "TestTypedScripts/a": false,
		"kill-the-leader:wrong/kill-two": true, "kill-the-leader:wrong/typo": false, "typo:solution": false,
	} {
		if exists(name) != want {
			t.Errorf("%s: want %t", name, want)
		}
	}
}

func TestAnExceptionNeedsACause(t *testing.T) {
	listed, err := parse("# a comment\n\nsplit-six:empty attempt: a cause: with a colon\n")
	if err != nil || len(listed) != 1 || listed["split-six:empty attempt"] != "a cause: with a colon" {
		t.Errorf("got %v, %v", listed, err)
	}
	for _, line := range []string{"TestA/b", "TestA/b: ", "split-six:solution"} {
		if _, err := parse("\n" + line); err == nil || !strings.Contains(err.Error(), "exceptions.txt:2: ") {
			t.Errorf("%q: got %v", line, err)
		}
	}
}
