package kit

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"quorumlab/lab/recording"
	"quorumlab/server/engine"
	"quorumlab/server/site/build"
)

// This file records how worlds begin. A world is a pure function of its
// lab, its seed and its inputs, so what happens before anybody has done
// anything is known when the site is built. Pages show it at once, while the
// lab is still on its way, and the lab takes over where they are: it need not
// boot for that, since an image of the world at its first prompt is made too.

const (
	// seed gives every world of Worlds one election without a split vote, soon.
	seed = 2
	// ticks are ten seconds: by then the lab is there, unless the network is
	// slow. A second more of five members weighs half a kilobyte.
	ticks = 1000
	// largestImage is half a megabyte after brotli, a seventh of the lab: a
	// larger one would take longer to fetch than it saves.
	largestImage = 4_500_000
)

// PreludeWorlds are those that pages begin with: of lessons, the sandbox and the home
// page. A lesson can say no more of its world than how many members it has and
// whether they speak TLS, or which topology it is, so an instructor's lessons are among them too.
func PreludeWorlds() []recording.World {
	var all []recording.World
	for _, tls := range []*recording.TLS{nil, {}} {
		for members := 1; members <= recording.MaxMembers; members++ {
			all = append(all, recording.World{Members: members, TLS: tls})
		}
	}
	for _, topology := range recording.Topologies {
		world := recording.World{Topology: topology}
		world.Members = world.Size()
		all = append(all, world)
	}
	return all
}

// RecordPreludes records the beginnings of all Worlds. The recordings are cached in a
// directory, for the next time with the same lab.
func RecordPreludes(wasm []byte, cache string) ([]build.Recorded, error) {
	sum := sha256.Sum256(wasm)
	kept := filepath.Join(cache, fmt.Sprintf("startups-%s-%d-%d.json", hex.EncodeToString(sum[:16]), seed, ticks))
	var all []build.Recorded
	if text, err := os.ReadFile(kept); err == nil && json.Unmarshal(text, &all) == nil {
		return all, nil
	}
	ctx := context.Background()
	compiled := filepath.Join(cache, "wazero")
	if base, err := os.UserCacheDir(); err == nil {
		compiled = filepath.Join(base, "quorumlab") // shared with the CLI and the tests
	}
	module, err := engine.Compile(ctx, wasm, compiled)
	if err != nil {
		return nil, err
	}
	for _, world := range PreludeWorlds() {
		recorded, err := record(ctx, module, world)
		if err != nil {
			return nil, errors.Join(fmt.Errorf("recording the startup of %d members: %w", world.Members, err), module.Close(ctx))
		}
		all = append(all, *recorded)
	}
	if err := module.Close(ctx); err != nil {
		return nil, err
	}
	text, err := json.Marshal(all)
	if err != nil {
		return nil, err
	}
	return all, errors.Join(os.MkdirAll(cache, 0o777), os.WriteFile(kept, text, 0o666))
}

// record gives the beginning of a world. Its events are a JSON array, each on a
// line of its own in the very bytes in which it was emitted.
func record(ctx context.Context, module *engine.Module, world recording.World) (*build.Recorded, error) {
	var lines [][]byte
	var ready, imaged bool
	run, err := module.Start(ctx, world, seed, engine.Options{OnEvent: func(line []byte) {
		lines = append(lines, bytes.Clone(line))
		ready = ready || bytes.Contains(line, []byte(`"type":"ready"`))
	}})
	if err != nil {
		return nil, err
	}
	recorded := &build.Recorded{Prelude: build.Prelude{World: world, Seed: seed, BootMicros: run.NowMicros(), Ticks: ticks}}
	for run.Ticks() < ticks && err == nil {
		if err = run.Tick(); err == nil && ready && !imaged {
			imaged = true
			recorded.Image, err = image(module.SHA256(), run, lines)
		}
	}
	recorded.Events = append(append([]byte("["), bytes.Join(lines, []byte(",\n"))...), "]\n"...)
	return recorded, errors.Join(err, run.Close())
}

// image returns a checkpoint of a run, or nil if it is too large. It is packed as the custom sections of a WebAssembly
// module, so that it is compressed, hosted and downloaded like the lab.
func image(lab string, run *engine.Run, lines [][]byte) ([]byte, error) {
	var state bytes.Buffer
	if err := run.WriteState(&state); err != nil {
		return nil, err
	}
	section := func(name string, content []byte) engine.Section {
		return engine.Section{ID: engine.Custom, Content: slices.Concat([]byte{byte(len(name))}, []byte(name), content)}
	}
	events := append(bytes.Join(lines, []byte("\n")), '\n')
	module := engine.JoinSections(section("lab", []byte(lab)), section("state", state.Bytes()), section("events", events))
	if len(module) > largestImage {
		return nil, nil
	}
	return module, nil
}
