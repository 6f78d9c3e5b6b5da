package etcdproc

import (
	"strings"

	"quorumlab/lab/etcd/tool"
	"quorumlab/lab/event"
)

// logLinesKept is how many log lines of each member can be read in the lab.
const logLinesKept = 500

// Logs gives a member's latest log lines, oldest first.
func (rt *Runtime) Logs(name string) ([]string, error) {
	n, err := rt.Lookup(name)
	if err != nil {
		return nil, err
	}
	n.logMu.Lock()
	defer n.logMu.Unlock()
	return append([]string(nil), n.log...), nil
}

// KeepLog remembers a log line. It does not emit events.
func (rt *Runtime) KeepLog(name, line string) {
	n := rt.Node(name)
	if n == nil {
		return
	}
	n.logMu.Lock()
	defer n.logMu.Unlock()
	if len(n.log) == logLinesKept {
		copy(n.log, n.log[1:])
		n.log = n.log[:logLinesKept-1]
	}
	n.log = append(n.log, line)
	if n.kept != nil {
		n.kept.Log(line)
	}
}

// logEntry logs for a process that has no member yet.
func (rt *Runtime) logEntry(n *Node, entry tool.Entry) {
	var b strings.Builder
	entry.JSON(&b, n.host.Now())
	rt.Emit(event.LogEvent{Member: n.name, Level: entry.Level, Line: strings.TrimSuffix(b.String(), "\n")}.Flat())
}

// logCrash logs the end of a process's output, without the stack trace. Only JSON lines are events.
func (rt *Runtime) logCrash(n *Node, crash tool.Crash) {
	if crash.Level == "" {
		for line := range strings.SplitSeq(crash.Message, "\n") {
			rt.KeepLog(n.name, line)
		}
		return
	}
	fields := []tool.Field{{Key: "error", Value: crash.Err}}
	rt.logEntry(n, tool.Entry{Level: crash.Level, Caller: crash.Caller, Text: crash.Message, Fields: fields})
	if crash.Level == "panic" {
		rt.KeepLog(n.name, "panic: "+crash.Message)
	}
}
