package main

import (
	"archive/zip"
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"quorumlab/internal/console"
	"quorumlab/internal/test/testsnapshot"
	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/snapfile"
)

// zipOf writes a zip file with some entries, and returns its path.
func zipOf(t *testing.T, entries map[string][]byte) string {
	var archive bytes.Buffer
	out := zip.NewWriter(&archive)
	for name, data := range entries {
		entry, _ := out.Create(name) // a buffer takes everything
		_, _ = entry.Write(data)
	}
	_ = out.Close()
	return tempFileOf(t, archive.Bytes())
}

func tempFileOf(t *testing.T, data []byte) string {
	name := filepath.Join(t.TempDir(), "backup")
	if err := os.WriteFile(name, data, 0o600); err != nil {
		t.Fatal(err)
	}
	return name
}

// TestUpSnapshotClient is the command of TestUpServesASnapshot_slow. It asks each member for the number of keys,
// with and without a client certificate, and fails.
func TestUpSnapshotClient(*testing.T) {
	if os.Getenv("UP_TEST_CLIENT") == "" {
		return
	}
	ca, _ := os.ReadFile(os.Getenv("ETCDCTL_CACERT"))
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(ca)
	pair, _ := tls.LoadX509KeyPair(os.Getenv("ETCDCTL_CERT"), os.Getenv("ETCDCTL_KEY"))
	for _, certificates := range [][]tls.Certificate{{pair}, nil} {
		client := &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots, Certificates: certificates}}}
		for endpoint := range strings.SplitSeq(os.Getenv("ETCDCTL_ENDPOINTS"), ",") {
			all := strings.NewReader(`{"key":"AA==","range_end":"AA==","count_only":true}`)
			if response, err := client.Post(endpoint+"/v3/kv/range", "application/json", all); err != nil {
				fmt.Println(err)
			} else {
				_, _ = io.Copy(os.Stdout, response.Body)
			}
		}
	}
	os.Exit(3)
}

func TestUpServesASnapshot_slow(t *testing.T) {
	needSite(t)
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	// Larger than a recording, and with a part of its checksum.
	file := testsnapshot.Shape{
		Keys: 10, ValueBytes: 350 << 10, Leases: 2, Meta: snapfile.Meta{Alarms: []*api.AlarmMember{{MemberID: 7, Alarm: 1}}},
	}.File()
	archive := zipOf(t, map[string][]byte{"member/snap/db": file[:len(file)-10]})
	t.Setenv("UP_TEST_CLIENT", "1")
	t.Chdir(t.TempDir())
	out, errs, err := quorumlab(t, "", "up", "--members", "2", "--snapshot", archive, "--skip-hash-check",
		"--", self, "-test.run=^TestUpSnapshotClient$")
	if !errors.Is(err, console.ExitStatus(3)) || strings.Count(out, `"count":"10"`) != 2 {
		t.Errorf("up ended with %v:\n%s%s", err, out, errs)
	}
	want := `(?s)has 10 keys at revision 11.*Restoring.*checksum is cut off.*NOSPACE alarm.*2 leases.*--rev 11.*is ready.*Nothing was saved.*--record`
	if !regexp.MustCompile(want).MatchString(errs) || strings.Contains(errs, "etcdutl") || strings.Contains(errs, "the recording") {
		t.Errorf("up printed:\n%s", errs)
	}
	if saved, _ := os.ReadDir("."); len(saved) > 0 {
		t.Errorf("the failed session saved %v", saved)
	}
}

func TestARestoreIsNotAFaultOfTheScript_slow(t *testing.T) {
	needSite(t)
	snapshot, script := tempFileOf(t, testsnapshot.Shape{Keys: 1}.File()), tempFileOf(t, []byte("etcdctl get a\necho FINISHED$?"))
	t.Chdir(t.TempDir())
	stderr, _ := os.Create("stderr") // a real file, which the command reads
	defer stderr.Close()
	cmd := root()
	cmd.SetErr(stderr)
	cmd.SetArgs([]string{"up", "--members", "1", "--snapshot", snapshot, "--script", script,
		"--", "sh", "-c", "until grep -q FINISHED0 stderr; do sleep 0.05; done"})
	err := cmd.ExecuteContext(t.Context())
	if text, _ := os.ReadFile("stderr"); err != nil || bytes.Contains(text, []byte("first fault")) {
		t.Errorf("up ended with %v:\n%s", err, text)
	}
}

func TestUpRefusesASnapshotBeforeStarting(t *testing.T) {
	needSite(t)
	file := testsnapshot.Shape{Keys: 100, ValueBytes: 100}.File()
	good, large := tempFileOf(t, file), tempFileOf(t, testsnapshot.Shape{Keys: 3, ValueBytes: 1 << 20}.File())
	cut := tempFileOf(t, file[:3*snapfile.PageBytes])
	short := tempFileOf(t, file[:len(file)-10])
	file[len(file)-1]++
	for want, args := range map[string][]string{
		"cannot be used with --exercise":   {"--snapshot", good, "--exercise", "exact-counter"},
		"require --snapshot":               {"--skip-hash-check"},
		"would overwrite the input":        {"--snapshot", good, "--record", good},
		"--record takes a snapshot of at":  {"--snapshot", large, "--record", good + ".json"},
		"cannot be restored":               {"--snapshot", cut, "--skip-hash-check"},
		"anyway, pass --skip-hash-check":   {"--snapshot", tempFileOf(t, file)},
		"checksum is cut off":              {"--snapshot", short},
		"has no checksum":                  {"--snapshot", tempFileOf(t, file[:len(file)-32])},
		"--snapshot is empty":              {"--snapshot", ""},
		"does not read standard input":     {"--snapshot", "-"},
		"select one with --snapshot-entry": {"--snapshot", zipOf(t, map[string][]byte{"a.db": file, "b.db": file})},
	} {
		_, _, err := quorumlab(t, "", append(append([]string{"up"}, args...), "--", "go")...)
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v: got %v, want %s", args, err, want)
		}
	}
}

// cancelAt cancels a context when a text is written.
type cancelAt struct {
	text   string
	cancel func()
}

func (c cancelAt) Write(p []byte) (int, error) {
	if bytes.Contains(p, []byte(c.text)) {
		c.cancel()
	}
	return len(p), nil
}

func TestUpSnapshotCanBeInterrupted(t *testing.T) {
	needSite(t)
	ctx, cancel := context.WithCancel(t.Context())
	cmd := root()
	var errs strings.Builder
	cmd.SetErr(io.MultiWriter(&errs, cancelAt{"at revision", cancel}))
	cmd.SetArgs([]string{"up", "--snapshot", tempFileOf(t, testsnapshot.Shape{Keys: 1}.File())})
	if err := cmd.ExecuteContext(ctx); err != console.ExitStatus(130) || strings.Contains(errs.String(), "is ready") {
		t.Errorf("up ended with %v:\n%s", err, errs.String())
	}
}
