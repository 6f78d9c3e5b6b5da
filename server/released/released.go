// Package released holds what earlier releases left with their users: the lab
// of each, and its exercises, by hash. A recording is replayed by the lab that
// made it, so a change below lab/ ends nobody's run.
//
// A release is a folder here, named by its commit. `make keep` writes it;
// docs/host/releases.md says what is in it.
//
// May import: lab/recording.
package released

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"embed"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"io/fs"
	"path"
	"slices"
	"sync"

	"github.com/andybalholm/brotli"

	"quorumlab/lab/recording"
)

//go:embed */release.json */lab.wasm.br */exercises.jsonl.br
var folders embed.FS

// The files of a release's folder.
const (
	AboutFile     = "release.json"
	LabFile       = "lab.wasm.br"
	ExercisesFile = "exercises.jsonl.br" // one compiled exercise a line, each variant its own
	RunsFile      = "runs.jsonl"         // golden runs, a [Run] a line; only tests read them
)

// Release is one release, as its release.json describes it.
type Release struct {
	Commit  string  `json:"commit"`
	Version string  `json:"version"` // of its packages, such as 20261217.1203
	Made    string  `json:"made"`    // the commit's date, such as 2026-12-17
	Go      string  `json:"go"`      // the toolchain that built it, such as go1.26.8
	Lab     Lab     `json:"lab"`
	Formats Formats `json:"formats"`
	Host    Host    `json:"host"`

	folder    string
	exercises func() []Exercise
}

// Lab names a lab.wasm.
type Lab struct {
	SHA256 string `json:"sha256"` // hex
	Bytes  int64  `json:"bytes"`  // uncompressed
}

// Formats are the versions of what a release's users stored.
type Formats struct {
	Recording int `json:"recording"`
	Progress  int `json:"progress"`
	Link      int `json:"link"`
	Run       int `json:"run,omitempty"` // what a browser keeps of a run that goes on; 0 for recordings alone
}

// Run is a recording that a release made, with what its own host told of it.
type Run struct {
	Name      string          `json:"name"`
	Ticks     int             `json:"ticks"`
	Events    int             `json:"events"`
	SHA256    string          `json:"sha256"` // of the events
	Recording json.RawMessage `json:"recording"`
}

// Host is what of a host belongs to the history of a release's worlds.
type Host struct {
	// Epoch is the wall clock of a world that names none, as RFC 3339.
	Epoch string `json:"epoch"`
	// Rules is the version of everything else: the clocks, chance, the JSON that
	// enters a world, and what WASI answers (docs/reference/events.md, "Module interface").
	Rules int `json:"rules"`
}

// Rules is the version of the hosts' rules in this release. Who changes one
// raises it, and keeps the old way for the releases that name it: their golden
// recordings fail otherwise.
const Rules = 1

// HostOf is how the worlds of a lab are run; one that no release had is run as
// today's.
func HostOf(lab string) Host {
	if r := ByLab(lab); r != nil {
		return r.Host
	}
	return Host{recording.DefaultEpoch, Rules}
}

// Exercise is one variant of an exercise, compiled.
type Exercise struct {
	SHA256 string // hex, of JSON
	JSON   []byte
}

// All are the releases, the newest first.
var All = sync.OnceValue(func() []*Release { return must(load(folders)) })

// must is for what lies in this program, and is tested.
func must[T any](value T, err error) T {
	if err != nil {
		panic("released: " + err.Error())
	}
	return value
}

// Labs are the releases whose labs differ, the newest first; of those that share
// a lab, the newest.
func Labs() []*Release {
	var labs []*Release
	for _, r := range All() {
		if ByLab(r.Lab.SHA256) == r {
			labs = append(labs, r)
		}
	}
	return labs
}

// ByLab gives the newest release of a lab; nil if there is none.
func ByLab(sha256 string) *Release {
	for _, r := range All() {
		if r.Lab.SHA256 == sha256 {
			return r
		}
	}
	return nil
}

func load(root fs.FS) ([]*Release, error) {
	files, err := fs.Glob(root, "*/"+AboutFile)
	if err != nil {
		return nil, err
	}
	var releases []*Release
	for _, file := range files {
		text, err := fs.ReadFile(root, file)
		if err != nil {
			return nil, err
		}
		r := &Release{folder: path.Dir(file)}
		if err := json.Unmarshal(text, r); err != nil {
			return nil, fmt.Errorf("%s: %w", file, err)
		}
		r.exercises = sync.OnceValue(func() []Exercise { return must(readExercises(root, path.Join(r.folder, ExercisesFile))) })
		releases = append(releases, r)
	}
	slices.SortStableFunc(releases, func(a, b *Release) int { return cmp.Compare(b.Version, a.Version) })
	return releases, nil
}

// labFile is where the release's lab lies: releases that share one share a file.
func (r *Release) labFile() string {
	for _, other := range All() {
		if name := path.Join(other.folder, LabFile); other.Lab.SHA256 == r.Lab.SHA256 {
			if _, err := fs.Stat(folders, name); err == nil {
				return name
			}
		}
	}
	return path.Join(r.folder, LabFile)
}

// Wasm is the release's lab.wasm.
func (r *Release) Wasm() ([]byte, error) {
	wasm, err := unpack(folders, r.labFile())
	if err != nil {
		return nil, err
	}
	if sum := sha256.Sum256(wasm); hex.EncodeToString(sum[:]) != r.Lab.SHA256 {
		return nil, fmt.Errorf("%s/%s is not the lab that %s names", r.folder, LabFile, AboutFile)
	}
	return wasm, nil
}

// Brotli is the release's lab.wasm as it is kept.
func (r *Release) Brotli() ([]byte, error) { return folders.ReadFile(r.labFile()) }

// Exercises are all that the release had, in all their variants.
func (r *Release) Exercises() []Exercise { return r.exercises() }

// ExercisesOf are all that releases with a lab had: a release may change
// exercises and leave the lab as it is.
func ExercisesOf(lab string) []Exercise {
	var all []Exercise
	for _, r := range All() {
		if r.Lab.SHA256 == lab {
			all = append(all, r.Exercises()...)
		}
	}
	return all
}

func readExercises(root fs.FS, name string) ([]Exercise, error) {
	text, err := unpack(root, name)
	if err != nil {
		return nil, err
	}
	var exercises []Exercise
	for line := range bytes.Lines(text) {
		line = bytes.TrimSuffix(line, []byte("\n"))
		sum := sha256.Sum256(line)
		exercises = append(exercises, Exercise{hex.EncodeToString(sum[:]), line})
	}
	return exercises, nil
}

func unpack(root fs.FS, name string) ([]byte, error) {
	file, err := root.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	text, err := io.ReadAll(brotli.NewReader(file))
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return text, nil
}
