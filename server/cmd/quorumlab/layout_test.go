package main

import (
	"context"
	"encoding/json"
	"errors"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"quorumlab/internal/layout"
	"quorumlab/internal/test/built"
	"quorumlab/server/cli"
)

func TestLayoutErrors(t *testing.T) {
	for args, want := range map[string]string{
		"":                                        "specify each site",
		"--site east=2 --rtt east,mars=4ms":       `--rtt east,mars=4ms: there is no site "mars"`,
		"--preset one-site --record run.json":     "--record needs --row",
		"--preset one-site --row member":          `there is no row "member"`,
		"--site a=1 --rtt 2 s":                    `"s"`,
		"--site Dublin=1 --rtt 80ms --row x":      "site dublin",
		"--site a=1 --rtt 80 ms":                  `"80" needs a unit`,
		"--site a=1,b=2 --rtt 80ms --rtt a,b=4ms": "--rtt 80ms: this applies to no pair",
		"--preset one-site --election-timeout":    "needs an argument",
	} {
		_, _, err := quorumlab(t, "", append([]string{"layout"}, strings.Fields(args)...)...)
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", args, err, want)
		}
	}
}

// Trials continue from checkpoints in reused memory, but must measure what a replay from the start does.
func TestLayoutIsReproducible_slow(t *testing.T) {
	file := filepath.Join(t.TempDir(), "run.json")
	args := withLab(t, "layout", "--site", "a=2", "--site", "b=1", "--seeds", "2", "--row", "link A,b")
	run := func(args ...string) string {
		out, _, err := quorumlab(t, "", args...)
		if err != nil {
			t.Fatal(err)
		}
		return out
	}
	out := run(append(args, "--json", "--jobs", "1", "--record", file)...)
	if out != run(append(args, "--json", "--jobs", "4")...) {
		t.Error("the report depends on --jobs")
	}
	var report layout.Report
	if err := json.Unmarshal([]byte(out), &report); err != nil {
		t.Fatal(err)
	}
	var wait float64
	for line := range strings.Lines(run(withLab(t, "replay", "--events", file)...)) {
		var m layout.Measurement
		if strings.Contains(line, `"type":"measure"`) && json.Unmarshal([]byte(line), &m) == nil && m.Site == "a" {
			wait = float64(m.WaitMicros) / 1000
		}
	}
	if row := report.Rows[5]; row.Failure != "link a,b" || wait < 900 || row.Pause.MedianMs != wait {
		t.Errorf("the recording pauses for %v ms, but the row is %+v", wait, row)
	}
	text := cli.Text(&report, &report.Rows[5])
	for _, want := range []string{"\nsite a  ", " NO ", "LEADER WAS IN", "throughput or memory", "a,b 10 ms", "/layout/#site=a=2&site=b=1&"} {
		if !strings.Contains(text, want) {
			t.Errorf("the text lacks %q:\n%s", want, text)
		}
	}
}

func TestLayoutCanBeCanceled(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer time.AfterFunc(300*time.Millisecond, cancel).Stop() // the trials take seconds
	cmd := root()
	cmd.SetErr(&strings.Builder{})
	cmd.SetArgs(withLab(t, "layout", "--preset", "tiebreaker"))
	if err := cmd.ExecuteContext(ctx); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v, want an interruption", err)
	}
}

// BenchmarkLayout compares the test of five members in three sites with the first prompt of that cluster. Both are
// whole processes, and both find the compiled lab in the cache.
func BenchmarkLayout(b *testing.B) {
	cluster := strings.Fields("--site east=2 --site west=2 --site cloud=1 --rtt 80ms --rtt east,west=4ms")
	timed := func(command string) time.Duration {
		began := time.Now()
		if out, err := exec.Command(built.Path(b, "quorumlab"), append([]string{command}, cluster...)...).CombinedOutput(); err != nil {
			b.Fatalf("%v: %s", err, out)
		}
		return time.Since(began)
	}
	timed("play")
	var prompts, tests time.Duration
	for b.Loop() {
		prompts += timed("play")
		tests += timed("layout")
	}
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(prompts.Seconds()/float64(b.N), "s/prompt")
	b.ReportMetric(tests.Seconds()/float64(b.N), "s/layout")
	b.ReportMetric(tests.Seconds()/prompts.Seconds(), "prompts/layout")
}
