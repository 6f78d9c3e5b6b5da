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
	"strings"
	"time"

	"quorumlab/lab/event"
	"quorumlab/lab/recording"
	"quorumlab/server/engine/checkpoint"
)

// A Run is one world, in either engine. It is for one goroutine at a time.
type Run struct {
	module  *Module
	ctx     context.Context
	options Options // its Deadline moves while the run waits for a turn

	world      recording.World // with its epoch
	seed       uint64
	boot       []byte // the world as it was booted
	epochNanos uint64

	// A new instance gets to where the run was restored from this state, or else from tick 0 with these inputs.
	origin  []byte
	earlier []recording.Input

	instance instance
	at       position
	hash     hash.Hash
	events   int
	log      *checkpoint.Log

	asking    bool   // the world is booting or taking an input
	lastError []byte // the latest event of type error while asking
	err       error  // why the run has ended
}

// position is how far a simulation has come.
type position struct {
	Ticks                  int
	NowMicros, MemoryBytes int64
}

// Start boots a world. Seeds are whole numbers from 0 to recording.MaxSeed.
// The error is a *Refused, a *Crash, ErrDeadline, the context's, or names the
// field of the world that is wrong. ctx bounds the whole run.
func (m *Module) Start(ctx context.Context, w recording.World, seed uint64, opts Options) (*Run, error) {
	r, err := m.newRun(ctx, &recording.Recording{Lab: m.sha256, World: w, Seed: seed}, opts)
	if err != nil {
		return nil, err
	}
	if err := r.begin(); err != nil {
		return nil, err
	}
	return r, nil
}

// newRun returns a run that has no instance yet.
func (m *Module) newRun(ctx context.Context, rec *recording.Recording, opts Options) (*Run, error) {
	if rec.Lab != m.sha256 {
		return nil, &OtherLab{Recorded: rec.Lab, Here: m.sha256}
	}
	boot, epoch, err := m.prepare(rec.World, rec.Seed)
	if err != nil {
		return nil, err
	}
	r := &Run{
		module: m, ctx: ctx, options: opts, world: rec.World, seed: rec.Seed, boot: boot, epochNanos: epoch,
		hash: sha256.New(), log: opts.Checkpoints.NewLog(rec),
	}
	r.world.Epoch = cmp.Or(r.world.Epoch, m.host.Epoch)
	return r, nil
}

// prepare checks a world and a seed and gives what they boot from.
func (m *Module) prepare(w recording.World, seed uint64) (boot []byte, epochNanos uint64, err error) {
	if err := w.Check(); err != nil {
		return nil, 0, err
	}
	w.Epoch = cmp.Or(w.Epoch, m.host.Epoch)
	if seed > recording.MaxSeed {
		return nil, 0, fmt.Errorf("seed: %d exceeds 2^53-1", seed)
	}
	epoch, err := w.EpochTime()
	if err != nil {
		return nil, 0, err
	}
	if epoch.Unix() < 0 || epoch.Unix() > maxEpochSeconds {
		return nil, 0, fmt.Errorf("world.epoch: %s is not between the years 1970 and 2262", w.Epoch)
	}
	boot, err = bootJSON(w, seed)
	return boot, uint64(epoch.UnixNano()), err
}

// maxEpochSeconds leaves two days before the last nanosecond that time.Time
// counts from 1970.
const maxEpochSeconds = 9_223_372_036 - 2*86_400

func (r *Run) begin() (err error) {
	r.asking = true
	r.instance, err = r.module.backend.start(r, nil, nil)
	r.asking = false
	return err
}

// Input hands one input to the world, which acts on it in the next ticks. A
// *Refused says that the world did not take it and goes on; the input is part
// of the history all the same. Other errors are those of Tick, or say that
// data is not JSON or is too large (then the world has not seen it).
func (r *Run) Input(data json.RawMessage) error {
	r.asking, r.lastError = true, nil
	rejected, err := r.step([]json.RawMessage{data}, 0)
	if r.asking = false; err != nil || !rejected {
		return err
	}
	return r.refusal()
}

// Tick lets 10 ms of virtual time pass. The error is a *Crash, ErrDeadline, ErrMemory, ErrEngine or
// the context's; once there is one the run has ended and gives it again.
func (r *Run) Tick() error { return r.Advance(1) }

// wakingEvents are those that a [Player] and a replay react to.
var wakingEvents = []event.Type{event.Ready, event.Prompt, event.Check, event.StepState, event.Verdict}

