package main

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"quorumlab/grader"
	"quorumlab/lab/event"
)

const (
	// calmPeriod gives the dashboard and the workload a healthy baseline.
	calmPeriod     = 3 * time.Second
	symptomTimeout = 150 * time.Second // etcd takes about 80 seconds to give up a stalled peer connection
	pollInterval   = 100 * time.Millisecond

	// Users complain when enough of the recent requests failed or were slow.
	recentRequests, failedToPage, slowToPage = 5, 2, 3
	slowMicros                               = 300_000
)

// incident sets up an attempt whose cause is hidden, and restricts the `lab` command until it ends.
type incident struct {
	*attempt
	*grader.Incident
	revealed atomic.Bool

	mu           sync.Mutex
	alert        string        // describes the symptom's alert once it has fired
	requests     []event.Event // the most recent ones
	repair       event.Event   // the latest state of the repair step
	ended        bool
	poweredOff   []string // since the page
	verified     string   // the machine whose reboot is under way, until the learner changes it
	rebootFailed bool     // since the latest `lab resolve`
}

func (in *incident) observe(e *event.Event) {
	in.mu.Lock()
	defer in.mu.Unlock()
	switch {
	case e.Type == event.Alert && e.What == in.Symptom && e.State == "firing":
		in.alert = e.What + ": " + e.Text
	case e.Type == event.Workload:
		in.requests = append(in.requests[max(0, len(in.requests)-recentRequests+1):], *e)
	case e.Type == event.StepState && e.Step == grader.RepairStep:
		in.repair = *e
	case e.Type == event.Ready:
		in.poweredOff = nil
	case e.Type == event.Machine && e.State == "off":
		in.poweredOff = append(in.poweredOff, e.Member)
	case e.Type == event.Incident && e.What == "reboot":
		in.verified = e.Key
	case e.Type == event.Incident && e.What != "touched":
		in.rebootFailed = e.What == "reboot-failed"
	case e.Type == event.Change && e.Session > 0 && e.Member == in.verified && in.verified != "" && !in.ended:
		// A loop or a background job is repairing the machine again during the test of its reboot.
		go in.emit("touched", in.verified, "") // an observer must not emit events
		in.verified = ""
	case e.Type == event.Verdict:
		in.ended = true
	}
}

func (in *incident) emit(what, key, text string) {
	in.world.Emit(event.IncidentEvent{Stage: what, Subject: key, Detail: text}.Flat())
}

// stage prepares the cluster, breaks it, and returns once the learner has been paged.
func (in *incident) stage() {
	in.runScript("start", in.spec.Start)
	in.distract()
	in.recordBaseline()
	in.world.StartMonitoring()
	if err := in.world.StartWorkload(); err != nil {
		in.setupFailed("its workload did not start: %v", err)
	}
	time.Sleep(calmPeriod)
	output := ""
	for _, cause := range in.Causes {
		in.emit("fault", cause.ID, cause.Summary)
		output += in.runScript("fault", in.Prelude+cause.Fault)
	}
	in.emit("paged", in.Symptom, in.awaitSymptom(output))
}

// distract runs the distractions that the seed picks. Go's random source is seeded by the WebAssembly host.
func (in *incident) distract() {
	for _, i := range rand.Perm(len(in.Distractions))[:min(in.DistractionCount, len(in.Distractions))] {
		d, host := in.Distractions[i], in.Hosts[rand.IntN(len(in.Hosts))]
		in.emit("distraction", "", strings.ReplaceAll(d.Summary, "$host", host))
		in.runScript("distraction", in.Prelude+"host="+host+"\n"+d.Script)
	}
}

// awaitSymptom returns a description of the symptom once it has appeared.
func (in *incident) awaitSymptom(faultOutput string) string {
	found := "it was not detected"
	for deadline := time.Now().Add(symptomTimeout); time.Now().Before(deadline); time.Sleep(5 * pollInterval) {
		text := in.describeSymptom()
		confirmed := text != ""
		if confirmed && in.Confirm != "" {
			confirmed, found, _ = in.inspector.RunCheck(in.Confirm)
		}
		if confirmed {
			return text
		}
	}
	in.setupFailed("its symptom %s did not appear within %v: %s. The fault script printed: %.600q",
		in.Symptom, symptomTimeout, found, faultOutput)
	return ""
}

// describeSymptom returns "" until the symptom has been observed.
func (in *incident) describeSymptom() string {
	in.mu.Lock()
	defer in.mu.Unlock()
	var failed, slow int
	for _, r := range in.requests {
		if !r.OK {
			failed++
		}
		if r.LatencyMicros > slowMicros {
			slow++
		}
	}
	switch {
	case slices.Contains(event.AlertNames, in.Symptom):
		return in.alert
	case in.Symptom != grader.APIErrors && in.Symptom != grader.APISlow:
		return "A user reported a problem."
	case in.Symptom == grader.APIErrors && failed >= failedToPage:
		return fmt.Sprintf("%d of the last %d requests failed.", failed, len(in.requests))
	case in.Symptom == grader.APISlow && slow >= slowToPage:
		return fmt.Sprintf("%d of the last %d requests took more than %d ms.", slow, len(in.requests), slowMicros/1000)
	}
	return ""
}
