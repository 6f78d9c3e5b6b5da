package up

import (
	"context"
	"encoding/json"
	"errors"

	"quorumlab/lab/recording"
	"quorumlab/server/engine"
)

// Simulation is a cluster that has booted in either engine. It is for one goroutine at a time.
type Simulation interface {
	// Step gives the lab some inputs and runs one tick. An input that the lab rejects causes an event, not an error.
	Step(inputs []json.RawMessage) error
	Ticks() int
	Events() int
	Hash() string
	Close() error
}

// Lab is a lab.wasm in the engine that runs it.
type Lab struct {
	SHA256 string
	// Boot starts the cluster of a recording that has no inputs yet. The line of an event is valid only while see runs.
	Boot func(ctx context.Context, of *recording.Recording, see func(line []byte)) (Simulation, error)
}

// BootInWazero starts a simulation in this process.
func BootInWazero(ctx context.Context, module *engine.Module, of *recording.Recording, see func([]byte)) (Simulation, error) {
	run, err := module.Start(ctx, of.World, of.Seed, engine.Options{OnEvent: see})
	return wazeroRun{run}, err
}

type wazeroRun struct{ *engine.Run }

func (r wazeroRun) Step(inputs []json.RawMessage) error {
	for _, data := range inputs {
		if err := r.Input(data); err != nil && !errors.As(err, new(*engine.Refused)) {
			return err
		}
	}
	return r.Tick()
}
