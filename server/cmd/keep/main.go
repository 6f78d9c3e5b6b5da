// Command keep stores the lab, the exercises and the golden runs of a commit in server/released: `make keep COMMIT=…`.
// docs/host/releases.md says when a release is made and what it promises.
package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"quorumlab/server/released"
	"quorumlab/server/site"
	"quorumlab/server/site/build"
)

// folder is where releases lie, from the root of the repository.
const folder = "server/released"

func main() {
	var k keeping
	flag.StringVar(&k.runs, "runs", "", "`DIR` of additional recordings (*.json) from this release to use as golden runs")
	flag.StringVar(&k.cache, "cache", "dist/cache", "cache directory for compressed files")
	flag.Parse()
	err := errors.New("expected a commit: make keep COMMIT=…")
	if flag.NArg() == 1 && flag.Arg(0) != "" {
		err = k.keep(flag.Arg(0))
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "keep:", err)
		os.Exit(1)
	}
}

func say(format string, args ...any) { fmt.Fprintf(os.Stderr, "keep: "+format+"\n", args...) }

// keeping is the work on one release.
type keeping struct {
	runs, cache string
}

func (k *keeping) keep(name string) error {
	commit, err := resolve(name)
	if err != nil {
		return err
	}
	to := filepath.Join(folder, commit[:7])
	if slices.ContainsFunc(released.All(), func(r *released.Release) bool { return r.Commit == commit }) {
		if k.runs != "" {
			return fmt.Errorf("RUNS: %s is already stored, and the files of a release never change", to)
		}
		say("%s is already stored", to)
		return nil
	}
	more, err := recordingsIn(k.runs)
	if err != nil {
		return err
	}
	tree, err := checkout(commit)
	if err != nil {
		return err
	}
	defer tree.remove()
	made, err := tree.build()
	if err != nil {
		return err
	}
	if had := released.ByLab(made.about.Lab.SHA256); had != nil && made.known() {
		return fmt.Errorf("nothing to add: %.7s has the same lab and exercises as release %.7s", commit, had.Commit)
	}
	if err := tree.play(made, more); err != nil {
		return err
	}
	return k.write(made, to)
}

// write makes the folder, whole or not at all.
func (k *keeping) write(made *release, to string) error {
	if err := os.MkdirAll("dist", 0o777); err != nil { // a fresh clone has none
		return err
	}
	part, err := os.MkdirTemp("dist", "keep-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(part)
	if err := os.Chmod(part, 0o755); err != nil {
		return err
	}
	about, err := json.MarshalIndent(made.about, "", "  ")
	if err != nil {
		return err
	}
	files := map[string][]byte{released.AboutFile: append(about, '\n'), released.RunsFile: made.runs.Bytes()}
	pack := build.Best(k.cache, say)
	if files[released.ExercisesFile], _, err = pack(site.File{Path: "exercises", SHA256: hash(made.exercises)}, made.exercises); err != nil {
		return err
	}
	if released.ByLab(made.about.Lab.SHA256) == nil { // else another release's folder has it
		if files[released.LabFile], _, err = pack(site.File{Path: "lab.wasm", SHA256: made.about.Lab.SHA256}, made.wasm); err != nil {
			return err
		}
	}
	for name, data := range files {
		if err := os.WriteFile(filepath.Join(part, name), data, 0o666); err != nil {
			return err
		}
		say("%s/%s: %d bytes", to, name, len(data))
	}
	if err := os.Rename(part, to); err != nil {
		return err
	}
	say("archived lab %s of %s; now commit %s", made.about.Lab.SHA256, made.about.Made, to)
	return nil
}

// release is what was built of a commit.
type release struct {
	about     released.Release
	wasm      []byte
	exercises []byte       // a line each
	runs      bytes.Buffer // a line each
}

// known says whether earlier releases of this lab have all its exercises.
func (m *release) known() bool {
	kept := released.ExercisesOf(m.about.Lab.SHA256)
	for line := range strings.Lines(string(m.exercises)) {
		if !slices.ContainsFunc(kept, func(e released.Exercise) bool { return string(e.JSON) == strings.TrimSuffix(line, "\n") }) {
			return false
		}
	}
	return true
}
