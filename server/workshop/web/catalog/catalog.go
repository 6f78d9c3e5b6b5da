// Package catalog describes the exercises and lessons of the course and of a workshop, for the pages of several topics.
package catalog

import (
	"fmt"
	"net/url"
	"slices"
	"strings"

	"quorumlab/grader"
	"quorumlab/internal/course/content"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/web/handler"
)

// ItemInfo is an item with what pages show about it.
type ItemInfo struct {
	*workshop.Item
	Title, page     string
	Minutes, Points int
	Steps           []string
	edition         *workshop.Edition // nil for a lesson
	missing         bool              // from the server's course
}

// Label is the title with the item's kind, unless it is an exercise.
func (it ItemInfo) Label() string {
	switch it.Kind {
	case workshop.LessonItem:
		return "Lesson: " + it.Title
	case workshop.ExamItem:
		return "Exam: " + it.Title
	}
	return it.Title
}

// Pool returns the pool of a sealed task, and otherwise nil.
func (it ItemInfo) Pool() *workshop.Pool {
	if it.edition == nil {
		return nil
	}
	return it.edition.Pool
}

func LessonIndex(s *handler.Server, id string) int {
	return slices.IndexFunc(s.Lessons, func(r handler.Reading) bool { return r.ID == id })
}

func DescribeItems(c *handler.Call, w *workshop.Workshop) (all []ItemInfo, err error) {
	for _, it := range w.Items {
		info := ItemInfo{Item: it, Title: it.ID, page: "/lessons/" + it.ID + "/"}
		if it.Kind != workshop.LessonItem {
			e, err := c.Store.Records.EditionIn(c.Ctx(), w, it.ID)
			if err != nil {
				return nil, err
			}
			info = ItemInfo{it, e.Title, Relocated(c.Server, e).Page(), e.Minutes, e.Points, e.Steps, e, isMissing(c.Server, e)}
			if w.Corrections.LeftOut(it.ID) {
				info.Points = 0
			}
		} else if i := LessonIndex(c.Server, it.ID); i >= 0 {
			info.Title, info.Minutes = c.Lessons[i].Title, c.Lessons[i].Minutes
		} else {
			info.missing = true
		}
		all = append(all, info)
	}
	return all, nil
}

// CurrentItems returns the server's current version of a unit, or nothing if it has none.
func CurrentItems(s *handler.Server, unit, section string) (items []*workshop.Item, err error) {
	if id, ok := strings.CutPrefix(unit, workshop.LessonPrefix); ok && LessonIndex(s, id) >= 0 {
		items = append(items, &workshop.Item{Kind: workshop.LessonItem, ID: id, Section: section})
	}
	for _, t := range s.Tasks {
		if t.ID == unit || t.Exam && !t.Unlisted && unit == workshop.ExamUnit {
			e, err := t.Edition()
			if err != nil {
				return nil, err
			}
			items = append(items, workshop.ItemOf(e, s.Lab))
			items[len(items)-1].Section = section
		}
	}
	return items, nil
}

// Choice is a checkbox or radio button in the catalog.
type Choice struct {
	Field, Value, Title, Detail, Preview string
	Checked, Radio                       bool
	Unit                                 string
}

// Topic is a lesson with its exercises, or the exam.
type Topic struct {
	Title   string
	Choices []Choice
}

