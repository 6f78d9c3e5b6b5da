package transcript

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"quorumlab/internal/simtest/native"
	"quorumlab/internal/testlab"
	"quorumlab/lab/recording"
	"quorumlab/lab/scenario"
)

const (
	etcdDir       = "../../lab/testdata/etcd/"
	kubernetesDir = "../../lab/testdata/kubernetes/"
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

var knownLine = regexp.MustCompile(`^(\S+:\d+)\s+(\S.*)$`)

// knownMismatches reads known.txt, which maps RECORDING:LINE to the reason why that command differs.
func knownMismatches(t *testing.T, dir string) map[string]string {
	text, err := os.ReadFile(dir + "known.txt")
	if err != nil {
		t.Fatal(err)
	}
	known := map[string]string{}
	for i, line := range strings.Split(string(text), "\n") {
		if match := knownLine.FindStringSubmatch(line); match != nil && line[0] != '#' {
			known[match[1]] = match[2]
		} else if line != "" && line[0] != '#' {
			t.Fatalf("%sknown.txt:%d: expected RECORDING:LINE and a reason, not %q", dir, i+1, line)
		}
	}
	return known
}

// checkRecording replays a recording of a real cluster. Every mismatch must be listed in known.txt. For etcd, every
// listed command must also still differ; the Kubernetes list includes commands whose output depends on timing.
func checkRecording(t *testing.T, dir, name string) {
	s, err := scenario.Read(dir + name + ".jsonl")
	if err != nil {
		t.Fatal(err)
	}
	known := knownMismatches(t, dir)
	check := func(replay func(Options) (*Result, error)) []string {
		problems := func(anyLeader bool) []string {
			result, err := replay(Options{Seed: firstSeed, AnyLeader: anyLeader})
			if err != nil {
				return []string{err.Error()}
			}
			return compare(s, result, known, dir == etcdDir)
		}
		found := problems(true)
		if len(found) > 0 && dir == etcdDir {
			// Only a few recordings show the leader. They need a simulation with the recorded elections.
			found = problems(false)
		}
		return found
	}
	inWasm := func() []string {
		return check(func(o Options) (*Result, error) { return Replay(t.Context(), testlab.Module(t), s, o) })
	}
	if os.Getenv("PROVE") != "" {
		for _, problem := range inWasm() {
			t.Error(problem)
		}
		return
	}
	native.Confirm(t, func(t *testing.T) []string {
		start := func(config recording.World, seed uint64, onEvent func([]byte)) (simulation, error) {
			return native.Start(t, config, seed, onEvent)
		}
		return check(func(o Options) (*Result, error) { return replayWith(t.Context(), engine{start: start}, s, o) })
	}, inWasm)
}

// compare returns the mismatches that are not known and, if exact is set, the known ones that did not occur.
func compare(s *scenario.Scenario, result *Result, known map[string]string, exact bool) (problems []string) {
	rules, err := scenario.LoadRules(scenario.ClassRun, scenario.ClassImpl)
	if err != nil {
		return []string{err.Error()}
	}
	comparison, err := rules.Compare(s, result.Recorded)
	if err != nil {
		return []string{err.Error()}
	}
	unlisted, differs := &scenario.Comparison{}, map[string]bool{}
	for _, d := range comparison.Differences {
		place := fmt.Sprintf("%s:%d", s.Name, d.Line)
		if differs[place] = true; known[place] == "" {
			unlisted.Differences = append(unlisted.Differences, d)
		}
	}
	if len(unlisted.Differences) > 0 {
		var text strings.Builder
		for _, p := range result.Problems {
			fmt.Fprintf(&text, "%s:%d: note: %s\n", s.File, p.Line, p.Text)
		}
		Print(&text, s.File, unlisted)
		problems = append(problems, "mismatches that known.txt does not list:\n"+text.String())
	}
	for place, reason := range known {
		if exact && strings.HasPrefix(place, s.Name+":") && !differs[place] {
			problems = append(problems, fmt.Sprintf("known.txt lists %s (%s), but no command differs there", place, reason))
		}
	}
	return problems
}
