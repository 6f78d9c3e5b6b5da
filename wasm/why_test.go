//go:build !wasip1

package main

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	"quorumlab/grader"
	"quorumlab/internal/course/exercises"
	"quorumlab/internal/readable"
	"quorumlab/internal/test/simtest"
	"quorumlab/lab/cluster"
	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

// whyRun plays an exercise in TestPlayer, and returns the events that concern explanations and the terminal.
func whyRun(t *testing.T, spec grader.Spec, lines ...string) []event.Event {
	return playLines(t, spec, false, lines...)
}

// playLines is whyRun with a choice of the mock exam. It also returns logs and completions.
func playLines(t *testing.T, spec grader.Spec, inExam bool, lines ...string) (events []event.Event) {
	compiled, err := readable.MarshalJSON(spec) // the player undoes HTML escapes before the hash is checked
	if err != nil {
		t.Fatal(err)
	}
	input, _ := json.Marshal(exerciseInput{
		Type: "exercise", ID: spec.ID, SHA256: fmt.Sprintf("%x", sha256.Sum256(compiled)), Spec: compiled, Exam: inExam,
	})
	const patience = int(10 * time.Minute / cluster.Tick)
	request, _ := json.Marshal(job{
		World: spec.World, Seed: 1, Exercise: input, Lines: lines, BootTicks: patience, LineTicks: patience,
		Keep: []string{"why", "hint", "output", "error", "log", "completion"},
	})
	player := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^TestPlayer$", os.DevNull)
	player.Stdin = bytes.NewReader(append(request, '\n'))
	output, err := player.CombinedOutput()
	_, reply, _ := bytes.Cut(output, []byte("\n"))
	reply, _, _ = bytes.Cut(reply, []byte("\n"))
	var played answer
	if json.Unmarshal(reply, &played) != nil || played.End != nil {
		t.Fatalf("the player failed: %v: %.3000s", err, output)
	}
	for _, line := range played.Kept {
		e, _ := event.Decode([]byte(line))
		events = append(events, e)
	}
	return events
}

func TestWhyInExercises(t *testing.T) {
	base := grader.Spec{
		ID: "why", Title: "Why", World: recording.World{Members: 3}, Version: grader.Version,
		Steps: []grader.Step{{ID: "never", Title: "Never", Until: "False"}},
	}
	for _, test := range []struct {
		name            string
		change          func(*grader.Spec)
		explained, hint bool
		prints          string
	}{
		{"healthy", func(*grader.Spec) {}, true, false, "m1 and m2 have been down"},
		{"fault script", func(s *grader.Spec) { s.Fault = "true" }, true, true, "counts as a hint"},
		{"broken at the start", func(s *grader.Spec) { s.Start = "lab pause m3" }, true, true, "counts as a hint"},
		{"exam", func(s *grader.Spec) { s.Exam = true }, false, false, "not available in an exam"},
	} {
		spec := base
		test.change(&spec)
		var output string
		var explained, hint bool
		for _, e := range whyRun(t, spec, "lab kill m2 m1; etcdctl put a b", "lab why", "lab why") {
			switch e.Type {
			case event.Output, event.Error:
				output += e.Text
			case event.Hint:
				hint = e.Step == "why"
			case event.Why:
				if explained = true; e.Granted != test.hint || strings.Contains(e.Text+e.Value, "lab pause") {
					t.Errorf("%s: %+v", test.name, e)
				}
			}
		}
		repeated := strings.Count(output, "counts as a hint") > 1
		if explained != test.explained || hint != test.hint || !strings.Contains(output, test.prints) || repeated {
			t.Errorf("%s: explained: %v, hint: %v, output:\n%s", test.name, explained, hint, output)
		}
	}
}

func TestWhyIsNoHintAfterPassing(t *testing.T) {
	spec := grader.Spec{
		ID: "why", Title: "Why", World: recording.World{Members: 3}, Start: "lab kill m3",
		Steps: []grader.Step{{ID: "up", Title: "Up", Until: "m3.up"}},
	}
	hints := 0
	for _, e := range whyRun(t, spec, "lab why", "lab start m3", "lab wait 95s; lab why") { // the verdict waits 90 s for a command
		if e.Type == event.Hint {
			hints++
		}
	}
	if hints != 1 {
		t.Errorf("got %d hints, want only the one before the repair", hints)
	}
}

