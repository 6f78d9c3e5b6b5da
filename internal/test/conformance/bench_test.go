package conformance

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

const benchPeriod = 10 * time.Second

// BenchmarkBesideEtcd measures a real three-member etcd, and then up in each engine. Run it with -benchtime 1x on Linux.
func BenchmarkBesideEtcd(b *testing.B) {
	etcd := map[string]float64{} // requests per second, by kind
	for _, name := range []string{"etcd", "node", "wazero"} {
		b.Run(name, func(b *testing.B) {
			var c *cluster
			if name == "etcd" {
				c = startEtcd(b, 3)
			} else {
				c = startUp(b, "--engine", name)
			}
			time.Sleep(time.Second)
			before := c.cpuTime()
			time.Sleep(benchPeriod / 2)
			b.ReportMetric(100*float64(c.cpuTime()-before)/float64(benchPeriod/2), "idle-%cpu")

			client, value := connect(b, clientv3.Config{Endpoints: c.endpoints}), strings.Repeat("x", 256)
			put := func(ctx context.Context, key string) error { _, err := client.Put(ctx, key, value); return err }
			get := func(ctx context.Context, key string) error { _, err := client.Get(ctx, key); return err }
			concurrently := func(kind string, request func(context.Context, string) error) {
				before := c.cpuTime()
				rate := throughput(b, 64, benchPeriod, request)
				b.ReportMetric(rate, kind+"s/s")
				b.ReportMetric(1e6*float64(c.cpuTime()-before)/float64(benchPeriod)/rate, "cpu-µs/"+kind)
				if name == "etcd" {
					etcd[kind] = rate
				} else if etcd[kind] > 0 {
					b.ReportMetric(100*rate/etcd[kind], kind+"s-%etcd")
				}
			}
			b.ReportMetric(throughput(b, 1, benchPeriod/5, put), "sequential-puts/s")
			concurrently("put", put)
			concurrently("get", get)
			b.ReportMetric(0, "ns/op")
		})
	}
}

func throughput(b *testing.B, clients int, period time.Duration, request func(context.Context, string) error) float64 {
	ctx, cancel := context.WithTimeout(context.Background(), period)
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
	return float64(done.Load()) / period.Seconds()
}

// cpuTime adds the user and system time of a cluster's processes and their children, which /proc counts in hundredths
// of a second.
func (c *cluster) cpuTime() (total time.Duration) {
	for _, file := range must(filepath.Glob("/proc/[0-9]*/stat")) {
		text, err := os.ReadFile(file)
		if err != nil {
			continue // the process has exited
		}
		pid, _, _ := strings.Cut(string(text), " ")
		fields := strings.Fields(string(text[bytes.LastIndexByte(text, ')')+1:]))
		for _, cmd := range c.processes {
			if ours := strconv.Itoa(cmd.Process.Pid); pid == ours || fields[1] == ours {
				total += time.Duration(must(strconv.Atoi(fields[11]))+must(strconv.Atoi(fields[12]))) * 10 * time.Millisecond
			}
		}
	}
	return total
}
