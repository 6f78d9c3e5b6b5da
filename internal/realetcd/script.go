// Package realetcd compares the lab with records of real etcd; see docs/real-etcd.md. It has the scripts that both
// sides run, the records and the rules of comparison. The runner for real etcd is in internal/conformance.
package realetcd

import (
	"crypto/sha256"
	_ "embed"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"

	"quorumlab/lab/recording"
)

// Pause is the time between two blocks: that of a hurried reader in `quorumlab lesson check`.
const Pause = time.Second

// Script is typed line by line into one shell, next to a new cluster.
type Script struct {
	Name    string // such as lessons/elections
	Members int
	TLS     bool
	Blocks  []Block
	// Scenario means that only the script's RESULT line is compared, instead of the output of every command.
	Scenario bool
}

// World returns the lab's cluster for the script.
func (s *Script) World() recording.World {
	world := recording.World{Members: s.Members}
	if s.TLS {
		world.TLS = &recording.TLS{}
	}
	return world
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
		hashes = append(hashes, fmt.Sprintf("%.6x", sha256.Sum256(fmt.Appendln(nil, s.Members, s.TLS, block.Text))))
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

var setting = regexp.MustCompile(`\b([a-z]+)=(\S*)`)

// Parse reads a script file. A comment in its first line may have settings: "# members=5 tls=true helpers=true".
func Parse(file, text string) (*Script, error) {
	text = strings.ReplaceAll(strings.TrimPrefix(text, "\ufeff"), "\r\n", "\n")
	s := &Script{Name: file, Members: 3, Blocks: []Block{{File: file, Line: 1, Text: text}}}
	s.Scenario = strings.Contains(text, "RESULT ")
	header, _, _ := strings.Cut(text, "\n")
	if !strings.HasPrefix(header, "#") {
		return s, nil
	}
	header, _, _ = strings.Cut(header, "want:")
	header = strings.NewReplacer("--members ", " members=", `"`, " ").Replace(header) // as in flags="--members 5"
	for _, match := range setting.FindAllStringSubmatch(header, -1) {
		var err error
		switch match[1] {
		case "members":
			s.Members, err = strconv.Atoi(match[2])
			if err != nil || s.Members < 1 || s.Members > recording.MaxMembers {
				return nil, fmt.Errorf("%s:1: %s: expected 1 to %d members", file, match[0], recording.MaxMembers)
			}
		case "tls", "helpers":
			on, err := strconv.ParseBool(match[2])
			switch {
			case err != nil:
				return nil, fmt.Errorf("%s:1: %s: expected true or false", file, match[0])
			case match[1] == "tls":
				s.TLS = on
			case on:
				s.Blocks = []Block{{File: "helpers.sh", Line: 1, Text: helpers}, s.Blocks[0]}
			}
		case "seed", "flags": // notes on how to run the script with `quorumlab play`
		case "topology":
			return nil, fmt.Errorf("%s:1: %s: only etcd runs on both sides, without machines", file, match[0])
		default:
			return nil, fmt.Errorf("%s:1: %s: expected members, tls or helpers", file, match[0])
		}
	}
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
