package catalog

import (
	"html/template"
	"slices"
	"strings"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/web/handler"
)

// CurrentTask returns the server's exercise with an ID, or nil.
func CurrentTask(s *handler.Server, id string) *handler.Task {
	i := slices.IndexFunc(s.Tasks, func(t handler.Task) bool { return t.ID == id })
	if i < 0 {
		return nil
	}
	return &s.Tasks[i]
}

// Relocated returns a copy of an edition with the lesson whose page has the exercise now. No other page can start it.
func Relocated(s *handler.Server, e *workshop.Edition) *workshop.Edition {
	moved, t := *e, CurrentTask(s, e.ID)
	if t != nil && t.Lesson != "" {
		moved.Lesson = t.Lesson
	}
	return &moved
}

// isMissing reports whether an edition needs a page that the course no longer has.
func isMissing(s *handler.Server, e *workshop.Edition) bool {
	return e.Pool == nil && len(e.Incidents) == 0 && CurrentTask(s, e.ID) == nil
}

// CourseChanges names the workshop's items that are no longer in the course, and those that were edited since.
func CourseChanges(c *handler.Call) (missing, edited []string, err error) {
	items, err := DescribeItems(c, c.Workshop)
	if err != nil {
		return nil, nil, err
	}
	for _, it := range items {
		if it.missing {
			missing = append(missing, it.Label()+" ("+it.ID+")")
		}
		if it.missing || it.edition == nil || it.edition.Pool != nil || len(it.edition.Incidents) > 0 {
			continue
		}
		current, err := CurrentTask(c.Server, it.ID).Edition()
		if err != nil {
			return nil, nil, err
		}
		same := func(a, b workshop.Variant) bool {
			return a.SHA256 == b.SHA256 && a.Task == b.Task && a.Explain == b.Explain && a.Solution == b.Solution
		}
		original := it.edition.At(time.Time{})
		if !slices.EqualFunc(it.edition.Variants, current.Variants, same) && !slices.EqualFunc(original.Variants, current.Variants, same) {
			edited = append(edited, it.Label())
		}
	}
	return missing, edited, nil
}

// TaskHTML prepares a text that package content has rendered, which allows no HTML of the author's.
func TaskHTML(s *handler.Server, rendered string) template.HTML {
	return template.HTML(strings.ReplaceAll(rendered, ` href="/`, ` href="`+s.Subpath()+"/"))
}
