package engine

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"

	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

// The messages of static/src/node/engine.ts.
type (
	boot struct {
		World   recording.World `json:"world"`
		Seed    uint64          `json:"seed"`
		PauseOn []event.Type    `json:"pauseOn"`
		Restore bool            `json:"restore"`
	}
	request struct {
		Boot  *boot `json:"boot,omitempty"`
		Ticks int   `json:"ticks,omitempty"`
		Save  bool  `json:"save,omitempty"`

		inputs [][]byte  // given before the ticks
		state  io.Reader // follows a request to restore
	}
	reply struct {
		position
		Rejected       bool // the last input was
		Refused, Crash string
		Bytes          int64 // how many follow: the new events, or the state after a request to save
	}
)

// maxBatchBytes bounds the inputs of one request, which the child holds in memory twice.
const maxBatchBytes = 1 << 20

// child is a simulation in a process of Node.js.
type child struct {
	lab     nodeLab
	run     *Run
	process *process     // nil if none could be started
	charged int64        // to the run's memory budget
	lines   bytes.Buffer // reused for each reply

	booted bool
	inputs []recording.Input // all that it was given, for a replacement of the process
	losses int               // of processes
}

func (e nodeLab) start(r *Run, state io.Reader, old instance) (instance, error) {
	c := &child{lab: e, run: r}
	var err error
	if old, ok := old.(*child); ok && old.process != nil {
		c.process, c.charged = old.process, old.charged
	} else if c.process, err = e.acquire(r.ctx, e.Lab); err != nil && !errors.Is(err, errLost) {
		return nil, err
	}
	if state != nil && r.origin == nil { // a checkpoint can be read only once, and the run does not depend on it
		err = c.simulate(c.bootRequest(state))
	} else {
		err = c.surviving(func() error { return c.simulate(c.originRequest()) })
	}
	if err != nil {
		c.close()
		return nil, err
	}
	c.booted = true
	return c, nil
}

func (c *child) bootRequest(state io.Reader) request {
	r := c.run
	return request{Boot: &boot{r.world, r.seed, slices.Concat(wakingEvents, r.options.Wake), state != nil}, state: state}
}

// originRequest asks for the simulation as it was before any input.
func (c *child) originRequest() request {
	if c.run.origin == nil {
		return c.bootRequest(nil)
	}
	return c.bootRequest(bytes.NewReader(c.run.origin))
}

func (c *child) step(inputs [][]byte, ticks int) (rejected bool, err error) {
	for more := true; more && err == nil; more = len(inputs) > 0 {
		var req request
		for size := 0; len(inputs) > 0 && size < maxBatchBytes; inputs = inputs[1:] {
			req.inputs, size = append(req.inputs, inputs[0]), size+len(inputs[0])
		}
		if len(inputs) == 0 {
			req.Ticks = ticks
		}
		now := c.run.at.Ticks
		err = c.surviving(func() error {
			got, err := c.exchange(req, c.emptyLines())
			rejected = got.Rejected
			return c.accept(got, err)
		})
		if !c.lab.config.Live {
			for _, text := range req.inputs {
				c.inputs = append(c.inputs, recording.Input{Tick: now, Data: text})
			}
		}
	}
	return rejected, err
}

func (c *child) emptyLines() *bytes.Buffer {
	c.lines.Reset()
	return &c.lines
}

func (c *child) simulate(req request) error { return c.accept(c.exchange(req, c.emptyLines())) }

// accept delivers the events of a reply, and returns why the run has ended, if it has.
func (c *child) accept(got reply, err error) error {
	r := c.run
	switch {
	case err != nil:
		return err
	case starved(got, c.lab.config.MemoryBytes):
		return ErrMemory
	case got.Refused != "":
		return &Refused{Text: got.Refused}
	case got.Crash == "" && !r.options.Memory.Take(got.MemoryBytes-c.charged):
		return ErrMemory
	}
	for line := range bytes.Lines(c.lines.Bytes()) {
		r.emitted(line[:len(line)-1])
	}
	if r.at = got.position; got.Crash != "" {
		return r.crashed(got.Crash)
	}
	c.charged = got.MemoryBytes
	return nil
}

// exchange sends a request, and copies the bytes that follow the reply to out.
func (c *child) exchange(req request, out io.Writer) (reply, error) {
	if c.process == nil {
		return reply{}, fmt.Errorf("%w: %w while it was starting", ErrEngine, errLost)
	}
	head, err := json.Marshal(req)
	if err != nil {
		return reply{}, err
	}
	ctx := c.run.ctx
	if until := c.run.options.Deadline; !until.IsZero() {
		var cancel func()
		ctx, cancel = context.WithDeadlineCause(ctx, until, ErrDeadline)
		defer cancel()
	}
	message := bytes.Join(append([][]byte{head}, req.inputs...), newline)
	got, err := c.process.exchange(ctx, c.lab.patience[c.losses], message, req.state, out)
	if ctx.Err() != nil {
		return got, context.Cause(ctx)
	} else if err != nil {
		return got, fmt.Errorf("%w: %w", ErrEngine, err)
	}
	return got, nil
}

func (c *child) writeState(w io.Writer) error {
	return c.surviving(func() error {
		got, err := c.exchange(request{Save: true}, w)
		switch {
		case err != nil && got.Bytes > 0: // not errLost, because w has a part of the state
			return fmt.Errorf("%w: the state is incomplete: %v", ErrEngine, err)
		case err == nil && got.Refused != "":
			return fmt.Errorf("%w: %s", ErrMemory, got.Refused)
		}
		return err
	})
}

// close frees the simulation's memory, and returns the process to the pool.
func (c *child) close() {
	if c.process != nil {
		// A process that fails is not reused.
		_, _ = c.process.exchange(c.run.ctx, loadTimeout, []byte("{}"), nil, io.Discard)
		c.lab.release(c.process)
	}
	c.run.options.Memory.Give(c.charged)
}
