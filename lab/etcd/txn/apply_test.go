package txn

import (
	"testing"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/mvcc"
)

// The expected errors are those of etcd 3.6.
func TestFirstErrorIsReported(t *testing.T) {
	future := &api.RequestOp{Range: &api.RangeRequest{Key: []byte("a"), Revision: 99}}
	noLease := &api.RequestOp{Put: &api.PutRequest{Key: []byte("b"), Lease: 7}}
	noKeyOrLease := &api.RequestOp{Put: &api.PutRequest{Key: []byte("c"), Lease: 7, IgnoreValue: true}}
	for name, c := range map[string]struct {
		list ops
		want error
	}{
		"a nested request before a later one":    {ops{either(ops{noLease}, nil), future}, ErrLeaseNotFound},
		"an earlier request before a nested one": {ops{noLease, either(ops{future}, nil)}, ErrLeaseNotFound},
		"a missing key before a missing lease":   {ops{noKeyOrLease}, ErrKeyNotFound},
	} {
		if _, err := Apply(mvcc.New().Begin(), fixed{}, &api.TxnRequest{Success: c.list}); err != c.want {
			t.Errorf("%s: got %v, want %v", name, err, c.want)
		}
	}
	if err := CanPut(mvcc.New().Begin(), fixed{}, noKeyOrLease.Put); err != ErrLeaseNotFound {
		t.Errorf("outside a transaction: got %v, want %v", err, ErrLeaseNotFound)
	}
}