// Catalog lists what can be added to a workshop, in course order, and checks what a form selects.
func Catalog(s *handler.Server, w *workshop.Workshop, form url.Values) []Topic {
	topics := make([]Topic, len(s.Lessons)+2)
	other, exam := len(s.Lessons), len(s.Lessons)+1
	topics[other].Title, topics[exam].Title = "Other exercises", "Exam"
	add := func(index int, c Choice) {
		if c.Checked = c.Checked || slices.Contains(form[c.Field], c.Value); !w.Has(c.Unit) {
			topics[index].Choices = append(topics[index].Choices, c)
		}
	}
	for i, l := range s.Lessons {
		topics[i].Title = l.Title
		add(i, Choice{
			Field: "lesson", Value: l.ID, Title: "Lesson", Detail: fmt.Sprintf("%d min", l.Minutes),
			Preview: "/lessons/" + l.ID + "/", Unit: workshop.LessonPrefix + l.ID,
		})
	}
	examTasks := 0
	for _, t := range s.Tasks {
		if t.Unlisted {
			continue
		}
		index, detail := LessonIndex(s, t.Lesson), fmt.Sprintf("level %d, %d min", t.Level, t.Minutes)
		if index < 0 {
			index = other
		}
		examTasks += workshop.Bit(t.Exam)
		// Scripts can select single exam tasks.
		if !t.Exam || slices.Contains(form["task"], t.ID) {
			add(index, Choice{
				Field: "task", Value: t.ID, Title: t.Title, Detail: detail, Preview: "/class/preview/" + t.ID, Unit: t.ID,
			})
		}
	}
	if examTasks > 0 {
		add(exam, Choice{
			Field: "exam", Value: "1", Title: "Timed exam", Detail: "a draft, until you choose its tasks and open it",
			Checked: form.Get("exam") != "", Unit: workshop.ExamUnit,
		})
	}
	return slices.DeleteFunc(topics, func(t Topic) bool { return len(t.Choices) == 0 })
}

// ChosenItems returns the checked items of a catalog, and their titles.
func ChosenItems(s *handler.Server, topics []Topic, section string) (all []*workshop.Item, titles []string, err error) {
	for _, t := range topics {
		for _, c := range t.Choices {
			if !c.Checked {
				continue
			}
			items, err := CurrentItems(s, c.Unit, section)
			if err != nil {
				return nil, nil, err
			}
			if workshop.IsLesson(c.Unit) {
				c.Title += ": " + t.Title
			}
			all, titles = append(all, items...), append(titles, c.Title)
		}
	}
	return all, titles, nil
}

// PreviewsOf describes the first variant of an exercise, or of each task in a pool if this is its first draw.
func PreviewsOf(s *handler.Server, e *workshop.Edition) (tasks []handler.View, err error) {
	if e.Pool == nil {
		return []handler.View{{"Edition": e, "Task": TaskHTML(s, e.Variants[0].Task), "Solution": sampleSolution(e)}}, nil
	}
	for variants, i := e.Variants, 0; e.Pool.Draw == 0 && i < len(e.Pool.Tasks); i++ {
		spec, err := grader.Parse(variants[0].Spec)
		if err != nil {
			return nil, err
		}
		task := &workshop.Edition{Title: e.Pool.Tasks[i].Title, Minutes: e.Minutes, Points: e.Points}
		for _, step := range spec.Steps {
			if !strings.Contains(variants[0].Task, "<li>"+workshop.CodeHTML(step.Title)+"</li>") { // as sealing lists them
				task.Steps = append(task.Steps, step.Title)
			}
		}
		shown := handler.View{"Edition": task, "Task": TaskHTML(s, variants[0].Task)}
		if len(e.Pool.Tasks) > 1 {
			shown["Pool"] = strings.TrimSuffix(e.Title, ", task 1")
		}
		tasks = append(tasks, shown)
		variants = variants[e.Pool.Tasks[i].Variants:]
	}
	return tasks, nil
}

// sampleSolution is for staff, who may find it neither on the public site nor as a learner. An exam task has its solution
// in each report, and an incident has one for every cause.
func sampleSolution(e *workshop.Edition) string {
	return handler.Unless(e.Exam || len(e.Incidents) > 0, e.Variants[0].Solution)
}

// ItemKey returns the item in the address, whose colon may be escaped.
func ItemKey(c *handler.Call) string {
	key, _ := url.PathUnescape(c.Param("exercise")) // an invalid key matches no item
	return key
}

func QuestionsOf(s *handler.Server, lesson string) []content.Question {
	if s.Questions == nil {
		return nil
	}
	return s.Questions(lesson)
}
