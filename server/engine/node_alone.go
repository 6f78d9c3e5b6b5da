package engine

import (
	"context"
	"encoding/json"

	"quorumlab/lab/recording"
)

// maxBatchBytes bounds the inputs of one request, which the child holds in memory twice.
const maxBatchBytes = 1 << 20

// NodeAlone is a simulation with a dedicated process, for a caller that decides on the inputs tick by tick.
type NodeAlone struct{ *run }

// StartNodeAlone boots the lab, cluster and seed of a recording, and ignores the rest of it.
func StartNodeAlone(ctx context.Context, config NodeConfig, of *recording.Recording, onEvent func([]byte)) (*NodeAlone, error) {
	engine, err := NewNode(config)
	if err != nil {
		return nil, err
	}
	engine.tiering = optimizeSooner
	engine.Close() // so that it keeps no idle process
	r, _, err := engine.resume(ctx, of, Options{OnEvent: onEvent})
	if err != nil {
		return nil, err
	}
	return &NodeAlone{r}, nil
}

// Step is like calling Input for each input and then Tick, but usually takes only one round trip to the child.
func (a *NodeAlone) Step(inputs []json.RawMessage) error {
	var batch []byte
	for _, data := range inputs {
		if len(batch) >= maxBatchBytes {
			if err := a.simulate(request{inputs: batch}); err != nil {
				return err
			}
			batch = batch[:0]
		}
		var err error
		if batch, err = a.appendInput(batch, data); err != nil {
			return err
		}
	}
	return a.simulate(request{Ticks: 1, inputs: batch})
}

// Close stops the process.
func (a *NodeAlone) Close() error {
	a.process.stop()
	return nil
}
