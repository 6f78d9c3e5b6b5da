package engine

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"quorumlab/internal/test/built"
	"quorumlab/internal/test/simtest"
	"quorumlab/lab/recording"
	"quorumlab/server/released"
)

const memoryLimit = 256 << 20

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func newNode(t *testing.T) *Node {
	node := must(NewNode(NodeConfig{Script: string(built.Read(t, "engine.js")), MemoryBytes: memoryLimit, Processes: 1}))
	t.Cleanup(node.StopIdle)
	return node
}

func builtLab(t *testing.T, file string) Lab {
	wasm := built.Read(t, file)
	return Lab{SHA256: hashOf(wasm), Wasm: func() ([]byte, error) { return wasm, nil }}
}

// engines returns a file of dist/ in both engines.
func engines(t *testing.T, file string) (node, wazero *Module) {
	lab := builtLab(t, file)
	return must(newNode(t).Load(t.Context(), lab)), must(InWazero(CompileInterruptible, built.CacheDir())(t.Context(), lab))
}

// everyRelease reports whether to repeat a test with every released lab: in `make prove`, or after a change to a host.
func everyRelease() bool { return simtest.Round() > 0 || os.Getenv("HOST_CHANGED") != "" }

func TestReleasedLabs_slow(t *testing.T) {
	node := newNode(t)
	all := NewLabs(Lab{}, node.Load)
	files := []string{"../released/9c589c7/" + released.RunsFile, "../released/c7c4cfd/" + released.RunsFile}
	if everyRelease() {
		files = must(filepath.Glob("../released/*/" + released.RunsFile))
	}
	for _, file := range files {
		var golden released.Run
		must(0, json.NewDecoder(bytes.NewReader(must(os.ReadFile(file)))).Decode(&golden))
		got := must(all.Replay(t.Context(), must(recording.Parse(golden.Recording)), Options{}))
		if got.Hash != golden.SHA256 {
			t.Errorf("%s: %s has hash %s, want %s", file, golden.Name, got.Hash, golden.SHA256)
		}
	}
	if len(node.idle) != 1 {
		t.Errorf("%d idle processes, want 1", len(node.idle))
	}
}

// noTurn is a share of the CPU that has been withdrawn.
type noTurn struct{ error }

func (noTurn) Over() bool                   { return true }
func (n noTurn) Wait(context.Context) error { return n }

func TestLimitsEqualWazeros_slow(t *testing.T) {
	node, module := engines(t, "probe.wasm")
	replay := func(engine *Module, opts Options, lines ...string) error {
		rec := &recording.Recording{Format: recording.Format, Lab: module.SHA256(), Ticks: 5}
		rec.World.Members, opts.MemoryLimitBytes = 3, memoryLimit
		for _, line := range lines {
			rec.Inputs = append(rec.Inputs, recording.Input{Data: []byte(`{"type":"line","text":"` + line + `"}`)})
		}
		_, err := engine.Replay(t.Context(), rec, opts)
		return err
	}
	expect := func(got, want error) {
		t.Helper()
		if !errors.Is(got, want) {
			t.Errorf("got %v, want %v", got, want)
		}
	}
	for _, line := range []string{"grow 300", "panic"} {
		got, want := replay(node, Options{}, line), replay(module, Options{}, line)
		if _, crashed := got.(*Crash); !crashed || !reflect.DeepEqual(got, want) {
			t.Errorf("%s: node gives %v, and wazero %v", line, got, want)
		}
	}
	for _, engine := range []*Module{module, node} {
		soon := Options{Deadline: time.Now().Add(300 * time.Millisecond)}
		expect(replay(engine, soon, "grow 1", "spin"), ErrDeadline)
		shared := Options{Memory: NewBudget(64 << 20)}
		expect(replay(engine, shared, "grow 40", "grow 40"), ErrMemory)
		expect(replay(engine, shared, "grow 40"), nil)
		withdrawn := noTurn{errors.New("withdrawn")}
		expect(replay(engine, Options{Turns: withdrawn}), withdrawn)
	}
}