// Advance runs at least one and at most so many ticks. It returns after any tick with a ready, prompt, check, step or
// verdict event, or one of Options.Wake. How many it runs otherwise depends on the engine and on real time, so call it
// in a loop that looks only at those events and at [Run.Ticks]. The errors are those of Tick.
func (r *Run) Advance(ticks int) error {
	if turns := r.options.Turns; turns != nil && r.err == nil && turns.Over() {
		r.err = r.pause()
	}
	_, err := r.step(nil, max(ticks, 1))
	if r.options.OnTicks != nil {
		r.options.OnTicks(r.at.Ticks)
	}
	return err
}

// Step is like Input for each input and then Tick, but usually takes only one round trip to Node.js. An input that the
// lab rejects causes an event, not an error.
func (r *Run) Step(inputs []json.RawMessage) error {
	_, err := r.step(inputs, 1)
	return err
}

func (r *Run) step(inputs []json.RawMessage, ticks int) (rejected bool, err error) {
	if r.err != nil {
		return false, r.err
	}
	texts, err := canonicalInputs(inputs)
	if err != nil {
		return false, err
	}
	for _, text := range texts {
		r.log.Input(r.at.Ticks, text)
	}
	rejected, r.err = r.instance.step(texts, ticks)
	return rejected, r.err
}

func canonicalInputs(inputs []json.RawMessage) (texts [][]byte, err error) {
	for _, data := range inputs {
		text, err := recording.Canonical(data)
		switch {
		case err != nil:
			return nil, fmt.Errorf("input: %w", err)
		case len(text) > MaxInputBytes:
			return nil, fmt.Errorf("input: %d bytes of JSON exceed the limit of %d", len(text), MaxInputBytes)
		case bytes.Equal(text, data):
			text = data // an instance may keep its inputs, and a snapshot's are large
		}
		texts = append(texts, text)
	}
	return texts, nil
}

// pause lets others go on; meanwhile no deadline comes nearer.
func (r *Run) pause() error {
	begun := time.Now()
	if err := r.options.Turns.Wait(r.ctx); err != nil {
		return err
	}
	if until := &r.options.Deadline; !until.IsZero() {
		*until = until.Add(time.Since(begun))
	}
	return nil
}

// Ticks is the number of ticks completed.
func (r *Run) Ticks() int { return r.at.Ticks }

// Events is the number of events emitted; a crash is not counted.
func (r *Run) Events() int { return r.events }

// NowMicros is the virtual time since boot in microseconds.
func (r *Run) NowMicros() int64 { return r.at.NowMicros }

// Hash is the hex SHA-256 over all events so far, each followed by a newline.
func (r *Run) Hash() string { return hex.EncodeToString(r.hash.Sum(nil)) }

// MemoryBytes is the size of the linear memory.
func (r *Run) MemoryBytes() uint64 { return uint64(r.at.MemoryBytes) }

var errClosed = errors.New("the run is closed")

// Close frees the run. It is safe to call more than once.
func (r *Run) Close() error {
	if old := r.detach(); old != nil {
		old.close()
	}
	return nil
}

// detach ends the run, and returns its instance if it still has one.
func (r *Run) detach() (old instance) {
	old, r.instance, r.err = r.instance, nil, cmp.Or(r.err, errClosed)
	return old
}

func (r *Run) refusal() *Refused {
	if e, err := event.Decode(r.lastError); err == nil && e.Text != "" {
		return &Refused{Text: e.Text}
	}
	return &Refused{Text: "the simulation rejected the input without giving a reason"}
}

// unlessRefused drops the error for an input that the lab has rejected, because the rejection is part of the run.
func unlessRefused(err error) error {
	if _, refused := errors.AsType[*Refused](err); refused {
		return nil
	}
	return err
}

var errorEvents = EventTypes(event.Error)

// emitted takes a new event from the instance.
func (r *Run) emitted(line []byte) {
	r.log.Event(line)
	if r.asking && IsEvent(line, errorEvents) {
		r.lastError = append(r.lastError[:0], line...)
	}
	r.deliver(line)
}

// deliver counts, hashes and passes on an event, whether it is new or comes from a checkpoint.
func (r *Run) deliver(line []byte) {
	r.hash.Write(line)
	r.hash.Write(newline)
	r.events++
	if r.options.OnEvent != nil {
		r.options.OnEvent(line)
	}
}

var newline = []byte("\n")

// crashed returns the error for a crash, and reports it as one more event, which is neither counted nor hashed.
func (r *Run) crashed(text string) *Crash {
	if r.options.OnEvent != nil {
		quoted, _ := json.Marshal(text) // a string has no other JSON
		r.options.OnEvent(fmt.Appendf(nil, `{"t":%d,"type":"crash","text":%s}`, r.at.NowMicros, quoted))
	}
	return &Crash{Text: text}
}

func firstLine(text string) string {
	line, _, _ := strings.Cut(text, "\n")
	return line
}
