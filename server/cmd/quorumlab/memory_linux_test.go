package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"

	"quorumlab/internal/test/built"
	"quorumlab/lab/recording"
)

// capKiB is all that a server may allocate here. The labs and the worlds that
// have begun fit; nine of the largest recordings decoded at once, at some 85 MB
// each, would not.
const capKiB = 1 << 20

// cappedServer is `quorumlab serve` in a process of its own, once it judges.
func cappedServer(t *testing.T) (url string) {
	t.Helper()
	program := built.Path(t, "quorumlab")
	server := exec.Command("sh", "-c", fmt.Sprintf(`ulimit -d %d && exec "$0" "$@"`, capKiB),
		program, "serve", "--addr", "127.0.0.1:0", "--replays", "2", "--memory", "512", "--proxy", "127.0.0.1/32")
	server.Env = append(os.Environ(), "GOMEMLIMIT=512MiB") // as docs/host/server.md says
	var said bytes.Buffer
	server.Stderr = &said
	out, err := server.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := server.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = server.Process.Signal(syscall.SIGTERM)
		if err := server.Wait(); err != nil {
			t.Errorf("the server ended: %v\n%.2000s", err, said.Bytes())
		}
	})
	lines := json.NewDecoder(out)
	for {
		var line struct{ Msg, URL string }
		if err := lines.Decode(&line); err != nil {
			t.Fatalf("the server's log: %v\n%s", err, said.Bytes())
		}
		if line.URL != "" {
			url = line.URL + "api/v1/verdicts"
		}
		if line.Msg == "ready" {
			go func() { _, _ = io.Copy(io.Discard, io.MultiReader(lines.Buffered(), out)) }()
			return url
		}
	}
}

// TestMemoryOfAServer_slow: a server with little memory judges nine of the largest
// recordings that come at once, and refuses what is larger or longer.
func TestMemoryOfAServer_slow(t *testing.T) {
	file := filepath.Join(t.TempDir(), "run.json")
	if _, _, err := quorumlab(t, "sleep 1\n", append(withLab(t), "play", "--exercise", "kill-the-leader", "--record", file)...); err != notPassed {
		t.Fatal(err)
	}
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	// run is the recording with more lines typed at its end, and more time for them.
	run := func(ticks int, lines ...string) []byte {
		rec, err := recording.Parse(text)
		if err != nil {
			t.Fatal(err)
		}
		for _, line := range lines {
			input, _ := json.Marshal(map[string]any{"type": "line", "session": 1, "text": line})
			rec.Inputs = append(rec.Inputs, recording.Input{Tick: rec.Ticks, Data: input})
		}
		rec.Ticks += ticks
		changed, err := json.Marshal(rec)
		if err != nil {
			t.Fatal(err)
		}
		return changed
	}
	url := cappedServer(t)
	post := func(client int, body []byte) (int, string) {
		request, err := http.NewRequestWithContext(t.Context(), http.MethodPost, url, bytes.NewReader(body))
		if err != nil {
			t.Fatal(err)
		}
		request.Header.Set("X-Forwarded-For", fmt.Sprintf("192.0.2.%d", client))
		answer, err := http.DefaultClient.Do(request)
		if err != nil {
			return 0, err.Error()
		}
		defer answer.Body.Close()
		said, _ := io.ReadAll(answer.Body)
		return answer.StatusCode, string(said)
	}

	comment := "# " + strings.Repeat("x", 250_000)
	largest := run(100, strings.Split(strings.Repeat(comment+"\n", 16), "\n")[:16]...)
	if len(largest) > recording.MaxBytes || len(largest) < recording.MaxBytes*9/10 {
		t.Fatalf("%d bytes are not near the limit", len(largest))
	}
	var all sync.WaitGroup
	for client := range 9 {
		all.Go(func() {
			if status, said := post(client, largest); status != http.StatusOK {
				t.Errorf("one of the largest recordings: %d %s", status, said)
			}
		})
	}
	all.Wait()

	for _, test := range []struct {
		name   string
		body   []byte
		status int
		want   string
	}{
		{"more bytes than a recording has", append(largest, bytes.Repeat([]byte(" "), recording.MaxBytes)...), http.StatusRequestEntityTooLarge, "too-large"},
		{"more time than a recording has", run(recording.MaxTicks), http.StatusBadRequest, "ticks"},
		{"and then an ordinary one", text, http.StatusOK, `"steps"`},
	} {
		if status, said := post(99, test.body); status != test.status || !strings.Contains(said, test.want) {
			t.Errorf("%s: got %d %.300s; expected %d and %q", test.name, status, said, test.status, test.want)
		}
	}
}
