package engine

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"reflect"
	"testing"
	"time"

	"quorumlab/internal/test/built"
	"quorumlab/internal/test/simtest"
	"quorumlab/lab/recording"
	"quorumlab/server/released"
	"quorumlab/static/bundle"
)

const memoryLimit = 256 << 20

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// engines returns both engines for a file in dist/. Node finds it the way it finds a lab in a database.
func engines(t *testing.T, file string) (*Node, *Module) {
	wasm := built.Read(t, file)
	module := must(CompileInterruptible(t.Context(), wasm, built.CacheDir()))
	all := NewLabs(Lab{}, nil, "")
	all.SetFallback(func(sum string) (Lab, bool) {
		return Lab{SHA256: sum, Wasm: func() ([]byte, error) { return wasm, nil }}, sum == module.SHA256()
	})
	script := must(bundle.NodeScript("../../static/src/node/engine.ts"))
	node := must(NewNode(NodeConfig{Script: script, Find: all.Find, MemoryBytes: memoryLimit, Processes: 1}))
	t.Cleanup(node.Close)
	return node, module
}

// everyRelease reports whether to repeat a test with every released lab: in `make prove`, or after a change to a host.
func everyRelease() bool { return simtest.Round() > 0 || os.Getenv("HOST_CHANGED") != "" }

func TestReleasedLabs_slow(t *testing.T) {
	node, _ := engines(t, "probe.wasm")
	files := []string{"../released/9c589c7/" + released.RunsFile, "../released/c7c4cfd/" + released.RunsFile}
	if everyRelease() {
		files = must(filepath.Glob("../released/*/" + released.RunsFile))
	}
	for _, file := range files {
		var golden released.Run
		must(0, json.NewDecoder(bytes.NewReader(must(os.ReadFile(file)))).Decode(&golden))
		got := must(node.Replay(t.Context(), must(recording.Parse(golden.Recording)), Options{}))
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

type replayer interface {
	Replay(context.Context, *recording.Recording, Options) (*Result, error)
}

func TestLimitsEqualWazeros_slow(t *testing.T) {
	node, module := engines(t, "probe.wasm")
	replay := func(engine replayer, opts Options, lines ...string) error {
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
	for _, engine := range []replayer{module, node} {
		soon := Options{Deadline: time.Now().Add(300 * time.Millisecond)}
		expect(replay(engine, soon, "grow 1", "spin"), ErrDeadline)
		shared := Options{Memory: NewBudget(64 << 20)}
		expect(replay(engine, shared, "grow 40", "grow 40"), ErrMemory)
		expect(replay(engine, shared, "grow 40"), nil)
		withdrawn := noTurn{errors.New("withdrawn")}
		expect(replay(engine, Options{Turns: withdrawn}), withdrawn)
	}
	must(0, node.idle[0].cmd.Process.Kill())
	expect(replay(node, Options{}), ErrEngine)
	expect(replay(node, Options{}), nil)
}
