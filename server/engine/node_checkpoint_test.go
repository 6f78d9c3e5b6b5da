package engine

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"

	"quorumlab/internal/test/built"
	"quorumlab/lab/recording"
	"quorumlab/server/engine/checkpoint"
	"quorumlab/server/released"
)

// leg is the part of a run that one process simulates.
type leg struct {
	Engine, Dir string
	From, To    int
	Recording   *recording.Recording
}

const legVariable = "CHECKPOINT_TEST_LEG"

// TestLeg runs in a child process. It restores a checkpoint, continues the run, saves it, and prints the event hash.
func TestLeg(t *testing.T) {
	if os.Getenv(legVariable) == "" {
		t.Skip("only for child processes")
	}
	var l leg
	must(0, json.NewDecoder(os.Stdin).Decode(&l))
	dir := &checkpoint.Dir{Path: l.Dir, MaxBytes: 1 << 30, Warn: func(err error) { t.Error(err) }}
	load := InWazero(Compile, built.CacheDir())
	if l.Engine == "node" {
		load = newNode(t).Load
	}
	module := must(NewLabs(builtLab(t, "lab.wasm"), load).Module(t.Context(), l.Recording.Lab))
	sim, inputs, err := module.Resume(t.Context(), l.Recording, Options{Checkpoints: dir.For("test")})
	if err != nil || sim.Ticks() != l.From {
		t.Fatalf("no checkpoint at tick %d was restored: %v", l.From, err)
	}
	for {
		for ; len(inputs) > 0 && inputs[0].Tick == sim.Ticks(); inputs = inputs[1:] {
			_ = sim.Input(inputs[0].Data) // a rejection is part of the run
		}
		if sim.Ticks() == l.To {
			break
		}
		must(0, sim.Tick())
	}
	sim.SaveCheckpoint()
	fmt.Println(sim.Hash())
}

// relay cuts a run at random ticks. Each part runs in a new process, and each engine restores its own and the other's.
func relay(t *testing.T, rec *recording.Recording, want string, seed uint64) {
	engines := []string{"wazero", "wazero", "node", "node", "wazero"}
	random := rand.New(rand.NewPCG(seed, 0))
	ends := []int{rec.Inputs[random.IntN(len(rec.Inputs))].Tick, rec.Ticks} // one cut is just after an input
	for len(ends) < len(engines) {
		ends = append(ends, random.IntN(rec.Ticks))
	}
	slices.Sort(ends)
	l := leg{Dir: t.TempDir(), Recording: rec}
	var out []byte
	for i, engine := range engines {
		l.Engine, l.From, l.To = engine, l.To, ends[i]
		child := exec.Command(os.Args[0], "-test.run=^TestLeg$")
		child.Env, child.Stdin = append(os.Environ(), legVariable+"=1"), bytes.NewReader(must(json.Marshal(l)))
		var err error
		if out, err = child.CombinedOutput(); err != nil {
			t.Fatalf("%s from tick %d to %d: %v\n%s", engine, l.From, l.To, err, out)
		}
	}
	if !bytes.HasPrefix(out, []byte(want)) {
		t.Errorf("with checkpoints at %v, the hash is %.64s, want %s", ends, out, want)
	}
}

func relayCurrent(t *testing.T, world recording.World, seed uint64) {
	module := BuiltLab(t)
	rec := &recording.Recording{Format: recording.Format, Lab: module.SHA256(), World: world, Seed: seed, Ticks: 2000}
	for i, line := range []string{"echo $RANDOM é; date", "lab load --writes 50", "lab kill leader", "lab status"} {
		text := must(json.Marshal(map[string]any{"type": "line", "session": 1, "text": line}))
		rec.Inputs = append(rec.Inputs, recording.Input{Tick: 600 + 300*i, Data: text})
	}
	relay(t, rec, must(module.Replay(t.Context(), rec, Options{})).Hash, seed)
}

func TestRestoredRunsHaveTheSameEvents(t *testing.T) { relayCurrent(t, recording.World{Members: 3}, 1) }

func TestRestoredRunsHaveTheSameEvents_slow(t *testing.T) {
	relayCurrent(t, recording.World{Members: 3, Topology: "stacked"}, 2)
	if !everyRelease() {
		return
	}
	for i, file := range must(filepath.Glob("../released/*/" + released.RunsFile)) {
		for line := range bytes.Lines(must(os.ReadFile(file))) {
			var golden released.Run
			if must(0, json.Unmarshal(line, &golden)); golden.Name == "five-members" {
				t.Run(filepath.Base(filepath.Dir(file)), func(t *testing.T) {
					relay(t, must(recording.Parse(golden.Recording)), golden.SHA256, uint64(i))
				})
			}
		}
	}
}

func TestReplaysDoNotDependOnCheckpoints_slow(t *testing.T) {
	node, module := engines(t, "probe.wasm")
	world := recording.World{Members: 3, Token: "idle"} // the probe's busy goroutines would only take time
	rec := &recording.Recording{Format: recording.Format, Lab: module.SHA256(), World: world, Ticks: 2500}
	rec.Inputs = []recording.Input{{Tick: 1200, Data: []byte(`{"type":"line","text":"grow 40"}`)}}
	want := must(module.Replay(t.Context(), rec, Options{}))
	for name, engine := range map[string]*Module{"wazero": module, "node": node} {
		dir := &checkpoint.Dir{Path: t.TempDir(), MaxBytes: 1 << 30}
		budget := NewBudget(memoryLimit)
		check := func(situation string) {
			events := 0
			opts := Options{Checkpoints: dir.For("ana"), Memory: budget, OnEvent: func([]byte) { events++ }}
			if got, err := engine.Replay(t.Context(), rec, opts); err != nil || *got != *want || events != want.Events {
				t.Errorf("%s, %s: %+v with %d events (%v), want %+v", name, situation, got, events, err, want)
			}
		}
		check("saving")
		check("restoring")
		small := Options{Checkpoints: dir.For("ana"), Memory: NewBudget(30 << 20)}
		if _, err := engine.Replay(t.Context(), rec, small); !errors.Is(err, ErrMemory) {
			t.Errorf("%s, restoring beyond the memory budget: %v", name, err)
		}
		files := must(filepath.Glob(filepath.Join(dir.Path, "*")))
		if len(files) != 2 {
			t.Fatalf("%s saved %v", name, files)
		}
		for _, file := range files {
			must(0, os.Truncate(file, must(os.Stat(file)).Size()/2))
		}
		check("truncated")
		dir.Path = files[0]
		check("a file in place of the directory")
		if !budget.Take(memoryLimit) {
			t.Errorf("%s has not returned its memory", name)
		}
	}
}
