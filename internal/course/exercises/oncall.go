package exercises

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"sync"

	builtin "quorumlab/exercises"
)

// levels are the difficulties. The last one combines two causes.
var levels = []struct {
	name                  string
	minutes, distractions int
}{{"easy", 10, 1}, {"medium", 15, 3}, {"hard", 25, 3}}

// Causes returns the built-in causes as they are written. Use [OnCall] to play them.
var Causes = sync.OnceValues(func() ([]*Exercise, error) {
	files, err := fs.Sub(builtin.Incidents, "incidents")
	if err != nil {
		return nil, err
	}
	return Load(Folder{FS: files, Name: "exercises/incidents"})
})

// WithIncidents returns the exercises that are not causes, followed by the levels of [OnCall].
func WithIncidents(loaded []*Exercise) ([]*Exercise, error) {
	generated, _, err := OnCall(loaded)
	others := slices.DeleteFunc(slices.Clone(loaded), func(e *Exercise) bool { return e.Kind == Incident })
	return Replace(others, generated), err
}

// OnCall builds all incidents from the built-in causes and the causes among loaded, which replace built-in causes with
// the same ID. It returns them grouped in two ways: as the variants of one exercise per difficulty, and as the variants
// of one exercise per cause. As with [All], callers may share the exercises, and must not change them.
func OnCall(loaded []*Exercise) (byLevel, byCause []*Exercise, err error) {
	if slices.ContainsFunc(loaded, func(e *Exercise) bool { return e.Cause != nil }) {
		return composeIncidents(loaded)
	}
	b := &builtInIncidents
	b.once.Do(func() { b.byLevel, b.byCause, b.err = composeIncidents(nil) })
	return slices.Clone(b.byLevel), slices.Clone(b.byCause), b.err
}

// builtInIncidents are composed once, because a server needs them for its site, its grader and its workshops.
var builtInIncidents struct {
	once             sync.Once
	byLevel, byCause []*Exercise
	err              error
}

func composeIncidents(loaded []*Exercise) (byLevel, byCause []*Exercise, err error) {
	causes, err := Causes()
	if err != nil {
		return nil, nil, err
	}
	causes = Replace(causes, slices.DeleteFunc(slices.Clone(loaded), func(e *Exercise) bool { return e.Cause == nil }))
	slices.SortFunc(causes, func(a, b *Exercise) int {
		order := slices.Index(categories, a.Cause.Category) - slices.Index(categories, b.Cause.Category)
		return cmp.Or(order, strings.Compare(a.ID, b.ID))
	})
	c := newComposer(causes)
	for _, cause := range causes {
		var variants []*Exercise
		for _, variant := range cause.Variants {
			variants = append(variants, c.compose(cause.Level-1, variant))
		}
		e := group(cause, variants)
		for _, id := range cause.Cause.Combines {
			if pair := c.combine(cause, id, causes); pair != nil {
				e.Cause.Combinations = append(e.Cause.Combinations, pair)
			}
		}
		byCause = append(byCause, e)
	}
	for _, variants := range c.byLevel {
		if len(variants) > 0 {
			variants[0].Variants = variants
			byLevel = append(byLevel, variants[0])
		}
	}
	return byLevel, byCause, errors.Join(c.errs...)
}

// group returns an exercise that has the description of a cause, and incidents as its variants.
func group(cause *Exercise, variants []*Exercise) *Exercise {
	e, first := *cause, variants[0]
	e.Cause, e.Variants = new(*cause.Cause), variants
	e.World, e.Spec, e.JSON, e.SHA256 = first.World, first.Spec, first.JSON, first.SHA256
	e.Solution, e.Alternatives, e.Wrong = first.Solution, first.Alternatives, first.Wrong
	return &e
}

// combine pairs each variant of a cause with another cause on the next machine. It returns nil after an error.
func (c *composer) combine(cause *Exercise, id string, causes []*Exercise) *Exercise {
	fail := func(problem string) *Exercise {
		c.errs = append(c.errs, fmt.Errorf("%s:%d: combines: %q %s", cause.File(), cause.Cause.combinesLine, id, problem))
		return nil
	}
	at := slices.IndexFunc(causes, func(e *Exercise) bool { return e.ID == id })
	if at < 0 || id == cause.ID {
		return fail("is not another cause; `quorumlab incident list` shows the causes")
	}
	var variants []*Exercise
	for i, variant := range cause.Variants {
		partners := slices.DeleteFunc(slices.Clone(causes[at].Variants), func(e *Exercise) bool {
			return e.choice["host"] != variant.choice["peer"]
		})
		if len(partners) > 0 {
			variants = append(variants, c.compose(len(levels)-1, partners[i%len(partners)], variant))
		}
	}
	if len(variants) == 0 {
		return fail("has no topology in common with this cause")
	}
	pair := group(cause, variants)
	pair.ID += "+" + id
	return pair
}
