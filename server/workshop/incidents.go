package workshop

import (
	"iter"
	"slices"

	"quorumlab/internal/course/exercises"
)

// MaxIncidents is how many incidents of one item a learner can get. It bounds the search for a run's incident.
const MaxIncidents = 50

// ErrNoMoreIncidents means that a learner has ended all of theirs.
var ErrNoMoreIncidents = Invalid("you can take at most %d incidents of this difficulty", MaxIncidents)

// Page returns the path of the page on which the exercise is played.
func (e *Edition) Page() string {
	if len(e.Incidents) > 0 {
		return "/on-call/"
	}
	return "/lessons/" + e.Lesson + "/"
}

// ForEntry returns the variant and the seed for one of a person's entries or exam attempts. Of incidents, it
// returns the first.
func (e *Edition) ForEntry(l *Learner, id string) (*Variant, uint64) {
	if e.Pool != nil {
		_, variant, seed := e.Drawn(id)
		return variant, seed
	}
	if len(e.Incidents) == 0 {
		return e.Own(id)
	}
	number := exercises.DealIncident(e.ID, e.Incidents, l.Workshop, l.EntryByID(id).Seat)
	return e.incident(number), number
}

// DealsIncidents reports whether a learner gets a new incident after each debrief. A task of an exam has one per attempt.
func (e *Edition) DealsIncidents() bool { return e.Pool == nil && len(e.Incidents) > 0 }

func (e *Edition) incident(number uint64) *Variant {
	return &e.Variants[exercises.PickIncident(e.Incidents, number)]
}

// incidentsOf yields the numbers of an entry's incidents in order. They depend on nothing but its seat, so a run stays
// valid whatever order uploads arrive in, and after a restore.
func (e *Edition) incidentsOf(l *Learner, id string) iter.Seq[uint64] {
	// A step of one more than a multiple of the causes selects the next cause, at a seat that no learner has.
	causes := len(slices.Compact(slices.Clone(e.Incidents)))
	step := 100*MaxLearners*causes + 1
	return func(yield func(uint64) bool) {
		for n := range MaxIncidents {
			if !yield(exercises.DealIncident(e.ID, e.Incidents, l.Workshop, l.EntryByID(id).Seat+n*step)) {
				return
			}
		}
	}
}

// NextIncident returns the first of a learner's incidents that has not ended. In ended, 0 stands for a run that an earlier
// release stored, which is of the first incident.
func (e *Edition) NextIncident(l *Learner, ended []uint64) (*Variant, uint64, error) {
	skip := slices.Contains(ended, 0)
	for number := range e.incidentsOf(l, l.EntryID()) {
		if !skip && !slices.Contains(ended, number) {
			return e.incident(number), number, nil
		}
		skip = false
	}
	return nil, 0, ErrNoMoreIncidents
}

// variantWithSeed returns the variant that an entry or exam attempt has with a seed, or nil if that is not its seed.
func (e *Edition) variantWithSeed(l *Learner, id string, seed uint64) *Variant {
	if !e.DealsIncidents() {
		if variant, own := e.ForEntry(l, id); own == seed {
			return variant
		}
		return nil
	}
	for number := range e.incidentsOf(l, id) {
		if number == seed {
			return e.incident(number)
		}
	}
	return nil
}

// EntryByID returns the person's entry with this ID, or else the main one.
func (l *Learner) EntryByID(id string) *Learner {
	for _, alias := range l.Aliases() {
		if alias.ID == id {
			return alias
		}
	}
	return l
}
