// Package realetcd compares the lab with records of real etcd; see docs/develop/real-etcd.md. It has the scripts that both
// sides run, the records and the rules of comparison. The runner for real etcd is in internal/test/conformance.
package realetcd

import (
	"crypto/sha256"
	_ "embed"
	"fmt"
	"regexp"
	"strings"
	"time"

	"quorumlab/lab/recording"
)

// Pause is the time between two blocks: that of a hurried reader in `quorumlab lesson check`.
const Pause = time.Second

// Script is typed line by line into one shell, next to a new cluster.
type Script struct {
	Name   string          // such as lessons/elections
	World  recording.World // real etcd has only the fields that Header shows
	Blocks []Block
	// Scenario means that only the script's RESULT line is compared, instead of the output of every command.
	Scenario bool
}

// Lines returns the lines to type.
func (s *Script) Lines() (lines []string) {
	for _, block := range s.Blocks {
		lines = append(lines, block.Lines()...)
	}
	return lines
}

var commentLine = regexp.MustCompile(`(?m)^ *(#.*)?\n`)

// hashes identifies each block and its cluster. The comments of a scenario can change without a new recording.
func (s *Script) hashes() (hashes []string) {
	for _, block := range s.Blocks {
		if s.Scenario {
			block.Text = commentLine.ReplaceAllString(block.Text, "")
		}
		identity := fmt.Appendln(nil, s.World.Members, s.World.TLS != nil, block.Text+s.layoutSettings())
		hashes = append(hashes, fmt.Sprintf("%.6x", sha256.Sum256(identity)))
	}
	return hashes
}

// Block is a sequence of complete commands.
type Block struct {
	Text  string
	File  string
	Line  int
	Shown string // the output that a lesson shows, if any
}

// Lines returns the lines to type.
func (b Block) Lines() []string { return strings.Split(strings.TrimSuffix(b.Text, "\n"), "\n") }

//go:embed helpers.sh
var helpers string

// Parse reads a script file. A comment in its first line may have settings: "# members=5 tls=true helpers=true".
func Parse(file, text string) (*Script, error) {
	text = strings.ReplaceAll(strings.TrimPrefix(text, "\ufeff"), "\r\n", "\n")
	line, _, _ := strings.Cut(text, "\n")
	h, err := parseHeader(line)
	if err != nil {
		return nil, fmt.Errorf("%s:1: %w", file, err)
	}
	s := &Script{Name: file, World: h.world, Scenario: strings.Contains(text, "RESULT ")}
	if h.helpers {
		s.Blocks = []Block{{File: "helpers.sh", Line: 1, Text: helpers}}
	}
	s.Blocks = append(s.Blocks, Block{File: file, Line: 1, Text: text})
	return s, nil
}

// Position returns the file and line of the typed line with an index.
func (s *Script) Position(index int) string {
	for _, block := range s.Blocks {
		if index < len(block.Lines()) {
			return fmt.Sprintf("%s:%d", block.File, block.Line+index)
		}
		index -= len(block.Lines())
	}
	return s.Name
}

// CheckSupported returns an error if a line of a run needed something that real etcd's side does not have.
func (s *Script) CheckSupported(t Transcript) error {
	for i, reply := range t {
		if reply.Unsupported != "" {
			return fmt.Errorf("%s: `%s` is not supported on real etcd", s.Position(i), reply.Unsupported)
		}
	}
	return nil
}

var labError = regexp.MustCompile(`(?m)^lab [a-z]+: .*`)

// FailedFaults returns the errors of `lab` in a run, with their lines. After a mistyped fault, two healthy clusters agree.
func (s *Script) FailedFaults(t Transcript) (failures []string) {
	for i, reply := range t {
		if message := labError.FindString(reply.Output); message != "" {
			failures = append(failures, s.Position(i)+": "+message)
		}
	}
	return failures
}
