package engine_test

import (
	"fmt"
	"testing"

	"quorumlab/internal/test/testlab"
	"quorumlab/internal/test/testsnapshot"
	"quorumlab/lab/recording"
	"quorumlab/server/engine"
)

// BenchmarkRestore does what `play --snapshot` does to open a file, restore three members and list some keys. Run it
// with -benchtime 1x.
func BenchmarkRestore(b *testing.B) {
	module := testlab.InWazero(b)
	for _, keys := range []int{70_000, 140_000, 700_000} {
		b.Run(fmt.Sprint(keys, "keys"), func(b *testing.B) {
			options := engine.PlayOptions{
				World: recording.World{Members: 3}, Seed: 1, Snapshot: testsnapshot.Shape{Keys: keys, ValueBytes: 100}.File(),
				OnCommand: func(c engine.Command) {
					if c.Exit != 0 {
						b.Errorf("%s: %s", c.Cmd, c.Stderr)
					}
				},
			}
			for b.Loop() {
				player, err := engine.StartPlayer(b.Context(), module, options)
				if err != nil {
					b.Fatal(err)
				}
				b.ReportMetric(b.Elapsed().Seconds(), "s-to-open")
				for _, line := range append(testsnapshot.RestoreScript(3), "etcdctl get '' --prefix --keys-only --limit 10") {
					if err := player.Line(line); err != nil {
						b.Fatal(err)
					}
				}
				b.ReportMetric(float64(player.Run().(*engine.Run).MemoryBytes()>>20), "MiB")
				player.Close()
			}
		})
	}
}
