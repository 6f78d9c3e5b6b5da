package content

import (
	"cmp"
	"fmt"
	"slices"
)

// Sort puts lessons into the order of a course: by part, and in a part by their
// order. A lesson of an instructor's own may have the order of one of the
// course: it then stands right behind that one, so that there is room between
// any two. Parts of an instructor's own come after those of the course.
func Sort(lessons []*Lesson) {
	places := partPlaces(lessons)
	slices.SortFunc(lessons, func(a, b *Lesson) int {
		return cmp.Or(
			cmp.Compare(places[a.Part], places[b.Part]),
			cmp.Compare(a.Order, b.Order),
			cmp.Compare(b2i(a.Own), b2i(b.Own)),
			cmp.Compare(a.ID, b.ID),
		)
	})
}

// partPlaces gives the place of each part that lessons name: the course's own
// first, then others by the smallest order in them.
func partPlaces(lessons []*Lesson) map[string]int {
	places := map[string]int{"": -1}
	first := map[string]int{}
	for _, l := range lessons {
		if l.Part == "" || slices.Contains(Parts, l.Part) {
			continue
		}
		if order, seen := first[l.Part]; !seen || l.Order < order {
			first[l.Part] = l.Order
		}
	}
	var others []string
	for part := range first {
		others = append(others, part)
	}
	slices.SortFunc(others, func(a, b string) int { return cmp.Or(cmp.Compare(first[a], first[b]), cmp.Compare(a, b)) })
	for i, part := range append(slices.Clone(Parts), others...) {
		places[part] = i
	}
	return places
}

func b2i(yes bool) int {
	if yes {
		return 1
	}
	return 0
}

// Replace gives lessons and more of them; one of more takes the place of one
// with its id.
func Replace(all, more []*Lesson) []*Lesson {
	again := func(l *Lesson) bool { return slices.ContainsFunc(more, func(m *Lesson) bool { return m.ID == l.ID }) }
	return append(slices.DeleteFunc(slices.Clone(all), again), more...)
}

// sameOrder finds lessons of the course that share an order, and own lessons
// that share one within their part.
func sameOrder(lessons []*Lesson) Problems {
	type place struct {
		own   bool
		part  string
		order int
	}
	var problems Problems
	seen := map[place]string{}
	for _, lesson := range lessons {
		if lesson.Order < 1 {
			continue // which is a mistake by itself
		}
		at := place{own: lesson.Own, order: lesson.Order}
		if lesson.Own {
			at.part = lesson.Part
		}
		if other, ok := seen[at]; ok {
			problems = append(problems, Problem{lesson.File, 1, fmt.Sprintf("order: %d is already used by %s", lesson.Order, other)})
		}
		seen[at] = lesson.ID
	}
	return problems
}
