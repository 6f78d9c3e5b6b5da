package operate

import (
	"bytes"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"quorumlab/internal/backup"
	"quorumlab/internal/test/testsnapshot"
)

func TestBackupWithSeveralSnapshots(t *testing.T) {
	name := filepath.Join(t.TempDir(), "backups")
	if err := os.WriteFile(name, testsnapshot.Zipped("monday", "tuesday"), 0o600); err != nil {
		t.Fatal(err)
	}
	if file, err := read(t.Context(), name, "monday", 100); !bytes.HasSuffix(file, []byte("monday")) {
		t.Errorf("%q, %v", file, err)
	}
	o := BackupOpener{name: name, entryFlag: "--entry", limit: 100}
	want := name + ": it contains 2 snapshots; select one with --entry NAME:\n  monday   26 B  no date\n  tuesday  27 B  no date"
	if _, err := o.Open(t.Context()); err == nil || err.Error() != want {
		t.Errorf("without a terminal: %v", err)
	}

	typed := strings.NewReader("3\n\n2\nls\n")
	o.ask = func(ctx context.Context, name string, several *backup.ExtractError) (string, error) {
		return askForEntry(ctx, typed, io.Discard, name, several)
	}
	backup, err := o.Open(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer backup.Close()
	if file, _ := io.ReadAll(backup); !bytes.HasSuffix(file, []byte("\xedtuesday")) || typed.Len() != len("ls\n") {
		t.Errorf("%q, with %d bytes of input left", file, typed.Len())
	}
	if _, err := o.Open(t.Context()); err == nil || !strings.Contains(err.Error(), "no snapshot was selected") {
		t.Errorf("at the end of the input: %v", err)
	}
}

func TestInterruptedBackupLeavesNoFile(t *testing.T) {
	dir := t.TempDir()
	t.Setenv("TMPDIR", dir)
	ctx, interrupt := context.WithCancel(t.Context())
	in, out := io.Pipe()
	defer out.Close()
	go func() {
		_, _ = out.Write([]byte("first"))
		_, _ = out.Write([]byte("second")) // returns after the first has been stored
		interrupt()
	}()
	_, err := BackupOpener{name: "-", Stdin: in, limit: 100}.Open(ctx)
	if left, _ := os.ReadDir(dir); !errors.Is(err, context.Canceled) || len(left) > 0 {
		t.Errorf("%v, and left %v", err, left)
	}
}
