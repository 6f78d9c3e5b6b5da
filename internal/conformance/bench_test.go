package conformance

import (
	"context"
	"fmt"
	"os"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

const benchPeriod = 10 * time.Second

// BenchmarkBesideEtcd measures up and a real three-member etcd, one after the other. Run it with -benchtime 1x on Linux.
func BenchmarkBesideEtcd(b *testing.B) {
	for _, name := range []string{"etcd", "up"} {
		b.Run(name, func(b *testing.B) {
			start := map[string]func() *cluster{
				"etcd": func() *cluster { return startEtcd(b, 3) }, "up": func() *cluster { return startUp(b) },
			}
			c := start[name]()
			time.Sleep(time.Second)
			before := c.cpuTime()
			time.Sleep(benchPeriod)
			b.ReportMetric(100*float64(c.cpuTime()-before)/float64(benchPeriod), "idle-%cpu")

			client, value := connect(b, clientv3.Config{Endpoints: c.endpoints}), strings.Repeat("x", 256)
			put := func(ctx context.Context, key string) error { _, err := client.Put(ctx, key, value); return err }
			get := func(ctx context.Context, key string) error { _, err := client.Get(ctx, key); return err }
			b.ReportMetric(throughput(b, 1, put), "sequential-puts/s")
			b.ReportMetric(throughput(b, 64, put), "puts/s")
			b.ReportMetric(throughput(b, 64, get), "gets/s")
			b.ReportMetric(0, "ns/op")
		})
	}
}

func throughput(b *testing.B, clients int, request func(ctx context.Context, key string) error) float64 {
	ctx, cancel := context.WithTimeout(context.Background(), benchPeriod)
	defer cancel()
	var done atomic.Int64
	var running sync.WaitGroup
	for id := range clients {
		running.Go(func() {
			for ctx.Err() == nil {
				if err := request(ctx, fmt.Sprint("key", id)); err == nil {
					done.Add(1)
				} else if deadline, _ := ctx.Deadline(); time.Now().Before(deadline) {
					b.Error(err)
					return
				}
			}
		})
	}
	running.Wait()
	return float64(done.Load()) / benchPeriod.Seconds()
}

// cpuTime adds the user and system time of a cluster's processes, which /proc counts in hundredths of a second.
func (c *cluster) cpuTime() (total time.Duration) {
	for _, cmd := range c.processes {
		_, stat, _ := strings.Cut(string(must(os.ReadFile(fmt.Sprintf("/proc/%d/stat", cmd.Process.Pid)))), ") ")
		for _, field := range strings.Fields(stat)[11:13] {
			total += time.Duration(must(strconv.Atoi(field))) * 10 * time.Millisecond
		}
	}
	return total
}
