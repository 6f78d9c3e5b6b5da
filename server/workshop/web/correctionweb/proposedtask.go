package correctionweb

import (
	"slices"
	"strings"

	"quorumlab/grader"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/web/handler"
)

// proposedTask returns a draft's task with its new version, if it has one.
func proposedTask(c *handler.Call, one *correction) (*workshop.CorrectableTask, error) {
	if one.Kind != workshop.NewVersion {
		return one.Task, nil
	}
	variants, err := c.Store.Records.VariantsOf(c.Ctx(), one.Correction, one.Items[0])
	if err != nil {
		return nil, err
	}
	e := one.Task.Edition().WithVersion(one.TaskIndex, variants)
	return &workshop.CorrectableTask{Draws: []*workshop.Edition{e}, Index: one.TaskIndex}, nil
}

// proposedText returns the new text of the first variant that a text correction changes, or else of the first one.
func proposedText(one *correction, proposed *workshop.CorrectableTask) string {
	for _, v := range proposed.Variants() {
		if one.Kind != workshop.CorrectText {
			break
		}
		if text := workshop.ReplaceText(v.Task, one.Find, one.Replace); text != v.Task {
			return text
		}
	}
	return proposed.Variants()[0].Task
}

// regradedSteps returns how the runs did with each step of a new version, or nil if none was replayed.
func regradedSteps(c *handler.Call, one *correction, proposed *workshop.CorrectableTask) ([]*workshop.StepStats, error) {
	if one.Kind != workshop.NewVersion || proposed.Edition().Script {
		return nil, nil
	}
	stats, err := workshop.NewTaskStats(proposed, nil)
	if err != nil {
		return nil, err
	}
	if err := c.Store.Corrections.CountSteps(c.Ctx(), one.Correction, stats); err != nil || stats.Graded == 0 {
		return nil, err
	}
	return stats.Steps, nil
}

// phraseTrace says where a draft replaces its phrase, and where the phrase remains.
type phraseTrace struct {
	Changed, Variants int
	Titles            []string
	InSolution        bool
	InText            bool // of a task whose check is edited
}

// tracePhrase returns nil for a draft that replaces no phrase.
func tracePhrase(one *correction, proposed *workshop.CorrectableTask) (*phraseTrace, error) {
	if one.Find == "" {
		return nil, nil
	}
	plain := strings.NewReplacer("`", "").Replace
	remainsIn := func(text string) bool {
		text, replacement := plain(text), plain(one.Replace)
		if strings.Contains(replacement, plain(one.Find)) {
			text = strings.ReplaceAll(text, replacement, "")
		}
		return strings.Contains(text, plain(one.Find))
	}
	trace := &phraseTrace{Variants: len(proposed.Variants())}
	for i, v := range proposed.Variants() {
		if one.Kind == workshop.CorrectText {
			trace.Changed += workshop.Bit(workshop.ReplaceText(v.Task, one.Find, one.Replace) != v.Task)
		} else {
			trace.Changed += workshop.Bit(v.SHA256 != one.Task.Variants()[i].SHA256)
			trace.InText = trace.InText || remainsIn(v.Task)
		}
		trace.InSolution = trace.InSolution || remainsIn(v.Solution)
		spec, err := grader.Parse(v.Spec)
		if err != nil {
			return nil, err
		}
		for _, step := range spec.Steps {
			if remainsIn(step.Title) && !slices.Contains(trace.Titles, step.Title) {
				trace.Titles = append(trace.Titles, step.Title)
			}
		}
	}
	return trace, nil
}
