package main

import (
	"embed"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"quorumlab/internal/readable"
	"quorumlab/lab/recording"
	"quorumlab/server/released"
)

// scripts are played at the commit, each with the flags of `quorumlab play` that
// its first line names.
//
//go:embed runs/*.sh
var scripts embed.FS

// play makes the golden runs of a release with its own command line, so that
// what they come to is what its users saw. recordings has further files, by the names of their runs.
func (t *tree) play(made *release, recordings map[string]string) error {
	say("playing its golden runs")
	binary := filepath.Join(t.dir, "dist/quorumlab")
	if _, err := t.run("go", "build", "-o", binary, "./server/cmd/quorumlab"); err != nil {
		return err
	}
	if err := t.record(binary, recordings); err != nil {
		return err
	}
	for _, name := range slices.Sorted(maps.Keys(recordings)) {
		if err := t.replay(binary, recordings[name], made); err != nil {
			return err
		}
	}
	return nil
}

func runName(file string) string { return strings.TrimSuffix(filepath.Base(file), filepath.Ext(file)) }

// recordingsIn returns the recordings in a directory by the names of their runs, or none if dir is empty.
func recordingsIn(dir string) (map[string]string, error) {
	recordings := map[string]string{}
	if dir == "" {
		return recordings, nil
	}
	files, err := filepath.Glob(filepath.Join(dir, "*.json"))
	if err != nil || len(files) == 0 {
		return nil, fmt.Errorf("%s: no recordings (*.json) found", dir)
	}
	for _, file := range files {
		if _, err := scripts.Open(path.Join("runs", runName(file)+".sh")); err == nil {
			return nil, fmt.Errorf("%s: a built-in golden run has this name; rename the file", file)
		}
		recordings[runName(file)] = file
	}
	return recordings, nil
}

// record plays the scripts.
func (t *tree) record(binary string, into map[string]string) error {
	entries, err := scripts.ReadDir("runs")
	if err != nil {
		return err
	}
	for _, entry := range entries {
		text, err := scripts.ReadFile(path.Join("runs", entry.Name()))
		if err != nil {
			return err
		}
		script, name := filepath.Join(t.dir, "dist", entry.Name()), runName(entry.Name())
		if err := os.WriteFile(script, text, 0o666); err != nil {
			return err
		}
		into[name] = filepath.Join(t.dir, "dist", name+".json")
		flags, _, _ := strings.Cut(strings.TrimPrefix(string(text), "# "), "\n")
		args := slices.Concat([]string{"--lab", "dist/lab.wasm", "play", "--record", into[name]}, strings.Fields(flags), []string{script})
		if _, err := t.run(binary, args...); err != nil {
			return err
		}
	}
	return nil
}

// replay adds a recording to the golden ones, with what its own release makes
// of it.
func (t *tree) replay(binary, file string, made *release) error {
	file, err := filepath.Abs(file)
	if err != nil {
		return err
	}
	text, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	var of struct {
		Lab   string
		World struct{ Epoch string }
	}
	if err := json.Unmarshal(text, &of); err != nil {
		return fmt.Errorf("%s: %w", file, err)
	}
	if of.Lab != made.about.Lab.SHA256 {
		return fmt.Errorf("%s: recorded with lab %.12s…, but this release has lab %.12s…",
			file, of.Lab, made.about.Lab.SHA256)
	}
	out, err := t.run(binary, "--lab", "dist/lab.wasm", "replay", file)
	if err != nil {
		return err
	}
	r := released.Run{Name: runName(file)}
	if err := json.Unmarshal([]byte(out), &r); err != nil {
		return fmt.Errorf("replay: %w", err)
	}
	if r.Recording, err = recording.Canonical(text); err != nil {
		return err
	}
	if of.World.Epoch == "" && made.about.Host.Epoch == "" {
		if made.about.Host.Epoch, err = t.epoch(binary, file); err != nil {
			return err
		}
	}
	return readable.WriteJSON(&made.runs, r)
}

// epoch is what the worlds of a release begin with that name none: the first
// event tells.
func (t *tree) epoch(binary, file string) (string, error) {
	events, err := t.run(binary, "--lab", "dist/lab.wasm", "replay", "--events", file)
	if err != nil {
		return "", err
	}
	first, _, _ := strings.Cut(events, "\n")
	var world struct{ Type, Epoch string }
	if err := json.Unmarshal([]byte(first), &world); err != nil || world.Epoch == "" {
		return "", fmt.Errorf("%s: expected an event of type world with an epoch, not %.80s", file, first)
	}
	return world.Epoch, nil
}
