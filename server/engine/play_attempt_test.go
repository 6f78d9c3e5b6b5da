package engine

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"quorumlab/grader"
	"quorumlab/internal/course/exercises"
	"quorumlab/internal/test/built"
	"quorumlab/lab/recording"
	"quorumlab/server/engine/checkpoint"
)

func node(t *testing.T, file string) Here {
	return Here{must(newNode(t).Load(t.Context(), builtLab(t, file)))}
}

// TestNodePlaysAsWazeroDoes_slow: the same attempt has the same events under both,
// so the same verdict, to the hash.
func TestNodePlaysAsWazeroDoes_slow(t *testing.T) {
	here, v8 := Here{BuiltLab(t)}, node(t, "lab.wasm")
	for _, test := range []struct {
		exercise, script string
		seed             uint64
		want             string // the step that it stops at; empty: it passes
	}{
		{"kill-the-leader", "solution.sh", 1, ""},
		{"kill-the-leader", "wrong/kill-a-follower.sh", 1, "leader-down"},
		{"browse-registry", "", 4, "pods"},
	} {
		a := attemptAt(t, test.exercise, test.script, test.seed)
		want, err := here.Play(t.Context(), a)
		if err != nil {
			t.Fatal(err)
		}
		got, err := v8.Play(t.Context(), a)
		if err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%s %s: %v\n got %+v\nwant %+v", test.exercise, test.script, err, got, want)
		}
		if want.Verdict.Passed != (test.want == "") || want.Verdict.StopsAt() != test.want {
			t.Errorf("%s %s: it stops at %q", test.exercise, test.script, want.Verdict.StopsAt())
		}
	}
}

func TestAttemptsShareTheirStartup_slow(t *testing.T) {
	here, dir := node(t, "lab.wasm"), checkpoint.Dir{Path: t.TempDir(), MaxBytes: 1 << 30}
	var saved os.FileInfo
	for _, script := range []string{"solution.sh", "wrong/kill-a-follower.sh"} {
		a := attemptAt(t, "kill-the-leader", script, 1)
		want, err := here.Play(t.Context(), a)
		if err != nil {
			t.Fatal(err)
		}
		a.Checkpoints = dir.For("test")
		if got, err := here.Play(t.Context(), a); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%s: %v\n got %+v\nwant %+v", script, err, got, want)
		}
		files, _ := os.ReadDir(dir.Path)
		if len(files) != 1 {
			t.Fatalf("the checkpoints are %v, want one", files)
		}
		info, err := files[0].Info()
		if err != nil {
			t.Fatal(err)
		}
		// A restore touches the file, and another startup would replace it.
		if saved != nil && (!os.SameFile(saved, info) || !info.ModTime().After(saved.ModTime())) {
			t.Errorf("%s did not start from the checkpoint", script)
		}
		saved = info
	}
}

// attemptAt is a script of an exercise's folder; without one, nothing is typed.
func attemptAt(t *testing.T, id, script string, seed uint64) *Attempt {
	t.Helper()
	e, err := exercises.Find(id)
	if err != nil {
		t.Fatal(err)
	}
	a := &Attempt{Exercise: Exercise{SHA256: e.SHA256, JSON: e.JSON, Spec: &e.Spec}, Seed: seed, Grace: 30 * time.Second}
	if script != "" {
		text, err := os.ReadFile(filepath.Join("../../exercises", id, script))
		if err != nil {
			t.Fatal(err)
		}
		a.Script = string(text)
	}
	return a
}

// TestNodeEndsAsWazeroDoes_slow: what ends an attempt early has the same words under
// both. The world is the probe, which crashes when it is told to.
func TestNodeEndsAsWazeroDoes_slow(t *testing.T) {
	wasm := built.Read(t, "probe.wasm")
	m, err := Compile(t.Context(), wasm, "")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = m.Close(context.Background()) })
	here, v8 := Here{m}, node(t, "probe.wasm")
	for _, test := range []struct{ name, token, script, want string }{
		{"a world that is never ready", "idle", "", "the simulation was not ready after 2m0s"},
		{"a world that will not boot", "refuse", "", "refused: {"},
		{"a line that does not end", "prompt", "echo\n", `"echo" did not finish within 1s`},
		{"a panic", "prompt", "panic\n", "the simulation crashed: panic: the probe was told to panic"},
		{"an exit", "prompt", "exit 3\n", "the simulation crashed: last words"},
	} {
		spec := &grader.Spec{ID: "probe", World: recording.World{Members: 1, Token: test.token}}
		a := &Attempt{Exercise: Exercise{JSON: []byte("{}"), Spec: spec}, Seed: 1, Script: test.script, Patience: time.Second}
		_, err := here.Play(t.Context(), a)
		if err == nil || !strings.HasPrefix(err.Error(), test.want) {
			t.Errorf("%s: %v", test.name, err)
		}
		if _, got := v8.Play(t.Context(), a); got == nil || got.Error() != err.Error() {
			t.Errorf("%s: got %v, want %v", test.name, got, err)
		}
	}
}

