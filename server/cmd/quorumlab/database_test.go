package main

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"quorumlab/internal/test/built"
	"quorumlab/internal/test/pgtest"
	"quorumlab/server/cli"
)

func TestDatabase_slow(t *testing.T) {
	pgtest.Require(t)
	server, err := pgtest.Start(pgtest.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer server.Stop()
	t.Run("errors hide the password", func(t *testing.T) { testPasswordIsHidden(t, server.Addr()) })
	t.Run("a server that does not grade erases checkpoints", func(t *testing.T) { testErasureWithoutGrading(t, server) })
	t.Run("serve waits for it", func(t *testing.T) { testServeWaitsForDatabase(t, server) })
}

func testPasswordIsHidden(t *testing.T, addr string) {
	t.Chdir(t.TempDir())
	for _, form := range []string{
		"postgres://postgres:hunter@HOST/db", "postgres://HOST/db?password=hunter", "postgres://HOST/db&password=hunter",
		"postgres://u:hunter@hunter@HOST/db", "postgres://HOST/hunter@HOST/db", "postgres://u:hunter?hunter@HOST/db",
		"postgres://u:hunter#hunter@HOST/db", "postgres://u:hunter%zz@HOST/db", "postgres://u%3Ahunter@HOST/db",
		"postgres://HOST/db?password=a&hunter", "postgres://u:hunter@HOST/db?sslmode=no", "postgres:/u:hunter@HOST/db",
		"postgress://u:hunter@HOST/db", `"postgres://u:hunter@HOST/db"`, "u:hunter@HOST/db", "user= password=hunter",
	} {
		url := strings.ReplaceAll(form, "HOST", addr)
		for _, args := range [][]string{
			{"class", "link", "--database", url}, {"class", "backup", "file", "--database=" + url},
			{"class", "restore", "file", "--database", url}, {"class", "move", "--from", url, "--to", "dir"},
			{"serve", url}, {"serve", "--data", url}, {"serve", "-database=" + url},
		} {
			stdout, stderr, err := quorumlab(t, "", args...)
			shown := stdout + stderr + cli.WithoutPasswords(fmt.Sprint(err), args)
			if err == nil || strings.Contains(shown, "hunter") {
				t.Errorf("%q: %s", args, shown)
			}
		}
		t.Setenv(cli.DatabaseVariable, url)
		help, _, _ := quorumlab(t, "", "serve", "--help")
		if _, _, err := quorumlab(t, "", "class", "link"); err == nil || strings.Contains(help+err.Error(), "hunter") {
			t.Errorf("%s in the environment: %v\n%s", url, err, help)
		}
		t.Setenv(cli.DatabaseVariable, "")
	}
}

func testServeWaitsForDatabase(t *testing.T, server *pgtest.Server) {
	t.Setenv(cli.DatabaseVariable, server.URL("postgres")+"&connect_timeout=60")
	if err := server.Crash(); err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithTimeout(t.Context(), 10*time.Minute)
	cmd := exec.CommandContext(ctx, built.Path(t, "quorumlab"), "serve", "--addr", "127.0.0.1:0")
	output, err := cmd.StdoutPipe()
	cmd.Stderr = os.Stderr
	defer func() { stop(); _ = cmd.Wait() }()
	if err := errors.Join(err, cmd.Start()); err != nil {
		t.Fatal(err)
	}
	var entry struct{ Msg, URL, Open string }
	lines := bufio.NewScanner(output)
	awaitLog := func(message string) {
		t.Helper()
		for entry.Msg != message {
			if !lines.Scan() || json.Unmarshal(lines.Bytes(), &entry) != nil || strings.Contains(lines.Text(), server.Password) {
				t.Fatalf("waiting for %q, got %q", message, lines.Text())
			}
		}
	}
	expect := func(url string, status int, text string) {
		t.Helper()
		response, err := http.Get(url)
		if err != nil {
			t.Fatal(err)
		}
		defer response.Body.Close()
		if body, _ := io.ReadAll(response.Body); response.StatusCode != status || !strings.Contains(string(body), text) {
			t.Errorf("%s: %d %.300s", url, response.StatusCode, body)
		}
	}
	awaitLog("listening")
	expect(entry.URL+"healthz", 200, "ok")
	expect(entry.URL+"readyz", 503, "database is unavailable")
	expect(entry.URL+"join", 503, "database is unavailable")
	if err := server.Resume(); err != nil {
		t.Fatal(err)
	}
	awaitLog("set-up")
	expect(entry.Open, 200, "Choose a password")
	if link, _, err := quorumlab(t, "", "class", "link"); !strings.HasPrefix(link, entry.URL+"class/setup/") {
		t.Errorf("class link: %q, %v", link, err)
	}
}
