package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"quorumlab/internal/test/testsnapshot"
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
	for size, want := range map[int64]string{0: "The file is empty", recording.MaxSnapshotBytes + 1: "128 MiB"} {
		if err := os.Truncate(large, size); err != nil {
			t.Fatal(err)
		}
		if _, _, err := quorumlab(t, "", withLab(t, "play", "--snapshot", large)...); err == nil ||
			!strings.Contains(err.Error(), want) {
			t.Errorf("%d bytes: got %v, expected %s", size, err, want)
		}
	}
}
