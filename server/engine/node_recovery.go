package engine

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
)

// A process can be killed, or hang, at any time. The simulation is deterministic, so another one can repeat the run up
// to that point and continue it. The caller notices only the delay, which counts toward the run's deadline.

// surviving does something with the process, and does it again with a replacement if the process is lost.
func (c *child) surviving(do func() error) error {
	err := do()
	for errors.Is(err, errLost) && c.losses < len(c.lab.patience)-1 {
		c.losses++
		if err = c.replace(); err == nil {
			err = do()
		}
	}
	if errors.Is(err, errLost) {
		return fmt.Errorf("%w; --engine wazero runs without Node.js", err)
	}
	return err
}

func (c *child) replace() (err error) {
	if c.process != nil {
		c.lab.release(c.process)
	}
	c.lab.StopIdle() // whatever ended this process may have ended them too
	if c.process, err = c.lab.acquire(c.run.ctx, c.lab.Lab); err != nil || !c.booted {
		return err
	}
	return c.catchUp()
}

var errDiverged = fmt.Errorf("%w: a new process of Node.js did not repeat the run", ErrEngine)

// catchUp repeats the run in a new process, and compares the events instead of delivering them.
func (c *child) catchUp() error {
	r, events := c.run, sha256.New()
	got, err := c.exchange(c.originRequest(), events)
	isRunning := func() bool { return err == nil && got.Crash == "" && got.Refused == "" }
	advanceTo := func(tick int) {
		for isRunning() && got.Ticks < tick {
			got, err = c.exchange(request{Ticks: tick - got.Ticks}, events)
		}
	}
	for _, input := range slices.Concat(r.earlier, c.inputs) {
		if advanceTo(input.Tick); isRunning() {
			texts, _ := canonicalInputs([]json.RawMessage{input.Data}) // the run has accepted it before
			got, err = c.exchange(request{inputs: texts}, events)
		}
	}
	switch advanceTo(r.at.Ticks); {
	case err != nil:
		return err
	case starved(got, c.lab.config.MemoryBytes):
		return ErrMemory
	case !isRunning() || !bytes.Equal(events.Sum(nil), r.hash.Sum(nil)):
		return errDiverged
	}
	return nil
}
