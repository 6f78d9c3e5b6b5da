package engine

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"hash"
	"io"
	"time"

	"quorumlab/lab/event"
	"quorumlab/lab/recording"
	"quorumlab/server/engine/checkpoint"
	"quorumlab/server/released"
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

		inputs []byte    // given before the ticks; each follows a newline
		state  io.Reader // follows a request to restore
	}
	reply struct {
		Ticks                  int
		NowMicros, MemoryBytes int64
		Refused, Crash         string
		Bytes                  int64 // how many follow: the new events, or the state after a request to save
	}
)

// run is a simulation in a child process. It implements Running, Advancer and replaySimulation.
type run struct {
	ctx     context.Context
	engine  *Node
	process *process
	opts    Options
	last    reply // its MemoryBytes are charged to opts.Memory
	hash    hash.Hash
	events  int
	log     *checkpoint.Log
	lines   bytes.Buffer // reused for each reply
}

// Begin lets a Player use a lab.
func (e *Node) Begin(ctx context.Context, lab string) Begin {
	return func(options *PlayOptions, see func([]byte)) (Running, error) {
		opts := options.Host
		opts.OnEvent, opts.Checkpoints = see, nil
		r, _, err := e.resume(ctx, &recording.Recording{Lab: lab, World: options.World, Seed: options.Seed}, opts)
		return r, err
	}
}

// resume is like Module.Resume.
func (e *Node) resume(
	ctx context.Context, rec *recording.Recording, opts Options,
) (*run, []recording.Input, error) {
	r := &run{ctx: ctx, engine: e, opts: opts, hash: sha256.New(), log: opts.Checkpoints.NewLog(rec)}
	start := func(state io.Reader) (err error) {
		if r.process, err = e.acquire(ctx, rec.Lab); err != nil {
			return err
		}
		b := &boot{rec.World, rec.Seed, []event.Type{event.Ready, event.Prompt, event.Verdict}, state != nil}
		b.World.Epoch = cmp.Or(b.World.Epoch, released.HostOf(rec.Lab).Epoch)
		if err = r.simulate(request{Boot: b, state: state}); err != nil {
			r.Close()
		}
		return err
	}
	inputs, restored, err := r.log.Resume(rec, start, r.deliver)
	if err != nil {
		err = errors.Join(ErrEngine, err, r.Close())
	} else if !restored {
		err = start(nil)
	}
	if err != nil {
		return nil, nil, err
	}
	return r, rec.Inputs[inputs:], nil
}

// simulate sends a request, and delivers the events that it causes.
func (r *run) simulate(req request) error {
	r.lines.Reset()
	err := r.call(req, &r.lines)
	_, crashed := err.(*Crash)
	if err != nil && !crashed {
		return err
	}
	for r.lines.Len() > 0 {
		line := r.lines.Next(bytes.IndexByte(r.lines.Bytes(), '\n') + 1)
		if line = line[:len(line)-1]; !crashed || r.lines.Len() > 0 {
			r.log.Event(line)
			r.deliver(line)
		} else if r.opts.OnEvent != nil {
			r.opts.OnEvent(line) // the host's crash event is neither counted nor hashed
		}
	}
	return err
}

var lineEnd = []byte("\n")

func (r *run) deliver(line []byte) {
	r.hash.Write(line)
	r.hash.Write(lineEnd)
	r.events++
	if r.opts.OnEvent != nil {
		r.opts.OnEvent(line)
	}
}

// call sends a request, and copies the bytes that follow the reply to out.
func (r *run) call(req request, out io.Writer) error {
	message, err := json.Marshal(req)
	if err != nil {
		return err
	}
	ctx := r.ctx
	if !r.opts.Deadline.IsZero() {
		var cancel func()
		ctx, cancel = context.WithDeadlineCause(ctx, r.opts.Deadline, ErrDeadline)
		defer cancel()
	}
	got, err := r.process.exchange(ctx, append(message, req.inputs...), req.state, out)
	switch {
	case ctx.Err() != nil:
		return context.Cause(ctx)
	case err != nil:
		return fmt.Errorf("%w: %w", ErrEngine, err)
	case starved(got, r.engine.config.MemoryBytes):
		return ErrMemory
	case got.Crash != "":
		return &Crash{Text: got.Crash}
	case got.Refused != "":
		return &Refused{Text: got.Refused}
	case !r.opts.Memory.Take(got.MemoryBytes - r.last.MemoryBytes):
		return ErrMemory
	}
	r.last = got
	return nil
}

func (r *run) SaveCheckpoint() {
	r.log.Save(r.Ticks(), func(w io.Writer) error { return r.call(request{Save: true}, w) })
}

// Input returns no error for an input that the lab rejects: the rejection is part of the run.
func (r *run) Input(data json.RawMessage) error {
	inputs, err := r.appendInput(nil, data)
	if err != nil {
		return err
	}
	return r.simulate(request{inputs: inputs})
}

// appendInput adds an input to those of the next request.
func (r *run) appendInput(inputs []byte, data json.RawMessage) ([]byte, error) {
	text, err := recording.Canonical(data)
	if err != nil {
		return nil, fmt.Errorf("input: %w", err)
	}
	if len(text) > MaxInputBytes {
		return nil, fmt.Errorf("input: %d bytes of JSON exceed the limit of %d", len(text), MaxInputBytes)
	}
	r.log.Input(r.Ticks(), text)
	return append(append(inputs, '\n'), text...), nil
}

func (r *run) Advance(ticks int) error {
	if turn := r.opts.Turns; turn != nil && turn.Over() {
		paused := time.Now()
		if err := turn.Wait(r.ctx); err != nil {
			return err
		}
		if !r.opts.Deadline.IsZero() {
			r.opts.Deadline = r.opts.Deadline.Add(time.Since(paused))
		}
	}
	return r.simulate(request{Ticks: ticks})
}

func (r *run) Tick() error      { return r.Advance(1) }
func (r *run) Ticks() int       { return r.last.Ticks }
func (r *run) Events() int      { return r.events }
func (r *run) Hash() string     { return hex.EncodeToString(r.hash.Sum(nil)) }
func (r *run) NowMicros() int64 { return r.last.NowMicros }

// Close frees the simulation's memory and returns the process to the engine.
func (r *run) Close() error {
	if r.process != nil {
		_, _ = r.process.exchange(r.ctx, []byte("{}"), nil, io.Discard) // a process that fails is not reused
		r.opts.Memory.Give(r.last.MemoryBytes)
		r.engine.release(r.process)
		r.process, r.last.MemoryBytes = nil, 0
	}
	return nil
}
