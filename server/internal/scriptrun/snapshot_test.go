package scriptrun

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"quorumlab/internal/test/testsnapshot"
	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

func TestPlayExplainsADamagedSnapshot(t *testing.T) {
	good := testsnapshot.Shape{Keys: 100, ValueBytes: 100}.File()
	altered := slices.Clone(good)
	altered[len(altered)-1]++
	for _, c := range []struct {
		file     []byte
		state    string // of the lab's import event
		want     string
		readable bool
	}{
		{good[:len(good)-5000], "unreadable", "The file is truncated", false},
		{[]byte("text"), "unreadable", "not an etcd snapshot", false},
		{good, "unreadable", "The lab cannot read", false},
		{altered, "altered", "checksum does not match", true},
		{good[:len(good)-32], "unchecked", "has no checksum", true},
	} {
		for _, strict := range []bool{false, true} {
			var errs strings.Builder
			name := filepath.Join(t.TempDir(), "snapshot.db")
			if err := os.WriteFile(name, c.file, 0o600); err != nil {
				t.Fatal(err)
			}
			p := &Session{Snapshot: name, Strict: strict, Errs: &errs}
			err := p.ReadSnapshot(t.Context())
			if err == nil {
				p.showImport(event.Event{Type: event.Import, State: c.state, Error: "unexpected fault address"})
				err = p.Imported.refusal
			}
			said := fmt.Sprint(errs.String(), err)
			if (err != nil) != (strict && !c.readable) || strings.Count(said, c.want) != 1 || strings.Contains(said, "fault") {
				t.Errorf("want %q with strict=%t, got %s", c.want, strict, said)
			}
		}
	}
}

func TestSnapshotThatCannotFitIsRefused(t *testing.T) {
	for _, c := range []struct {
		tooMany, members int
		want             string
	}{
		{0, 9, "<nil>"}, {4, 3, "<nil>"},
		{4, 4, "4 members does not fit in the lab's memory. You can:\n  - use fewer members, with --members 3\n  - compact"},
		{1, 1, "1 member does not fit in the lab's memory. You can:\n  - compact"},
	} {
		p := &Session{Snapshot: "big.db", World: recording.World{Members: c.members}}
		p.showImport(event.Event{Type: event.Import, Of: c.tooMany})
		if got := fmt.Sprint(p.Imported.refusal); !strings.Contains(got, c.want) {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}
