package explain

import (
	"slices"
	"strings"

	"quorumlab/lab/machine/changes"
)

// Goal describes what a check has found unmet.
type Goal struct {
	Seen         string   // the grader's findings
	OnlyData     bool     // they are about keys, files or requests, and not about the state of a member
	AboutMembers bool     // a condition about members is false, as opposed to a check script
	Names        []string // the keys and paths that the conditions name
	MetMicros    int64    // when the learner last met a goal; 0 if never
}

// Feedback returns the first few of the present causes that bear on a goal, without those that would give away a hidden
// fault.
func (x *Explainer) Feedback(goal Goal) string {
	const maxSentences = 3
	if !x.enter() {
		return ""
	}
	defer x.mu.Unlock()
	if x.rules.Refused {
		return ""
	}
	s := x.survey()
	all, general, shown := s.state(nil), s.generalCauses(), &chain{}
	var named, others []cause
	for _, one := range all.mentioned {
		own := one.by.Line != ""
		blamed := slices.ContainsFunc(slices.Concat(all.causes, x.failedJob.causes), one.same)
		isFault := one.kind != "" // the others are remarks on unfinished work
		switch {
		case one.ended != 0, !own && (x.rules.Hint || !blamed):
		case !isFault && one.lesson == onRestores && goal.Seen != "" && !goal.AboutMembers &&
			(goal.OnlyData || !strings.Contains(goal.Seen, "restor")):
			// It may be a trial restore, which no member should use.
		case hasWord(goal.Seen, one.evidence.member), slices.ContainsFunc(general, one.same):
			named = append(named, one)
		case isFault && goal.OnlyData:
		case isFault && own && one.at <= goal.MetMicros: // it did not stand in the way of that goal, which may have asked for it
		default:
			others = append(others, one)
		}
	}
	for _, one := range slices.Concat(named, others) {
		if len(shown.sentences) < maxSentences {
			shown.blame(one)
		}
	}
	var text []string
	for _, sentence := range shown.sentences {
		text = append(text, sentence.Text)
	}
	return strings.Join(append(text, x.similarKeys(goal)...), " ")
}

// generalCauses returns the causes that stand in the way of any goal.
func (s *survey) generalCauses() []cause {
	noSpace, corrupt := s.alarms()
	causes := slices.Concat(noSpace, corrupt, s.wrongData())
	if outage := s.outage(); outage != nil {
		causes = append(causes, outage.causes...)
	}
	return causes
}

// similarKeys describes the learner's latest write to a key that resembles one that an unmet goal names.
func (x *Explainer) similarKeys(goal Goal) []string {
	for _, entry := range slices.Backward(x.Fleet.Record.Since(x.startedAt)) {
		if entry.Kind == changes.Key && slices.Contains(goal.Names, entry.Name) {
			return nil // the learner has found the right key since
		}
		if entry.Kind != changes.Key || entry.Old.Exists {
			continue
		}
		for _, name := range goal.Names {
			if resembles(entry.Name, name) && strings.Contains(goal.Seen, name) {
				written := addToDeeds(nil, entry, direct, false)[0]
				return []string{written.sentence().Text, "The goal is about a different key, " + code(name) + "."}
			}
		}
	}
	return nil
}