// answered is a player of one line of shell: it has read a job and says this.
func answered(how string) string { return `echo '{"lab":"L"}'; while read job; do ` + how + `; done` }

func TestAPlayerThatCrashesFailsTheAttempt(t *testing.T) {
	const (
		dies = `echo "out of memory" >&2; exit 3`
		ends = `echo '{"ticks":5,"events":7,"sha256":"e","kept":["{\"t\":1,\"type\":\"exercise\"}"]}'`
	)
	const exited = "the player process exited during this attempt: "
	for _, test := range []struct {
		name, how string
		want      [3]string // the start of each attempt's error
	}{
		{"it lives", ends, [3]string{}},
		{"it exits normally after each answer", ends + "; exit 0", [3]string{}},
		{"it dies once", `if mkdir died 2>/dev/null; then ` + dies + `; fi; ` + ends, [3]string{exited + "out of memory"}},
		{"it dies during its second attempt", ends + "; read job; " + dies, [3]string{1: exited + "out of memory"}},
		{"it dies without a word", "exit 3", [3]string{exited + "exit status 3", exited, exited}},
		{"it exits normally without any answer", "exit 0", [3]string{exited + "the player exited", exited, exited}},
		{"it says something else", "echo well", [3]string{exited + `expected a line of JSON, not "well`, exited, exited}},
	} {
		t.Run(test.name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			p, err := StartProcesses(t.Context(), []string{"sh", "-c", answered(test.how)}, "L", 1)
			if err != nil {
				t.Fatal(err)
			}
			defer p.Close()
			for i, want := range test.want {
				got, err := p.Play(t.Context(), &Attempt{Exercise: Exercise{JSON: []byte("{}"), Spec: &grader.Spec{}}})
				var lost *Lost
				switch {
				case want == "" && (err != nil || got.Verdict.Ticks != 5 || got.Verdict.Events != 7 || got.Verdict.Lab != "L"):
					t.Errorf("attempt %d: %+v, %v", i, got, err)
				case want != "" && (!errors.As(err, &lost) || !strings.HasPrefix(err.Error(), want)):
					t.Errorf("attempt %d: got %v, want %s", i, err, want)
				}
			}
		})
	}
}

func TestTheContextOfAnAttemptEndsOnlyThatAttempt(t *testing.T) {
	const script = `case $job in *hang*) exec sleep 600;; esac; echo '{"kept":["{\"t\":1,\"type\":\"exercise\"}"]}'`
	p, err := StartProcesses(t.Context(), []string{"sh", "-c", answered(script)}, "L", 2)
	if err != nil {
		t.Fatal(err)
	}
	defer p.Close()
	play := func(script string, timeout time.Duration) error {
		ctx, cancel := context.WithTimeout(t.Context(), timeout)
		defer cancel()
		_, err := p.Play(ctx, &Attempt{Script: script, Exercise: Exercise{JSON: []byte("{}"), Spec: &grader.Spec{}}})
		return err
	}
	for i := range 20 { // the second attempt starts a process, which later ones use
		if err := play("true", time.Minute); err != nil {
			t.Fatalf("attempt %d: %v", i, err)
		}
	}
	if err := play("hang", 10*time.Millisecond); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("an attempt that hangs: %v", err)
	}
}

func TestASealedAttemptEndsWithAVerdict_slow(t *testing.T) {
	e, err := exercises.Find("put-and-get")
	if err != nil {
		t.Fatal(err)
	}
	spec := e.Spec.Seal("sealed")
	text, _ := json.Marshal(spec) // a loaded spec is valid JSON
	if text, err = recording.Canonical(text); err != nil {
		t.Fatal(err)
	}
	sum := sha256.Sum256(text)
	task := Exercise{SHA256: hex.EncodeToString(sum[:]), JSON: text, Spec: spec}
	a := &Attempt{Exercise: task, Seed: 1, Script: e.Solution}
	want, err := Here{Module: BuiltLab(t)}.Play(t.Context(), a)
	if err != nil {
		t.Fatal(err)
	}
	if !want.Verdict.Passed {
		t.Errorf("wazero: got %+v", want.Verdict)
	}
	if got, err := node(t, "lab.wasm").Play(t.Context(), a); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("Node: %v\n got %+v\nwant %+v", err, got, want)
	}
}

func TestCommandThatIsNoPlayer(t *testing.T) {
	for _, test := range []struct {
		name    string
		command []string
		want    string
	}{
		{"none of this name", []string{"nonesuch"}, `"nonesuch": executable file not found`},
		{"another program", []string{"echo", "hello"}, `expected a line of JSON, not "hello\n"`},
		{"it fails", []string{"sh", "-c", "echo no such lab >&2; exit 1"}, "no such lab"},
		{"it says nothing", []string{"true"}, "the player exited without a response"},
		{"of another lab", []string{"echo", `{"lab":"other"}`}, "the player runs lab other…, not L…"},
	} {
		if _, err := StartProcesses(t.Context(), test.command, "L", 1); err == nil || !strings.Contains(err.Error(), test.want) {
			t.Errorf("%s: got %v, want %s", test.name, err, test.want)
		}
	}
}
