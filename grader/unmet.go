package grader

import "strings"

// Unmet describes what a check has found unmet, so that an explanation can leave out what has no bearing on it.
type Unmet struct {
	Seen         string   // the findings, one per line
	OnlyData     bool     // they are about keys, files or requests, and not about the state of a member
	AboutMembers bool     // a condition about members is false, as opposed to a check script
	Names        []string // the keys and paths that the conditions name
	MetMicros    int64    // when the learner last passed a step; 0 if never
}

// unmet describes the answer to a check, which has one line for each open step and each broken rule.
func (g *Grader) unmet(lines []string) Unmet {
	unmet := Unmet{Seen: strings.Join(lines, "\n")}
	aboutData := 0
	for _, s := range g.steps {
		switch {
		case s.state == Passed:
			unmet.MetMicros = max(unmet.MetMicros, s.atMicros)
		case s.state == Active && !s.withheld:
			unmet.Names = append(unmet.Names, s.until.Texts()...)
			g.model.Since(s.since())
			if holds, _ := s.until.Holds(g.model); !holds && s.while == nil && s.until.IsAboutData(g.model) {
				aboutData++
			} else if !holds {
				unmet.AboutMembers = true
			}
			g.model.Since(0)
		}
	}
	unmet.OnlyData = aboutData == len(lines)
	return unmet
}
