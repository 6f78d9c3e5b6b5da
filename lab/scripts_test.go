package lab

import (
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"quorumlab/internal/simtest"
	"quorumlab/lab/recording"
	"quorumlab/lab/shell"
)

var (
	scriptTopology = regexp.MustCompile(`--topology (\w+)`)
	scriptMembers  = regexp.MustCompile(`members[= ](\d)`)
	scriptWorkers  = regexp.MustCompile(`--workers (\d)`)
	scriptWant     = regexp.MustCompile(`(?m)^#.* want: (.*)$`)
)

// TestTypedScripts_slow runs the scripts in testdata/typed, which follow public guides and incident reports. The first line
// of a script selects the cluster. Each "want:" comment is a regular expression, and the output must match them in order.
func TestTypedScripts_slow(t *testing.T) {
	names, err := filepath.Glob("testdata/typed/*.sh")
	if err != nil || len(names) == 0 {
		t.Fatalf("no scripts found: %v", err)
	}
	for _, name := range names {
		t.Run(strings.TrimSuffix(filepath.Base(name), ".sh"), func(t *testing.T) {
			data, err := os.ReadFile(name)
			if err != nil {
				t.Fatal(err)
			}
			script := string(data)
			wants := scriptWant.FindAllStringSubmatch(script, -1)
			if len(wants) == 0 {
				t.Fatal("the script has no want: comment")
			}
			output := runTypedScript(t, script)
			t.Log("output:\n" + output)
			for _, want := range wants {
				at := regexp.MustCompile("(?m)" + want[1]).FindStringIndex(output)
				if at == nil {
					t.Errorf("no further output matches %s", want[1])
					continue
				}
				output = output[at[1]:]
			}
		})
	}
}

func runTypedScript(t *testing.T, script string) (output string) {
	header, _, _ := strings.Cut(script, "\n")
	if strings.Contains(header, "seed=") {
		t.Fatal("the first line declares a seed, but a seed does not determine a native run")
	}
	setting := func(pattern *regexp.Regexp) string {
		if match := pattern.FindStringSubmatch(header); match != nil {
			return match[1]
		}
		return ""
	}
	config := recording.World{Topology: setting(scriptTopology)}
	config.Members, _ = strconv.Atoi(setting(scriptMembers)) // zero is the default
	config.Workers, _ = strconv.Atoi(setting(scriptWorkers))
	synctest.Test(t, func(t *testing.T) {
		w, err := New(config, func([]byte) {})
		if err != nil {
			t.Fatal(err)
		}
		s := &story{World: w, t: t}
		defer s.Close()
		s.until("the cluster is ready", w.Ready)
		output = s.runLong(script)
	})
	return output
}

// runLong runs a script for up to 30 minutes of virtual time and returns what a terminal would show.
func (s *story) runLong(script string) string {
	var out lockedBuffer
	stdio := shell.Stdio{Out: &out, Err: &out, Notices: &out, Host: s.config.Shell}
	run := func() { s.shell.Run(s.t.Context(), script, stdio) }
	if !simtest.Await(s, 30*time.Minute, run) {
		s.t.Error("the script is still running after 30 minutes")
	}
	out.Lock()
	defer out.Unlock()
	return string(out.data)
}

// lockedBuffer collects the output of concurrent commands.
type lockedBuffer struct {
	sync.Mutex
	data []byte
}

func (b *lockedBuffer) Write(p []byte) (int, error) {
	b.Lock()
	defer b.Unlock()
	b.data = append(b.data, p...)
	return len(p), nil
}
