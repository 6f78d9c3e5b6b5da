// Command gotest runs `go test` with the given arguments, and prints the lines that .ci/steps collects: each failed
// test with a command that repeats it, tests that lack a program, notes of tests that passed, and the times of slow
// tests.
package main

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"regexp"
	"strings"

	"quorumlab/internal/test/built"
)

func main() {
	cmd := exec.Command("go", append([]string{"test", "-json", wazeroVersionFlag()}, os.Args[1:]...)...)
	cmd.Stderr = os.Stderr
	events, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err == nil {
		tests := report(os.Stdout, events, os.Getenv("GOTEST_REPEAT"))
		err = cmd.Wait()
		if err == nil && tests == 0 {
			err = errors.New("no test matches the pattern")
		}
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "go test:", err)
		os.Exit(1)
	}
}

// wazeroVersionFlag tells wazero its version, which names its directory of machine code. It finds none in a test binary,
// and would compile each lab again instead of sharing the code with dist/quorumlab.
func wazeroVersionFlag() string {
	const wazero = "github.com/tetratelabs/wazero"
	version, _ := exec.Command("go", "list", "-m", "-f", "{{.Version}}", wazero).Output() // if empty, tests only take longer
	return "-ldflags=-X=" + wazero + "/internal/version.version=" + strings.TrimSpace(string(version))
}

// event is a line of `go test -json`.
type event struct {
	Action, Package, Test, Output string
	Elapsed                       float64 // seconds
}

// id identifies a test, or a package if test is empty.
type id struct{ pkg, test string }

var (
	note    = regexp.MustCompile(`(?m)^\s+\S+\.go:\d+: (NOTE .*)$`)
	missing = regexp.MustCompile(`(?m)^\s+\S+\.go:\d+: (.*not installed.*)$`)

	ownCommand = regexp.MustCompile(`(?m)^\s+` + built.RepeatLabel + `(.*)$`)
)

// report reads events until EOF, and returns the number of tests. The command that repeats a test starts with prefix,
// which may set variables.
func report(w io.Writer, events io.Reader, prefix string) int {
	output := map[id]string{}  // of the tests and packages that have not ended
	explained := map[id]bool{} // a subtest's failure has been reported
	counts, times := map[string]int{}, longest{}
	fail := func(t id) {
		fmt.Fprint(w, output[t])
		command := prefix + built.Repeat(t.pkg, t.test)
		if given := ownCommand.FindStringSubmatch(output[t]); given != nil {
			command = given[1]
		}
		delete(output, t)
		if !explained[t] {
			counts["fail"]++
			fmt.Fprintf(w, "FAILED %s\n    repeat: %s\n", strings.TrimSpace(t.pkg+" "+t.test), command)
		}
		for t.test != "" {
			t.test = t.test[:max(strings.LastIndex(t.test, "/"), 0)]
			explained[t] = true
		}
	}
	lines := bufio.NewScanner(events)
	lines.Buffer(nil, 16<<20)
	for lines.Scan() {
		var e event
		if json.Unmarshal(lines.Bytes(), &e) != nil {
			fmt.Fprintln(w, lines.Text())
			continue
		}
		t := id{e.Package, e.Test}
		times.note(w, e)
		switch {
		case e.Action == "build-output":
			fmt.Fprint(w, e.Output)
		case e.Action == "output" && !strings.HasPrefix(e.Output, "=== ") && e.Output != "PASS\n":
			output[t] += e.Output
		case e.Action == "run":
			output[t] = ""
		case e.Action == "fail" && e.Test == "":
			for running := unfinished(output, e.Package); running != nil; running = unfinished(output, e.Package) {
				fail(*running) // a panic or a timeout interrupted it
			}
			fail(t)
		case e.Action == "fail":
			fail(t)
		case e.Action == "pass" && e.Test == "":
			fmt.Fprint(w, output[t])
		case (e.Action == "pass" || e.Action == "skip") && e.Test != "":
			counts[e.Action]++
			if reason := missing.FindStringSubmatch(output[t]); e.Action == "skip" && reason != nil {
				fmt.Fprintf(w, "SKIP %s: %s\n", e.Test, reason[1])
			} else if found := note.FindStringSubmatchIndex(output[t]); found != nil {
				fmt.Fprint(w, output[t][found[2]:])
			}
			delete(output, t)
		}
	}
	_, _ = io.Copy(w, events) // what follows an overlong line; go test must not block
	fmt.Fprintf(w, "go: %d passed, %d failed, %d skipped\n", counts["pass"], counts["fail"], counts["skip"])
	return counts["pass"] + counts["fail"] + counts["skip"]
}

// longest has the time in seconds of each top-level test, or of its longest subtest so far.
type longest map[id]float64

// note prints the time of a slow top-level test when it ends. That time excludes its parallel subtests, so it is
// raised to that of the longest one.
func (l longest) note(w io.Writer, e event) {
	name, _, isSubtest := strings.Cut(e.Test, "/")
	t := id{e.Package, name}
	l[t] = max(l[t], e.Elapsed)
	if name != "" && !isSubtest && (e.Action == "pass" || e.Action == "fail") && l[t] >= 1 {
		fmt.Fprintf(w, "TIME %.1f %s: %s\n", l[t], strings.TrimPrefix(t.pkg, "quorumlab/"), name)
	}
}

// unfinished returns the most deeply nested test of a package that is still running, or nil.
func unfinished(output map[id]string, pkg string) (deepest *id) {
	for t := range output {
		if t.pkg == pkg && t.test != "" && (deepest == nil || len(t.test) > len(deepest.test)) {
			deepest = &t
		}
	}
	return deepest
}
