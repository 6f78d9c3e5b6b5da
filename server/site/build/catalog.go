package build

import "cmp"

const (
	catalogAddress = "/exercises/"
	// catalogTemplate is optional, because kits that were written for earlier releases do not have it.
	catalogTemplate = "catalog.html"
)

// CatalogEntry is a row of the exercise catalog.
type CatalogEntry struct {
	CardExercise
	Lesson, Part string // titles
	LessonURL    string // of the section that teaches the exercise, if it names one
	Kind         string // practice, runbook, program or exam
	Cluster      string // etcd or machines
}

// addCatalog adds the page that lists the exercises in course order, followed by the exam tasks.
func (b *builder) addCatalog() error {
	if b.templates[catalogTemplate] == nil {
		return nil
	}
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
			CardExercise: CardExercise{e.ID, e.Title, b.exerciseAddress(e), e.Minutes, e.Level},
			Lesson:       l.Title, Part: l.Part, LessonURL: address(l),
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
	return b.addPage(catalogAddress+"index.html", page)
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
