package workshop

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"quorumlab/grader"
	"quorumlab/internal/readable"
)

// CorrectableTask is what a correction is about: an exercise, or one task of a pool in all the pool's draws.
type CorrectableTask struct {
	Draws []*Edition // with their corrections; an exercise has one
	Index int        // in the pool
}

// CorrectableTasks lists the tasks of a workshop's editions, in order.
func CorrectableTasks(editions []*Edition) (all []*CorrectableTask) {
	for _, e := range editions {
		if e.Pool == nil {
			all = append(all, &CorrectableTask{Draws: []*Edition{e}})
			continue
		}
		if e.Pool.Draw > 0 {
			continue
		}
		inOtherPool := func(other *Edition) bool { return other.Pool == nil || other.Pool.ID != e.Pool.ID }
		draws := slices.DeleteFunc(slices.Clone(editions), inOtherPool)
		slices.SortFunc(draws, func(a, b *Edition) int { return a.Pool.Draw - b.Pool.Draw })
		for i := range e.Pool.Tasks {
			all = append(all, &CorrectableTask{Draws: draws, Index: i})
		}
	}
	return all
}

// Edition returns the exercise, or the first draw.
func (t *CorrectableTask) Edition() *Edition { return t.Draws[0] }

// Key identifies the task in forms and addresses.
func (t *CorrectableTask) Key() string { return fmt.Sprint(t.Edition().ID, ".", t.Index) }

// TaskKey is the [CorrectableTask.Key] of the task that is corrected.
func (p *Proposal) TaskKey() string { return fmt.Sprint(p.Items[0], ".", p.TaskIndex) }

// Title returns the task's real title, which may be private.
func (t *CorrectableTask) Title() string {
	if pool := t.Edition().Pool; pool != nil {
		return pool.Tasks[t.Index].Title
	}
	return t.Edition().Title
}

// Place says where a task of an exam is in the gradebook. It is empty for an exercise.
func (t *CorrectableTask) Place() string {
	switch e := t.Edition(); {
	case !e.Exam:
		return ""
	case e.Title == t.Title():
		return "Exam"
	default:
		return "Exam, " + strings.TrimSuffix(e.Title, ", task 1")
	}
}

// PublicName names the task in the history, which has no private titles.
func (t *CorrectableTask) PublicName() string {
	e := t.Edition()
	if e.Pool == nil || len(e.Pool.Tasks) == 1 {
		return e.Title
	}
	return fmt.Sprintf("%s (alternative %d)", strings.TrimSuffix(e.Title, ", task 1"), t.Index+1)
}

// Variants returns the task's current variants in its first draw.
func (t *CorrectableTask) Variants() []Variant { return t.Edition().variantsOf(t.Index) }

// Spec returns the current spec of the first variant.
func (t *CorrectableTask) Spec() (*grader.Spec, error) { return grader.Parse(t.Variants()[0].Spec) }

// Proposal returns a proposal about the task that does nothing yet.
func (t *CorrectableTask) Proposal() Proposal {
	p := Proposal{TaskIndex: t.Index, Worth: t.Edition().Points}
	for _, e := range t.Draws {
		p.Items = append(p.Items, e.ID)
	}
	if pool := t.Edition().Pool; pool != nil {
		p.Pool = pool.ID
		p.PoolSize = len(pool.Tasks)
	}
	return p
}

// Draft is a correction that is ready to be stored.
type Draft struct {
	Proposal
	Variants map[string][]Variant // of a new version, by item
}

// ProposeText corrects a task's text with [ReplaceText].
func (t *CorrectableTask) ProposeText(find, replacement string) (*Draft, error) {
	changes := func(v Variant) bool { return ReplaceText(v.Task, find, replacement) != v.Task }
	switch {
	case find == "" && replacement == "":
		return nil, InField("replace", Invalid("enter the new text"))
	case find == replacement:
		return nil, InField("replace", Invalid("the new text is the same as the old one"))
	case !slices.ContainsFunc(t.Variants(), changes):
		return nil, InField("find", Invalid("the task does not contain this text. Copy it exactly, and choose a part in "+
			"which the formatting does not change"))
	}
	draft := &Draft{Proposal: t.Proposal()}
	draft.Kind = CorrectText
	draft.Find, draft.Replace = find, replacement
	draft.ChangesText = true
	return draft, nil
}

