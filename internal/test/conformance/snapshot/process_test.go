package snapshot

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	etcdutlcmd "go.etcd.io/etcd/etcdutl/v3/etcdutl"
	"go.etcd.io/etcd/server/v3/etcdmain"
)

// TestMain lets the test binary act as etcd and etcdutl 3.6, which saves building them. They need their own processes,
// because a damaged file can crash them.
func TestMain(m *testing.M) {
	switch args := os.Args[1:]; {
	case len(args) > 0 && args[0] == "etcd":
		os.Args = args
		etcdmain.Main(args)
	case len(args) > 1 && args[0] == "snapshot":
		command := etcdutlcmd.NewSnapshotCommand()
		command.SetArgs(args[1:])
		ok(0, command.Execute())
	default:
		os.Exit(m.Run())
	}
}

// release is the start of the command lines of a real etcd.
type release struct {
	series        string
	etcd, etcdutl []string
}

var (
	etcd36 = release{"3.6", []string{ok(os.Executable()), "etcd"}, []string{ok(os.Executable())}}
	// etcd37 needs `make etcd-releases`.
	etcd37 = release{"3.7", []string{built37("etcd")}, []string{built37("etcdutl")}}
)

func built37(name string) string { return ok(filepath.Abs("../../../../dist/etcd-3.7/" + name)) }

// patience bounds a program that hangs on a damaged file.
const patience = 60 * time.Second

// command limits the memory to 1 GiB, because bbolt allocates without end in a cycle of pages.
func command(ctx context.Context, start []string, args ...string) *exec.Cmd {
	limited := []string{"-c", `ulimit -d 1048576; exec "$@"`, "sh"}
	cmd := exec.CommandContext(ctx, "sh", slices.Concat(limited, start, args)...)
	cmd.Env = []string{} // etcd also takes its flags from the environment
	return cmd
}

func memberFlags(dir string) []string {
	return []string{"--data-dir", dir, "--initial-cluster", "default=" + peerURL, "--initial-advertise-peer-urls", peerURL}
}

// restore replaces the file's members with one on loopback.
func (r release) restore(ctx context.Context, file, dir string, flags ...string) error {
	args := slices.Concat([]string{"snapshot", "restore", file}, memberFlags(dir), flags)
	if out, err := command(ctx, r.etcdutl, args...).CombinedOutput(); err != nil {
		return fmt.Errorf("etcdutl: %w: %s", err, cause(string(out)))
	}
	return nil
}

// serve starts a member on loopback with the default quota. The caller must call stop, even after an error.
func (r release) serve(ctx context.Context, dir string) (endpoint string, stop func(), err error) {
	cmd := command(ctx, r.etcd, append(memberFlags(dir), "--listen-peer-urls", peerURL, "--listen-client-urls", peerURL,
		"--advertise-client-urls", peerURL, "--enable-grpc-gateway=false", "--unsafe-no-fsync", "--bcrypt-cost=4",
		"--heartbeat-interval=5", "--election-timeout=25")...)
	log := bufio.NewScanner(ok(cmd.StderrPipe()))
	ok(0, cmd.Start())
	stop = func() {
		_ = cmd.Process.Kill() // it may have exited
		_ = cmd.Wait()
	}
	var lines []string
	for log.Scan() {
		lines = append(lines, log.Text())
		var line struct{ Msg, Address string }
		if json.Unmarshal(log.Bytes(), &line) == nil && strings.HasPrefix(line.Msg, "serving client traffic") {
			go func() {
				for log.Scan() { // a full pipe would block etcd
				}
			}()
			return line.Address, stop, nil
		}
	}
	return "", stop, fmt.Errorf("etcd did not start: %s", cause(strings.Join(lines, "\n")))
}

// cause returns the first line of a log that reports a failure.
func cause(log string) string {
	for line := range strings.SplitSeq(log, "\n") {
		if lower := strings.ToLower(line); strings.Contains(lower, "panic") || strings.Contains(lower, "fatal") ||
			strings.HasPrefix(line, "Error") {
			return fmt.Sprintf("%.400s", line)
		}
	}
	return "no error in its log"
}
