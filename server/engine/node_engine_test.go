package nodehost

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"quorumlab/exercises"
	"quorumlab/internal/test/built"
	"quorumlab/internal/test/rotation"
	"quorumlab/internal/test/testlab"
	"quorumlab/lab/event"
	"quorumlab/lab/recording"
	"quorumlab/server/host"
	"quorumlab/server/judge"
	"quorumlab/server/labs"
	"quorumlab/server/play"
	"quorumlab/server/released"
	"quorumlab/server/runbook"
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
func engines(t *testing.T, file string) (*Engine, *host.Module) {
	wasm := built.Read(t, file)
	module := must(host.CompileInterruptible(t.Context(), wasm, testlab.CacheDir()))
	all := labs.New(labs.Lab{}, nil, "")
	all.SetFallback(func(sum string) (labs.Lab, bool) {
		return labs.Lab{SHA256: sum, Wasm: func() ([]byte, error) { return wasm, nil }}, sum == module.SHA256()
	})
	script := must(bundle.NodeScript("../../../static/src/node/engine.ts"))
	node := must(New(Config{Script: script, Find: all.Find, MemoryBytes: memoryLimit, Processes: 1}))
	t.Cleanup(node.Close)
	return node, module
}

func TestResultsEqualWazeros_slow(t *testing.T) {
	ctx := t.Context()
	node, module := engines(t, "lab.wasm")
	lab, all := module.SHA256(), must(exercises.All())
	find := func(id string) *exercises.Exercise {
		return all[slices.IndexFunc(all, func(e *exercises.Exercise) bool { return e.ID == id })]
	}
	for id, solved := range map[string]bool{"kill-the-leader": false, "cka-deployment": true} {
		e := find(id)
		known := judge.Exercise{SHA256: e.SHA256, JSON: e.JSON, Spec: &e.Spec}
		player := must(play.StartIn(lab, node.Begin(ctx, lab), play.Options{World: e.World, Seed: 7, Exercise: &known}))
		script := "echo 'é\u2028😀 \"type\":\"verdict\"'\n"
		if solved {
			script += e.Solution
		}
		for line := range strings.Lines(script) {
			must(0, player.Line(strings.TrimSuffix(line, "\n")))
		}
		must(0, errors.Join(player.Wait(play.Grace(&e.Spec), player.Decided), player.Close()))
		rec := player.Recording()
		rec.Ticks += 100 // both engines must stop at the verdict
		grade := func(engine judge.Engine) *judge.Verdict {
			return must(judge.New(engine, func(string) ([]judge.Exercise, error) { return []judge.Exercise{known}, nil }, judge.Limits{Early: true}).Judge(ctx, rec))
		}
		if got, want := grade(node), grade(module); !reflect.DeepEqual(got, want) || got.Passed != solved {
			t.Errorf("%s:\nnode:   %+v\nwazero: %+v", id, got, want)
		}
	}
	e := find("runbook-roll")
	got := must(runbook.RunIn(node.Begin(ctx, lab), e, e.Solution, 1, host.Options{}))
	if want := runbook.Run(ctx, module, e, e.Solution, 1); got != want || got.Answered == 0 {
		t.Errorf("runbook:\nnode:   %+v\nwazero: %+v", got, want)
	}
	t.Run("files, a mark and a trace", func(t *testing.T) { compareAuthoring(t, node, module) })
}

func compareAuthoring(t *testing.T, node *Engine, module *host.Module) {
	e := must(exercises.Folder{Name: "draft", FS: fstest.MapFS{
		"exercise.yaml": {Data: []byte(`{version: 2, title: Draft, lesson: health, minutes: 5, level: 1,
 cluster: {members: 3}, files: [{from: task.md, to: note}], start: "cat note missing", fault: lab kill leader,
 allow: {broken: {member: 1}},
 steps: [{id: done, title: Done, check: test -f done}]}`)},
		"task.md":     {Data: []byte("Create `done`.\n")},
		"solution.sh": {Data: []byte("touch done\n")},
	}}.LoadOne("."))
	traced := map[string]bool{}
	player := must(play.Start(t.Context(), module, play.Options{
		World: e.World, Seed: 7, Exercise: &judge.Exercise{SHA256: e.SHA256, JSON: e.JSON, Spec: &e.Spec},
		OnScript: func(e *event.Event) { traced[e.What] = true },
	}))
	defer player.Close()
	must(0, errors.Join(player.Line("lab mark && cp note done"), player.Wait(play.Grace(&e.Spec), player.Decided)))
	if !player.Verdict().Passed || !traced["start"] || !traced["check"] {
		t.Fatalf("traced %v, with the result %+v", traced, player.Verdict())
	}
	got, want := must(node.Replay(t.Context(), player.Recording(), host.Options{})), player.Run()
	if got.Hash != want.Hash() {
		t.Errorf("the events differ: %s in Node, %s in wazero", got.Hash, want.Hash())
	}
}

// everyRelease reports whether to repeat a test with every released lab: in `make prove`, or after a change to a host.
func everyRelease() bool { return rotation.Round() > 0 || os.Getenv("HOST_CHANGED") != "" }

func TestReleasedLabs_slow(t *testing.T) {
	node, _ := engines(t, "probe.wasm")
	files := []string{"../../released/9c589c7/" + released.RunsFile, "../../released/c7c4cfd/" + released.RunsFile}
	if everyRelease() {
		files = must(filepath.Glob("../../released/*/" + released.RunsFile))
	}
	for _, file := range files {
		var golden released.Run
		must(0, json.NewDecoder(bytes.NewReader(must(os.ReadFile(file)))).Decode(&golden))
		got := must(node.Replay(t.Context(), must(recording.Parse(golden.Recording)), host.Options{}))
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
	replay := func(engine judge.Engine, opts host.Options, lines ...string) error {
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
		got, want := replay(node, host.Options{}, line), replay(module, host.Options{}, line)
		if _, crashed := got.(*host.Crash); !crashed || !reflect.DeepEqual(got, want) {
			t.Errorf("%s: node gives %v, and wazero %v", line, got, want)
		}
	}
	for _, engine := range []judge.Engine{module, node} {
		soon := host.Options{Deadline: time.Now().Add(300 * time.Millisecond)}
		expect(replay(engine, soon, "grow 1", "spin"), host.ErrDeadline)
		shared := host.Options{Memory: host.NewBudget(64 << 20)}
		expect(replay(engine, shared, "grow 40", "grow 40"), host.ErrMemory)
		expect(replay(engine, shared, "grow 40"), nil)
		withdrawn := noTurn{errors.New("withdrawn")}
		expect(replay(engine, host.Options{Turns: withdrawn}), withdrawn)
	}
	must(0, node.idle[0].cmd.Process.Kill())
	expect(replay(node, host.Options{}), host.ErrEngine)
	expect(replay(node, host.Options{}), nil)
}