func TestStepsEqualWazeros(t *testing.T) {
	node, module := engines(t, "probe.wasm")
	large := line(strings.Repeat("x", maxBatchBytes/3))
	steps := [][]json.RawMessage{
		nil,
		{line("é\n\u2028😀"), []byte(`{"type":"rejected"}`), line("after it")},
		slices.Repeat([]json.RawMessage{large}, 7),
		{line("before the crash"), line("panic")},
	}
	var got, want []string
	start := func(m *Module, events *[]string) *Run {
		see := func(line []byte) { *events = append(*events, string(line)) }
		run := must(m.Start(t.Context(), recording.World{Members: 3}, 7, Options{OnEvent: see}))
		t.Cleanup(func() { run.Close() })
		return run
	}
	run, reference := start(node, &got), start(module, &want)
	if got, want := run.Input([]byte(`{"type":"x"}`)), reference.Input([]byte(`{"type":"x"}`)); want == nil || !reflect.DeepEqual(got, want) {
		t.Errorf("a rejected input gives %v in node, and %v in wazero", got, want)
	}
	for i, inputs := range steps {
		err, wantErr := run.Step(inputs), reference.Step(inputs)
		if crashed := errors.As(err, new(*Crash)); crashed != (i == len(steps)-1) || crashed != (wantErr != nil) {
			t.Fatalf("step %d: node gives %v, and wazero %v", i, err, wantErr)
		}
		if !slices.Equal(got, want) || run.Hash() != reference.Hash() || run.Events() != reference.Events() || run.at != reference.at {
			t.Fatalf("step %d:\nnode:   %v %.200q\nwazero: %v %.200q", i, run.at, got, reference.at, want)
		}
	}
}

func TestIdleTicksShareARoundTrip(t *testing.T) {
	module := must(newNode(t).Load(t.Context(), builtLab(t, "probe.wasm")))
	trips := 0
	rec := &recording.Recording{Format: recording.Format, Lab: module.SHA256(), World: recording.World{Members: 1, Token: "idle"}, Ticks: 20_000}
	must(module.Replay(t.Context(), rec, Options{OnTicks: func(int) { trips++ }}))
	if trips == 0 || trips > rec.Ticks/10 {
		t.Errorf("%d ticks took %d round trips", rec.Ticks, trips)
	}
}

func TestAChildHasNoSecretsFilesOrNetwork(t *testing.T) {
	t.Setenv("QUORUMLAB_DATABASE", "secret")
	file, listener := filepath.Join(t.TempDir(), "file"), must(net.Listen("tcp", "127.0.0.1:0"))
	defer listener.Close()
	must(0, os.WriteFile(file, nil, 0o600))
	script := fmt.Sprintf(`const found = [process.env.QUORUMLAB_DATABASE ?? "unset"];
		const attempt = (f) => { try { f(); found.push("allowed"); } catch (e) { found.push(e.code); } };
		attempt(() => require("fs").readFileSync(%[1]q));
		attempt(() => require("fs").writeFileSync(%[1]q, ""));
		attempt(() => require("child_process").execFileSync(process.execPath, ["--version"]));
		const end = (result) => { console.error(...found, result); process.exit(1); };
		require("net").connect(%d, "127.0.0.1", () => end("allowed")).on("error", (e) => end(e.code));`,
		file, listener.Addr().(*net.TCPAddr).Port)
	_, err := must(NewNode(NodeConfig{Script: script})).Load(t.Context(), Lab{Wasm: func() ([]byte, error) { return nil, nil }})
	if want := "unset" + strings.Repeat(" ERR_ACCESS_DENIED", 4); err == nil || !strings.HasSuffix(err.Error(), want) {
		t.Errorf("got %v, want %s", err, want)
	}
}

func TestCodeThatNodeCannotCompileIsNotACrashOfTheRun(t *testing.T) {
	wasm := built.Read(t, "probe.wasm")
	for _, section := range must(Sections(wasm)) {
		if code := (&reader{bytes: section.Content}); section.ID == Code {
			for range code.uint() {
				body := code.next(code.uint())
				body[len(body)-1] = 0xff // an unknown instruction in place of the end
			}
		}
	}
	module := must(newNode(t).Load(t.Context(), Lab{Wasm: func() ([]byte, error) { return wasm, nil }}))
	if _, err := module.Start(t.Context(), recording.World{Members: 1}, 1, Options{}); !errors.Is(err, ErrEngine) {
		t.Errorf("got %v, want %v", err, ErrEngine)
	}
}
