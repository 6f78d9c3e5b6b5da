package catalog

import (
	"fmt"
	"net/url"
	"slices"
	"strings"

	"quorumlab/internal/readable"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/web/handler"
)

// Modules lists, by track, the modules that would add something to a workshop, and checks what a form selects.
func Modules(s *handler.Server, w *workshop.Workshop, form url.Values) []Topic {
	var topics []Topic
	for _, m := range s.Modules {
		units, minutes := missingUnits(s, w, m)
		if len(units) == 0 {
			continue
		}
		if len(topics) == 0 || topics[len(topics)-1].Title != m.Track {
			topics = append(topics, Topic{Title: m.Track})
		}
		track := &topics[len(topics)-1]
		track.Choices = append(track.Choices, Choice{
			Field: "module", Value: m.ID, Title: m.Title, Preview: "/#module-" + m.ID,
			Detail:  fmt.Sprintf("%s, %d min. %s", readable.Count(len(units), "item"), minutes, m.Outcome),
			Checked: slices.Contains(form["module"], m.ID),
		})
	}
	return topics
}

// AppendModules adds the items of a form's modules to a draft, and describes the modules for the history. Each module
// gets a new section, unless section names one. Modules share lessons, which only the first one adds.
func AppendModules(s *handler.Server, draft *workshop.Workshop, form url.Values, section string) (titles []string, err error) {
	for _, id := range form["module"] {
		if !slices.ContainsFunc(s.Modules, func(m handler.Module) bool { return m.ID == id }) {
			return nil, workshop.Invalid("there is no module %q", id)
		}
	}
	for _, m := range s.Modules {
		units, _ := missingUnits(s, draft, m)
		if len(units) == 0 || !slices.Contains(form["module"], m.ID) {
			continue
		}
		into := section
		if into == "" {
			into = workshop.NewID()
			title := workshop.FitName(m.Title, workshop.MaxName)
			draft.Sections = append(draft.Sections, &workshop.Section{ID: into, Title: title})
		}
		for _, unit := range units {
			items, err := CurrentItems(s, unit, into)
			if err != nil {
				return nil, err
			}
			draft.Items = append(draft.Items, items...)
		}
		titles = append(titles, "module "+m.Title)
	}
	return titles, nil
}

// missingUnits returns the steps of a module that a workshop does not have yet, and their time.
func missingUnits(s *handler.Server, w *workshop.Workshop, m handler.Module) (units []string, minutes int) {
	for _, unit := range m.Units {
		if needs, ok := minutesOf(s, unit); ok && w.Item(unit).Kind == "" {
			units = append(units, unit)
			minutes += needs
		}
	}
	return units, minutes
}

// minutesOf is not ok for what cannot be a step, such as an exercise that a custom course has made an exam task.
func minutesOf(s *handler.Server, unit string) (minutes int, ok bool) {
	if id, isLesson := strings.CutPrefix(unit, workshop.LessonPrefix); isLesson {
		if i := LessonIndex(s, id); i >= 0 {
			return s.Lessons[i].Minutes, true
		}
	}
	for _, t := range s.Tasks {
		if t.ID == unit && !t.Exam {
			return t.Minutes, true
		}
	}
	return 0, false
}
