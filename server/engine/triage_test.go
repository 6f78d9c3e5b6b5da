package engine

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

// failingWith returns a case that fails in lab.wasm with one seed, and counts its runs there.
func failingWith(failing uint64, runs *int) TriageCase {
	return TriageCase{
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
	passed := TriageRun{Seed: 3}
	failed := TriageRun{Seed: 3, Problem: "natively"}
	crashed := TriageRun{Seed: 3, Problem: "natively", Crashed: true}
	for _, test := range []struct {
		name     string
		native   TriageRun
		failing  uint64 // seed
		want     TriageVerdict
		wantRuns int
	}{
		{"a pass", passed, 3, TriageVerdict{}, 0},
		{"the same seed reproduces it", failed, 3, TriageVerdict{"natively", "seed 3: in wasm", "repeat 3"}, 1},
		{"a later seed reproduces it", failed, 9, TriageVerdict{"natively", "seed 9: in wasm", "repeat 9"}, 7},
		{"no seed reproduces it", failed, 0, TriageVerdict{"natively", "passes with seeds 3 to 52", ""}, 50},
		{"the player crashes", crashed, 0, TriageVerdict{"natively", "in the player", ""}, 50},
	} {
		runs := 0
		got := Triage(t.Context(), failingWith(test.failing, &runs), test.native)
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
		slow := TriageCase{InWasm: func(uint64) string {
			time.Sleep(50 * time.Second)
			return ""
		}}
		got := Triage(t.Context(), slow, TriageRun{Seed: 1, Problem: "natively"})
		if got.Problem != "natively" || !strings.Contains(got.Detail, "seeds 1 to 3,") {
			t.Errorf("got %+v", got)
		}
	})
}

func TestAnInterruptedCaseNeitherPassesNorNamesASeed(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	interrupt()
	got := Triage(ctx, failingWith(1, new(int)), TriageRun{Seed: 1, Problem: "natively"})
	if got.Problem == "" || got.Command != "" {
		t.Errorf("got %+v", got)
	}
}
