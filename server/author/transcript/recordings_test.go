package transcript

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"quorumlab/internal/test/simtest/native"
	"quorumlab/lab/observe/scenario"
	"quorumlab/lab/recording"
)

const (
	etcdDir       = "../../../lab/testdata/etcd/"
	kubernetesDir = "../../../lab/testdata/kubernetes/"
)

// firstSeed elects m1 in lab.wasm, like most recordings. With another seed, a replay only takes longer.
const firstSeed = 6

func TestEtcdRecordings(t *testing.T) {
	for _, name := range recordingNames(t, etcdDir) {
		// check-perf simulates a minute of full load.
		if name != "check-perf" || os.Getenv("PROVE") != "" {
			t.Run(name, func(t *testing.T) { checkRecording(t, etcdDir, name) })
		}
	}
}

func TestKubernetesRecordings_slow(t *testing.T) {
	for _, name := range recordingNames(t, kubernetesDir) {
		t.Run(name, func(t *testing.T) { checkRecording(t, kubernetesDir, name) })
	}
}

func TestKnownMismatchesNameARecording(t *testing.T) {
	for _, dir := range []string{etcdDir, kubernetesDir} {
		names := recordingNames(t, dir)
		for place := range knownMismatches(t, dir) {
			if name, _, _ := strings.Cut(place, ":"); !slices.Contains(names, name) {
				t.Errorf("%sknown.txt lists %s, but there is no such recording", dir, place)
			}
		}
	}
}

func recordingNames(t *testing.T, dir string) (names []string) {
	files, err := filepath.Glob(dir + "*.jsonl")
	if err != nil || len(files) == 0 {
		t.Fatalf("no recordings in %s: %v", dir, err)
	}
	for _, file := range files {
		if name := filepath.Base(file); name != objectsFile {
			names = append(names, strings.TrimSuffix(name, ".jsonl"))
		}
	}
	return names
}

// TestOccasionalMismatchesStillOccur_slow keeps "sometimes" from excusing a command that now always matches.
func TestOccasionalMismatchesStillOccur_slow(t *testing.T) {
	requireOutcome(t, "sometimes", "differs", 100) // the rarest occurs in a quarter of all runs
}

// TestRareMismatchesAreNotTheRule_slow keeps "rarely" from excusing a command that now always differs.
func TestRareMismatchesAreNotTheRule_slow(t *testing.T) {
	requireOutcome(t, "rarely", "matches", 10)
}

func TestRareMismatchesStillOccur(t *testing.T) {
	if os.Getenv("PROVE") == "" {
		t.Skip("run it with `make prove ONLY=rare-mismatches`")
	}
	requireOutcome(t, "rarely", "differs", 1000) // the rarest occurs in 3% of all runs
}

// requireOutcome replays each command that known.txt lists as howOften, until it "matches" or "differs".
func requireOutcome(t *testing.T, howOften, outcome string, mostRuns uint64) {
	for _, dir := range []string{etcdDir, kubernetesDir} {
		for place, entry := range knownMismatches(t, dir) {
			if entry.howOften != howOften {
				continue
			}
			t.Run(place, func(t *testing.T) {
				for run := range mostRuns {
					if differsAt(t, dir, place, run) == (outcome == "differs") || t.Failed() {
						return
					}
				}
				t.Errorf("it %s in none of %d runs, but known.txt says %q", outcome, mostRuns, howOften)
			})
		}
	}
}

// differsAt replays a recording once, and reports whether the command at RECORDING:LINE differs.
func differsAt(t *testing.T, dir, place string, seedOffset uint64) (differs bool) {
	name, _, _ := strings.Cut(place, ":")
	s := readRecording(t, dir, name)
	isListed := func(d scenario.Difference) bool { return place == fmt.Sprintf("%s:%d", name, d.Line) }
	native.Check(t, firstSeed, func(start native.Starter, seed uint64) []string {
		_, differences, err := replayAndCompare(t, start, s, seed+seedOffset)
		if err != nil {
			return []string{err.Error()}
		}
		differs = slices.ContainsFunc(differences, isListed)
		return nil
	})
	return differs
}

func readRecording(t *testing.T, dir, name string) *scenario.Scenario {
	s, err := scenario.Read(dir + name + ".jsonl")
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// checkRecording replays a recording of a real cluster. It must differ exactly as known.txt says.
func checkRecording(t *testing.T, dir, name string) {
	s := readRecording(t, dir, name)
	known := knownMismatches(t, dir)
	native.Check(t, firstSeed, func(start native.Starter, seed uint64) []string {
		result, differences, err := replayAndCompare(t, start, s, seed)
		if err != nil {
			return []string{err.Error()}
		}
		problems := unexpected(s, differences, known)
		if len(problems) == 0 {
			return nil
		}
		for _, p := range result.Problems {
			problems = append(problems, fmt.Sprintf("%s:%d: note: %s", s.File, p.Line, p.Text))
		}
		return problems
	})
}

func replayAndCompare(
	t *testing.T, start native.Starter, s *scenario.Scenario, seed uint64,
) (*Result, []scenario.Difference, error) {
	in := wasmWorld{start: func(config recording.World, seed uint64, onEvent func([]byte)) (simulation, error) {
		return start(config, seed, onEvent)
	}}
	result, err := replayWith(t.Context(), in, s, Options{Seed: seed, AnyLeader: !showsLeader(s)})
	if err != nil {
		return nil, nil, err
	}
	rules, err := scenario.LoadRules(scenario.ClassRun, scenario.ClassImpl)
	if err != nil {
		return nil, nil, err
	}
	comparison, err := rules.Compare(s, result.Recorded)
	if err != nil {
		return nil, nil, err
	}
	return result, comparison.Differences, nil
}

// showsLeader reports whether a recording's output depends on who wins its elections. Only those few need a simulation
// with the recorded winners.
func showsLeader(s *scenario.Scenario) bool {
	showsStatus := func(step scenario.Step) bool { return strings.Contains(step.Cmd, "endpoint status") }
	return slices.ContainsFunc(s.Steps, showsStatus)
}
