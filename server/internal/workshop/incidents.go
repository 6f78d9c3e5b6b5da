package workshop

import "quorumlab/exercises"

// Page returns the path of the page on which the exercise is played.
func (e *Edition) Page() string {
	if len(e.Incidents) > 0 {
		return "/on-call/"
	}
	return "/lessons/" + e.Lesson + "/"
}

// ForEntry returns the variant and the seed for one of a person's entries or exam attempts.
func (e *Edition) ForEntry(l *Learner, id string) (*Variant, uint64) {
	if e.Pool != nil {
		_, variant, seed := e.Drawn(id)
		return variant, seed
	}
	if len(e.Incidents) == 0 {
		return e.Own(id)
	}
	number := exercises.DealIncident(e.ID, e.Incidents, l.Workshop, l.EntryByID(id).Seat)
	return &e.Variants[exercises.PickIncident(e.Incidents, number)], number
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