// ProposePoints gives credit for a step or leaves it out. An empty step means the whole task.
func (t *CorrectableTask) ProposePoints(w *Workshop, kind CorrectionKind, step string) (*Draft, error) {
	draft := &Draft{Proposal: t.Proposal()}
	draft.Kind = kind
	if step == "" {
		if kind == LeaveOut && draft.PoolSize > 1 && len(w.ExamItems()) == 1 {
			return nil, Invalid("learners who drew this task have no other task to be graded on. Give full credit instead")
		}
		return draft, nil
	}
	spec, err := t.Spec()
	if err != nil {
		return nil, err
	}
	i := spec.StepIndex(step)
	switch {
	case t.Edition().Script:
		return nil, InField("step", Invalid("a runbook is graded as a whole, so choose the whole task"))
	case i < 0:
		return nil, errNoStep
	case kind == LeaveOut && spec.Steps[i].Points == spec.Points():
		return nil, InField("step", Invalid("this step has all of the task's points, so leave out the whole task"))
	}
	draft.Step = step
	draft.StepTitle = spec.Steps[i].Title
	draft.StepShare = float64(spec.Steps[i].Points) / float64(max(1, spec.Points()))
	return draft, nil
}

var errNoStep = InField("step", Invalid("the task has no such step. Reload the page"))

// ProposeCheck makes a new version by editing one step in every variant. New runs use lab.
func (t *CorrectableTask) ProposeCheck(edit CheckEdit, lab string) (*Draft, error) {
	if edit.Find == "" {
		return nil, InField("find", Invalid("enter the part of the check to replace"))
	}
	spec, err := t.Spec()
	if err != nil {
		return nil, err
	}
	i := spec.StepIndex(edit.Step)
	if i < 0 {
		return nil, errNoStep
	}
	if spec.Incident != nil && edit.Step == grader.DiagnosisStep {
		return nil, InField("step", Invalid("this step has no check: it compares the named cause with the real one. "+
			"Give full credit for it or leave it out instead"))
	}
	draft := t.newVersion(lab)
	draft.Find, draft.Replace = edit.Find, edit.Replace
	draft.EditedStep, draft.EditsTitle = edit.Step, edit.InTitle
	draft.StepTitle = spec.Steps[i].Title
	for _, e := range t.Draws {
		for _, v := range e.variantsOf(t.Index) {
			edited, err := edit.apply(v)
			if err != nil {
				return nil, err
			}
			draft.Variants[e.ID] = append(draft.Variants[e.ID], edited)
		}
	}
	if slices.EqualFunc(draft.Variants[t.Edition().ID], t.Variants(), sameSpec) {
		return nil, edit.errUnchanged(spec)
	}
	return draft, nil
}

// ProposeVersion replaces the task by another version of it, which must have the same cluster and setup. New runs use lab.
func (t *CorrectableTask) ProposeVersion(source *Edition, lab string) (*Draft, error) {
	current := t.Edition()
	switch {
	case source.Script != current.Script, current.Pool == nil && source.Exam != current.Exam:
		return nil, cannotRegrade("it is another kind of exercise")
	case source.MayLose != current.MayLose && current.Script:
		return nil, cannotRegrade("it changes whether the runbook may lose writes")
	case len(source.Variants) != len(t.Variants()):
		return nil, cannotRegrade(fmt.Sprintf("it has %s instead of %d, so learners would have had other tasks",
			readable.Count(len(source.Variants), "variant"), len(t.Variants())))
	}
	draft := t.newVersion(lab)
	for _, e := range t.Draws {
		for i, old := range e.variantsOf(t.Index) {
			v, err := fitVariant(source, i, e, old)
			if err != nil {
				return nil, err
			}
			draft.Variants[e.ID] = append(draft.Variants[e.ID], v)
			draft.ChangesText = draft.ChangesText || v.Task != old.Task
		}
	}
	same := func(a, b Variant) bool {
		return sameSpec(a, b) && a.Task == b.Task && a.Explain == b.Explain && a.Solution == b.Solution
	}
	// After an undo, the current version is a way to regrade the runs that began with the undone one.
	if current.history == nil && slices.EqualFunc(draft.Variants[current.ID], t.Variants(), same) {
		return nil, Invalid("this is the version that the workshop already has")
	}
	return draft, nil
}

