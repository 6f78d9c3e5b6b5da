package workshop

import (
	"encoding/json"
	"fmt"

	"quorumlab/grader"
	"quorumlab/internal/course/exercises"
	"quorumlab/lab/recording"
)

// Edition is an exercise as it was when a workshop was made. The workshop keeps it: an
// update of the server changes nobody's task in the middle of a course.
type Edition struct {
	ID       string    `json:"id"`
	Title    string    `json:"title"`
	Lesson   string    `json:"lesson"`
	Minutes  int       `json:"minutes"`
	Points   int       `json:"points"`
	Steps    []string  `json:"steps"`             // their titles
	Script   bool      `json:"script,omitempty"`  // a runbook: a script is handed in, and tried on many seeds
	MayLose  bool      `json:"mayLose,omitempty"` // of a runbook: acknowledged writes may be gone in the end
	Exam     bool      `json:"exam,omitempty"`    // a task of the mock exam
	Variants []Variant `json:"variants"`
	// Incidents has the exercises.IncidentKey of each variant, if they are incidents.
	Incidents []string `json:"incidents,omitempty"`
	// Pool is only set for a task of a sealed exam.
	Pool *Pool `json:"pool,omitempty"`
	// ScriptLab is only set for a [grading.JudgeScript]: the lab of the server that received the script, if known.
	ScriptLab string `json:"-"`

	history *editionHistory // nil unless it comes from [Edition.Corrected]
}

// Variant is an edition with some of its words.
type Variant struct {
	SHA256   string          `json:"sha256"` // of the spec
	Spec     json.RawMessage `json:"spec"`
	Task     string          `json:"task"`    // HTML
	Explain  string          `json:"explain"` // HTML
	Solution string          `json:"solution"`
}

func (v Variant) withSpec(spec *grader.Spec) (Variant, error) {
	text, err := json.Marshal(spec)
	if err == nil {
		v.Spec, err = recording.Canonical(text)
	}
	v.SHA256 = Hash(string(v.Spec))
	return v, err
}

// Own gives the variant and the seed of somebody.
func (e *Edition) Own(learner string) (*Variant, uint64) {
	n, seed := exercises.Personal(e.ID, learner, len(e.Variants))
	return &e.Variants[n], seed
}

// AssignedRun returns the variant of a run that has one of the person's seeds, or nil. For an exam
// task, it also returns the attempt that the seed belongs to, if any. An attempt has the version that it began
// with; other runs can have any version that learners could get.
func (e *Edition) AssignedRun(rec *recording.Recording, l *Learner, attempts ExamAttempts) (*Variant, ExamAttempt) {
	all, _ := e.versions()
	match := func(id string, versions []*Edition) *Variant {
		for _, version := range versions {
			variant := version.variantWithSeed(l, id, rec.Seed)
			if variant == nil { // all versions have the same seeds
				return nil
			}
			if rec.Exercise != nil && rec.Exercise.SHA256 == variant.SHA256 {
				return variant
			}
		}
		return nil
	}
	for _, a := range attempts {
		versions := all
		if !a.Began.IsZero() { // it is unknown for an attempt that a restore has lost
			versions = []*Edition{e.At(a.Began)}
		}
		if variant := match(a.ID, versions); variant != nil && e.Exam {
			return variant, a
		}
	}
	for _, id := range l.EntryIDs() {
		if variant := match(id, all); variant != nil && e.Pool == nil {
			return variant, ExamAttempt{}
		}
	}
	return nil, ExamAttempt{}
}

// Exercise is the edition as what plays and judges takes it, in all its variants and versions.
func (e *Edition) Exercise() (*exercises.Exercise, error) {
	var all []*exercises.Exercise
	var variants []Variant
	versions, _ := e.versions()
	for _, version := range versions {
		variants = append(variants, version.Variants...)
	}
	for _, v := range variants {
		spec, err := grader.Parse(v.Spec)
		if err != nil {
			return nil, fmt.Errorf("exercise %s: %w", e.ID, err)
		}
		all = append(all, &exercises.Exercise{
			ID: e.ID, MayLose: e.MayLose, World: spec.World, Spec: *spec, JSON: v.Spec, SHA256: v.SHA256,
		})
	}
	if len(all) == 0 {
		return nil, fmt.Errorf("exercise %s: it has no variant", e.ID)
	}
	all[0].Variants = all
	return all[0], nil
}
