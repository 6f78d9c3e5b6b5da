package realetcd

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// How often a script runs. A scenario gets more than FirstRuns only if its results vary, and any script gets
// MostLabRuns only if a smaller sample narrowly disagrees.
const (
	FirstRuns   = 5
	EtcdRuns    = 12
	LabRuns     = 20
	MostLabRuns = 100
	LessonRuns  = 8
	// NewerLessonRuns replaces LessonRuns on a version after the default, where only the differences are of interest.
	NewerLessonRuns = 3
)

// Tally counts the runs that had each outcome.
type Tally map[string]int

// Runs returns the sum of the counts.
func (t Tally) Runs() (runs int) {
	for _, count := range t {
		runs += count
	}
	return runs
}

// format lists the outcomes of one side, the most frequent first.
func (t Tally) format(side string) string {
	var text strings.Builder
	byCount := func(a, b string) int { return cmp.Or(t[b]-t[a], cmp.Compare(a, b)) }
	for _, outcome := range slices.SortedFunc(maps.Keys(t), byCount) {
		label := fmt.Sprintf("  %-4s %2d/%-2d  ", side, t[outcome], t.Runs())
		fmt.Fprintf(&text, "%s%s\n", label, strings.ReplaceAll(outcome, "\n", "\n"+strings.Repeat(" ", len(label))))
	}
	return text.String()
}

// Comparison has the outcomes of a scenario, or of one command, on both sides.
type Comparison struct {
	Subject    string
	Etcd, Lab  Tally
	Difference string // empty if they agree
	// Clear means that they differ by more than a small sample could explain.
	Clear bool
}

func (c Comparison) String() string {
	return fmt.Sprintf("%s: %s\n%s%s", c.Subject, cmp.Or(c.Difference, "agrees"), c.Etcd.format("etcd"), c.Lab.format("lab"))
}

// Unseen returns the number of the lab's runs with an outcome that etcd never had.
func (c Comparison) Unseen() (runs int) {
	for outcome, count := range c.Lab {
		if c.Etcd[outcome] == 0 {
			runs += count
		}
	}
	return runs
}

// NoResult is the result of a run that printed no RESULT line.
const NoResult = "(no RESULT line)"

var resultLine = regexp.MustCompile(`(?m)^RESULT (.*)$`)

// Results counts the RESULT lines of a scenario's runs. Several lines of one run are joined.
func Results(runs ...Transcript) Tally {
	results := Tally{}
	for _, run := range runs {
		var lines []string
		for _, match := range resultLine.FindAllStringSubmatch(run.Output(), -1) {
			lines = append(lines, match[1])
		}
		results[cmp.Or(strings.Join(lines, " "), NoResult)]++
	}
	return results
}

// compareResults is the rule for scenarios. The distributions of each NAME=VALUE field must overlap by more than half,
// and some whole line must occur on both sides. Whole lines with several random fields are too many to compare as
// distributions.
func compareResults(name string, etcd, lab Tally) Comparison {
	c := Comparison{Subject: name, Etcd: etcd, Lab: lab}
	etcdFields, labFields := Fields(etcd), Fields(lab)
	countAbsent(etcdFields, labFields, etcd.Runs())
	countAbsent(labFields, etcdFields, lab.Runs())
	var different []string
	for _, field := range slices.Sorted(maps.Keys(etcdFields)) {
		overlap := 0 // in units of 1 / (etcd's runs × the lab's runs)
		for value, count := range etcdFields[field] {
			overlap += min(count*lab.Runs(), labFields[field][value]*etcd.Runs())
		}
		if 2*overlap <= etcd.Runs()*lab.Runs() {
			different = append(different, cmp.Or(field, "the result"))
		}
		if 5*overlap <= etcd.Runs()*lab.Runs() {
			c.Clear = true
		}
	}
	if len(different) > 0 {
		c.Difference = "differs in " + strings.Join(different, ", ")
	} else if c.Unseen() == lab.Runs() {
		c.Difference = "has no result in common"
	}
	return c
}

// countAbsent gives each run an empty value for the fields that it lacks, so both sides have the same fields.
func countAbsent(fields, others map[string]Tally, runs int) {
	for name := range others {
		if fields[name] == nil {
			fields[name] = Tally{}
		}
	}
	for _, values := range fields {
		if absent := runs - values.Runs(); absent > 0 {
			values[""] = absent
		}
	}
}

// Fields splits results by field name. A word without "=" continues the value before it.
func Fields(results Tally) map[string]Tally {
	all := map[string]Tally{}
	for result, count := range results {
		values, name := map[string]string{}, ""
		for word := range strings.FieldsSeq(result) {
			if before, _, found := strings.Cut(word, "="); found {
				name = before
			}
			values[name] += " " + word
		}
		for name, value := range values {
			if all[name] == nil {
				all[name] = Tally{}
			}
			all[name][value] += count
		}
	}
	return all
}
