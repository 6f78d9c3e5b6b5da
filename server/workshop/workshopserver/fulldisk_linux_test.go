package workshopserver

import (
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

// smallDisk returns a file system of 40 MB. It returns "" in the process that has repeated the test in a mount namespace.
func smallDisk(t *testing.T) string {
	const inside = "QUORUMLAB_TEST_DISK"
	if dir := os.Getenv(inside); dir != "" {
		if err := syscall.Mount("none", dir, "tmpfs", 0, "size=40m"); err != nil {
			t.Fatal(err)
		}
		return dir
	}
	if err := exec.Command("unshare", "-rm", "true").Run(); err != nil && os.Getenv("CI") == "" {
		t.Skip("cannot create a mount namespace:", err)
	}
	repeat := exec.Command("unshare", "-rm", os.Args[0], "-test.run=^"+t.Name()+"$")
	repeat.Env = append(os.Environ(), inside+"="+t.TempDir())
	if out, err := repeat.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return ""
}

func TestAServerRestartsOnAFullDisk(t *testing.T) {
	disk := smallDisk(t)
	if disk == "" {
		return
	}
	fill := func(name string) {
		if err := os.WriteFile(filepath.Join(disk, name), make([]byte, 40<<20), 0o600); err == nil {
			t.Fatal("the disk is not full")
		}
	}
	start := func() error {
		server, err := Open(t.Context(), filepath.Join(disk, "class"), "", slog.New(slog.DiscardHandler))
		if err != nil {
			return err
		}
		defer server.Close()
		if _, err := server.Store.SignIn.FirstSetupLink(t.Context(), FirstInstructor); err != nil {
			return err
		}
		return server.Store.HoldReserve()
	}
	if err := start(); err != nil {
		t.Fatal(err)
	}
	fill("first.log")
	if err := start(); err != nil {
		t.Fatal("with the reserve:", err)
	}
	fill("second.log")
	if err := start(); err == nil || !strings.Contains(err.Error(), "the reserve is used up; free at least") {
		t.Fatal("without the reserve:", err)
	}
}
