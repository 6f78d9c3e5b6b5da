package workshopserver

import (
	"bytes"
	"io/fs"
	"path"
	"slices"
	"sync"

	"go.yaml.in/yaml/v4"

	"quorumlab/internal/course/content"
	"quorumlab/server/site/course"
	"quorumlab/server/workshop/web/handler"
)

// readingsOf returns the lessons that a workshop may name, and a function that returns a lesson's marked questions.
// Those include the retired ones, whose stored answers staff can still see.
//
// Only the questions need the lessons rendered, which is slow. For the built-in course, that waits until they are
// used. Custom lessons are rendered now, because their files may change while the server runs.
func readingsOf(own *course.Custom) (all []handler.Reading, questions func(lesson string) []content.Question, err error) {
	render := sync.OnceValues(func() ([]*content.Lesson, error) { return content.Course(course.LessonsOf(own)...) })
	list := render
	if len(own.Lessons) == 0 {
		list = builtInFrontMatter
	}
	lessons, err := list()
	for _, l := range lessons {
		all = append(all, handler.Reading{ID: l.ID, Title: l.Title, Minutes: l.Minutes})
	}
	return all, func(id string) []content.Question {
		lessons, _ := render() // built-in lessons were checked when the site was built
		for _, l := range lessons {
			if l.ID == id {
				return slices.Concat(l.Questions, content.RetiredQuestions(l))
			}
		}
		return nil
	}, err
}

// builtInFrontMatter returns the built-in lessons in order, without their pages.
func builtInFrontMatter() (lessons []*content.Lesson, err error) {
	files, err := fs.Glob(content.Embedded(), "*/lesson.md")
	for _, file := range files {
		text, err := fs.ReadFile(content.Embedded(), file)
		if err != nil {
			return nil, err
		}
		lesson := &content.Lesson{ID: path.Dir(file)}
		frontMatter, _, _ := bytes.Cut(text, []byte("\n---"))
		if err := yaml.Unmarshal(frontMatter, &lesson.Meta); err != nil {
			return nil, err
		}
		if lesson.Minutes == 0 {
			lesson.Minutes = content.EstimateMinutes(string(text))
		}
		lessons = append(lessons, lesson)
	}
	content.Sort(lessons)
	return lessons, err
}
