package console

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"quorumlab/lab/recording"
)

func TestEveryWrittenRecordingCanBeRead(t *testing.T) {
	for _, c := range []struct {
		limit                       string
		inputs, bytes, ticksBetween int
		kept                        int
	}{
		{"", 40, 100_000, 1, 40},
		{"4 MiB", 46, 100_000, 1, 41},
		{"20000 lines", 20_001, 1, 1, 20_000},
		{"two hours", 14, 1, 59_000, 13},
	} {
		rec := &recording.Recording{Format: recording.Format, Lab: strings.Repeat("a", 64), Ticks: c.inputs * c.ticksBetween}
		for i := range c.inputs {
			line := fmt.Appendf(nil, `{"text":%q}`, strings.Repeat("x", c.bytes))
			rec.Inputs = append(rec.Inputs, recording.Input{Tick: i * c.ticksBetween, Data: line})
		}
		file := filepath.Join(t.TempDir(), "run.json")
		if err := WriteRecording(file, rec); (err == nil) != (c.limit == "") || !strings.Contains(fmt.Sprint(err), c.limit) {
			t.Errorf("limit %q: got the error %v", c.limit, err)
		}
		if read, err := ReadRecording(file); err != nil {
			t.Errorf("limit %q: %v", c.limit, err)
		} else if len(read.Inputs) != c.kept {
			t.Errorf("limit %q: %d inputs were kept, want %d", c.limit, len(read.Inputs), c.kept)
		}
	}
}
