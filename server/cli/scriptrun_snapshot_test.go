package cli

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
	"quorumlab/server/operate"
)

func TestPlayRefusesADamagedSnapshot(t *testing.T) {
	good := testsnapshot.Shape{Keys: 100, ValueBytes: 100}.File()
	altered := slices.Clone(good)
	altered[len(altered)-1]++
	for _, c := range []struct {
		file    []byte
		options operate.BackupOptions
		state   string // of the lab's import event
		want    string
	}{
		{file: good[:len(good)-5000], want: "The file is truncated"},
		{file: good, state: "unreadable", want: "the lab cannot read"},
		{file: altered, want: "checksum does not match"},
		{file: altered, options: operate.BackupOptions{SkipHashCheck: true}, state: "altered", want: "<nil>"},
		{file: good[:len(good)-32], state: "unchecked", want: "<nil>"},
		{file: good, options: operate.BackupOptions{Allowed: []string{"quota"}}, want: `no warning is named "quota"`},
		{options: operate.BackupOptions{SkipHashCheck: true}, want: "require --snapshot"},
		{options: operate.BackupOptions{Entry: "a.db"}, want: "require --snapshot"},
		{options: operate.BackupOptions{Allowed: []string{"index"}}, want: "requires --snapshot"},
	} {
		p := &ScriptSession{Imported: importedSnapshot{BackupOptions: c.options}}
		if c.file != nil {
			p.Snapshot = filepath.Join(t.TempDir(), "snapshot.db")
			if err := os.WriteFile(p.Snapshot, c.file, 0o600); err != nil {
				t.Fatal(err)
			}
		}
		err := p.ReadSnapshot(t.Context())
		if err == nil {
			p.showImport(event.Event{Type: event.Import, State: c.state})
			err = p.Imported.refusal
		}
		if !strings.Contains(fmt.Sprint(err), c.want) {
			t.Errorf("got %v, want %s", err, c.want)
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
		p := &ScriptSession{Snapshot: "big.db", World: recording.World{Members: c.members}}
		p.showImport(event.Event{Type: event.Import, Of: c.tooMany})
		if got := fmt.Sprint(p.Imported.refusal); !strings.Contains(got, c.want) {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}
