//go:build unix

package examples

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/http/cookiejar"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"
)

const (
	workshopSample = "../../../server/workshop/upgradetest/testdata/13b49b9a/class.sqlite"
	sampleToken    = "quorumlab_e22x7gmrfyra5d2y3jwqq2bnrw"
	// patience only ends a test that has failed. The first replay also compiles a lab.
	patience = 5 * time.Minute
)

// user runs examples in order, in one directory and with one cookie jar.
type user struct {
	t      *testing.T
	dir    string
	client *http.Client

	server    *exec.Cmd
	addresses map[string]string // by the message that announces them in the server's log
}

func newUser(t *testing.T, binary string) *user {
	u := &user{t: t, dir: t.TempDir(), client: &http.Client{Jar: must(cookiejar.New(nil)), Timeout: patience}}
	u.client.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	u.check(os.CopyFS(u.dir, os.DirFS("testdata/inputs")))
	u.check(os.Symlink(must(filepath.Abs(workshopSample)), filepath.Join(u.dir, "monday.sqlite")))
	u.check(os.Mkdir(filepath.Join(u.dir, "bin"), 0o777))
	u.check(os.Symlink(must(filepath.Abs(binary)), filepath.Join(u.dir, "bin/quorumlab")))
	return u
}

func (u *user) check(err error) {
	u.t.Helper()
	if err != nil {
		u.t.Fatal(err)
	}
}

// run returns an example's result, and whatever explains an unexpected one.
func (u *user) run(command string) (status int, output, log string) {
	switch verb, rest, _ := strings.Cut(command, " "); verb {
	case "GET", "POST":
		status, output = u.request(verb, rest)
		return status, output, output
	case "START":
		return 0, u.start(rest), ""
	case "STOP":
		u.check(u.server.Process.Signal(syscall.SIGTERM))
		_ = u.server.Wait() // the status is the result
		return u.server.ProcessState.ExitCode(), "", ""
	}
	var stdout, stderr bytes.Buffer
	cmd := u.shell(command)
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	if err := cmd.Run(); cmd.ProcessState == nil {
		u.t.Fatal(err)
	}
	return cmd.ProcessState.ExitCode(), stdout.String(), stderr.String()
}

func (u *user) shell(command string) *exec.Cmd {
	ctx, cancel := context.WithTimeout(u.t.Context(), patience)
	u.t.Cleanup(cancel)
	cmd := exec.CommandContext(ctx, "bash", "-o", "pipefail", "-c", command)
	cmd.Dir, cmd.WaitDelay = u.dir, time.Second
	cmd.Env = append(os.Environ(), "PATH="+filepath.Join(u.dir, "bin")+":"+os.Getenv("PATH"), "QUORUMLAB_DATABASE=")
	return cmd
}

// start starts a server, waits until it is ready, and returns the line of its log that has its URL.
func (u *user) start(command string) (listening string) {
	u.server, u.addresses = u.shell("exec "+command), map[string]string{}
	u.server.Stderr = os.Stderr
	log := must(u.server.StdoutPipe())
	u.check(u.server.Start())
	for lines := bufio.NewScanner(log); u.addresses["listening"] == "" || u.addresses["metrics"] == ""; {
		if !lines.Scan() {
			u.t.Fatalf("%s logged only the addresses %v", command, u.addresses)
		}
		var entry struct{ Msg, Addr string }
		u.check(json.Unmarshal(lines.Bytes(), &entry))
		u.addresses[entry.Msg] = entry.Addr
		if entry.Msg == "listening" {
			listening = lines.Text()
		}
	}
	go func() { _, _ = io.Copy(io.Discard, log) }()
	for end := time.Now().Add(patience); time.Now().Before(end); time.Sleep(50 * time.Millisecond) {
		if status, _ := u.request("GET", "/readyz"); status == http.StatusOK {
			break
		}
	}
	return listening
}

// request sends "PATH [BODY]". A body is a form, JSON, or @FILE with JSON.
func (u *user) request(method, target string) (status int, body string) {
	path, content, _ := strings.Cut(target, " ")
	if file, ok := strings.CutPrefix(content, "@"); ok {
		content = string(must(os.ReadFile(filepath.Join(u.dir, file))))
	}
	address := u.addresses["listening"]
	if path == "/metrics" {
		address = u.addresses["metrics"]
	}
	r := must(http.NewRequest(method, "http://"+address+path, strings.NewReader(content)))
	r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	if strings.HasPrefix(content, "{") {
		r.Header.Set("Content-Type", "application/json")
	}
	if strings.HasPrefix(path, "/api/v1/workshop/") && !strings.HasSuffix(path, "#anonymous") {
		r.Header.Set("Authorization", "Bearer "+sampleToken)
	}
	response, err := u.client.Do(r)
	u.check(err)
	defer response.Body.Close()
	return response.StatusCode, string(must(io.ReadAll(response.Body)))
}
