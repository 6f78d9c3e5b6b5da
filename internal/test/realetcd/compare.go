package realetcd

import (
	"fmt"
	"slices"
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
			c.Clear = c.Unseen() == len(lab)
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
	return r.sample(s, run, false)
}

// JudgeQuickly is [Record.Judge], except that it stops if the first run has etcd's usual outcome. Otherwise that run
// remains part of the sample.
func (r *Record) JudgeQuickly(s *Script, run func(seed uint64) (Transcript, error)) ([]Comparison, error) {
	return r.sample(s, run, true)
}

// sample adds runs and never replaces any, so more of them only bring the result closer to the true distribution.
func (r *Record) sample(s *Script, run func(seed uint64) (Transcript, error), quickly bool) ([]Comparison, error) {
	sizes := []int{1, FirstRuns, LabRuns, MostLabRuns}
	if !quickly {
		sizes = sizes[1:]
	}
	var runs []Transcript
	var comparisons []Comparison
	for _, size := range sizes {
		for len(runs) < size {
			transcript, err := run(uint64(len(runs) + 1))
			if err != nil {
				return nil, fmt.Errorf("%s in the lab, in run %d: %w", s.Name, len(runs)+1, err)
			}
			runs = append(runs, transcript)
		}
		comparisons = r.Compare(s, runs...)
		if r.isSettled(s, runs, comparisons) {
			break
		}
	}
	return comparisons, nil
}

// isSettled reports whether the runs so far are enough to decide.
func (r *Record) isSettled(s *Script, runs []Transcript, comparisons []Comparison) bool {
	agrees := len(Differences(comparisons)) == 0
	varies := s.Scenario && (len(r.Results) > 1 || len(Results(runs...)) > 1)
	switch {
	case len(runs) < FirstRuns:
		return agrees
	case len(runs) < LabRuns && varies:
		return false
	}
	return agrees || slices.ContainsFunc(comparisons, func(c Comparison) bool { return c.Clear })
}
