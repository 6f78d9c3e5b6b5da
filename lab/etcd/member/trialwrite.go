package member

import (
	"context"

	"quorumlab/lab/etcd/api"
)

// TryWrite sends an entry along the whole path of a client's write, and returns once this member has applied it. The
// entry changes nothing, so no revision, watch or permission is involved.
func (m *Member) TryWrite(ctx context.Context) error {
	if !m.fits(&Command{Put: &api.PutRequest{}}) { // a real write would raise the alarm
		return errNoSpace
	}
	return m.passThroughLog(ctx)
}
