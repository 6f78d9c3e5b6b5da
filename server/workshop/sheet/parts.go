package sheet

import "slices"

// Part is a set of exercises with a subtotal, such as a section or the exam.
type Part struct {
	ID, Title    string
	Most, Weight int // points available, and percent of the weighted total
}

func (b *Book) weighted() bool {
	return slices.ContainsFunc(b.Parts, func(p Part) bool { return p.Weight > 0 })
}

func (b *Book) partHeadings() []string {
	if len(b.Parts) == 0 {
		return nil
	}
	all := []string{"Group"}
	for _, p := range b.Parts {
		all = append(all, "Subtotal: "+Clean(p.Title))
	}
	if b.weighted() {
		all = append(all, "Weighted total (%)")
	}
	return all
}

func (b *Book) partCells(r Row) []string {
	if len(b.Parts) == 0 {
		return nil
	}
	all := []string{quote(r.Group)}
	for _, points := range r.Subtotals {
		all = append(all, number(points))
	}
	if b.weighted() {
		all = append(all, number(r.Weighted))
	}
	return all
}
