// Package realetcd compares the lab with records of real etcd; see docs/real-etcd.md. It has the scripts that both
// sides run, the records and the rules of comparison. The runner for real etcd is in internal/conformance.
package realetcd

import (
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
	File    string // for messages
	Members int
	TLS     bool
	Blocks  []Block
}

// Block is a sequence of complete commands.
type Block struct {
	Text  string
	Line  int    // of the file
	Shown string // the output that a lesson shows, if any
}

// Lines returns the lines to type.
func (b Block) Lines() []string { return strings.Split(strings.TrimSuffix(b.Text, "\n"), "\n") }

// Reply is what the terminal showed between one typed line and the next prompt.
type Reply struct {
	Output      string
	Exit        int    // $? at the prompt
	Incomplete  bool   // the shell waits for the rest of a command
	Unsupported string // what the line needed that real etcd's side does not have
}

// Transcript has one reply for each line of a script.
type Transcript []Reply

// Output returns everything that the terminal showed.
func (t Transcript) Output() string {
	var all strings.Builder
	for _, reply := range t {
		all.WriteString(reply.Output)
	}
	return all.String()
}

var setting = regexp.MustCompile(`\b(members|tls|topology)=(\S*)`)

// Parse reads a script file. A comment in its first line may set the cluster, as in "# members=5 tls=true".
func Parse(file, text string) (*Script, error) {
	s := &Script{Name: file, File: file, Members: 3, Blocks: []Block{{Text: text, Line: 1}}}
	header, _, _ := strings.Cut(text, "\n")
	if !strings.HasPrefix(header, "#") {
		return s, nil
	}
	header, _, _ = strings.Cut(header, "want:")
	for _, match := range setting.FindAllStringSubmatch(header, -1) {
		var err error
		switch match[1] {
		case "members":
			s.Members, err = strconv.Atoi(match[2])
			if err != nil || s.Members < 1 || s.Members > recording.MaxMembers {
				return nil, fmt.Errorf("%s:1: %s: expected 1 to %d members", file, match[0], recording.MaxMembers)
			}
		case "tls":
			s.TLS, err = strconv.ParseBool(match[2])
			if err != nil {
				return nil, fmt.Errorf("%s:1: %s: expected true or false", file, match[0])
			}
		default:
			return nil, fmt.Errorf("%s:1: %s: only etcd runs on both sides, without machines", file, match[0])
		}
	}
	return s, nil
}

// Position returns the file and line of the typed line with an index.
func (s *Script) Position(index int) string {
	for _, block := range s.Blocks {
		if index < len(block.Lines()) {
			return fmt.Sprintf("%s:%d", s.File, block.Line+index)
		}
		index -= len(block.Lines())
	}
	return s.File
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
