// Package testsnapshot generates snapshot files for tests and benchmarks.
package testsnapshot

import (
	"bytes"
	"fmt"
	"math/rand"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/snapfile"
)

// Shape describes a file. Its keys are written in an order that is not theirs, and have random values.
type Shape struct {
	Keys       int
	Updates    int // further revisions, spread over the keys
	ValueBytes int
	Leases     int // of an hour each. If there are any, every key has one.
	Meta       snapfile.Meta
}

// Key returns the name of a key, counted from 0.
func Key(i int) string { return fmt.Sprintf("/registry/pods/%08x", uint32(i)*2654435761) }

// File returns the snapshot, with its checksum.
func (s Shape) File() []byte {
	meta := s.Meta
	meta.Version = "3.6.0"
	for id := range s.Leases {
		meta.Leases = append(meta.Leases, snapfile.Lease{ID: int64(id + 1), TTL: 3600})
	}
	var file bytes.Buffer
	_, _ = snapfile.Stream(&file, meta, func(yield func(snapfile.Revision) bool) { // a buffer takes everything
		random, value := rand.New(rand.NewSource(1)), make([]byte, s.ValueBytes)
		for i := range s.Keys + s.Updates {
			random.Read(value)
			key := i % s.Keys
			kv := &api.KeyValue{
				Key: []byte(Key(key)), Value: value,
				CreateRevision: int64(key + 2), ModRevision: int64(i + 2), Version: int64(i/s.Keys + 1),
			}
			if s.Leases > 0 {
				kv.Lease = int64(key%s.Leases + 1)
			}
			if !yield(snapfile.Revision{Main: kv.ModRevision, KV: kv}) {
				return
			}
		}
	})
	return file.Bytes()
}

// RestoreScript returns the lines that replace the data of a cluster without TLS with the imported snapshot.
func RestoreScript(members int) []string {
	all := ""
	for n := 1; n <= members; n++ {
		all += fmt.Sprintf(",m%d=http://10.0.0.%d:2380", n, 10+n)
	}
	return []string{
		"lab stop all && lab wipe all",
		"ALL=" + all[1:] + "; for m in ${ALL//,/ }; do etcdutl snapshot restore snapshot.db --name ${m%=*} " +
			"--initial-cluster-token restore-1 --initial-cluster $ALL --initial-advertise-peer-urls ${m#*=}; done",
		"lab start all && lab until leader",
	}
}
