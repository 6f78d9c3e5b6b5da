// Command keep puts the lab of a commit among those that stay playable: `make
// keep COMMIT=…`. With -check it confirms that every kept lab and exercise is
// what its commit builds, which is a part of `make prove`. docs/host/releases.md
// says when a release is made and what it promises.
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
	var check bool
	flag.StringVar(&k.runs, "runs", "", "`DIR` of additional recordings (*.json) from this release to use as golden runs")
	flag.StringVar(&k.cache, "cache", "dist/cache", "cache directory for compressed files")
	flag.BoolVar(&check, "check", false, "rebuild the archived releases and compare them, without writing anything")
	rotate := flag.Int("rotate", -1, "with -check, rebuild only one release: this `NUMBER` modulo their count")
	flag.Parse()
	err := errors.New("expected a commit: make keep COMMIT=…")
	switch {
	case check && flag.NArg() == 0 && *rotate >= 0:
		err = checkAll(released.All()[*rotate%len(released.All()):][:1])
	case check && flag.NArg() == 0:
		err = checkAll(released.All())
	case !check && flag.NArg() == 1 && flag.Arg(0) != "":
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
	tree, err := checkout(commit)
	if err != nil {
		return err
	}
	defer tree.remove()
	made, err := tree.build()
	if err != nil {
		return err
	}
	if err := made.check(to); err != nil {
		return err
	}
	if err := tree.play(made, to, k.runs); err != nil {
		return err
	}
	return k.write(made, to)
}

// check refuses what adds nothing, or would change what is kept.
func (m *release) check(to string) error {
	for _, r := range released.All() {
		if r.Commit != m.about.Commit {
			continue
		}
		if err := m.same(r); err != nil {
			return fmt.Errorf("%s is already archived, but differs from a build of its commit: %w", to, err)
		}
		say("%s is already archived and matches a build of its commit; regenerating its golden runs", to)
		return nil
	}
	if had := released.ByLab(m.about.Lab.SHA256); had != nil && m.known() {
		return fmt.Errorf("nothing to add: %.7s has the same lab and exercises as the archived release %.7s",
			m.about.Commit, had.Commit)
	}
	return nil
}

// write makes the folder, whole or not at all.
func (k *keeping) write(made *release, to string) error {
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
	files := map[string][]byte{released.AboutFile: append(about, '\n'), released.RunsFile: made.runs}
	pack := build.Best(k.cache, say)
	if files[released.ExercisesFile], _, err = pack(site.File{Path: "exercises", SHA256: hash(made.exercises)}, made.exercises); err != nil {
		return err
	}
	if files[released.SourcesFile], _, err = pack(site.File{Path: "sources", SHA256: hash(made.sources)}, made.sources); err != nil {
		return err
	}
	if had := released.ByLab(made.about.Lab.SHA256); had == nil || had.Commit == made.about.Commit { // else another release's folder has it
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
	if err := errors.Join(os.RemoveAll(to), os.Rename(part, to)); err != nil {
		return err
	}
	say("archived lab %s of %s; now commit %s", made.about.Lab.SHA256, made.about.Made, to)
	return nil
}

// checkAll builds releases again.
func checkAll(releases []*released.Release) error {
	var wrong []error
	for _, r := range releases {
		if _, err := resolve(r.Commit); err != nil {
			say("%.7s cannot be checked: this clone does not contain the commit", r.Commit)
			continue
		}
		if err := checkOne(r); err != nil {
			wrong = append(wrong, fmt.Errorf("%s/%.7s: %w", folder, r.Commit, err))
			continue
		}
		say("%.7s matches a build of its commit: lab %s, %d exercises", r.Commit, r.Lab.SHA256, len(r.Exercises()))
	}
	return errors.Join(wrong...)
}

func checkOne(r *released.Release) error {
	tree, err := checkout(r.Commit)
	if err != nil {
		return err
	}
	defer tree.remove()
	made, err := tree.build()
	if err != nil {
		return err
	}
	return made.same(r)
}

// release is what was built of a commit.
type release struct {
	about     released.Release
	wasm      []byte
	exercises []byte // a line each
	sources   []byte // a line for each file
	runs      []byte // a line each
}

// same says in what a kept release differs.
func (m *release) same(r *released.Release) error {
	if m.about.Lab.SHA256 != r.Lab.SHA256 {
		return fmt.Errorf("the commit builds lab %s with %s, but the archived lab is %s, built with %s",
			m.about.Lab.SHA256, m.about.Go, r.Lab.SHA256, r.Go)
	}
	if wasm, err := r.Wasm(); err != nil || !bytes.Equal(wasm, m.wasm) {
		return fmt.Errorf("%s: %w", released.LabFile, cmpErr(err))
	}
	var kept []byte
	for _, e := range r.Exercises() {
		kept = append(append(kept, e.JSON...), '\n')
	}
	if !bytes.Equal(kept, m.exercises) {
		return fmt.Errorf("%s: the exercises differ", released.ExercisesFile)
	}
	return nil
}

func cmpErr(err error) error {
	if err == nil {
		return errors.New("the contents differ")
	}
	return err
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
