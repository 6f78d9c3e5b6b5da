package workshop

import (
	"cmp"
	"fmt"
	"strings"
	"time"
)

// Change is an entry in a workshop's history.
type Change struct {
	Made    time.Time
	What    string
	By      string // the staff member's name, if any
	Learner string // the ID of the person that it is about, if any
}

// Differences describes the changed settings, with their previous values.
func (r Rules) Differences(was Rules) string {
	var all []string
	compare := func(label string, now, before any) {
		if now != before {
			all = append(all, fmt.Sprintf("%s from %v to %v", label, before, now))
		}
	}
	compare("name", r.Title, was.Title)
	compare("opening date", FormatDate(r.Opens), FormatDate(was.Opens))
	compare("due date", FormatDate(r.Due), FormatDate(was.Due))
	compare("closing date", FormatDate(r.Closes), FormatDate(was.Closes))
	compare("hints", onOff(r.Hints), onOff(was.Hints))
	compare("solutions", onOff(r.Solutions), onOff(was.Solutions))
	compare("email domain", cmp.Or(r.EmailDomain, "any"), cmp.Or(was.EmailDomain, "any"))
	for i, s := range r.Switches() {
		compare(s.label, onOff(*s.Value), onOff(*was.Switches()[i].Value))
	}
	for i, n := range r.Numbers() {
		compare(n.label, *n.Value, *was.Numbers()[i].Value)
	}
	if len(all) == 0 {
		return ""
	}
	return "Changed " + strings.Join(all, "; ")
}

func onOff(on bool) string {
	if on {
		return "on"
	}
	return "off"
}
