//go:build !wasip1

package main

import (
	"regexp"
	"strings"
	"testing"

	"quorumlab/grader"
	"quorumlab/internal/course/exercises"
	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

// privateTask injects each kind of fault that a `lab` command can describe, and overwrites a value.
var privateTask = grader.Spec{
	ID: "private", Title: "Private", World: recording.World{Members: 7}, Version: grader.Version,
	Start: "etcdctl put /config SECRET; lab site east add m1,m2; lab site west add m7",
	Fault: `etcdctl put /config broken; lab disk m1 slow 300ms; lab firewall m2 2379 drop; lab pause m3; lab kill m4
		lab cut m5 m6; lab loss m1 m5 5; lab latency m1 m6 33ms; lab site east west cut; sleep 3
		lab status | grep -q 'an fsync takes'`,
	Steps: []grader.Step{{ID: "never", Title: "Never", Until: "False"}},
}

// namesAFault matches the words in which the lab, unlike a real tool, describes a fault.
var namesAFault = regexp.MustCompile(`SECRET|fsync takes|is dropped|is down:|\(killed\)|\(stopped\)|paused|candidate +\d|` +
	`(?m)^(link|disk of|sites) |\bcut\b|no power|no faults|no other faults|TCP's backoff`)

// inspections are all uses of `lab` that describe the cluster. The other commands only confirm what they were told to do.
var inspections = []string{
	"lab status", "lab members -l", "lab site", "lab why", "lab alerts", "lab metrics", "lab logs m1 -n 1000",
	"bash -c 'lab status' | cat", "lab status > status.txt & wait; cat status.txt",
	"lab until 'all([m.healthy for m in members])' --timeout 10ms", "lab until 'm1.up or True'",
}

func TestExamTasksDoNotNameTheirFaults_slow(t *testing.T) {
	tasks := 0
	for _, e := range builtInExercises(t) {
		if e.Kind == exercises.Exam {
			tasks++
			t.Run(e.ID, func(t *testing.T) {
				expectNoFaultNamed(t, playLines(t, e.Spec, true, inspections...))
			})
		}
	}
	if tasks == 0 {
		t.Fatal("there is no exam task")
	}
}

func TestPrivateTaskDoesNotNameItsFaults(t *testing.T) {
	oracles := []string{
		`was("/config") > "R"`, "m1.fsync_ms > 100", "[m for m in members if not m.client_port]", "cut_links",
		"connected(m5, m6)", `m3.state == "up"`, `(m4).why`, "latency(m1, m6) > 9", `site("east").cut_from`,
	}
	lines := append([]string{}, inspections...)
	for _, condition := range oracles {
		lines = append(lines, "lab until --timeout 10ms '"+condition+"'")
	}
	for _, verb := range event.Faults {
		lines = append(lines, "lab "+verb+" \t", "lab "+verb+" m1 \t")
	}
	lines = append(lines, "lab heal m5 m6", "lab resume m3", "lab start m4", "lab firewall m2 2379 accept", "lab disk m1 ok",
		"lab site east west heal", "lab until 'all([m.healthy for m in members])' && echo repaired")
	events := playLines(t, *privateTask.Seal("sealed"), false, lines...)
	output := expectNoFaultNamed(t, events)
	if n := strings.Count(output, "because no real tool shows it"); n != len(oracles) {
		t.Errorf("%d of %d revealing conditions were refused:\n%s", n, len(oracles), output)
	}
	rows := regexp.MustCompile(`(?m)^m2 +unreachable +-.*\nm3 +unreachable +-.*\nm4 +down +-`)
	if !rows.MatchString(output) || !strings.HasSuffix(output, "repaired\n") {
		t.Errorf("the members' states or the repair are missing from:\n%s", output)
	}
	// Completion offers every member for every fault, whatever its state.
	completions := 0
	for _, e := range events {
		if offered := strings.Join(e.Offers, " "); strings.Contains(offered, "m1") {
			if completions++; !strings.Contains(offered, "m1 m2 m3 m4 m5 m6 m7") {
				t.Errorf("a completion singles out members: %s", offered)
			}
		}
	}
	if completions == 0 {
		t.Error("nothing was completed")
	}
}

func TestPracticeNamesTheFaults(t *testing.T) {
	spec := privateTask
	spec.Exam = true
	output := terminalOutput(playLines(t, spec, false, "lab status"))
	if !strings.Contains(output, "disk of m1: an fsync takes 300ms") {
		t.Errorf("outside an exam, lab status prints:\n%s", output)
	}
}

func terminalOutput(events []event.Event) (output string) {
	for _, e := range events {
		if e.Type == event.Output || e.Type == event.Error {
			output += e.Text
		}
	}
	return output
}

// expectNoFaultNamed checks the terminal and the Logs panel, and returns the terminal's output.
func expectNoFaultNamed(t *testing.T, events []event.Event) string {
	t.Helper()
	output := terminalOutput(events)
	if !strings.Contains(output, "REVISION") {
		t.Fatalf("lab status did not run:\n%s", output)
	}
	shown := strings.Split(output, "\n")
	for _, e := range events {
		switch e.Type {
		case event.Log:
			shown = append(shown, e.Text)
		case event.Error, event.Why:
			t.Errorf("unexpected event: %+v", e)
		}
	}
	for _, line := range shown {
		if namesAFault.MatchString(line) {
			t.Errorf("this line names a fault: %s", line)
		}
	}
	return output
}
