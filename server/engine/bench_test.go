package engine

import (
	"encoding/json"
	"os"
	"testing"

	"quorumlab/lab/recording"
)

// BenchmarkReplay replays a minute of three members, as the command line does and as
// a server.
func BenchmarkReplay(b *testing.B) {
	wasm, err := os.ReadFile("../../dist/lab.wasm")
	if err != nil {
		b.Fatalf("`make lab` builds it: %v", err)
	}
	rec := recording.Recording{Format: recording.Format, Lab: hashOf(wasm), World: recording.World{Members: 3}, Seed: 1, Ticks: 6000}
	for tick := 1000; tick < rec.Ticks; tick += 500 {
		rec.Inputs = append(rec.Inputs, recording.Input{Tick: tick, Data: json.RawMessage(`{"type":"line","session":1,"text":"etcdctl put name John"}`)})
	}
	for name, compile := range map[string]func() (*Module, error){
		"command line": func() (*Module, error) { return Compile(b.Context(), wasm, "../../dist/cache/quorumlab") },
		"server":       func() (*Module, error) { return CompileInterruptible(b.Context(), wasm, "../../dist/cache/quorumlab") },
	} {
		m, err := compile()
		if err != nil {
			b.Fatal(err)
		}
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				if _, err := m.Replay(b.Context(), &rec, Options{}); err != nil {
					b.Fatal(err)
				}
			}
		})
		_ = m.Close(b.Context())
	}
}
