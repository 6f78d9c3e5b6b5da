package grader

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"unicode"

	"quorumlab/internal/readable"
	"quorumlab/lab/event"
)

// settlingMicros is how long a correct repair can take to show. A resolve that was only that early needs no comment.
const settlingMicros = 5_000_000

// debriefOutcome is the grader's assessment at the end of an incident.
type debriefOutcome struct {
	Problem         string // why the repair failed; empty if it passed
	Diagnosis       string // a sentence
	Correct         bool
	RecoveredMicros int64
	NamedMicros     int64 // 0 if no cause was named
	EndMicros       int64
}

// Findings returns the debrief as finding events, in the order of the instants that they describe, with the
// distractions last.
func (l *debriefLog) Findings(o debriefOutcome) []event.FindingEvent {
	all := slices.DeleteFunc(slices.Clone(l.findings), func(f event.FindingEvent) bool {
		return f.Kind == "refused" && o.Problem == "" && o.RecoveredMicros < f.At+settlingMicros
	})
	all = append(all, l.safety.findings(l.outages)...)
	if l.evidence.rank > 0 {
		all = append(all, l.evidence.finding)
	}
	add := func(kind string, micros int64, n int, ok bool, format string, args ...any) {
		f := debriefFinding(kind, cmp.Or(micros, o.EndMicros), fmt.Sprintf(format, args...))
		f.Amount, f.OK = n, ok
		all = append(all, f)
	}
	for _, out := range l.outages {
		if length := out.toMicros - out.fromMicros; out.command != "" {
			add("outage", out.causedMicros, int(length/1000), false, "%s failed within %s. %s",
				readable.Count(out.failed, "request"), duration(length), out.reason)
		}
	}
	if o.Problem == "" {
		took := o.RecoveredMicros - l.pagedMicros
		text := fmt.Sprintf("The cluster was healthy and the cause was gone %s after the page.", duration(took))
		if resumed := l.resumedMicros - l.pagedMicros; resumed > 0 && resumed+1_000_000 < took {
			text += fmt.Sprintf(" Requests were succeeding again after %s.", duration(resumed))
		}
		add("recovery", o.RecoveredMicros, int(took/1000), true, "%s", text)
	} else {
		took := o.EndMicros - l.pagedMicros
		add("unrepaired", 0, int(took/1000), false, "The incident ended unresolved, %s after the page: %s",
			duration(took), sentence(o.Problem))
	}
	add("diagnosis", o.NamedMicros, 0, o.Correct, "%s", o.Diagnosis)
	failed := fmt.Sprintf("%d of %s failed", l.failed, readable.Count(l.requests, "request"))
	if l.failed > 0 {
		failed += ", and the workload could not write for a total of " + duration(l.downMicros)
	}
	add("failed", l.failedMicros, l.failed, l.failed == 0, "%s.", failed)
	if lost := int(l.request.Keys); lost > 0 {
		add("lost", l.lostMicros, lost, false, "The cluster lost %s.", readable.Count(lost, "acknowledged write"))
	} else if l.request.OK {
		add("lost", 0, 0, true, "No acknowledged write was lost.")
	} else {
		add("lost", 0, 0, false, "No acknowledged write was missing when the workload could last read its data.")
	}
	position := func(f event.FindingEvent) int64 {
		if f.Kind == "distraction" {
			return math.MaxInt64
		}
		return f.At
	}
	slices.SortStableFunc(all, func(a, b event.FindingEvent) int { return cmp.Compare(position(a), position(b)) })
	return all
}

func debriefFinding(kind string, micros int64, text string) event.FindingEvent {
	return event.FindingEvent{Kind: kind, At: micros, Text: text}
}

func sentence(text string) string { return strings.TrimRight(text, ". \n") + "." }

func duration(micros int64) string {
	switch seconds := micros / 1_000_000; {
	case seconds < 1:
		return "less than 1 s"
	case seconds < 60:
		return fmt.Sprintf("%d s", seconds)
	default:
		return fmt.Sprintf("%d min %d s", seconds/60, seconds%60)
	}
}

// quote puts text that may come from the learner on one short line, without control characters.
func quote(text string) string {
	words := strings.FieldsFunc(text, func(r rune) bool { return unicode.IsSpace(r) || unicode.IsControl(r) })
	runes := []rune(strings.Join(words, " "))
	if len(runes) > maxQuoteRunes {
		runes = append(runes[:maxQuoteRunes], '…')
	}
	return `"` + string(runes) + `"`
}
