package cli

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/spf13/pflag"

	"quorumlab/lab/recording"
	"quorumlab/server/engine"
	"quorumlab/server/operate/up"
	"quorumlab/server/site/course"
	"quorumlab/server/workshop/grading"
)

// upEngine is the value of `quorumlab up --engine`. The empty one prefers Node.js.
type upEngine string

func (e *upEngine) register(flags *pflag.FlagSet) {
	flags.StringVar((*string)(e), "engine", "", "`NAME` of the simulation's engine: wazero is built in, "+
		"and node is faster but needs Node.js 26 or later (default: node if it works, otherwise wazero)")
}

func (e upEngine) check() error {
	if e == "" {
		return nil
	}
	return grading.CheckEngine(string(e))
}

// load returns a lab in this engine. wazero compiles the lab only if it has to run it.
func (e upEngine) load(source *course.LabSource, lab engine.Lab) up.Lab {
	boot := func(ctx context.Context, of *recording.Recording, see func([]byte)) (up.Simulation, error) {
		if e != "wazero" {
			simulation, err := bootInNode(ctx, lab, of, see)
			if err == nil || errors.As(err, new(*engine.Crash)) || errors.As(err, new(*engine.Refused)) {
				return simulation, err // wazero would do the same
			} else if e == "node" {
				return nil, fmt.Errorf("--engine node: %w", err)
			}
		}
		wasm, err := lab.Wasm()
		if err != nil {
			return nil, err
		}
		module, err := source.Telling(course.Compile)(ctx, wasm, source.CacheDir())
		if err != nil {
			return nil, err
		}
		return up.BootInWazero(ctx, module, of, see)
	}
	return up.Lab{SHA256: lab.SHA256, Boot: boot}
}

func bootInNode(ctx context.Context, lab engine.Lab, of *recording.Recording, see func([]byte)) (up.Simulation, error) {
	script, err := grading.NodeScript()
	if err != nil {
		return nil, err
	}
	alone, err := engine.StartNodeAlone(ctx, engine.NodeConfig{
		Script: script, Find: func(string) (engine.Lab, error) { return lab, nil }, MemoryBytes: engine.DefaultMemoryLimitBytes,
	}, of, see)
	return nodeSimulation{alone}, err
}

// nodeSimulation tells the user what to do if Node.js fails during a session.
type nodeSimulation struct{ up.Simulation }

func (s nodeSimulation) Step(inputs []json.RawMessage) error {
	err := s.Simulation.Step(inputs)
	if errors.Is(err, engine.ErrEngine) {
		return fmt.Errorf("%w; --engine wazero runs without Node.js", err)
	}
	return err
}
