package author

import (
	"cmp"
	"fmt"
	"strings"

	"quorumlab/internal/readable"
	"quorumlab/server/engine"
)

// TypedScript finds the commands of an attempt in the file that they come from.
type TypedScript struct {
	File, Text string

	linesRun int
}

// Failure describes a failed command and where it is, or returns "" for a successful one. It must get every command, in
// order, because a script can repeat one.
func (s *TypedScript) Failure(c engine.Command) string {
	where, lines := s.File, strings.Split(s.Text, "\n")
	first, _, _ := strings.Cut(c.Cmd, "\n")
	for i := s.linesRun; i < len(lines); i++ {
		if strings.TrimSpace(lines[i]) == strings.TrimSpace(first) {
			where, s.linesRun = fmt.Sprintf("%s:%d", s.File, i+1), i+1+strings.Count(c.Cmd, "\n")
			break
		}
	}
	if c.Exit == 0 {
		return ""
	}
	reason := cmp.Or(reasonIn(c.Stderr), fmt.Sprint("exit status ", c.Exit))
	return fmt.Sprintf("%s: %s fails: %s", where, &command{text: c.Cmd}, readable.Text(reason))
}
