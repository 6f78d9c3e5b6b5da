package build

import (
	"errors"
	"maps"
	"slices"

	"quorumlab/internal/course/exercises"
	"quorumlab/server/site/headers"
)

// addEmbedded adds the pages that stand in other people's: the lab alone, that
// of each lesson, and each exercise with its task.
func (b *builder) addEmbedded() error {
	if b.packaged != nil {
		return nil
	}
	const prefix = headers.EmbedPrefix
	var errs []error
	add := func(address string, page Page) {
		page.Kind, page.Address = "embed", address
		if page.Config.Lesson != "" {
			page.Config.Lesson = "embed-" + page.Config.Lesson // its runs are not those of the lesson's own page
		}
		page.Config.Tracks = nil
		page.Config.keepOnlyLessonIDs()
		errs = append(errs, b.addPage(address+"index.html", page))
	}
	t := b.messages.must
	add(prefix+"lab/", Page{Title: t("lab.title"), Description: t("lab.description"), Whole: "/lab/", Config: b.config(nil)})
	for _, l := range b.lessons {
		config := b.config(l)
		config.Exercises, config.Trials = nil, ""
		add(prefix+"lessons/"+l.ID+"/", Page{Title: l.Title, Description: l.Summary, Whole: address(l), Config: config})
	}
	for _, id := range slices.Sorted(maps.Keys(b.exercises)) {
		e := b.exercises[id]
		if e.config.Kind == exercises.Exam {
			continue
		}
		config := b.exerciseConfig(e)
		add(prefix+"exercises/"+id+"/", Page{
			Title: e.Title, Description: t("lab.description"), Whole: e.URL, Task: &e.Exercise, Config: config,
		})
	}
	return errors.Join(errs...)
}
