package transcript

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"quorumlab/lab/event"
	"quorumlab/lab/observe/scenario"
	"quorumlab/lab/recording"
	"quorumlab/server/engine"
)

// deskEvents are the event types that a replayDesk reads.
var deskEvents = engine.EventTypes(event.Ready, event.Prompt, event.Command, event.Output, event.Exit, event.Error, event.Commit)

// replayKubernetes replays a recording of a control plane.
func replayKubernetes(ctx context.Context, in wasmWorld, s *scenario.Scenario, seed uint64) (*Result, error) {
	objects, err := objectsFor(s.File)
	if err != nil {
		return nil, err
	}
	desk := replayNewDesk()
	rec := &recording.Recording{Format: recording.Format, Lab: in.lab, World: replayKubernetesWorld(s), Seed: seed, Inputs: []recording.Input{}}
	run, err := in.start(rec.World, seed, func(line []byte) {
		if !engine.IsEvent(line, deskEvents) {
			return
		}
		if e, err := event.Decode(line); err == nil {
			desk.See(&e)
		}
	})
	if err != nil {
		return nil, fmt.Errorf("%s: %w", s.File, err)
	}
	defer run.Close()
	desk.replayWorld = given{run, rec}
	out, notes, err := playKubernetes(desk, s, objects)
	if err != nil {
		return nil, err
	}
	rec.Ticks = run.Ticks()
	return &Result{Recorded: out, Problems: notes, Run: rec}, ctx.Err()
}

// objectsFile holds the objects of the cluster that recordings begin with, one a line.
const objectsFile = "objects.jsonl"

// objectsFor finds them beside a recording, or in the folder above.
func objectsFor(file string) (all []scenario.Object, err error) {
	folder := filepath.Dir(file)
	f, err := os.Open(filepath.Join(folder, objectsFile))
	if errors.Is(err, fs.ErrNotExist) {
		f, err = os.Open(filepath.Join(folder, "..", objectsFile))
	}
	if err != nil {
		return nil, fmt.Errorf("%s needs the initial cluster objects from %s, in the same directory or its parent: %w",
			file, objectsFile, err)
	}
	defer f.Close()
	lines := bufio.NewScanner(f)
	lines.Buffer(nil, 8<<20)
	for n := 1; lines.Scan(); n++ {
		value, err := scenario.Decode(lines.Bytes())
		o, ok := value.(scenario.Object)
		if err != nil || !ok {
			return nil, fmt.Errorf("%s:%d: expected an object in JSON: %v", f.Name(), n, err)
		}
		all = append(all, o)
	}
	return all, lines.Err()
}
