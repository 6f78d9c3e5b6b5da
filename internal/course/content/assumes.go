package content

import (
	"fmt"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"
)

// readAssumes reads the field `assumes`. Only [CheckAssumes] can tell whether its lessons exist.
func (r *rendering) readAssumes(list yaml.Node) {
	if list.IsZero() {
		return
	}
	r.page.assumesLine = list.Line + 1
	if list.Kind != yaml.SequenceNode {
		r.problem(r.page.assumesLine, "assumes: expected a list of lesson IDs, such as [put-and-get, health]")
		return
	}
	for _, item := range list.Content {
		switch {
		case !lessonID.MatchString(item.Value):
			r.problem(item.Line+1, "assumes: expected a lesson ID, such as put-and-get, not %q", item.Value)
		case slices.Contains(r.page.Assumes, item.Value):
			r.problem(item.Line+1, "assumes: %q is listed twice", item.Value)
		default:
			r.page.Assumes = append(r.page.Assumes, item.Value)
		}
	}
}

// CheckAssumes reports prerequisites that are not in the course, or that lead back to the lesson that assumes them.
func CheckAssumes(course []*Lesson) Problems {
	byID := map[string]*Lesson{}
	for _, l := range course {
		byID[l.ID] = l
	}
	var problems Problems
	for _, l := range course {
		report := func(format string, args ...any) {
			problems = append(problems, Problem{l.File, l.assumesLine, "assumes: " + fmt.Sprintf(format, args...)})
		}
		for _, id := range l.Assumes {
			if byID[id] == nil {
				report("unknown lesson %q", id)
			} else if id == l.ID {
				report("a lesson cannot assume itself")
			} else if chain := chainTo(l.ID, id, byID, map[string]bool{}); chain != nil {
				report("the prerequisites form a cycle: %s assumes %s", l.ID, strings.Join(chain, ", which assumes "))
			}
		}
	}
	return problems
}

// chainTo returns the lessons through which from assumes target, including both, or nil if it does not.
func chainTo(target, from string, byID map[string]*Lesson, visited map[string]bool) []string {
	if from == target {
		return []string{target}
	}
	if visited[from] || byID[from] == nil {
		return nil
	}
	visited[from] = true
	for _, next := range byID[from].Assumes {
		if chain := chainTo(target, next, byID, visited); chain != nil {
			return append([]string{from}, chain...)
		}
	}
	return nil
}