func (t *CorrectableTask) newVersion(lab string) *Draft {
	draft := &Draft{Proposal: t.Proposal(), Variants: map[string][]Variant{}}
	draft.Kind = NewVersion
	draft.Lab = lab
	return draft
}

func sameSpec(a, b Variant) bool { return a.SHA256 == b.SHA256 }

// fitVariant returns a variant of source in the form in which it can replace old in e.
func fitVariant(source *Edition, index int, e *Edition, old Variant) (Variant, error) {
	v := source.Variants[index]
	spec, err := grader.Parse(v.Spec)
	if err != nil {
		return v, err
	}
	oldSpec, err := grader.Parse(old.Spec)
	if err != nil {
		return v, err
	}
	if difference := setupDifference(oldSpec, spec); difference != "" {
		return v, cannotRegrade(difference + ", so the learners' commands would meet another cluster than the one that they saw")
	}
	switch {
	case spec.Points() == 0:
		return v, cannotRegrade("it has no points")
	case e.Pool != nil && slices.ContainsFunc(spec.Steps, holdsTooLong):
		return v, cannotRegrade(fmt.Sprintf("it has a step with a hold of more than %d minutes", maxHoldMinutes))
	case e.Pool != nil:
		return sealVariant(v, spec.Seal(e.ID), source.Exam)
	case spec.ID != e.ID: // the uploaded directory has another name
		spec.ID = e.ID
		return v.withSpec(spec)
	}
	return v, nil
}

func cannotRegrade(why string) error {
	return Invalid("the class cannot be regraded with this version: %s. Change only the text, steps and rules, or give "+
		"full credit instead", why)
}

// setupDifference names a part of an exercise that acts on the cluster and differs, or returns "".
func setupDifference(a, b *grader.Spec) string {
	for _, part := range []struct {
		difference string
		a, b       any
	}{
		{"its cluster is different", a.World, b.World},
		{"its start script is different", a.Start, b.Start},
		{"its fault script is different", a.Fault, b.Fault},
		{"its files are different", a.Files, b.Files},
		{"its scenario is different", []any{a.Scenario, a.ScenarioMicros}, []any{b.Scenario, b.ScenarioMicros}},
		{"its incident is different", incidentSetup(a.Incident), incidentSetup(b.Incident)},
	} {
		if !reflect.DeepEqual(part.a, part.b) {
			return part.difference
		}
	}
	return ""
}

func incidentSetup(in *grader.Incident) (setup []any) {
	if in == nil {
		return nil
	}
	for _, cause := range in.Causes {
		setup = append(setup, cause.ID, cause.Fault)
	}
	return append(setup, in.Symptom, in.Confirm, in.Prelude, in.Distractions, in.DistractionCount, in.Hosts)
}

// CheckAgainst refuses a stale proposal, and one about points that repeats or contradicts a correction that is in effect.
func (p *Proposal) CheckAgainst(all Corrections) error {
	if p.IsStale(all) {
		return Invalid("the task has changed since this draft was made. Preview it again")
	}
	aboutPoints := func(p *Proposal) bool { return p.Kind == GiveCredit || p.Kind == LeaveOut }
	for _, c := range all {
		samePart := c.TaskKey() == p.TaskKey() && c.Step == p.Step
		if c.InEffect() && samePart && aboutPoints(p) && aboutPoints(&c.Proposal) {
			return Invalid("a correction is already in effect here (%s). Undo it first", strings.ToLower(c.Describe()))
		}
	}
	return nil
}
