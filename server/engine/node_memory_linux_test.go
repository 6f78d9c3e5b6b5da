package engine

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"quorumlab/lab/recording"
)

func TestAMachineWithoutMemoryIsNotACrashOfTheRun_slow(t *testing.T) {
	node := newNode(t)
	limited := filepath.Join(t.TempDir(), "node")
	// To the lab, a lower maximum looks the same as a machine that refuses memory.
	must(0, os.WriteFile(limited, fmt.Appendf(nil, "#!/bin/sh\nexec %q \"$@\" --wasm-max-mem-pages=1024\n", node.node), 0o700))
	node.node = limited
	module := must(node.Load(t.Context(), builtLab(t, "probe.wasm")))
	rec := &recording.Recording{Format: recording.Format, Lab: module.SHA256(), Ticks: 5}
	rec.World.Members, rec.Inputs = 3, []recording.Input{{Data: []byte(`{"type":"line","text":"grow 100"}`)}}
	if _, err := module.Replay(t.Context(), rec, Options{}); !errors.Is(err, ErrMemory) {
		t.Errorf("got %v, want %v", err, ErrMemory)
	}
}
