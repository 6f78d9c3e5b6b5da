package nodehost

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"quorumlab/lab/event"
	"quorumlab/lab/recording"
	"quorumlab/server/host"
	"quorumlab/server/judge"
	"quorumlab/server/play"
	"quorumlab/server/released"
)

// The messages of static/src/node/engine.ts.
type (
	boot struct {
		World   recording.World `json:"world"`
		Seed    uint64          `json:"seed"`
		Keep    []event.Type    `json:"keep"`
		PauseOn []event.Type    `json:"pauseOn"`
	}
	request struct {
		Boot  *boot  `json:"boot,omitempty"`
		Input string `json:"input,omitempty"`
		Ticks int    `json:"ticks,omitempty"`
	}
	reply struct {
		host.Result
		NowMicros, MemoryBytes int64
		Kept                   []string
		Refused, Crash         string
	}
)

// run is a simulation in a child process. It implements play.Running and play.Advancer.
type run struct {
	ctx     context.Context
	engine  *Engine
	process *process
	opts    host.Options
	last    reply // its MemoryBytes are charged to opts.Memory
}

// Begin lets a play.Player use a lab. It gets prompts, the grader's events and those of the extra types.
func (e *Engine) Begin(ctx context.Context, lab string, extra ...event.Type) play.Begin {
	keep := slices.Concat(judge.Followed, extra, []event.Type{event.Prompt})
	return func(options *play.Options, see func([]byte)) (play.Running, error) {
		opts := options.Host
		opts.OnEvent = see
		return e.start(ctx, lab, boot{World: options.World, Seed: options.Seed, Keep: keep}, opts)
	}
}

func (e *Engine) start(ctx context.Context, lab string, b boot, opts host.Options) (*run, error) {
	p, err := e.acquire(ctx, lab)
	if err != nil {
		return nil, err
	}
	b.World.Epoch = cmp.Or(b.World.Epoch, released.HostOf(lab).Epoch)
	b.PauseOn = []event.Type{event.Ready, event.Prompt, event.Verdict}
	r := &run{ctx: ctx, engine: e, process: p, opts: opts}
	if err := r.call(request{Boot: &b}); err != nil {
		r.Close()
		return nil, err
	}
	return r, nil
}

func (r *run) call(req request) error {
	message, err := json.Marshal(req)
	if err != nil {
		return err
	}
	ctx := r.ctx
	if !r.opts.Deadline.IsZero() {
		var cancel func()
		ctx, cancel = context.WithDeadlineCause(ctx, r.opts.Deadline, host.ErrDeadline)
		defer cancel()
	}
	got, err := r.process.exchange(ctx, message)
	switch {
	case ctx.Err() != nil:
		return context.Cause(ctx)
	case err != nil:
		return fmt.Errorf("%w: %w", host.ErrEngine, err)
	case starved(got, r.engine.config.MemoryBytes):
		return host.ErrMemory
	case got.Crash != "":
		return &host.Crash{Text: got.Crash}
	case got.Refused != "":
		return &host.Refused{Text: got.Refused}
	case !r.opts.Memory.Take(got.MemoryBytes - r.last.MemoryBytes):
		return host.ErrMemory
	}
	r.last = got
	if r.opts.OnEvent != nil {
		for _, line := range got.Kept {
			r.opts.OnEvent([]byte(line))
		}
	}
	return nil
}

// Input returns no error for an input that the lab rejects: the rejection is part of the run.
func (r *run) Input(data json.RawMessage) error {
	text, err := recording.Canonical(data)
	if err != nil {
		return fmt.Errorf("input: %w", err)
	}
	if len(text) > host.MaxInputBytes {
		return fmt.Errorf("input: %d bytes of JSON exceed the limit of %d", len(text), host.MaxInputBytes)
	}
	return r.call(request{Input: string(text)})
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
	return r.call(request{Ticks: ticks})
}

func (r *run) Tick() error      { return r.Advance(1) }
func (r *run) Ticks() int       { return r.last.Ticks }
func (r *run) Events() int      { return r.last.Events }
func (r *run) Hash() string     { return r.last.Hash }
func (r *run) NowMicros() int64 { return r.last.NowMicros }

// Close frees the simulation's memory and returns the process to the engine.
func (r *run) Close() error {
	if r.process != nil {
		_, _ = r.process.exchange(r.ctx, []byte("{}")) // a process that fails is not reused
		r.opts.Memory.Give(r.last.MemoryBytes)
		r.engine.release(r.process)
		r.process = nil
	}
	return nil
}
