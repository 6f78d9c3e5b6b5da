//go:build !wasip1

package main

import (
	"bufio"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/fstest"

	"github.com/andybalholm/brotli"

	"quorumlab/exercises"
	"quorumlab/grader"
	"quorumlab/internal/rotation"
	"quorumlab/internal/testlab"
	"quorumlab/server/judge"
	"quorumlab/server/play"
	"quorumlab/server/released"
)

// TestExercisesOfReleases_slow holds the words of conditions to what they meant: exercises
// that others wrote for a release pass by the same scripts in this lab, and by no other.
func TestExercisesOfReleases_slow(t *testing.T) {
	folders, err := filepath.Glob("../server/released/*/" + released.SourcesFile)
	if err != nil || len(folders) == 0 {
		t.Fatalf("no release has sources: %v", err)
	}
	executor, covered := native(t), currentAttempts(t)
	inWasm := play.Here{Module: testlab.Module(t)} // decides, because native runs are not deterministic
	for _, file := range folders {
		all, err := exercises.Load(exercises.Folder{FS: sources(t, file), Name: filepath.Dir(file)})
		if err != nil {
			t.Fatal(err)
		}
		var attempts sync.WaitGroup
		turns := make(chan bool, runtime.NumCPU())
		for i, e := range all {
			if slices.Contains(departed, e.ID) || e.Kind == exercises.Program { // internal/conformance runs programs
				continue
			}
			e := e.ForSeed(1)
			scripts := scriptsOf(e)
			switch {
			case strings.Contains(file, firstRelease):
			case rotation.Round() > 0:
				scripts = []exercises.Script{scripts[0], rotation.Pick(scripts[1:], i)}
			default:
				scripts = scripts[:1]
			}
			for _, s := range scripts {
				key := keyOf(t, e, s)
				if covered[key] {
					continue
				}
				covered[key] = true
				turns <- true
				attempts.Go(func() {
					defer func() { <-turns }()
					suspected := replay(t, executor, e, s)
					if suspected == "" {
						return
					}
					if problem := replay(t, inWasm, e, s); problem != "" {
						t.Errorf("%s of %s: %s", s.Name, e.ID, problem)
					} else {
						t.Logf("NOTE %s of %s failed natively, but passed in lab.wasm:\n%s", s.Name, e.ID, suspected)
					}
				})
			}
		}
		attempts.Wait()
	}
}

// These exercises gained a reboot step after their release. The lab performs it at the end of the released solution.
func TestReleasedSolutionsWithoutAReboot_slow(t *testing.T) {
	files, _ := filepath.Glob("../server/released/*77b1644*/" + released.SourcesFile)
	if len(files) != 1 {
		t.Fatalf("the sources of the release are in %v", files)
	}
	old, current, executor := sources(t, files[0]), builtInExercises(t), native(t)
	for _, id := range []string{
		"install-etcd", "kubeadm-shrink", "restore-scheduled-backup", "schedule-backups", "upgrade-etcd",
	} {
		e, solution := exerciseNamed(current, id), exercises.Script{Text: string(old[id+"/solution.sh"].Data)}
		if replay(t, executor, e, solution) == "" {
			continue
		}
		if problem := replay(t, play.Here{Module: testlab.Module(t)}, e, solution); problem != "" {
			t.Errorf("%s: %s", id, problem)
		}
	}
}

// firstRelease is always played in full. Later releases have slow Kubernetes exercises, so only their solutions are
// played. `make prove` adds the other attempts in turn.
const firstRelease = "9c589c7"

// attemptKey identifies a script, the compiled exercise that grades it, and the expected result.
type attemptKey struct{ exercise, script, stopsAt string }

