package snapshot

import (
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/snapfile"
)

// shapes are snapshots of about 1 GiB.
var shapes = []struct{ revisions, valueBytes int }{{4_800_000, 128}, {480_000, 2000}, {2_000, 512 << 10}}

// BenchmarkCheck compares `quorumlab snapshot check` with the real tools on files of about 1 GiB in the page cache. Run
// it with -benchtime 1x on Linux.
func BenchmarkCheck(b *testing.B) {
	for _, shape := range shapes {
		b.Run(fmt.Sprintf("values=%dB", shape.valueBytes), func(b *testing.B) {
			name := filepath.Join(b.TempDir(), "snapshot.db")
			size := generate(name, shape.revisions, shape.valueBytes)
			sum, _ := measure(b, "sha256sum", name)
			status, _ := measure(b, "../../../../dist/etcd/etcdutl", "snapshot", "status", name)
			check, memory := measure(b, "../../../../dist/quorumlab", "snapshot", "check", name)
			for unit, value := range map[string]float64{
				"file-MiB": float64(size >> 20), "sha256sum-s": sum, "etcdutl-s": status, "check-s": check,
				"ratio": check / (status + sum), "check-rss-MiB": memory, "ns/op": 0,
			} {
				b.ReportMetric(value, unit)
			}
		})
	}
}

// generate writes a snapshot in which each key has two revisions.
func generate(name string, revisions, valueBytes int) (size int64) {
	file, value := ok(os.Create(name)), make([]byte, valueBytes)
	defer file.Close()
	ok(rand.NewChaCha8([32]byte{}).Read(value))
	copy(value, "k8s\x00")
	info := ok(snapfile.Stream(file, snapfile.Meta{Version: "3.6.0"}, func(yield func(snapfile.Revision) bool) {
		resources, kv := []string{"pods", "secrets", "events", "cert-manager.io/certificates"}, &api.KeyValue{Value: value}
		for i := range revisions {
			n := i % (revisions / 2)
			kv.Key = fmt.Appendf(kv.Key[:0], "/registry/%s/default/object-%d", resources[n%len(resources)], n)
			kv.CreateRevision, kv.ModRevision, kv.Version = int64(n+2), int64(i+2), int64(1+i/(revisions/2))
			if !yield(snapfile.Revision{Main: kv.ModRevision, KV: kv}) {
				return
			}
		}
	}))
	ok(0, file.Sync())
	return info.Bytes
}

// measure runs a command. It samples the peak memory from /proc, because getrusage includes that of the parent.
func measure(b *testing.B, name string, args ...string) (seconds, peakMiB float64) {
	cmd, start, done := exec.Command(name, args...), time.Now(), make(chan error)
	ok(0, cmd.Start())
	go func() { done <- cmd.Wait() }()
	for sample := time.Tick(20 * time.Millisecond); ; {
		select {
		case err := <-done:
			if err != nil {
				b.Fatalf("%s: %v", cmd, err)
			}
			return time.Since(start).Seconds(), peakMiB
		case <-sample:
			status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", cmd.Process.Pid)) // it may have exited
			_, peak, _ := strings.Cut(string(status), "VmHWM:")
			var kiB float64
			_, _ = fmt.Sscan(peak, &kiB)
			peakMiB = max(peakMiB, kiB/1024)
		}
	}
}
