package build

import (
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"quorumlab/internal/course/exercises"
)

const (
	onCallAddress  = "/on-call/"
	onCallTemplate = "oncall.html"
)

// ConfigCause describes a cause of incidents to the on-call page.
type ConfigCause struct {
	ID      string `json:"id"`
	Title   string `json:"title"`
	Symptom string `json:"symptom"`
	Level   int    `json:"level"` // 1 is easy, 2 is medium
}

// hasOnCall reports whether the exercises include incidents, which link to lessons of the built-in course.
func (b *builder) hasOnCall() bool {
	return slices.ContainsFunc(b.Exercises, func(folder exercises.Folder) bool {
		_, err := fs.Stat(folder.FS, "incidents")
		return err == nil
	})
}

// addOnCall adds the on-call page, and one file of incidents for each difficulty.
func (b *builder) addOnCall() error {
	if !b.hasOnCall() {
		return nil
	}
	levels, causes, err := exercises.OnCall(b.ownCauses)
	errs := []error{err}
	config := b.config(nil)
	config.Preludes, config.Trials = nil, b.Kit.Assets[TrialsAsset]
	config.keepOnlyLessonIDs()
	for _, cause := range causes {
		errs = append(errs, b.checkCause(cause))
		config.Causes = append(config.Causes, ConfigCause{cause.ID, cause.Title, cause.Cause.Symptom, cause.Level})
		section := sectionAnchor(b.lessonByID(cause.Lesson), cause.Section)
		b.causes = append(b.causes, outlineTask{ID: cause.ID, Lesson: cause.Lesson, Section: section})
	}
	if err := errors.Join(errs...); err != nil {
		return err
	}
	for _, level := range levels {
		variants, err := b.addVariants(level)
		if err != nil {
			return err
		}
		config.Exercises = append(config.Exercises, ConfigExercise{
			ID: level.ID, Title: level.Title, Kind: level.Kind, Minutes: level.Minutes, Points: level.Spec.Points(),
			Variants: variants,
		})
	}
	t := b.messages.must
	return b.addPage(onCallAddress+"index.html", Page{
		Kind: "oncall", Address: onCallAddress, Title: t("oncall.title"), Description: t("oncall.description"),
		Config: config,
	})
}

// checkCause checks the explanation of a cause, and the lesson and section that its debrief links to.
func (b *builder) checkCause(cause *exercises.Exercise) error {
	file := cause.File()
	e := &exercise{
		lesson: cause.Lesson, lessonAt: fmt.Sprintf("%s:%d", file, cause.LessonLine),
		section: cause.Section, sectionAt: fmt.Sprintf("%s:%d", file, cause.SectionLine),
	}
	for _, own := range b.ownCauses {
		e.own = e.own || own.ID == cause.ID
	}
	_, err := explanation(cause)
	return errors.Join(err, b.resolveLesson(e))
}

func (b *builder) onCallSearchPage() searchPage {
	t := b.messages.must
	return searchPage{
		URL: onCallAddress, Kind: "exercise", Title: t("oncall.title"),
		Parts: []searchPart{{Text: t("oncall.description"), Answers: t("oncall.keywords")}},
	}
}
