package main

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

func TestPlayDownloadsAndImportsASnapshot(t *testing.T) {
	dir := t.TempDir()
	script := "etcdctl put city Oslo\netcdctl snapshot save b.db\nlab download --keys-only b.db\nlab download b.db\n"
	if _, _, err := quorumlab(t, script, withLab(t, "play", "--members", "1", "--downloads", dir)...); err != nil {
		t.Fatal(err)
	}
	_, _, err := quorumlab(t, script, withLab(t, "play", "--members", "1", "--downloads", dir)...)
	if err == nil || !strings.Contains(err.Error(), "b-keys-only.db: file exists") {
		t.Errorf("downloading again: %v", err)
	}
	script = "lab stop m1\netcdutl snapshot restore snapshot.db --data-dir new --name m1 " +
		"--initial-cluster m1=http://10.0.0.11:2380 --initial-advertise-peer-urls http://10.0.0.11:2380\n" +
		"lab start m1 --data-dir new\nlab until leader\netcdctl get city\n"
	file, err := os.ReadFile(filepath.Join(dir, "b.db"))
	if err != nil {
		t.Fatal(err)
	}
	archive := zipOf(t, map[string][]byte{"monday.db": testsnapshot.Shape{Keys: 1}.File(), "tuesday.db": file})
	out, errs, err := quorumlab(t, script, withLab(t, "play", "--members", "1", "--snapshot", archive,
		"--snapshot-entry", "tuesday.db", "--record", filepath.Join(dir, "run.json"))...)
	if err != nil || !strings.HasSuffix(out, "city\nOslo\n") || !strings.Contains(errs, "will contain the whole snapshot") {
		t.Errorf("error %v, output:\n%s%s", err, out, errs)
	}

	large := filepath.Join(dir, "large.db")
	if err := os.WriteFile(large, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	for size, want := range map[int64]string{0: "large.db is empty", recording.MaxSnapshotBytes + 1: "128 MiB"} {
		if err := os.Truncate(large, size); err != nil {
			t.Fatal(err)
		}
		if _, _, err := quorumlab(t, "", withLab(t, "play", "--snapshot", large)...); err == nil ||
			!strings.Contains(err.Error(), want) {
			t.Errorf("%d bytes: got %v, expected %s", size, err, want)
		}
	}
}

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
			p := &playing{snapshot: name, strict: strict, errs: &errs}
			err := p.readSnapshot(t.Context())
			if err == nil {
				p.showImport(event.Event{Type: event.Import, State: c.state, Error: "unexpected fault address"})
				err = p.imported.refusal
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
		p := &playing{snapshot: "big.db", world: recording.World{Members: c.members}}
		p.showImport(event.Event{Type: event.Import, Of: c.tooMany})
		if got := fmt.Sprint(p.imported.refusal); !strings.Contains(got, c.want) {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}
