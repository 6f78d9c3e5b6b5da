package runner

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc/status"
)

// workload is one `lab load`. As in the lab, it writes to the leader and gives up after ten failures.
type workload struct {
	writes int
	value  []byte

	mu       sync.Mutex
	started  int
	took     []time.Duration
	failures []error
}

func (c *call) load() error {
	clients, conns := c.flags.Int("clients", 1, ""), c.flags.Int("conns", 1, "")
	writes, size := c.flags.Int("writes", 100, ""), c.flags.Int("size", 16, "")
	if err := c.parse(0, 0); err != nil {
		return err
	}
	if min(*clients, *conns, *writes, *size) < 1 || max(*clients, *conns) > 64 || *writes > 100_000 || *size > 64<<10 {
		return fmt.Errorf("%w: a flag is outside the lab's limits", errUnsupported)
	}
	var connections []pb.KVClient
	for range *conns {
		conn, err := c.connect(c.network.workstation, cmp.Or(c.leader(), c.members()[0]))
		if err != nil {
			return err
		}
		defer conn.Close()
		connections = append(connections, pb.NewKVClient(conn))
	}
	w := &workload{writes: *writes, value: bytes.Repeat([]byte("x"), *size)}
	begin := time.Now()
	var all sync.WaitGroup
	for i := range *clients {
		all.Go(func() { w.write(connections[i%*conns]) })
	}
	all.Wait()
	return w.report(c, time.Since(begin))
}

func (w *workload) write(kv pb.KVClient) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for w.started < w.writes && len(w.failures) < 10 {
		w.started++
		request := &pb.PutRequest{Key: fmt.Append(nil, "load/", w.started), Value: w.value}
		w.mu.Unlock()
		begin := time.Now()
		ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
		_, err := kv.Put(ctx, request)
		cancel()
		w.mu.Lock()
		if err != nil {
			w.failures = append(w.failures, err)
		} else {
			w.took = append(w.took, time.Since(begin).Round(10*time.Microsecond))
		}
	}
}

func (w *workload) report(c *call, took time.Duration) error {
	if n := len(w.took); n > 0 {
		slices.Sort(w.took)
		c.printf("%d writes in %v: %.0f writes/s\n", n, took.Round(time.Millisecond), float64(n)/took.Seconds())
		c.printf("latency: p50 %v, p99 %v, longest %v\n", w.took[(n-1)/2], w.took[(n-1)*99/100], w.took[n-1])
	}
	if n := len(w.failures); n > 0 {
		return fmt.Errorf("%d of the writes timed out or failed, but may still have been applied; last error: %s",
			n, status.Convert(w.failures[n-1]).Message())
	}
	return nil
}
