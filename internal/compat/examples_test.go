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

	"quorumlab/internal/built"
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

// Each release's file has its own examples, so editing examples.txt cannot weaken an earlier promise.
func TestExamplesOfReleases_slow(t *testing.T) {
	for _, release := range released.All() {
		if release.Version < firstRecorded {
			continue
		}
		t.Run(release.Version, func(t *testing.T) {
			lines, err := os.ReadFile(fileOf(release.Commit))
			if err != nil {
				t.Fatalf("%v; docs/releases.md says how to record it", err)
			}
			user := newUser(t, built.Path(t, "quorumlab"))
			for line := range bytes.Lines(lines) {
				var want result
				if err := json.Unmarshal(line, &want); err != nil {
					t.Fatal(err)
				}
				got, log := user.run(want.example)
				if got.Status != want.Status || got.Type != want.Type {
					t.Errorf("%s: the result was %d %s, and is now %d %s\n%s",
						want.Command, want.Status, want.Type, got.Status, got.Type, log)
				} else if err := Compare(want.Rule, want.Output, got.Output); err != nil {
					t.Errorf("%s: %v", want.Command, err)
				}
			}
		})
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
		"docs/cli.md":         `(?m)^## (quorumlab .*)$`,
		"server/openapi.yaml": `(?m)^  (/.*):$`,
	} {
		text := string(must(os.ReadFile(filepath.Join("../..", file))))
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
