package up

import (
	"encoding/json"
	"path/filepath"
	"strings"
	"testing"

	"quorumlab/internal/console"
	"quorumlab/lab/recording"
)

func TestAFullRecordingCanBeRead(t *testing.T) {
	var warned string
	empty := recording.Recording{Format: recording.Format, Lab: strings.Repeat("0", 64)}
	r := newRecorder(empty, func(kind, _ string) { warned += kind })
	for range 50 {
		r.input(json.RawMessage(`{"type":"line","text":"` + strings.Repeat("<", 100_000) + `"}`))
	}
	file, recorded := filepath.Join(t.TempDir(), "run.json"), r.snapshot()
	if err := console.WriteRecording(file, &recorded.Recording); err != nil {
		t.Fatal(err)
	}
	if _, err := console.ReadRecording(file); err != nil || warned != WarnPartialRecording {
		t.Errorf("the warning is %q, and reading gives %v", warned, err)
	}
}
