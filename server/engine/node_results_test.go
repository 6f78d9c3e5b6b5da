package engine_test

import (
	"errors"
	"reflect"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"quorumlab/internal/course/exercises"
	"quorumlab/internal/test/testlab"
	"quorumlab/lab/event"
	"quorumlab/server/engine"
	"quorumlab/server/operate/runbook"
	"quorumlab/server/verify"
)

func init() { engine.BuiltLab = testlab.InWazero }

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func TestResultsEqualWazeros_slow(t *testing.T) {
	ctx := t.Context()
	node, module := engine.Engines(t, "lab.wasm")
	all := must(exercises.All())
	find := func(id string) *exercises.Exercise {
		return all[slices.IndexFunc(all, func(e *exercises.Exercise) bool { return e.ID == id })]
	}
	for id, solved := range map[string]bool{"kill-the-leader": false, "cka-deployment": true} {
		e := find(id)
		known := engine.Exercise{SHA256: e.SHA256, JSON: e.JSON, Spec: &e.Spec}
		player := must(engine.StartPlayer(ctx, node, engine.PlayOptions{World: e.World, Seed: 7, Exercise: &known}))
		script := "echo 'é\u2028😀 \"type\":\"verdict\"'\n"
		if solved {
			script += e.Solution
		}
		for line := range strings.Lines(script) {
			must(0, player.Line(strings.TrimSuffix(line, "\n")))
		}
		must(0, errors.Join(player.Wait(engine.Grace(&e.Spec), player.Decided), player.Close()))
		rec := player.Recording()
		rec.Ticks += 100 // both engines must stop at the verdict
		grade := func(replayer verify.Engine) *engine.Verdict {
			return must(verify.New(replayer, func(string) ([]engine.Exercise, error) { return []engine.Exercise{known}, nil }, verify.Limits{Early: true}).Judge(ctx, rec))
		}
		if got, want := grade(node), grade(module); !reflect.DeepEqual(got, want) || got.Passed != solved {
			t.Errorf("%s:\nnode:   %+v\nwazero: %+v", id, got, want)
		}
	}
	e := find("runbook-roll")
	got := must(runbook.RunIn(engine.PlayWithin(ctx, node), e, e.Solution, 1, engine.Options{}))
	want := must(runbook.RunIn(engine.PlayWithin(ctx, module), e, e.Solution, 1, engine.Options{}))
	if got != want || got.Answered == 0 {
		t.Errorf("runbook:\nnode:   %+v\nwazero: %+v", got, want)
	}
	t.Run("files, a mark and a trace", func(t *testing.T) { compareAuthoring(t, node, module) })
}

func compareAuthoring(t *testing.T, node, module *engine.Module) {
	e := must(exercises.Folder{Name: "draft", FS: fstest.MapFS{
		"exercise.yaml": {Data: []byte(`{version: 2, title: Draft, lesson: health, minutes: 5, level: 1,
 cluster: {members: 3}, files: [{from: task.md, to: note}], start: "cat note missing", fault: lab kill leader,
 allow: {broken: {member: 1}},
 steps: [{id: done, title: Done, check: test -f done}]}`)},
		"task.md":     {Data: []byte("Create `done`.\n")},
		"solution.sh": {Data: []byte("touch done\n")},
	}}.LoadOne("."))
	traced := map[string]bool{}
	player := must(engine.StartPlayer(t.Context(), module, engine.PlayOptions{
		World: e.World, Seed: 7, Exercise: &engine.Exercise{SHA256: e.SHA256, JSON: e.JSON, Spec: &e.Spec},
		OnScript: func(e *event.Event) { traced[e.What] = true },
	}))
	defer player.Close()
	must(0, errors.Join(player.Line("lab mark && cp note done"), player.Wait(engine.Grace(&e.Spec), player.Decided)))
	if !player.Verdict().Passed || !traced["start"] || !traced["check"] {
		t.Fatalf("traced %v, with the result %+v", traced, player.Verdict())
	}
	got, want := must(node.Replay(t.Context(), player.Recording(), engine.Options{})), player.Run()
	if got.Hash != want.Hash() {
		t.Errorf("the events differ: %s in Node, %s in wazero", got.Hash, want.Hash())
	}
}
