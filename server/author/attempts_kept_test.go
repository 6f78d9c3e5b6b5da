package author

import (
	"bytes"
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"quorumlab/internal/console"
	"quorumlab/internal/course/exercises"
	"quorumlab/server/engine"
)

// refusing is an executor that plays nothing: it counts, and gives an error.
type refusing struct {
	err    error
	mu     sync.Mutex
	played int
}

func (r *refusing) Play(context.Context, *engine.Attempt) (*engine.Outcome, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.played++
	return nil, r.err
}

// checked checks put-and-get and gives how many runs were played.
func checked(t *testing.T, file, lab string, seeds int, err error) (played int, shown string) {
	t.Helper()
	e, missing := exercises.Find("put-and-get")
	if missing != nil {
		t.Fatal(missing)
	}
	kept, opened := OpenResults(file, lab)
	if opened != nil {
		t.Fatal(opened)
	}
	defer kept.Close()
	executor := &refusing{err: err}
	var out, progress bytes.Buffer
	c := &Check{Executor: executor, Results: kept, Seeds: seeds, First: 1, Out: &out, Progress: &progress}
	var failed *console.Failure
	if err := c.Run(t.Context(), []*exercises.Exercise{e}, 2); !errors.As(err, &failed) {
		t.Fatal(err)
	}
	return executor.played, out.String()
}

func TestCheckGoesOnWhereItWas(t *testing.T) {
	file := filepath.Join(t.TempDir(), "kept.jsonl")
	stuck := &engine.Stuck{Line: "cat"}
	e, err := exercises.Find("put-and-get")
	if err != nil {
		t.Fatal(err)
	}
	each := len(attempts(e))

	first, shown := checked(t, file, "a", 1, stuck)
	again, same := checked(t, file, "a", 1, stuck)
	if first != each || again != 0 || shown != same || !strings.Contains(same, `seed 1: "cat" did not finish`) {
		t.Errorf("%d runs, then %d\n%s\n%s", first, again, shown, same)
	}
	tear(t, file)
	if n, _ := checked(t, file, "a", 2, stuck); n != each+1 {
		t.Errorf("with one seed more and a torn line: %d runs, expected %d", n, each+1)
	}
	if n, _ := checked(t, file, "a", 2, stuck); n != 0 {
		t.Errorf("what was torn is not kept whole: %d runs", n)
	}
	if n, _ := checked(t, file, "b", 1, stuck); n != each {
		t.Errorf("with another lab: %d runs, expected %d", n, each)
	}
}

// tear takes the end of the last line, as if its writer had been killed.
func tear(t *testing.T, file string) {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(file, text[:len(text)-5], 0o666); err != nil {
		t.Fatal(err)
	}
}

// A process that died says nothing of the exercise, and is tried again.
func TestLostRunsAreNotKept(t *testing.T) {
	file := filepath.Join(t.TempDir(), "kept.jsonl")
	lost := &engine.Lost{Why: errors.New("out of memory")}
	first, shown := checked(t, file, "a", 1, lost)
	again, _ := checked(t, file, "a", 1, lost)
	if first == 0 || again != first || !strings.Contains(shown, "seed 1: the player process exited during this attempt: out of memory") {
		t.Errorf("%d runs, then %d\n%s", first, again, shown)
	}
}

func TestFileThatKeepsSomethingElse(t *testing.T) {
	file := filepath.Join(t.TempDir(), "kept.jsonl")
	if err := os.WriteFile(file, []byte("{}\n{\"seed\": 1, \"sead\": 2}\n"), 0o666); err != nil {
		t.Fatal(err)
	}
	_, err := OpenResults(file, "a")
	if err == nil || !strings.HasPrefix(err.Error(), file+":2: invalid saved result;") {
		t.Errorf("got %v", err)
	}
}

func TestAnotherFileIsNotTruncated(t *testing.T) {
	const text = "notes without a line ending"
	name := filepath.Join(t.TempDir(), "notes.txt")
	if err := os.WriteFile(name, []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
	_, err := OpenResults(name, "lab")
	if after, _ := os.ReadFile(name); err == nil || string(after) != text {
		t.Errorf("got %v, and the file has %q", err, after)
	}
}
