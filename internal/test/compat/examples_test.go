//go:build unix

package compat

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"quorumlab/internal/test/built"
	"quorumlab/server/released"
)

// firstRecorded is the version of the first release that has a file in testdata/releases.
const firstRecorded = "20261228.0437"

// example is a line of testdata/examples.txt.
type example struct {
	Rule    string `json:"rule"` // see Compare
	Command string `json:"command"`
}

// result is a line of a release's file.
type result struct {
	example
	Status int    `json:"status"` // an exit status, or an HTTP status
	Type   string `json:"type,omitempty"`
	Output string `json:"output,omitempty"`
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func readExamples() (all []example) {
	for line := range strings.Lines(string(must(os.ReadFile("testdata/examples.txt")))) {
		if rule, command, ok := strings.Cut(strings.TrimSpace(line), " "); ok && rule != "#" {
			all = append(all, example{rule, strings.TrimSpace(command)})
		}
	}
	return all
}

func fileOf(commit string) string { return fmt.Sprintf("testdata/releases/%.7s.jsonl", commit) }

// outcome is what today's binary did with an example.
type outcome struct {
	result
	log string
}

func TestExamplesOfReleases_slow(t *testing.T) {
	compareWithReleases(t, runAll)
}

func TestReleasesShareOneRun(t *testing.T) {
	runs := 0
	compareWithReleases(t, func(_ *testing.T, recorded []result) (outcomes []outcome) {
		runs++
		for _, r := range recorded {
			outcomes = append(outcomes, outcome{result: r})
		}
		return outcomes
	})
	if runs != 1 {
		t.Errorf("the examples ran %d times, and each run takes a minute; has a release dropped or reordered one?", runs)
	}
}

// compareWithReleases checks each release's own examples, so that editing examples.txt cannot weaken an earlier promise.
// It starts with the newest release, whose run has the outcomes of the others unless it dropped or reordered an example.
func compareWithReleases(t *testing.T, run func(*testing.T, []result) []outcome) {
	var latest []outcome
	for _, release := range released.All() {
		if release.Version < firstRecorded {
			continue
		}
		t.Run(release.Version, func(t *testing.T) {
			recorded := readRelease(t, release.Commit)
			outcomes, ok := outcomesOf(recorded, latest)
			if !ok {
				outcomes = run(t, recorded)
				latest = outcomes
			}
			for i, want := range recorded {
				if got := outcomes[i]; got.Status != want.Status || got.Type != want.Type {
					t.Errorf("%s: the result was %d %s, and is now %d %s\n%s",
						want.Command, want.Status, want.Type, got.Status, got.Type, got.log)
				} else if err := Compare(want.Rule, want.Output, got.Output); err != nil {
					t.Errorf("%s: %v", want.Command, err)
				}
			}
		})
	}
}

func readRelease(t *testing.T, commit string) (recorded []result) {
	lines, err := os.ReadFile(fileOf(commit))
	if err != nil {
		t.Fatalf("%v; docs/host/releases.md says how to record it", err)
	}
	for line := range bytes.Lines(lines) {
		var r result
		if err := json.Unmarshal(line, &r); err != nil {
			t.Fatal(err)
		}
		recorded = append(recorded, r)
	}
	return recorded
}

func runAll(t *testing.T, recorded []result) (outcomes []outcome) {
	user := newUser(t, built.Path(t, "quorumlab"))
	for _, r := range recorded {
		got, log := user.run(r.example)
		outcomes = append(outcomes, outcome{got, log})
	}
	return outcomes
}

// outcomesOf selects the outcome of each recorded example. ok is false unless the run has them all, in this order.
func outcomesOf(recorded []result, run []outcome) (selected []outcome, ok bool) {
	for _, r := range recorded {
		at := slices.IndexFunc(run, func(o outcome) bool { return o.Command == r.Command })
		if at < 0 {
			return nil, false
		}
		selected = append(selected, run[at])
		run = run[at+1:]
	}
	return selected, true
}

func TestARunIsSharedOnlyIfItHasEveryExampleInOrder(t *testing.T) {
	var run []outcome
	for i, command := range []string{"a", "b", "a", "c"} {
		run = append(run, outcome{result: result{example: example{Command: command}, Status: i}})
	}
	for commands, want := range map[string][]int{"a a c": {0, 2, 3}, "b a": {1, 2}, "c a": nil, "b b": nil, "d": nil} {
		var recorded []result
		for command := range strings.FieldsSeq(commands) {
			recorded = append(recorded, result{example: example{Command: command}})
		}
		selected, ok := outcomesOf(recorded, run)
		var got []int
		for _, o := range selected {
			got = append(got, o.Status)
		}
		if ok != (want != nil) || !slices.Equal(got, want) {
			t.Errorf("%s: selected %v (%t), want %v", commands, got, ok, want)
		}
	}
}

// TestRecord writes the file of the release whose binary is $RECORD.
func TestRecord(t *testing.T) {
	if os.Getenv("RECORD") == "" {
		t.Skip("set RECORD to the binary of a release")
	}
	user := newUser(t, os.Getenv("RECORD"))
	version, _ := user.run(example{"text", "quorumlab version"})
	commit := regexp.MustCompile(`(?m)^commit ([0-9a-f]+)$`).FindStringSubmatch(version.Output)
	if commit == nil {
		t.Fatalf("RECORD must be built from an unmodified checkout:\n%s", version.Output)
	}
	var lines bytes.Buffer
	encoder := json.NewEncoder(&lines)
	encoder.SetEscapeHTML(false)
	for _, e := range readExamples() {
		got, log := user.run(e)
		t.Logf("%d from %s\n%.300s", got.Status, e.Command, log)
		if err := Compare(e.Rule, got.Output, got.Output); err != nil {
			t.Fatalf("%s: %v", e.Command, err)
		}
		if e.Rule == "status" {
			got.Output = ""
		}
		if err := encoder.Encode(got); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.WriteFile(fileOf(commit[1]), lines.Bytes(), 0o666); err != nil {
		t.Fatal(err)
	}
}

func TestEveryCommandAndRouteHasAnExample(t *testing.T) {
	examples := readExamples()
	for file, pattern := range map[string]string{
		"docs/reference/cli.md": `(?m)^## (quorumlab .*)$`,
		"server/openapi.yaml":   `(?m)^  (/.*):$`,
	} {
		text := string(must(os.ReadFile(filepath.Join("../../..", file))))
		names := regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1)
		if len(names) < 10 {
			t.Errorf("found only %q in %s", names, file)
		}
		for _, name := range names {
			use := regexp.MustCompile(regexp.MustCompile(`\{\w+\}`).ReplaceAllString(name[1], `[^/]+`) + `( |\?|$)`)
			if !slices.ContainsFunc(examples, func(e example) bool { return use.MatchString(e.Command) }) {
				t.Errorf("testdata/examples.txt has no example of %s", name[1])
			}
		}
	}
}
