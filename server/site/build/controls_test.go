package build

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"quorumlab/internal/course/content"
	"quorumlab/internal/course/exercises"
)

// mentions are the ways in which a text can send the learner to a control. They are wider than the rules in
// controls.go, so that new wording fails here instead of naming a hidden control.
var mentions = map[string]string{
	"timeline":      `(?i)timeline|rewind\b|(turn up the|playback) speed|\d×|\*\*Share`,
	"network":       `Cut links|\*\*Isolate|(?i)\bdrag\b`,
	"table":         `\*\*Table|Table (button|view)`,
	"terminals":     `(?i)(second|another|new|other|two) terminals?\b`,
	"layout":        `(?i)maximize|collapse the diagram`,
	"logs":          `\*\*Logs|(?i)logs (tab|panel)`,
	"messages":      `\*\*Messages|(?i)messages (tab|panel)`,
	"keys":          `\*\*Keys|(?i)keys (tab|panel)`,
	"objects":       `\*\*Objects|(?i)objects (tab|panel)`,
	"raft-log":      `\*\*Raft log|(?i)raft log (tab|panel)`,
	"charts":        `\*\*Charts|(?i)charts (tab|panel)`,
	"alerts":        `\*\*Alerts|(?i)alerts (tab|panel)`,
	"dashboard":     `\*\*Dashboard|(?i)dashboard (tab|panel)|open the dashboard`,
	"snapshots":     `\*\*(Snapshots|Open a snapshot)|(?i)snapshots (tab|panel)`,
	"menu-network":  `lab (partition|cut|heal)\b`,
	"menu-latency":  `lab (latency|loss)\b`,
	"menu-timeouts": `lab timeouts\b`,
	"menu-disk":     `lab (disk|wipe)\b`,
	"menu-firewall": `lab firewall\b`,
}

func TestNoTextNamesAHiddenControl(t *testing.T) {
	t.Parallel()
	patterns := map[string]*regexp.Regexp{}
	for name, pattern := range mentions {
		patterns[name] = regexp.MustCompile(pattern)
	}
	aboutTheSwitch := regexp.MustCompile(`.*\*\*Show all controls\*\*.*`)
	check := func(id, hidden, text string) {
		if hidden == "" {
			t.Errorf("%s hides no controls", id)
		}
		text = aboutTheSwitch.ReplaceAllString(text, "")
		for name := range strings.FieldsSeq(hidden) {
			if pattern := patterns[name]; pattern != nil && pattern.MatchString(text) {
				t.Errorf("%s hides %s, but says %q", id, name, pattern.FindString(text))
			}
		}
	}

	lessons, err := content.Load(content.Embedded())
	if err != nil {
		t.Fatal(err)
	}
	for _, l := range lessons {
		check(l.File, hiddenInLesson(l), l.Text)
	}
	all, err := exercises.All()
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range all {
		text := e.Task
		for _, step := range e.Spec.Steps {
			text += "\n" + step.Title + "\n" + strings.Join(step.Hints, "\n")
		}
		check(e.Dir, hiddenInExercise(e), text)
	}
}

func TestControlsDoNotRevealAFault(t *testing.T) {
	var hidden []string
	for _, fault := range []string{"lab disk m1 full", "lab firewall m1 2380 drop", "lab cut m1 m2"} {
		inFault := &exercises.Exercise{Task: "Repair the cluster.", Solution: fault}
		inStart := *inFault
		inFault.Spec.Fault = fault
		inStart.Spec.Start = fault
		hidden = append(hidden, hiddenInExercise(inFault), hiddenInExercise(&inStart))
	}
	if hidden = slices.Compact(hidden); len(hidden) != 1 {
		t.Errorf("the hidden controls depend on the fault: %q", hidden)
	}
}

func TestInstructorsChooseTheirOwnControls(t *testing.T) {
	for _, omitted := range []string{"", "timeline logs"} {
		lesson := &content.Lesson{Own: true, Meta: content.Meta{Exercise: "main", HiddenControls: omitted}}
		b := &builder{parts: parts{exercises: map[string]*exercise{}}}
		b.files = files{}
		b.lessons = []*content.Lesson{lesson}
		for _, id := range []string{"main", "other"} {
			if err := b.addExercise(&exercises.Exercise{ID: id}, true); err != nil {
				t.Fatal(err)
			}
		}
		b.inheritControls()
		got := []string{hiddenInLesson(lesson), b.exercises["main"].HiddenControls, b.exercises["other"].HiddenControls}
		if want := []string{omitted, omitted, ""}; !slices.Equal(got, want) {
			t.Errorf("the lesson and its exercises hide %q, want %q", got, want)
		}
	}
}
