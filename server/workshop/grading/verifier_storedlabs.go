package verifier

import (
	"context"

	"quorumlab/server/internal/workshop/store"
	"quorumlab/server/labs"
	"quorumlab/server/released"
)

// StoredLabs lets the grader use the labs in the database.
func StoredLabs(ctx context.Context, store *store.Store) labs.Source {
	return func(sum string) (labs.Lab, bool) {
		stored, err := store.Labs.Labs(ctx)
		lab, ok := stored[sum]
		// With other host settings, a replay would differ from what the learner saw.
		if err != nil || !ok || lab.Host != released.HostOf(sum) {
			return labs.Lab{}, false
		}
		return labs.Lab{SHA256: sum, Wasm: func() ([]byte, error) { return store.Labs.LabWasm(ctx, sum) }}, true
	}
}
