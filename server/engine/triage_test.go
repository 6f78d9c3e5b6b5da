package triage

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

// failingWith returns a case that fails in lab.wasm with one seed, and counts its runs there.
func failingWith(failing uint64, runs *int) Case {
	return Case{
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
	passed := Run{Seed: 3}
	failed := Run{Seed: 3, Problem: "natively"}
	crashed := Run{Seed: 3, Problem: "natively", Crashed: true}
	for _, test := range []struct {
		name     string
		native   Run
		failing  uint64 // seed
		want     Verdict
		wantRuns int
	}{
		{"a pass", passed, 3, Verdict{}, 0},
		{"the same seed reproduces it", failed, 3, Verdict{"natively", "seed 3: in wasm", "repeat 3"}, 1},
		{"a later seed reproduces it", failed, 9, Verdict{"natively", "seed 9: in wasm", "repeat 9"}, 7},
		{"no seed reproduces it", failed, 0, Verdict{"natively", "passes with seeds 3 to 52", ""}, 50},
		{"the player crashes", crashed, 0, Verdict{"natively", "in the player", ""}, 50},
	} {
		runs := 0
		got := Judge(t.Context(), failingWith(test.failing, &runs), test.native)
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
		got := Judge(t.Context(), slow, Run{Seed: 1, Problem: "natively"})
		if got.Problem != "natively" || !strings.Contains(got.Detail, "seeds 1 to 3,") {
			t.Errorf("got %+v", got)
		}
	})
}

func TestAnInterruptedCaseNeitherPassesNorNamesASeed(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	interrupt()
	got := Judge(ctx, failingWith(1, new(int)), Run{Seed: 1, Problem: "natively"})
	if got.Problem == "" || got.Command != "" {
		t.Errorf("got %+v", got)
	}
}
