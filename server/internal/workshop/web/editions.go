package web

import (
	"slices"

	"quorumlab/server/internal/workshop"
)

// currentTask returns the server's exercise with an ID, or nil.
func (s *Server) currentTask(id string) *Task {
	i := slices.IndexFunc(s.Tasks, func(t Task) bool { return t.ID == id })
	if i < 0 {
		return nil
	}
	return &s.Tasks[i]
}

// relocated returns a copy of an edition with the lesson whose page has the exercise now. No other page can start it.
func (s *Server) relocated(e *workshop.Edition) *workshop.Edition {
	moved, t := *e, s.currentTask(e.ID)
	if t != nil && t.Lesson != "" {
		moved.Lesson = t.Lesson
	}
	return &moved
}

// isMissing reports whether an edition needs a page that the course no longer has.
func (s *Server) isMissing(e *workshop.Edition) bool {
	return e.Pool == nil && len(e.Incidents) == 0 && s.currentTask(e.ID) == nil
}

// courseChanges names the workshop's items that are no longer in the course, and those that were edited since.
func (c *call) courseChanges() (missing, edited []string, err error) {
	items, err := c.describeItems(c.workshop)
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
		current, err := c.currentTask(it.ID).Edition()
		if err != nil {
			return nil, nil, err
		}
		same := func(a, b workshop.Variant) bool {
			return a.SHA256 == b.SHA256 && a.Task == b.Task && a.Explain == b.Explain && a.Solution == b.Solution
		}
		if !slices.EqualFunc(it.edition.Variants, current.Variants, same) {
			edited = append(edited, it.Label())
		}
	}
	return missing, edited, nil
}
