package engine

import (
	"errors"
	"strings"
	"testing"

	"quorumlab/lab/recording"
)

// server/cmd/slim rewrites the tables that a traceback reads.
func TestACrashNamesOurFunctions(t *testing.T) {
	module := BuiltLab(t)
	rec := &recording.Recording{Format: recording.Format, Lab: module.SHA256(), World: recording.World{Members: 1}, Ticks: 10}
	rec.Inputs = []recording.Input{{Data: []byte(`{"data":"AA==","size":134217728,"type":"import"}`)}} // reserves its size
	_, err := module.Replay(t.Context(), rec, Options{MemoryLimitBytes: 120 << 20})
	crash, crashed := errors.AsType[*Crash](err)
	if !crashed {
		t.Fatalf("got %v, want a crash for lack of memory", err)
	}
	if !strings.Contains(crash.Text, "\nquorumlab/lab/etcd/snapfile.(*Import).Add(") {
		t.Errorf("the traceback does not name the function that allocates:\n%s", crash.Text)
	}
}
