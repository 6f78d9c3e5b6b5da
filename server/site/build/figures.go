package build

import "quorumlab/internal/course/content"

// Figures are the counts and the duration that pages state for a lesson, a part, a track or the whole course.
// Each is the sum of what the page lists under it.
type Figures struct{ Lessons, Exercises, Minutes int }

// Duration splits the time into hours and minutes.
func (f Figures) Duration() (d struct{ Hours, Minutes int }) {
	d.Hours, d.Minutes = f.Minutes/60, f.Minutes%60
	return d
}

// Figures sums the part's lessons and their exercises.
func (p Part) Figures() Figures { return Figures{len(p.Lessons), p.ExerciseCount, p.Minutes} }

// Figures sums all parts.
func (t Totals) Figures() Figures { return Figures{t.Lessons, t.Exercises, t.Minutes} }

// Figures sums the track's steps. The mock exam is not a step.
func (t Track) Figures() Figures {
	f := figuresOf(t.Steps)
	f.Minutes = t.Minutes // with the introduction
	return f
}

// Figures sums the module's steps.
func (m Module) Figures() Figures { return figuresOf(m.Steps) }

func figuresOf(steps []TrackStep) (f Figures) {
	for _, step := range steps {
		f.Minutes += step.Minutes
		if step.Exercise == "" {
			f.Lessons++
		} else {
			f.Exercises++
		}
	}
	return f
}

// courseMap groups lessons into the parts of the course, and sums their figures. Lessons that name no part form one
// without a name. An exercise that several lessons show counts for the first only, because the catalog lists it once.
func courseMap(lessons []Card) ([]Part, Totals) {
	var parts []Part
	totals := Totals{Lessons: len(lessons)}
	counted := map[string]bool{}
	for _, card := range lessons {
		card.Figures = Figures{Minutes: card.Minutes}
		for _, e := range card.Exercises {
			if !counted[e.ID] {
				counted[e.ID] = true
				card.Figures.Exercises++
				card.Figures.Minutes += e.Minutes
			}
		}
		if len(parts) == 0 || parts[len(parts)-1].Name != card.Part {
			parts = append(parts, Part{Number: len(parts) + 1, Name: card.Part, Summary: content.PartSummaries[card.Part]})
		}
		part := &parts[len(parts)-1]
		part.Lessons = append(part.Lessons, card)
		part.ExerciseCount += card.Figures.Exercises
		part.Minutes += card.Figures.Minutes
		totals.Exercises += card.Figures.Exercises
		totals.Minutes += card.Figures.Minutes
	}
	totals.Hours = (totals.Minutes + 30) / 60
	return parts, totals
}
