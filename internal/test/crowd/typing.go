package crowd

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"strings"

	"quorumlab/lab/recording"
	"quorumlab/server/workshop"
)

// Typing is a run that goes on: a learner gives one input after the other.
type Typing struct {
	Run  *recording.Recording // as it will be in the end
	Have int                  // inputs that the server has acknowledged

	learner *Learner
	id      string
}

// Begin begins a run, of which the server hears with the first input.
func (l *Learner) Begin(run *recording.Recording) *Typing {
	t := &Typing{Run: run, learner: l, id: strings.ToLower(rand.Text())}
	l.typed = append(l.typed, t)
	return t
}

// Done tells whether all of it was typed.
func (t *Typing) Done() bool { return t.Have == len(t.Run.Inputs) }

// Next sends the next input and returns when the server has it. After an error the same
// one is the next again.
func (t *Typing) Next(ctx context.Context) error {
	input := t.Run.Inputs[t.Have]
	text, err := json.Marshal(input)
	if err != nil {
		return err
	}
	news := &workshop.News{Run: t.id, From: t.Have, Inputs: []json.RawMessage{text}, Ticks: input.Tick, Passed: t.Have / 3, Steps: 4}
	if t.Have == 0 {
		begun := *t.Run
		begun.Inputs = []recording.Input{}
		if news.Begun, err = json.Marshal(begun); err != nil {
			return err
		}
	}
	have, err := t.learner.Tell(ctx, t.Run.Exercise.ID, news)
	if err == nil {
		t.Have = have
	}
	return err
}
