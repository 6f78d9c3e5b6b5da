package grader

import (
	"encoding/json"
	"fmt"
	"regexp"
	"strings"
	"sync"

	"quorumlab/lab/event"
)

// The kinds of evidence, from the least to the most useful.
const (
	symptomEvidence = iota + 1 // an alert, a failed request or the page
	generalWarning             // a log line that almost any fault causes
	causeInDiagram
	causeChart
	newWarning // another log line that did not appear before the fault
	causeLogLine
)

var general = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`^(request stats|lost TCP|peer became inactive)|connection (refused|reset)|` +
		`took too long(, retrying|: context .*)?$`)
})

// evidence keeps the most useful sign of the fault, and the earliest of equally useful ones.
type evidence struct {
	rank    int
	finding event.FindingEvent
	noise   map[string]bool // log messages that appeared before the fault
}

// offer proposes a sign.
func (v *evidence) offer(rank int, sign event.FindingEvent) {
	if rank > v.rank {
		sign.Kind = "evidence"
		v.rank, v.finding = rank, sign
	}
}

// undisturbed reports whether a sign can only come from the fault, and not from the learner or the lab's own reboot.
func (l *debriefLog) undisturbed() bool { return !l.safety.acted && !l.verified }

func (l *debriefLog) observeEvidence(e *event.Event) {
	if e.Type == event.Log {
		l.observeLog(e)
	}
	if l.faultMicros == 0 || !l.undisturbed() {
		return
	}
	switch cause := e.Type == event.Why && e.State == "cause" && e.Value == ""; {
	case cause && e.What == "log":
		l.evidence.offer(causeLogLine, event.FindingEvent{
			At: e.At, Panel: "log", Member: e.Member, Locator: e.Key, Text: fmt.Sprintf("etcd on %s logged %s.", e.Member, quote(e.Key)),
		})
	case cause && e.What == "chart":
		l.evidence.offer(causeChart, event.FindingEvent{
			At: e.T, Panel: "chart", Member: e.Member, Locator: e.Key,
			Text: fmt.Sprintf("The dashboard showed it in `%s` of %s.", e.Key, e.Member),
		})
	case cause:
		l.evidence.offer(causeInDiagram, event.FindingEvent{At: e.At, Panel: "diagram", Member: e.Member, Text: e.Text})
	case e.Type == event.Alert && e.State != "resolved":
		l.evidence.offer(symptomEvidence, event.FindingEvent{At: e.T, Text: fmt.Sprintf("The alert %s became %s.", e.What, e.State)})
	case e.Type == event.Workload && !e.OK:
		l.evidence.offer(symptomEvidence, event.FindingEvent{At: e.T, Text: "A request failed with " + quote(e.Error) + "."})
	}
}

func (l *debriefLog) observeLog(e *event.Event) {
	var line struct{ Msg, Error string }
	if l.evidence.rank >= newWarning || !l.undisturbed() || e.State == "info" || e.State == "debug" ||
		json.Unmarshal([]byte(e.Text), &line) != nil {
		return
	}
	if strings.HasPrefix(line.Msg, "rejected connection") && line.Error == "EOF" {
		return // any client that exits during a handshake causes this
	}
	text := line.Msg
	if line.Error != "" {
		text += ": " + line.Error
	}
	rank := newWarning
	if general().MatchString(text) {
		rank = generalWarning
	}
	if l.faultMicros == 0 {
		l.evidence.noise[text] = true
	} else if !l.evidence.noise[text] {
		l.evidence.offer(rank, event.FindingEvent{
			At: e.T, Panel: "log", Member: e.Member, Locator: line.Msg, Text: fmt.Sprintf("etcd on %s logged %s.", e.Member, quote(text)),
		})
	}
}