// keyOf ignores par and the texts for learners, which do not affect the result.
func keyOf(t *testing.T, e *exercises.Exercise, s exercises.Script) attemptKey {
	spec := e.Spec
	spec.Par, spec.Title, spec.Steps = grader.Par{}, "", slices.Clone(spec.Steps)
	for i := range spec.Steps {
		spec.Steps[i].Title, spec.Steps[i].Hints, spec.Steps[i].Explain = "", nil, ""
	}
	compiled, err := json.Marshal(spec)
	if err != nil {
		t.Fatal(err)
	}
	return attemptKey{string(compiled), s.Text, s.StopsAt}
}

func scriptsOf(e *exercises.Exercise) []exercises.Script {
	return slices.Concat([]exercises.Script{{Name: "solution", Text: e.Solution}}, e.Alternatives, e.Wrong)
}

// currentAttempts returns the attempts that `make test-exercises` already plays, with the same player and seed.
func currentAttempts(t *testing.T) map[attemptKey]bool {
	all, err := exercises.Load(exercises.Folder{FS: os.DirFS("../exercises"), Name: "exercises"})
	if err != nil {
		t.Fatal(err)
	}
	attempts := map[attemptKey]bool{}
	for _, e := range all {
		e = e.ForSeed(1)
		for _, s := range scriptsOf(e) {
			attempts[keyOf(t, e, s)] = true
		}
	}
	return attempts
}

// departed are exercises whose scripts relied on something that the world does no more,
// whatever conditions say: under 9c589c7 a slow network alone split the vote.
var departed = []string{"split-the-vote"}

// corrected lists attempts that may now end differently: the exercise or one of its scripts, the released step and the
// new one.
var corrected = map[[3]string]bool{
	{"dead-endpoint", "alone", "several"}:     true, // as on etcd, a write that is forwarded to a killed leader fails
	{"runbook-restore", "whole", ""}:          true, // as on etcd, TCP can update the survivor, so that neither file is older
	{"kubeadm-shrink", "rebooted", "deleted"}: true, // the check at the end finds the API server that has returned

	// This script ends its watch 12 seconds after it pauses the leader. As on etcd, a watch there needs 16 to move.
	{"watch-through-failover/several", "", "told"}: true,
}

func replay(t *testing.T, executor play.Executor, e *exercises.Exercise, s exercises.Script) string {
	outcome, err := executor.Play(t.Context(), &play.Attempt{
		Exercise: judge.Exercise{SHA256: e.SHA256, JSON: e.JSON, Spec: &e.Spec}, Seed: 1, Script: s.Text, Grace: play.Grace(&e.Spec),
	})
	if err != nil {
		return err.Error()
	}
	v := outcome.Verdict
	isCorrected := func(name string) bool { return corrected[[3]string{name, s.StopsAt, v.StopsAt()}] }
	if v.StopsAt() != s.StopsAt && !isCorrected(e.ID) && !isCorrected(e.ID+"/"+s.Name) {
		return fmt.Sprintf("stops at %q, and did at %q: %+v", v.StopsAt(), s.StopsAt, v.Steps)
	}
	return ""
}

// native plays attempts in processes of this test.
func native(t *testing.T) play.Executor {
	lab := filepath.Join(t.TempDir(), "lab")
	if err := os.WriteFile(lab, nil, 0o666); err != nil {
		t.Fatal(err)
	}
	sum := sha256.Sum256(nil)
	player, err := play.StartProcesses(t.Context(), []string{os.Args[0], "-test.run=^TestPlayer$", lab}, hex.EncodeToString(sum[:]), runtime.NumCPU())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(player.Close)
	return player
}

func sources(t *testing.T, name string) fstest.MapFS {
	file, err := os.Open(name)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	tree := fstest.MapFS{}
	lines := bufio.NewScanner(brotli.NewReader(file))
	lines.Buffer(nil, 1<<20)
	for lines.Scan() {
		var s released.Source
		if err := json.Unmarshal(lines.Bytes(), &s); err != nil {
			t.Fatal(err)
		}
		if strings.Contains(s.Path, "/") {
			tree[s.Path] = &fstest.MapFile{Data: []byte(s.Text)}
		}
	}
	if err := lines.Err(); err != nil {
		t.Fatal(err)
	}
	return tree
}
