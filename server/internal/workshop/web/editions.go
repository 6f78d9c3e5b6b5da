package web

import (
	"context"
	"encoding/json"
	"fmt"
	"sync"

	"quorumlab/exercises"
	"quorumlab/grader"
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
	// ScriptLab is only set for a [JudgeScript]: the lab of the server that received the script, if known.
	ScriptLab string `json:"-"`
}

// Variant is an edition with some of its words.
type Variant struct {
	SHA256   string          `json:"sha256"` // of the spec
	Spec     json.RawMessage `json:"spec"`
	Task     string          `json:"task"`    // HTML
	Explain  string          `json:"explain"` // HTML
	Solution string          `json:"solution"`
}

// Own gives the variant and the seed of somebody.
func (e *Edition) Own(learner string) (*Variant, uint64) {
	n, seed := exercises.Personal(e.ID, learner, len(e.Variants))
	return &e.Variants[n], seed
}

// AssignedRun returns the variant of a run that has one of the person's seeds, or nil. For an exam
// task, it also returns the attempt that the seed belongs to, if any.
func (e *Edition) AssignedRun(rec *recording.Recording, l *Learner, attempts ExamAttempts) (*Variant, ExamAttempt) {
	match := func(id string) *Variant {
		variant, seed := e.ForEntry(l, id)
		if rec.Exercise != nil && rec.Exercise.SHA256 == variant.SHA256 && rec.Seed == seed {
			return variant
		}
		return nil
	}
	for _, a := range attempts {
		if variant := match(a.ID); variant != nil && e.Exam {
			return variant, a
		}
	}
	for _, id := range l.EntryIDs() {
		if variant := match(id); variant != nil {
			return variant, ExamAttempt{}
		}
	}
	return nil, ExamAttempt{}
}

// Exercise is the edition as what plays and judges takes it, in all its variants.
func (e *Edition) Exercise() (*exercises.Exercise, error) {
	var all []*exercises.Exercise
	for _, v := range e.Variants {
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

// Edition reads an exercise of a workshop. Others have the same one: it is not to be changed.
func (s *Store) Edition(ctx context.Context, workshopID, exercise string) (*Edition, error) {
	if e := s.editions.get(workshopID, exercise); e != nil {
		return e, nil
	}
	var packed []byte
	if err := s.read.QueryRowContext(ctx, "SELECT edition FROM tasks WHERE workshop = ? AND exercise = ?", workshopID, exercise).Scan(&packed); err != nil {
		return nil, translateNoRows(err)
	}
	text, err := Decompress(packed)
	if err != nil {
		return nil, err
	}
	e := &Edition{}
	if err := json.Unmarshal(text, e); err != nil {
		return nil, err
	}
	s.editions.put(workshopID, exercise, e)
	return e, nil
}

// Editions are the exercises of a workshop, in their order, without their words.
func (s *Store) Editions(ctx context.Context, w *Workshop) (all []*Edition, err error) {
	for _, task := range w.Tasks {
		whole, err := s.Edition(ctx, w.ID, task)
		if err != nil {
			return nil, err
		}
		e := *whole
		e.Variants = nil
		all = append(all, &e)
	}
	return all, nil
}

// pack makes JSON small.
func pack(what any) ([]byte, error) {
	text, err := json.Marshal(what)
	if err != nil {
		return nil, err
	}
	return Compress(text)
}

// maxCachedEditions is how many exercises are kept in memory, a few kB each.
const maxCachedEditions = 1000

// editionCache has exercises of workshops as they were read. They never change, and each
// input of everybody and each look at a board asks for them.
type editionCache struct {
	mu  sync.Mutex
	all map[string]*Edition // by workshop and exercise
}

func (s *editionCache) get(workshopID, exercise string) *Edition {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.all[workshopID+" "+exercise]
}

func (s *editionCache) put(workshopID, exercise string, e *Edition) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.all == nil || len(s.all) >= maxCachedEditions {
		s.all = map[string]*Edition{}
	}
	s.all[workshopID+" "+exercise] = e
}
