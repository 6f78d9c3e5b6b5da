package transcript

import "quorumlab/lab/observe/scenario"

// outcome is what came of a step.
type outcome struct {
	replayOutcome
	expanded string // the command with captured values in it
	capture  scenario.Object
	observed string // the leader that was waited for
	found    int    // of log lines
	lines    []any
	exited   any // a server's exit status, or nil
}
