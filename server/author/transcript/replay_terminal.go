package transcript

import (
	"strings"

	"quorumlab/lab/event"
	"quorumlab/lab/observe/scenario"
)

// replayTerminal is one session as its events show it.
type replayTerminal struct {
	Idle bool       // it shows its prompt
	Job  *replayJob // the command that was typed; nil until it begins
}

// Ended tells whether the command that was typed has ended. What it left unread
// of its input may be the shell's next command.
func (t *replayTerminal) Ended() bool { return t.Job != nil && t.Job.ended }

// replayJob is one command and what it printed.
type replayJob struct {
	n           int
	beganMicros int64
	tookMicros  int64
	ended       bool
	interrupted bool
	exit        int
	pieces      [][2]string // stream (out or err) and text, in order
}

func (t *replayTerminal) see(e *event.Event) {
	switch e.Type {
	case event.Prompt:
		t.Idle = strings.HasSuffix(e.Text, "$ ") || strings.HasSuffix(e.Text, "# ")
	case event.Command:
		if t.Idle = false; t.Job == nil {
			t.Job = &replayJob{n: e.N, beganMicros: e.T}
		}
	case event.Output:
		if t.Job != nil && t.Job.n == e.N {
			t.Job.print(e.Stream, e.Text)
		}
	case event.Exit:
		if t.Job != nil && t.Job.n == e.N {
			t.Job.ended, t.Job.exit, t.Job.tookMicros = true, e.Code, e.T-t.Job.beganMicros
		}
	}
}

func (j *replayJob) print(stream, text string) {
	if n := len(j.pieces); n > 0 && j.pieces[n-1][0] == stream {
		j.pieces[n-1][1] += text
		return
	}
	j.pieces = append(j.pieces, [2]string{stream, text})
}

// replayOutcome is what came of a command.
type replayOutcome struct {
	scenario.Output
	Ms          int64
	Merged      []any // [[stream, text], …] if both streams have something
	Interrupted bool  // Ctrl-C was needed
}

// echoedInterrupt is what the lab's terminal shows for Ctrl-C; it is no output
// of the command.
const echoedInterrupt = "^C\n"

// replayOutcome of a command that has ended.
func (j *replayJob) Outcome() replayOutcome {
	if n := len(j.pieces); j.interrupted && n > 0 && j.pieces[n-1][0] == "out" {
		j.pieces[n-1][1] = strings.TrimSuffix(j.pieces[n-1][1], echoedInterrupt)
		if j.pieces[n-1][1] == "" {
			j.pieces = j.pieces[:n-1]
		}
	}
	o := replayOutcome{Ms: j.tookMicros / 1000, Interrupted: j.interrupted}
	o.Exit = j.exit
	for _, piece := range j.pieces {
		if piece[0] == "err" {
			piece[1] = scenario.WithoutOwn(piece[1])
		}
		if piece[1] == "" {
			continue
		}
		if piece[0] == "err" {
			o.Stderr += piece[1]
		} else {
			o.Stdout += piece[1]
		}
		o.Merged = append(o.Merged, []any{piece[0], piece[1]})
	}
	if o.Stdout == "" || o.Stderr == "" {
		o.Merged = nil
	}
	return o
}

// In gives a step's record with what a command printed here, its fields in the order that they have
// there.
func (o *replayOutcome) In(record scenario.Object) (here scenario.Object) {
	for _, f := range record {
		switch f.Name {
		case "stdout":
			f.Value = o.Stdout
		case "stderr":
			f.Value = o.Stderr
		case "exit":
			f.Value = o.Exit
		case "interrupted":
			f.Value = o.Interrupted
		case "ms":
			f.Value = o.Ms
		case "merged":
			continue
		}
		here = append(here, f)
		if f.Name == "ms" && o.Merged != nil {
			here = append(here, scenario.Field{Name: "merged", Value: o.Merged})
		}
	}
	return here
}
