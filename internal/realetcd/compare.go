package realetcd

import (
	"fmt"
	"strings"
)

// Compare compares the lab's runs of a script with its record: once for a scenario, and otherwise for each command.
// A command differs unless most of the lab's runs have an outcome that etcd had.
func (r *Record) Compare(s *Script, lab ...Transcript) (comparisons []Comparison) {
	if s.Scenario {
		return []Comparison{compareResults(s.Name, r.Results, Results(lab...))}
	}
	etcd, lines := r.transcripts(), s.Lines()
	for first, last := 0, 0; last < len(lines); last++ {
		if etcd[0][last].Incomplete {
			continue
		}
		command := strings.Join(lines[first:last+1], "\n")
		outcomes := func(runs []Transcript) Tally {
			tally := Tally{}
			for _, run := range runs {
				tally[fmt.Sprintf("%sexit %d", normalize(command, run[first:last+1].Output()), run[last].Exit)]++
			}
			return tally
		}
		c := Comparison{Subject: fmt.Sprintf("%s: `%s`", s.Position(first), lines[first])}
		c.Etcd, c.Lab = outcomes(etcd), outcomes(lab)
		if 2*c.Unseen() >= len(lab) {
			c.Difference = "differs"
		}
		if etcd[0][last].Unsupported == "" && !commentLine.MatchString(lines[first]+"\n") {
			comparisons = append(comparisons, c)
		}
		first = last + 1
	}
	return comparisons
}

// Differences describes the comparisons that do not agree.
func Differences(comparisons []Comparison) (differences []string) {
	for _, c := range comparisons {
		if c.Difference != "" {
			differences = append(differences, c.String())
		}
	}
	return differences
}

// Judge runs a script in the lab as often as the rule requires, with the seeds from 1, and compares it with the record.
func (r *Record) Judge(s *Script, run func(seed uint64) (Transcript, error)) ([]Comparison, error) {
	var runs []Transcript
	varies := func() bool { return s.Scenario && (len(r.Results) > 1 || len(Results(runs...)) > 1) }
	for len(runs) < FirstRuns || len(runs) < LabRuns && varies() {
		transcript, err := run(uint64(len(runs) + 1))
		if err != nil {
			return nil, fmt.Errorf("%s in the lab, with seed %d: %w", s.Name, len(runs)+1, err)
		}
		runs = append(runs, transcript)
	}
	return r.Compare(s, runs...), nil
}
