//go:build !wasip1

package main

import (
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"quorumlab/exercises"
	"quorumlab/internal/test/rotation"
	"quorumlab/internal/test/testrelease"
	"quorumlab/server/judge"
)

// TestSolutionsOfReleases_slow runs the solutions and alternatives of every release against today's exercise with the
// same ID, as someone does who has saved one. internal/test/conformance runs those that are programs.
func TestSolutionsOfReleases_slow(t *testing.T) {
	files, solutions := withReleasedSolutions(t)
	today := loadPlayable(t, files)
	unused := maps.Clone(rejectedSolutions)
	var cases, occasional []attemptCase
	for _, s := range solutions {
		e := today[path.Base(s.dir)]
		if e == nil {
			t.Fatalf("%s: the exercise no longer exists", s.name)
		}
		delete(unused, s.name)
		c := attemptCase{name: s.name, forSeed: s.scriptIn(t, e), problem: s.problem, endlessLine: endlessLines[s.name]}
		cases = append(cases, c)
		if slices.Contains(rejectedSolutions[s.name].stopsAt, passes) {
			occasional = append(occasional, c)
		}
	}
	for name := range unused {
		t.Errorf("rejectedSolutions lists %s, which is not among the released solutions that differ from today's", name)
	}
	checkAttempts(t, uint64(max(rotation.Round(), 1)), cases)
	for _, c := range occasional {
		t.Run(c.name+"/still fails", func(t *testing.T) { expectAFailure(t, c) })
	}
}

// expectAFailure keeps an exception from excusing a solution that now always passes.
func expectAFailure(t *testing.T, c attemptCase) {
	const mostSeeds = 200
	c.problem = func(v *judge.Verdict) string { return v.StopsAt() }
	player := native(t)
	for seed := range uint64(mostSeeds) {
		run := c.run(t.Context(), player, seed+1)
		if !slices.Contains(rejectedSolutions[c.name].stopsAt, run.Problem) {
			t.Fatalf("seed %d: unexpected result: %s", seed+1, run.Problem)
		}
		if run.Problem != passes {
			return
		}
	}
	t.Errorf("it passed with %d seeds: remove it from rejectedSolutions", mostSeeds)
}

type releasedSolution struct {
	name        string // RELEASE/DIR/solution or RELEASE/DIR/alternatives/NAME
	dir         string // of the exercise
	alternative string // its name among today's alternatives
}

var (
	solutionPath = regexp.MustCompile(`^(.*)/(solution|alternatives/[^/]+)\.sh$`)
	commentLines = regexp.MustCompile(`(?m)^(# .*)?\n`)
)

// withReleasedSolutions returns today's exercise files, with the released solutions as further alternatives. The loader
// then fills in the same variant as it does for the task. A script that is also one of today's, or of a later release,
// is left out.
func withReleasedSolutions(t *testing.T) (files fstest.MapFS, added []releasedSolution) {
	files = readTree(t, os.DirFS("../exercises"))
	seen := map[[2]string]bool{}
	isNew := func(dir string, script []byte) bool {
		key := [2]string{dir, commentLines.ReplaceAllString(string(script), "")}
		defer func() { seen[key] = true }()
		return !seen[key]
	}
	for name, file := range files {
		if match := solutionPath.FindStringSubmatch(name); match != nil {
			isNew(match[1], file.Data)
		}
	}
	for _, sources := range testrelease.All(t) {
		for _, name := range slices.Sorted(maps.Keys(sources.Files)) {
			match := solutionPath.FindStringSubmatch(name)
			if match == nil || !isNew(match[1], sources.Files[name].Data) {
				continue
			}
			s := releasedSolution{
				name:        sources.Release + "/" + strings.TrimSuffix(name, ".sh"),
				dir:         match[1],
				alternative: fmt.Sprint("released-", len(added)),
			}
			files[s.dir+"/alternatives/"+s.alternative+".sh"] = sources.Files[name]
			added = append(added, s)
		}
	}
	return files, added
}

func readTree(t *testing.T, root fs.FS) fstest.MapFS {
	files := fstest.MapFS{}
	err := fs.WalkDir(root, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		data, err := fs.ReadFile(root, name)
		files[name] = &fstest.MapFile{Data: data}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}

// loadPlayable returns the exercises and the incidents of each cause, by ID.
func loadPlayable(t *testing.T, files fs.FS) map[string]*exercises.Exercise {
	must := func(all []*exercises.Exercise, err error) []*exercises.Exercise {
		if err != nil {
			t.Fatal(err)
		}
		return all
	}
	incidentFiles, _ := fs.Sub(files, "incidents") // the name is valid
	causes := must(exercises.Load(exercises.Folder{FS: incidentFiles, Name: "exercises/incidents"}))
	_, incidents, err := exercises.OnCall(causes)
	byID := map[string]*exercises.Exercise{}
	for _, e := range append(must(incidents, err), must(exercises.Load(exercises.Folder{FS: files, Name: "exercises"}))...) {
		byID[e.ID] = e
	}
	return byID
}

// scriptIn returns a function that selects a variant of e, and the solution for it.
func (s releasedSolution) scriptIn(t *testing.T, e *exercises.Exercise) func(uint64) (*exercises.Exercise, string) {
	i := slices.IndexFunc(e.Alternatives, func(a exercises.Script) bool { return a.Name == s.alternative })
	if i < 0 {
		t.Fatalf("%s was not loaded", s.name)
	}
	return func(seed uint64) (*exercises.Exercise, string) {
		variant := e.ForSeed(seed)
		if variant.Alternatives[i].Text == "" { // it is for an incident's other topology
			variant = e.ForSeed(seed + 1)
		}
		return variant, variant.Alternatives[i].Text
	}
}

func (s releasedSolution) problem(v *judge.Verdict) string {
	rejected, isRejected := rejectedSolutions[s.name]
	switch {
	case isRejected && !slices.Contains(rejected.stopsAt, v.StopsAt()):
		return fmt.Sprintf("rejectedSolutions says that it stops at %q, but it %s", rejected.stopsAt, describe(v))
	case isRejected:
		return ""
	case !v.Passed:
		return "it " + describe(v)
	case path.Base(s.name) == "solution" && v.Points < v.Of:
		return fmt.Sprintf("it passes with only %d of %d points: %+v", v.Points, v.Of, v.Violations)
	}
	return ""
}

func describe(v *judge.Verdict) string {
	if v.Passed {
		return "passes"
	}
	for _, step := range v.Steps {
		if step.ID == v.StopsAt() {
			return fmt.Sprintf("stops at %q: %s; violations: %+v", step.ID, step.Reason(), v.Violations)
		}
	}
	return fmt.Sprintf("fails: %+v", v.Violations)
}