// incidentCauses has, for each incident, the kind of cause that its explanation must name, and words of that sentence.
var incidentCauses = map[string][2]string{
	"apiserver-certificate-expired": {"certificate-expired", "etcd client certificate"},
	"apiserver-wrong-endpoints":     {"endpoint", "API server"},
	"brief-network-outage":          {"interface", "down"},
	"client-port-blocked":           {"firewall", "2379"},
	"data-dir-owner":                {"permissions"},
	"data-directory-lost":           {"data-lost"},
	"database-corrupt":              {"corrupt alarm", "database of"},
	"disk-full":                     {"disk-full"},
	"fragmented-database":           {"fragmented"},
	"invalid-timeouts":              {"config"},
	"majority-data-lost":            {"data-lost"},
	"member-removed":                {"removed"},
	"member-restored-alone":         {"cluster-id"},
	"members-restored-separately":   {"cluster-id", "3 separate clusters"},
	"network-latency":               {"latency", "region-test"},
	"noisy-neighbor":                {"disk-busy", "burn-in"},
	"packet-loss":                   {"loss", "drill-profile"},
	"peer-certificate-copied":       {"certificate-name"},
	"peer-certificate-expired":      {"certificate-expired", "peer certificate"},
	"peer-port-blocked":             {"firewall", "2380"},
	"phantom-member":                {"never-started"},
	"planned-maintenance":           {"stopped manifest", "os-patch"},
	"quota-too-low":                 {"quota"},
	"removed-flag":                  {"config", "flag"},
	"runaway-writer":                {"database-full", "/inventory/"},
	"unprepared-downgrade":          {"version"},
	"wal-corrupt":                   {"wal-corrupt"},
	"wrong-clock":                   {"clock"},
}

// clusterWideIncidents affect more machines than resolving them reboots.
var clusterWideIncidents = []string{
	"apiserver-certificate-expired", "apiserver-wrong-endpoints", "fragmented-database", "runaway-writer",
}

// TestWhyFindsEveryIncidentCause_slow plays one variant of each cause. `make prove` rotates through the others.
func TestWhyFindsEveryIncidentCause_slow(t *testing.T) {
	_, byCause, err := exercises.OnCall(nil)
	if err != nil {
		t.Fatal(err)
	}
	for i, cause := range byCause {
		variant := simtest.Pick(cause.Variants, i)
		t.Run(cause.ID, func(t *testing.T) {
			t.Parallel()
			want, text, found := incidentCauses[cause.ID], "", false
			symptom := variant.Spec.Incident.Symptom
			workloadFound := symptom != grader.APIErrors && symptom != grader.APISlow
			var lines []string
			if !workloadFound { // the request before the page can fall between two processes of an API server
				lines = []string{"lab wait 8s"}
			}
			for _, e := range whyRun(t, variant.Spec, lines...) {
				expected := slices.Contains(strings.Fields(want[0]), e.Why)
				workloadFound = workloadFound || e.Verb == "workload" && expected
				if e.Type != event.Why || e.Verb != "outage" {
					continue
				}
				text += e.Text + "\n"
				found = found || expected && strings.Contains(e.Text, want[1])
				affected := variant.Spec.Incident.Reboot
				innocent := e.Member != "" && affected != nil && !slices.Contains(affected, e.Member) &&
					!slices.Contains(clusterWideIncidents, cause.ID)
				// If the kubelets replace all API servers at the same time, that is a short outage of its own.
				replaced := cause.ID == "apiserver-wrong-endpoints" && e.Why == "stopped"
				if e.State == "cause" && (!expected && !replaced || innocent) || e.Value != "" {
					t.Errorf("it names something else, or quotes a script: %+v", e)
				}
			}
			if t.Log("\n" + text); !found || !workloadFound {
				t.Errorf("want %q; named at the page: %v, for the workload: %v", want, found, workloadFound)
			}
		})
	}
}
