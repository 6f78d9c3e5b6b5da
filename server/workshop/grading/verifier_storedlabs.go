package grading

import (
	"context"

	"quorumlab/server/engine"
	"quorumlab/server/released"
	"quorumlab/server/workshop/store"
)

// StoredLabs lets the grader use the labs in the database.
func StoredLabs(ctx context.Context, store *store.Store) engine.LabSource {
	return func(sum string) (engine.Lab, bool) {
		stored, err := store.Labs.Labs(ctx)
		lab, ok := stored[sum]
		// With other host settings, a replay would differ from what the learner saw.
		if err != nil || !ok || lab.Host != released.HostOf(sum) {
			return engine.Lab{}, false
		}
		return engine.Lab{SHA256: sum, Wasm: func() ([]byte, error) { return store.Labs.LabWasm(ctx, sum) }}, true
	}
}
