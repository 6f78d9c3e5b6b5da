package grader

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"

	"quorumlab/lab/event"
	"quorumlab/lab/observe/condition"
	"quorumlab/lab/recording"
)

// Spec is the judged part of an exercise, as package exercises compiles it.
// Its JSON enters the world as an input, and the SHA-256 of that JSON names it
// in a recording.
type Spec struct {
	ID    string          `json:"id"`
	Title string          `json:"title"`
	World recording.World `json:"world"`
	// Start is run by the workstation's shell before the learner gets the prompt.
	Start    string  `json:"start,omitempty"`
	Steps    []Step  `json:"steps"`
	AnyOrder bool    `json:"anyOrder,omitempty"`
	Never    []Never `json:"never,omitempty"`
	Par      Par     `json:"par,omitzero"`

	// Version is the format, which decides the default rules.
	Version int `json:"version,omitempty"`
	// Fault is a script that runs after Start. The default rules protect the state between the two.
	Fault string `json:"fault,omitempty"`
	Allow Allow  `json:"allow,omitzero"`
	// Exam refuses checks on demand.
	Exam bool `json:"exam,omitempty"`
	// Sealed postpones the verdict until [Grader.EndSealed]. Only [Spec.Seal] sets it.
	Sealed bool `json:"sealed,omitempty"`
	// Incident is nil for other exercises.
	Incident *Incident `json:"incident,omitempty"`
	// Scenario is the script that runs while a real client works on a programming exercise.
	Scenario string `json:"scenario,omitempty"`
	// ScenarioMicros ends a scenario that waits for something that the client never does. 0 means one minute.
	ScenarioMicros int64 `json:"scenarioMicros,omitempty"`
	// Files are written before Start.
	Files []File `json:"files,omitempty"`
	// HideSetup keeps a page from showing what happened before the first prompt.
	HideSetup bool `json:"hideSetup,omitempty"`
}

// File is one that an exercise brings. Without Machines, it goes to the learner's first machine.
type File struct {
	Path     string   `json:"path"`
	Machines []string `json:"machines,omitempty"`
	Mode     int      `json:"mode"`
	Data     []byte   `json:"data,omitempty"`
}

// Step is one line of the checklist.
type Step struct {
	ID    string `json:"id"`
	Title string `json:"title"`
	// Until is the condition that has to come true.
	Until string `json:"until"`
	// Script is the check script. It runs only while Until, which may then be empty, is true.
	Script string `json:"check,omitempty"`
	// Final marks an end state, which is checked again before the exercise passes.
	Final bool `json:"final,omitempty"`
	// HoldsUntil names a later step, which cannot pass unless this one still holds.
	HoldsUntil string `json:"holdsUntil,omitempty"`
	// Reboot lists the machines that the step asks the learner to reboot. If nothing else remains at a check, the lab
	// reboots them.
	Reboot []string `json:"reboot,omitempty"`
	// Lasting lists services, as MACHINE/SERVICE, and machines. Before the verdict, the lab restarts each one whose
	// configuration has changed since it started, and the work must survive that. The machines of Reboot are included.
	Lasting []string `json:"lasting,omitempty"`
	// While has to be the case all the time: what was done before it came to be,
	// or before it was so again, does not count.
	While string `json:"while,omitempty"`
	// Stays: once passed, the step is open again if its condition ends.
	Stays bool `json:"stays,omitempty"`
	// HoldMicros is how long it has to stay true; 0 means one look is enough.
	HoldMicros int64 `json:"holdMicros,omitempty"`
	// WithinMicros bounds the time from the step's turn to its coming true; 0
	// means there is all the time in the world.
	WithinMicros int64    `json:"withinMicros,omitempty"`
	Points       int      `json:"points"`
	Hints        []string `json:"hints,omitempty"`
	// Explain is shown once the step is passed.
	Explain string `json:"explain,omitempty"`
	// Credit is what a step is worth that is not passed; at most its points.
	Credit []Credit `json:"credit,omitempty"`
	// Fatal is a rule that applies only while the step is open, and counts the same requests as Until. It ends the
	// attempt, so it must be true only if the step can never be met again.
	Fatal *Never `json:"fatal,omitempty"`
}

// Credit is earned once its condition was seen while its step was in progress,
// and counts if the step is not passed in the end.
type Credit struct {
	When   string `json:"when"`
	Points int    `json:"points"`
}

// Never is something that must not be. While it is, no step passes; each time
// it comes to be, it costs points, or the whole attempt if it is fatal.
type Never struct {
	When  string `json:"when"`
	Say   string `json:"say"`
	Costs int    `json:"costs,omitempty"`
	Fatal bool   `json:"fatal,omitempty"`
}

// Par is what a good solution needs; both are told beside the learner's own
// figures and neither is needed to pass. Zero means that none is set.
type Par struct {
	Commands      int   `json:"commands,omitempty"`
	UnavailableMs int64 `json:"unavailableMs,omitempty"`
}

