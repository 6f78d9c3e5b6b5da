package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"quorumlab/internal/console"
	"quorumlab/lab/recording"
	"quorumlab/server/operate/up"
)

// TestUpClient is the command that TestUpRunsACommand gives to up. It prints what it gets from the cluster.
func TestUpClient(*testing.T) {
	if os.Getenv("UP_TEST_CLIENT") == "" {
		return
	}
	m1, _, _ := strings.Cut(os.Getenv("ETCDCTL_ENDPOINTS"), ",")
	port, _ := strconv.Atoi(m1[strings.LastIndex(m1, ":")+1:])
	said, _ := os.ReadFile("stderr")
	input := "http://" + up.Address(port-1) + "/up/input.json?" + string(regexp.MustCompile(`token=\w+`).Find(said))
	post := func(url, body string, header ...string) (int, string) {
		request, _ := http.NewRequest(http.MethodPost, url, strings.NewReader(body))
		if len(header) > 0 && header[0] == "Host" {
			request.Host = header[1]
		} else if len(header) > 0 {
			request.Header.Set(header[0], header[1])
		}
		response, err := http.DefaultClient.Do(request)
		if err != nil {
			return 0, err.Error()
		}
		defer response.Body.Close()
		text, _ := io.ReadAll(response.Body)
		return response.StatusCode, string(text)
	}
	report := func(name string) func(int, string) {
		return func(status int, text string) { fmt.Printf("%s: %d %s\n", name, status, text) }
	}
	report("put")(post(m1+"/v3/kv/put", `{"key":"YQ==","value":"Yg=="}`))
	report("members")(post(m1+"/v3/cluster/member/list", `{}`))
	report("foreign origin")(post(m1+"/v3/kv/range", `{}`, "Origin", "https://example.com"))
	report("foreign host")(post(m1+"/v3/kv/range", `{}`, "Host", "example.com"))
	report("page, foreign origin")(post(input, `{"type":"eof"}`, "Origin", "https://example.com"))
	report("page, foreign host")(post(input, `{"type":"eof"}`, "Host", "example.com:80"))
	report("page, feed")(post(input, `{"type":"feed","id":1}`))
	report("page, kill")(post(input, `{"type":"lab","text":"kill m1"}`))
	for deadline := time.Now().Add(time.Minute); time.Now().Before(deadline); time.Sleep(10 * time.Millisecond) {
		if _, text := post(m1+"/v3/kv/range", `{"key":"YQ=="}`); strings.Contains(text, "refused") {
			fmt.Println("m1 refuses connections")
			break
		}
	}
	os.Exit(3)
}

func TestUpRunsACommand(t *testing.T) {
	needSite(t)
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	t.Setenv("UP_TEST_CLIENT", "1")
	t.Chdir(t.TempDir())
	if err := os.WriteFile("faults.sh", []byte("lab kil m2\r\nsleep 1000\r\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	// Real files, because the script and the command write concurrently.
	stdout, _ := os.Create("stdout")
	stderr, _ := os.Create("stderr")
	cmd := root()
	cmd.SetOut(stdout)
	cmd.SetErr(stderr)
	cmd.SetArgs([]string{"up", "--strict=false", "--script", "faults.sh", "--", self, "-test.run=^TestUpClient$"})
	if err := cmd.ExecuteContext(t.Context()); !errors.Is(err, console.ExitStatus(3)) {
		t.Errorf("up ended with %v", err)
	}
	out, _ := os.ReadFile("stdout")
	errs, _ := os.ReadFile("stderr")
	for text, patterns := range map[string][]string{
		string(out): {
			`^put: 200 .*"revision":"2"`, `members: 200 (.*"clientURLs":\["http://127.0.0.1:\d+"\]){3}`,
			"\nforeign origin: 403", "\nforeign host: 403", "page, foreign origin: 403", "page, foreign host: 403",
			"page, feed: 400", "page, kill: 200", "m1 refuses connections\n$",
		},
		string(errs): {
			"faults.sh: line 1 exited with status 2", "faults.sh: line 2: the session ended first", "values and passwords",
		},
	} {
		for _, pattern := range patterns {
			if !regexp.MustCompile(pattern).MatchString(text) {
				t.Errorf("no match for %q in:\n%s", pattern, text)
			}
		}
	}

	saved, _ := filepath.Glob("quorumlab-up-*.json")
	if len(saved) != 1 {
		t.Fatalf("the recordings are %v", saved)
	}
	replayed, _, err := quorumlab(t, "", "replay", saved[0])
	var result struct{ SHA256 string }
	if err != nil || json.Unmarshal([]byte(replayed), &result) != nil ||
		!strings.Contains(string(errs), "SHA-256 "+result.SHA256+".") {
		t.Errorf("the replay gives %s (%v), but the session said:\n%s", replayed, err, errs)
	}
}

func TestAGradedRunTakesNoRealClients(t *testing.T) {
	needSite(t)
	file := filepath.Join(t.TempDir(), "run.json")
	if _, _, err := quorumlab(t, "", "play", "--exercise", "put-and-get", "--record", file); err != notPassed {
		t.Fatal(err)
	}
	rec, err := console.ReadRecording(file)
	if err != nil {
		t.Fatal(err)
	}
	rec.Inputs = append(rec.Inputs, recording.Input{Tick: rec.Ticks - 1, Data: []byte(`{"type":"expose","port":23790}`)})
	if err := console.WriteRecording(file, rec); err != nil {
		t.Fatal(err)
	}
	events, _, err := quorumlab(t, "", "replay", "--events", file)
	if err != nil || !strings.Contains(events, "this exercise takes no real clients") {
		t.Errorf("the lab did not refuse the input (%v)", err)
	}
}

func TestUpRefusesBadArgumentsBeforeItStarts(t *testing.T) {
	taken, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer taken.Close()
	belowTaken := strconv.Itoa(taken.Addr().(*net.TCPAddr).Port - 1)
	for want, args := range map[string][]string{
		"--members: 0 is not between 1 and 9":  {"--members", "0"},
		"--port: 70000 is not between":         {"--port", "70000"},
		"--port: cannot listen on 127.0.0.1:":  {"--port", belowTaken},
		"--script: open none.sh":               {"--script", "none.sh"},
		"--record: open none/run.json":         {"--record", "none/run.json"},
		"--script is empty":                    {"--script", "", "--", "go"},
		"--record is empty":                    {"--record", "", "--", "go"},
		"expected a COMMAND after --":          {"--port", "70000", "--"},
		"--seed: 9007199254740992 is larger":   {"--seed", "9007199254740992", "--", "go"},
		`--allow: no warning is named "slow"`:  {"--allow", "slow", "--", "go"},
		"--allow index requires --snapshot":    {"--allow", "index", "--", "go"},
		"cannot be used with --strict=false":   {"--allow", "slow-clock", "--strict=false", "--", "go"},
		"--record: main.go would overwrite":    {"--script", "main.go", "--record", "main.go", "--port", "70000"},
		`"nonesuch": executable file not`:      {"--", "nonesuch"},
		`unexpected argument "faults.sh"; put`: {"faults.sh"},
	} {
		if _, _, err := quorumlab(t, "", append([]string{"up"}, args...)...); err == nil ||
			!strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, expected %s", args, err, want)
		}
	}
}
