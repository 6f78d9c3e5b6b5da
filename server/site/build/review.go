package build

import (
	"errors"
	"maps"
	"slices"

	"quorumlab/internal/course/content"
	"quorumlab/internal/course/exercises"
)

const (
	reviewAddress  = "/review/"
	quizAddress    = "/review/quiz/"
	reviewTemplate = "review.html"
	// minQuizLessons is MIN_LESSONS of static/src/page/review/placement.ts. Fewer answers say too little.
	minQuizLessons = 6
)

// outline is Outline of static/src/page/course/outline.ts: everything that a learner's progress can refer to.
type outline struct {
	Lessons    []outlineLesson `json:"lessons"`
	Exercises  []outlineTask   `json:"exercises"`
	ExamTasks  []outlineTask   `json:"examTasks"`
	Causes     []outlineTask   `json:"causes"`
	Tracks     []Track         `json:"tracks"`
	FirstTrack string          `json:"firstTrack"`
	Pass       *int            `json:"pass,omitempty"`
	OneTrack   bool            `json:"oneTrack,omitempty"`
}

type outlineLesson struct {
	ID        string   `json:"id"`
	Title     string   `json:"title"`
	URL       string   `json:"url"`
	Part      int      `json:"part"`
	Exercises []string `json:"exercises"`
	Questions []string `json:"questions"`
	Retired   []string `json:"retired,omitempty"`
}

type outlineTask struct {
	ID      string `json:"id"`
	Title   string `json:"title,omitempty"`
	Lesson  string `json:"lesson"`
	Section string `json:"section,omitempty"`
	Minutes int    `json:"minutes,omitempty"`
	URL     string `json:"url,omitempty"`
}

func (b *builder) outline() *outline {
	o := &outline{
		Lessons: []outlineLesson{}, Exercises: []outlineTask{}, ExamTasks: []outlineTask{},
		Causes: append([]outlineTask{}, b.causes...), Tracks: append([]Track{}, b.tracks...),
		OneTrack: b.packaged != nil && b.packaged.ID != "",
	}
	if first := b.firstTrack(); first != nil {
		o.FirstTrack = first.ID
	}
	if b.exam != nil {
		o.Pass = &b.exam.Pass
	}
	parts, _ := courseMap(b.cards(b.listed(), ""))
	for _, part := range parts {
		for _, card := range part.Lessons {
			lesson := outlineLesson{card.ID, card.Title, card.URL, part.Number, []string{}, []string{}, nil}
			for _, e := range card.Exercises {
				lesson.Exercises = append(lesson.Exercises, e.ID)
			}
			for _, q := range b.lessonByID(card.ID).Questions {
				lesson.Questions = append(lesson.Questions, card.ID+"."+q.Key)
			}
			for _, q := range content.RetiredQuestions(b.lessonByID(card.ID)) {
				lesson.Retired = append(lesson.Retired, card.ID+"."+q.Key)
			}
			o.Lessons = append(o.Lessons, lesson)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(b.exercises)) {
		e := b.exercises[id]
		lesson := b.listedUnder(e)
		task := outlineTask{id, e.Title, lesson, sectionAnchor(b.lessonByID(lesson), e.section), e.Minutes, ""}
		if e.config.Kind != exercises.Exam {
			task.URL = e.URL
			o.Exercises = append(o.Exercises, task)
		} else if !e.own { // an instructor's own tasks are not advertised before the exam
			o.ExamTasks = append(o.ExamTasks, task)
		}
	}
	return o
}

// sectionAnchor resolves a former anchor. It returns "" if a custom lesson has dropped the section.
func sectionAnchor(lesson *content.Lesson, section string) string {
	if lesson == nil || section == "" {
		return ""
	}
	heading, _ := lesson.Section(section)
	return heading.ID
}

// firstTrack returns where a new learner starts, or nil for the first lesson of the full course: an LMS may require
// all of it, or an instructor may have put a lesson of their own first.
func (b *builder) firstTrack() *Track {
	if b.packaged != nil && b.packaged.ID != "" {
		return b.packaged
	}
	if b.packaged != nil || len(b.tracks) == 0 || len(b.tracks[0].Steps) == 0 {
		return nil
	}
	if first := b.listed()[0]; first.Own && !b.tracks[0].visits(first.ID) {
		return nil
	}
	return &b.tracks[0]
}

// hasQuiz is false in a package, because the LMS decides where a learner starts.
func (b *builder) hasQuiz() bool {
	marked := 0
	for _, l := range b.listed() {
		marked += b2i(len(l.Questions) > 0)
	}
	return b.packaged == nil && marked >= minQuizLessons
}

// addReview adds the review and the placement quiz, which share a template.
func (b *builder) addReview() error {
	add := func(address, title, description string) error {
		page := Page{Kind: "review", Address: address, Title: title, Description: description}
		return b.addPage(address+"index.html", page)
	}
	t := b.messages.must
	err := add(reviewAddress, t("review.title"), t("review.description"))
	title, description := t("quiz.title"), t("quiz.description") // checkMessages wants every message used
	if b.hasQuiz() {
		err = errors.Join(err, add(quizAddress, title, description))
	}
	return err
}
