package workshop

import "strings"

// The drafts of a lesson are its progress.
const (
	LessonOpened = "opened"
	LessonRead   = "read"
)

// IsLesson reports whether an item key names a lesson.
func IsLesson(key string) bool { return strings.HasPrefix(key, LessonPrefix) }

// Kinds of items.
const (
	LessonItem   = "lesson"
	exerciseItem = "exercise"
	ExamItem     = "exam" // one task of the exam
)

// LessonPrefix marks lessons where they share a namespace with exercises, because IDs can be equal.
const LessonPrefix = "lesson:"

// Item is a lesson or an exercise in a workshop.
type Item struct {
	Kind, ID, Section string
	Lab               string
	Edition           *Edition // only set on an exercise that is being added
	Worth             int      // the points of a sealed exam's task, to which those of its runs are scaled; otherwise 0
}

// Sealed reports whether the item is a task of a sealed exam.
func (it Item) Sealed() bool { return it.Worth > 0 }

// ItemOf returns the item that adds an exercise or exam task to a workshop, to be run in a lab.
func ItemOf(e *Edition, lab string) *Item {
	if e.Pool != nil {
		return &Item{Kind: ExamItem, ID: e.ID, Lab: lab, Edition: e, Worth: e.Points}
	}
	if e.Exam {
		return &Item{Kind: ExamItem, ID: e.ID, Lab: lab, Edition: e}
	}
	return &Item{Kind: exerciseItem, ID: e.ID, Lab: lab, Edition: e}
}

// Key identifies the item in the API and in stored work.
func (it *Item) Key() string {
	if it.Kind == LessonItem {
		return LessonPrefix + it.ID
	}
	return it.ID
}

// ExamUnit is the [Item.Unit] of all exam tasks. It is not a valid exercise ID.
const ExamUnit = "exam:"

// Unit identifies what staff add, move and remove as a whole.
func (it *Item) Unit() string {
	if it.Kind == ExamItem {
		return ExamUnit
	}
	return it.Key()
}

// Item returns the item with a key or unit. If there is none, the result has no Kind.
func (w *Workshop) Item(key string) Item {
	for _, it := range w.Items {
		if it.Key() == key || it.Unit() == key {
			return *it
		}
	}
	return Item{}
}
