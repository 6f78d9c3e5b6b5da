// Package etcdstarts checks lab/testdata/etcd-starts.txt against the real etcd. It is a separate module, so that the lab
// does not depend on etcd. `make prove` runs it.
package etcdstarts

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"
)

const table = "../../../lab/testdata/etcd-starts.txt"

var address = regexp.MustCompile(`://[^\s,\]]*`)
var loopback = regexp.MustCompile(`^://(127\.0\.0\.1|localhost|)(:23(79|80|81))?/?$`)

func TestTableMatchesRealEtcd(t *testing.T) {
	etcd := filepath.Join(t.TempDir(), "etcd")
	build := exec.Command("go", "build", "-o", etcd, "go.etcd.io/etcd/server/v3")
	// etcd's releases are built with an earlier Go, whose encoding/json words the errors in a config file differently.
	build.Env = append(os.Environ(), "GOEXPERIMENT=nojsonv2")
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	for _, port := range []string{"2379", "2380", "2381"} {
		listener, err := net.Listen("tcp", "127.0.0.1:"+port)
		if err != nil {
			t.Fatalf("the cases use etcd's default ports: %v", err)
		}
		listener.Close()
	}
	text, err := os.ReadFile(table)
	if err != nil {
		t.Fatal(err)
	}
	var recorded strings.Builder
	for line := range strings.Lines(string(text)) {
		if strings.HasPrefix(line, "\t") {
			continue
		}
		recorded.WriteString(line)
		if config := strings.TrimSpace(line); config != "" && config[0] != '#' {
			result := line + "\t" + start(t, etcd, config) + "\n"
			if !strings.Contains(string(text), "\n"+result) && os.Getenv("UPDATE") == "" {
				t.Errorf("the table lacks this result:\n%s", result)
			}
			recorded.WriteString(result[len(line):])
		}
	}
	if os.Getenv("UPDATE") != "" {
		if err := os.WriteFile(table, []byte(recorded.String()), 0o666); err != nil {
			t.Fatal(err)
		}
	}
}

// start returns "starts", or the message with which etcd exits.
func start(t *testing.T, etcd, config string) string {
	for _, url := range address.FindAllString(config, -1) {
		if !loopback.MatchString(url) {
			t.Fatalf("%s: %s is not one of the loopback addresses", config, url)
		}
	}
	ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
	defer cancel()
	cmd := exec.CommandContext(ctx, etcd)
	cmd.Dir, cmd.Env = t.TempDir(), []string{}
	defer os.RemoveAll(cmd.Dir) // each log takes 128 MB
	if yaml, isFile := strings.CutPrefix(config, "file "); isFile {
		config = "--config-file etcd.yml"
		err := os.WriteFile(filepath.Join(cmd.Dir, "etcd.yml"), []byte(strings.ReplaceAll(yaml, `\n`, "\n")+"\n"), 0o666)
		if err != nil {
			t.Fatal(err)
		}
	}
	for word := range strings.FieldsSeq(config) {
		if strings.HasPrefix(word, "ETCD_") {
			cmd.Env = append(cmd.Env, word)
		} else {
			cmd.Args = append(cmd.Args, word)
		}
	}
	output, err := cmd.StderrPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		t.Fatal(err)
	}
	defer func() { cancel(); _ = cmd.Wait() }() // it is killed, or has failed
	var logged, printed string
	for lines := bufio.NewScanner(output); lines.Scan(); {
		var entry struct{ Level, Msg, Error string }
		switch line := lines.Text(); {
		case strings.Contains(line, "serving client traffic"):
			return "starts"
		case json.Unmarshal([]byte(line), &entry) != nil:
			printed = cmp.Or(printed, strings.TrimPrefix(line, "panic: "))
		case entry.Error != "":
			logged = entry.Error
		case entry.Level == "fatal", entry.Level == "panic":
			logged = entry.Msg
		}
	}
	if ctx.Err() != nil {
		t.Fatalf("%s: etcd neither served nor exited", config)
	}
	return strings.ReplaceAll(cmp.Or(logged, printed), "\n", " ")
}
