package grader

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"quorumlab/lab/event"
)

// The code in debrief*.go derives the account of an incident from its events.

const (
	// steadyRequests must succeed in a row before a failure counts as a new outage.
	steadyRequests = 3
	maxQuoteRunes  = 160
)

// debriefLog collects what a debrief needs.
type debriefLog struct {
	findings    []event.FindingEvent // those that are known before the end
	faultMicros int64
	pagedMicros int64
	expected    bool // requests may fail, and do not count
	verified    bool // expected has been set
	evidence    evidence
	safety      safety

	request          event.Event // the latest
	requests, failed int         // since the fault
	failedMicros     int64       // of the first failure
	downMicros       int64       // the time that failed requests account for
	resumedMicros    int64       // of the first success after the latest failure
	lostMicros       int64       // since when writes have been missing
	streak           int         // successful requests in a row

	learnerCauses []event.Event // of the latest explanation of an outage
	outages       []outage
}

// outage is a series of failed requests that began while requests were succeeding.
type outage struct {
	fromMicros, toMicros int64
	noticedMicros        int64 // when the first request failed
	failed               int
	avoidable            bool // the cluster was not being rebuilt
	over                 bool

	// The learner's command that caused it, if any, and the explanation's sentence about that cause.
	command, reason string
	causedMicros    int64
}

// newDebriefLog returns an empty log for an incident on some etcd machines, of which it is known to affect some.
func newDebriefLog(hosts, affected []string) *debriefLog {
	return &debriefLog{
		evidence: evidence{noise: map[string]bool{}},
		safety:   safety{hosts: hosts, voters: hosts, affected: slices.Clone(affected), typed: map[int]event.Event{}},
	}
}

// LastRequest returns the latest workload event.
func (l *debriefLog) LastRequest() *event.Event { return &l.request }

// ExpectFailures leaves requests out of the debrief while the grader itself disrupts the cluster.
func (l *debriefLog) ExpectFailures(expected bool) {
	l.expected, l.verified = expected, l.verified || expected
}

// Update takes the state of the cluster whenever it may have changed.
func (l *debriefLog) Update(now int64, cluster debriefCluster) {
	l.safety.update(now, cluster, l.serving() && !l.expected)
}

func (l *debriefLog) serving() bool { return l.streak >= steadyRequests || l.failed == 0 }

// Refuse records why an attempt to resolve the incident did not end it.
func (l *debriefLog) Refuse(now int64, problem string) {
	text := "The incident was not resolved yet: " + sentence(problem)
	if !slices.ContainsFunc(l.findings[max(0, len(l.findings)-1):], func(f event.FindingEvent) bool { return f.Text == text }) {
		l.add("refused", now, text)
	}
}

// Observe takes every event in order, including log events.
func (l *debriefLog) Observe(e *event.Event) {
	l.safety.observe(e)
	l.observeEvidence(e)
	switch e.Type {
	case event.Incident:
		l.observeIncident(e)
	case event.Workload:
		l.observeRequest(e)
	case event.Why:
		l.observeExplanation(e)
	case event.Error:
		if l.pagedMicros == 0 && strings.HasPrefix(e.Text, "exercise ") {
			l.add("setup", e.T, e.Text)
		}
	}
}

func (l *debriefLog) add(kind string, micros int64, text string) {
	l.findings = append(l.findings, debriefFinding(kind, micros, text))
}

func (l *debriefLog) observeIncident(e *event.Event) {
	switch e.What {
	case "distraction":
		l.add("distraction", e.T, sentence(e.Text))
	case "fault":
		l.faultMicros = cmp.Or(l.faultMicros, e.T)
		l.add("cause", e.T, sentence(e.Text))
	case "paged":
		l.evidence.offer(symptomEvidence, event.FindingEvent{At: e.T, Text: "The page was the first sign."})
		l.pagedMicros = e.T
		l.add("paged", e.T, fmt.Sprintf("You were paged %s after the fault. %s", duration(e.T-l.faultMicros), e.Text))
	}
}

func (l *debriefLog) observeExplanation(e *event.Event) {
	if e.Verb != "outage" && e.Verb != "workload" {
		return
	}
	if e.N == 1 {
		l.learnerCauses = nil
	}
	if e.State == "cause" && e.Value != "" {
		l.learnerCauses = append(l.learnerCauses, *e)
		l.attribute()
	}
}

// attribute blames the current outage on the learner's latest cause that preceded its first failure. A cause that
// came later only prolongs an outage that the learner did not start.
func (l *debriefLog) attribute() {
	if len(l.outages) == 0 || l.outages[len(l.outages)-1].over {
		return
	}
	out := &l.outages[len(l.outages)-1]
	for _, cause := range l.learnerCauses {
		if cause.At <= out.noticedMicros && cause.At > out.causedMicros {
			out.command, out.reason, out.causedMicros = cause.Value, cause.Text, cause.At
		}
	}
}

func (l *debriefLog) observeRequest(e *event.Event) {
	if e.Keys > 0 && l.request.Keys == 0 {
		l.lostMicros = e.T
	}
	previous := l.request
	if l.request = *e; l.faultMicros == 0 || l.expected {
		return
	}
	l.requests++
	if e.OK {
		if l.streak == 0 && l.failed > 0 {
			l.resumedMicros = e.T
		}
		if l.streak++; l.streak == steadyRequests && len(l.outages) > 0 {
			l.outages[len(l.outages)-1].over, l.learnerCauses = true, nil
		}
		return
	}
	if l.serving() {
		l.outages = append(l.outages, outage{
			fromMicros: e.T - e.LatencyMicros, noticedMicros: e.T, avoidable: l.safety.hadQuorum,
		})
		l.attribute()
	}
	out := &l.outages[len(l.outages)-1]
	out.toMicros = e.T
	out.failed++
	l.downMicros += e.T - max(previous.T, l.faultMicros)
	l.failed, l.streak, l.failedMicros = l.failed+1, 0, cmp.Or(l.failedMicros, e.T)
}
