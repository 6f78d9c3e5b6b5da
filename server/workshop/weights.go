package workshop

import (
	"slices"

	"quorumlab/server/workshop/scoring"
)

// Part is what has a subtotal and a weight: a section, the exercises outside sections, or the exam. The exam is not
// included in the part of its section.
type Part struct {
	ID, Title    string // ID is the section's, "" or [ExamUnit]
	Most, Weight int
}

// Parts are the parts of a workshop that have points, in order.
type Parts []Part

func (it *Item) part() string {
	if it.Kind == ExamItem {
		return ExamUnit
	}
	return it.Section
}

// Parts groups the workshop's exercises. most returns the points that an item is worth.
func (w *Workshop) Parts(most func(key string) int) Parts {
	all := Parts{{ID: "", Title: "Exercises", Weight: w.Weight}}
	for _, s := range w.Sections {
		all[0].Title = "No section"
		all = append(all, Part{ID: s.ID, Title: s.Title, Weight: s.Weight})
	}
	all = append(all, Part{ID: ExamUnit, Title: "Exam", Weight: w.ExamWeight})
	for _, it := range w.Items {
		if i := all.index(it.part()); i >= 0 {
			all[i].Most += most(it.Key())
		}
	}
	return slices.DeleteFunc(all, func(p Part) bool { return p.Most == 0 })
}

func (parts Parts) index(id string) int {
	return slices.IndexFunc(parts, func(p Part) bool { return p.ID == id })
}

// TotalWeight is 0 if the workshop has no weights. It differs from 100 after a weighted part has been removed.
func (parts Parts) TotalWeight() (sum int) {
	for _, p := range parts {
		sum += p.Weight
	}
	return sum
}

// Check validates new weights.
func (parts Parts) Check() error {
	if sum := parts.TotalWeight(); sum != 0 && sum != 100 {
		return Invalid("the weights add up to %d%%. They must add up to 100%%, or all be 0", sum)
	}
	return nil
}

// Totals adds up one person's results by part, and returns their weighted total in percent. Missing grades count as 0.
func (parts Parts) Totals(w *Workshop, results map[string]*Standing) (subtotals []float64, weighted float64) {
	subtotals = make([]float64, len(parts))
	for _, it := range w.Items {
		if i, st := parts.index(it.part()), results[it.Key()]; i >= 0 && st != nil {
			subtotals[i] = scoring.Round(subtotals[i] + st.Points)
		}
	}
	for i, p := range parts {
		weighted += float64(p.Weight) * subtotals[i] / float64(p.Most)
	}
	return subtotals, scoring.Round(100 * weighted / float64(max(1, parts.TotalWeight())))
}
