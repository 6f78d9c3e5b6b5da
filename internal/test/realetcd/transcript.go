package realetcd

import (
	"bytes"
	"strings"

	"quorumlab/lab/event"
)

// Reply is what the terminal showed between one typed line and the next prompt.
type Reply struct {
	Output      string `json:"output,omitempty"`
	Exit        int    `json:"exit,omitempty"`        // $? at the prompt
	Incomplete  bool   `json:"incomplete,omitempty"`  // the shell waits for the rest of a command
	Unsupported string `json:"unsupported,omitempty"` // what the line needed that real etcd's side does not have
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

// Observer makes a transcript from the events of a lab.
type Observer struct {
	Transcript Transcript
	prompted   bool
	next       Reply
}

// See takes the next event.
func (o *Observer) See(line []byte) {
	if !bytes.Contains(line, []byte(`"session":1`)) { // decoding every event would cost more than the simulation
		return
	}
	e, err := event.Decode(line)
	if err != nil || e.Session != 1 {
		return
	}
	switch e.Type {
	case event.Output:
		o.next.Output += e.Text
	case event.Exit:
		o.next.Exit = e.Code
	case event.Prompt:
		if o.prompted {
			o.next.Incomplete = e.Text == "> "
			o.Transcript = append(o.Transcript, o.next)
		}
		o.prompted, o.next = true, Reply{Exit: o.next.Exit}
	}
}
