package handler

import (
	"slices"
	"strings"

	"quorumlab/server/workshop"
)

// tab is a link in a workshop's navigation.
type tab struct {
	Name, Path string
	templates  string // of the pages that belong to it
	Current    bool
}

// tabGroups is the navigation. A group links to its first tab, and shows its tabs only while it is current.
var tabGroups = []struct {
	name string
	tabs []tab
}{
	{"Board", []tab{
		{Name: "Progress", templates: "board"},
		{Name: "Questions", Path: "/questions", templates: "questions"},
		{Name: "Exam", Path: "/exam", templates: "exam exam-open"},
		{Name: "Live", Path: "/live", templates: "live"},
		{Name: "Join", Path: "/wall", templates: "wall"},
	}},
	{"Grades", []tab{
		{Name: "Gradebook", Path: "/grades", templates: "grades cell ungraded"},
		{Name: "Review", Path: "/review", templates: "review"},
		{Name: "Weights", Path: "/weights", templates: "weights"},
		{Name: "LMS", Path: "/lms", templates: "lms"},
		{Name: "Statistics", Path: "/statistics", templates: "statistics compare"},
		{Name: "Corrections", Path: CorrectionsPage, templates: "corrections correct correction"},
	}},
	{"People", []tab{
		{Name: "Learners", Path: "/people", templates: "people person roster link"},
		{Name: "Groups", Path: "/groups", templates: "groups"},
		{Name: "Staff", Path: "/staff", templates: "staff"},
	}},
	{"Content", []tab{
		{Name: "Items", Path: "/items", templates: "items add-items"},
		{Name: "Exam tasks", Path: ComposePage, templates: "exam-tasks"},
	}},
	{"Settings", []tab{
		{Name: "General", Path: "/settings", templates: "settings storage"},
		{Name: "Certificates", Path: "/certificates", templates: "certificates"},
		{Name: "API tokens", Path: "/tokens", templates: "tokens"},
		{Name: "History", Path: "/history", templates: "history"},
	}},
}

// navigation is the two levels of tabs on one page.
type navigation struct {
	Groups []tab
	Tabs   []tab  // of the current group, unless it has only one
	title  string // of the page
}

// has reports whether the page with a template belongs to the tab.
func (t tab) has(template string) bool { return slices.Contains(strings.Fields(t.templates), template) }

// navigationOf returns the navigation of the page with a template. A tab that does not apply to the workshop appears
// only on its own pages, which links can still open.
func navigationOf(w *workshop.Workshop, hasCourse bool, template string) navigation {
	n := navigation{title: w.Title}
	hidden := map[string]bool{
		"/exam":     !w.HasExam(),
		ComposePage: !w.HasExam() || !w.Sealed,
		"/lms":      !hasCourse,
	}
	for _, group := range tabGroups {
		tabs := slices.DeleteFunc(slices.Clone(group.tabs), func(t tab) bool { return hidden[t.Path] && !t.has(template) })
		i := slices.IndexFunc(tabs, func(t tab) bool { return t.has(template) })
		n.Groups = append(n.Groups, tab{Name: group.name, Path: tabs[0].Path, Current: i >= 0})
		if i < 0 {
			continue
		}
		tabs[i].Current, n.title = true, tabs[i].Name+" · "+w.Title
		if i == 0 {
			n.title = group.name + " · " + w.Title
		}
		if len(tabs) > 1 {
			n.Tabs = tabs
		}
	}
	return n
}

const ComposePage = "/exam/tasks"

// CorrectionsPage lists a workshop's corrections. Like ComposePage, it takes a ZIP file.
const CorrectionsPage = "/corrections"
