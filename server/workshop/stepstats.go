package workshop

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"quorumlab/grader"
)

// A step is suspect if at least this many learners, and this share of those who reached it, did not meet it.
const (
	suspectPeople  = 3
	suspectPercent = 75
	maxSeenValues  = 3
)

// TaskStats is how the learners' verified runs of one task ended, step by step.
type TaskStats struct {
	*CorrectableTask
	Graded, Passed int // people
	Steps          []*StepStats
}

// StepStats counts the people who reached a step, and those of them who did not meet it.
type StepStats struct {
	ID, Title       string
	Reached, Failed int
	Corrected       bool // it has full credit or is left out, by itself or with its task
	seen            map[string]int
}

// SeenValue is what a check reported, with the number of people for whom it did.
type SeenValue struct {
	Text   string
	People int
}

// NewTaskStats has the current steps of a task, and no runs.
func NewTaskStats(t *CorrectableTask, corrections Corrections) (*TaskStats, error) {
	spec, err := t.Spec()
	if err != nil {
		return nil, err
	}
	stats := &TaskStats{CorrectableTask: t}
	for _, step := range spec.Steps {
		corrected := slices.ContainsFunc(corrections, func(c *Correction) bool {
			aboutPoints := c.Kind == GiveCredit || c.Kind == LeaveOut
			return c.InEffect() && aboutPoints && c.TaskKey() == t.Key() && (c.Step == "" || c.Step == step.ID)
		})
		stats.Steps = append(stats.Steps, &StepStats{ID: step.ID, Title: step.Title, Corrected: corrected, seen: map[string]int{}})
	}
	return stats, nil
}

// Add counts one person's run.
func (t *TaskStats) Add(passed bool, steps []grader.StepReport) {
	t.Graded++
	t.Passed += Bit(passed)
	for _, step := range t.Steps {
		i := slices.IndexFunc(steps, func(r grader.StepReport) bool { return r.ID == step.ID })
		if i < 0 || !steps[i].Begun() {
			continue
		}
		step.Reached++
		if steps[i].State != grader.Passed {
			step.Failed++
			step.seen[steps[i].Seen]++
		}
	}
}

// AddFullPoints counts one person's run that has met every step.
func (t *TaskStats) AddFullPoints() {
	t.Graded++
	t.Passed++
	for _, step := range t.Steps {
		step.Reached++
	}
}

// Suspect reports whether nearly everyone fails the step, and staff have not corrected its points.
func (s *StepStats) Suspect() bool {
	return !s.Corrected && s.Failed >= suspectPeople && 100*s.Failed >= suspectPercent*s.Reached
}

// Broken reports whether the check ran a command that checks do not have.
func (s *StepStats) Broken() bool {
	for text := range s.seen {
		if strings.Contains(text, ": command not found") || strings.Contains(text, " is not available in checks") {
			return true
		}
	}
	return false
}

// Seen returns what the check most often reported when it failed.
func (s *StepStats) Seen() (values []SeenValue) {
	for _, text := range slices.Sorted(maps.Keys(s.seen)) {
		if text != "" {
			values = append(values, SeenValue{text, s.seen[text]})
		}
	}
	slices.SortStableFunc(values, func(a, b SeenValue) int { return cmp.Compare(b.People, a.People) })
	return values[:min(len(values), maxSeenValues)]
}
