//go:build unix

// Package examples runs the documented examples of every command and API route with dist/quorumlab.
package examples

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"quorumlab/internal/test/built"
)

// example is an entry of testdata/examples.txt.
type example struct {
	command  string
	status   int // an exit status, or an HTTP status
	patterns []*regexp.Regexp
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func readExamples() (all []example) {
	for line := range strings.Lines(string(must(os.ReadFile("testdata/examples.txt")))) {
		text := strings.TrimSpace(line)
		switch {
		case text == "" || strings.HasPrefix(line, "#"):
		case strings.HasPrefix(line, " "):
			last := &all[len(all)-1]
			last.patterns = append(last.patterns, regexp.MustCompile(text))
		default:
			status, command, _ := strings.Cut(text, " ")
			all = append(all, example{command: strings.TrimSpace(command), status: must(strconv.Atoi(status))})
		}
	}
	return all
}

func TestDocumentedExamples_slow(t *testing.T) {
	user := newUser(t, built.Path(t, "quorumlab"))
	for _, e := range readExamples() {
		status, output, log := user.run(e.command)
		if status != e.status {
			t.Errorf("%s: the status is %d, not %d\n%s", e.command, status, e.status, log)
			continue
		}
		for _, pattern := range e.patterns {
			if !pattern.MatchString(output) {
				t.Errorf("%s: %s does not match\n%.2000s", e.command, pattern, output)
			}
		}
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
			if !slices.ContainsFunc(examples, func(e example) bool { return use.MatchString(e.command) }) {
				t.Errorf("testdata/examples.txt has no example of %s", name[1])
			}
		}
	}
}
