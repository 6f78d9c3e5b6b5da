package build

import (
	"cmp"
	"slices"

	"quorumlab/internal/course/exercises"
)

const (
	catalogAddress  = "/exercises/"
	catalogTemplate = "catalog.html"
)

// CatalogEntry is a row of the exercise catalog.
type CatalogEntry struct {
	CardExercise
	Summary      string // may be empty
	Lesson, Part string // titles
	LessonURL    string // of the section that teaches the exercise, if it names one
	Kind         string // practice, runbook, program or exam
	Cluster      string // etcd or machines
}

// CatalogGroup is the exercises of one module, the exam tasks, or the exercises that belong to no module.
type CatalogGroup struct {
	Track   *Track  // nil unless Module is set
	Module  *Module // nil for the last two groups
	Exam    bool
	Entries []CatalogEntry
}

// addCatalog adds the page that lists the exercises in course order, followed by the exam tasks.
func (b *builder) addCatalog() error {
	var listed []*exercise
	for _, l := range b.listed() {
		for _, e := range b.ofLesson(l) {
			if b.listedUnder(e) == l.ID { // a lesson can also show another lesson's exercise
				listed = append(listed, e)
			}
		}
	}
	t := b.messages.must
	page := Page{
		Kind: "catalog", Address: catalogAddress, Title: t("catalog.title"), Description: t("catalog.description"),
	}
	for _, e := range append(listed, b.publicExamTasks()...) {
		l := b.lessonByID(b.listedUnder(e))
		entry := CatalogEntry{
			CardExercise: CardExercise{e.ID, e.Title, e.URL, e.Minutes, e.Level},
			Summary:      e.summary, Lesson: l.Title, Part: l.Part, LessonURL: address(l),
			Kind: cmp.Or(e.config.Kind, "practice"), Cluster: "etcd",
		}
		if e.config.Section != nil && l.ID == e.lesson {
			entry.LessonURL = e.config.Section.URL
		}
		if e.config.World.Topology != "" {
			entry.Cluster = "machines"
		}
		page.Catalog = append(page.Catalog, entry)
	}
	page.CatalogGroups = b.groupCatalog(page.Catalog)
	return b.addPage(catalogAddress+"index.html", page)
}

// groupCatalog puts each entry into one group: the first module that has it as a step, or else the first that has
// its lesson. It returns no empty group.
func (b *builder) groupCatalog(entries []CatalogEntry) []CatalogGroup {
	var groups []CatalogGroup
	for i := range b.tracks {
		track := &b.tracks[i]
		for j := range track.Modules {
			groups = append(groups, CatalogGroup{Track: track, Module: &track.Modules[j]})
		}
	}
	other, exam := len(groups), len(groups)+1
	groups = append(groups, CatalogGroup{}, CatalogGroup{Exam: true})
	firstWith := func(matches func(TrackStep) bool) int {
		return slices.IndexFunc(groups[:other], func(g CatalogGroup) bool { return slices.ContainsFunc(g.Module.Steps, matches) })
	}
	for _, entry := range entries {
		lesson := b.listedUnder(b.exercises[entry.ID])
		asStep := firstWith(func(s TrackStep) bool { return s.Exercise == entry.ID })
		taught := firstWith(func(s TrackStep) bool { return s.Exercise == "" && s.Lesson == lesson })
		at := other
		switch {
		case entry.Kind == exercises.Exam:
			at = exam
		case asStep >= 0:
			at = asStep
		case taught >= 0:
			at = taught
		}
		groups[at].Entries = append(groups[at].Entries, entry)
	}
	return slices.DeleteFunc(groups, func(g CatalogGroup) bool { return len(g.Entries) == 0 })
}

// publicExamTasks returns the exam's built-in tasks. An instructor's own tasks are not advertised before the exam.
func (b *builder) publicExamTasks() (tasks []*exercise) {
	if b.exam == nil {
		return nil
	}
	for _, id := range b.exam.Tasks {
		if e := b.exercises[id]; !e.own {
			tasks = append(tasks, e)
		}
	}
	return tasks
}