// Points is the sum over all steps.
func (s *Spec) Points() int {
	sum := 0
	for _, step := range s.Steps {
		sum += step.Points
	}
	return sum
}

// Parse reads a compiled exercise; an error names the field.
func Parse(text []byte) (*Spec, error) {
	dec := json.NewDecoder(bytes.NewReader(text))
	dec.DisallowUnknownFields()
	var spec Spec
	if err := dec.Decode(&spec); err != nil {
		return nil, fmt.Errorf("not an exercise: %w", err)
	}
	return &spec, spec.Check()
}

var stepID = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`^[a-z0-9]+(-[a-z0-9]+)*$`) })

// ValidID tells whether a text may name an exercise or a step.
func ValidID(id string) bool { return stepID().MatchString(id) }

// Check holds a spec to the rules; conditions are checked by New.
func (s *Spec) Check() error {
	switch {
	case !ValidID(s.ID):
		return fmt.Errorf("id: expected lowercase words joined by hyphens, not %q", s.ID)
	case s.Title == "":
		return fmt.Errorf("title: expected the exercise's name")
	case !slices.Contains(storedVersions, s.Version):
		return fmt.Errorf("version: this lab does not support version %d", s.Version)
	case len(s.Steps) == 0:
		return fmt.Errorf("steps: expected at least one")
	}
	if err := s.World.Check(); err != nil {
		return err
	}
	seen := map[string]bool{}
	for i, step := range s.Steps {
		if err := step.check(); err != nil {
			return fmt.Errorf("steps[%d].%w", i, err)
		}
		if seen[step.ID] {
			return fmt.Errorf("steps[%d].id: duplicate step ID %s", i, step.ID)
		}
		seen[step.ID] = true
		if step.HoldsUntil != "" && s.StepIndex(step.HoldsUntil) <= i {
			return fmt.Errorf("steps[%d].holds_until: %q is not a later step", i, step.HoldsUntil)
		}
		for _, name := range step.Reboot {
			if !s.World.HasComputers() || !slices.Contains(s.World.MachineNames(), name) {
				return fmt.Errorf("steps[%d].reboot: %q is not a machine of the topology", i, name)
			}
		}
		for _, entry := range step.Lasting {
			name, _, _ := strings.Cut(entry, "/")
			if !s.World.HasComputers() || !slices.Contains(s.World.MachineNames(), name) {
				return fmt.Errorf("steps[%d].lasting: %q is not a machine of the topology", i, name)
			}
		}
	}
	return cmp.Or(s.checkProgram(), s.checkIncident())
}

func (s *Step) check() error {
	switch {
	case !ValidID(s.ID):
		return fmt.Errorf("id: expected lowercase words joined by hyphens, not %q", s.ID)
	case s.Title == "":
		return fmt.Errorf("title: must not be empty")
	case s.HoldMicros < 0 || s.WithinMicros < 0:
		return fmt.Errorf("hold and within must not be negative")
	case s.Points < 0:
		return fmt.Errorf("points: expected 0 or more, not %d", s.Points)
	}
	return s.checkCredit()
}

func (s *Step) checkCredit() error {
	sum := 0
	for i, credit := range s.Credit {
		if credit.Points < 1 {
			return fmt.Errorf("credit[%d].points: expected 1 or more, not %d", i, credit.Points)
		}
		sum += credit.Points
	}
	if sum > 0 && sum >= s.Points {
		return fmt.Errorf("credit: the total of %d must be less than the step's points (%d)", sum, s.Points)
	}
	return nil
}

// StepIndex finds a step by its id; -1 if there is none.
func (s *Spec) StepIndex(id string) int {
	return slices.IndexFunc(s.Steps, func(step Step) bool { return step.ID == id })
}

// expected says what a step asks for.
func (s *Step) expected() string {
	text := s.Title
	if s.HoldMicros > 0 {
		text += fmt.Sprintf(", for %s", words(s.HoldMicros))
	}
	if s.WithinMicros > 0 {
		text += fmt.Sprintf(", within %s", words(s.WithinMicros))
	}
	return text
}

// words writes a time as a person would: 10 s, 1.5 s, 20 ms.
func words(micros int64) string {
	if micros < 1_000_000 {
		return fmt.Sprintf("%g ms", float64(micros)/1e3)
	}
	return fmt.Sprintf("%g s", float64(micros/1000)/1e3)
}

// checklist is what the page shows.
func (s *Spec) checklist() []event.Step {
	var steps []event.Step
	for _, step := range s.Steps {
		steps = append(steps, event.Step{ID: step.ID, Title: step.Title, Points: step.Points, Hints: step.Hints})
	}
	return steps
}

func compileAt(source, exercise, what string) (*condition.Condition, error) {
	return condition.Compile(source, condition.Position{File: exercise + ": " + what})
}
