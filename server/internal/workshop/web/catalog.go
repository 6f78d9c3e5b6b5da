package web

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"quorumlab/grader"
	"quorumlab/server/internal/workshop"
)

// itemInfo is an item with what pages show about it.
type itemInfo struct {
	*workshop.Item
	Title, page     string
	Minutes, Points int
	steps           []string
	edition         *workshop.Edition // nil for a lesson
	missing         bool              // from the server's course
}

// Label is the title with the item's kind, unless it is an exercise.
func (it itemInfo) Label() string {
	switch it.Kind {
	case workshop.LessonItem:
		return "Lesson: " + it.Title
	case workshop.ExamItem:
		return "Exam: " + it.Title
	}
	return it.Title
}

func (s *Server) lessonIndex(id string) int {
	return slices.IndexFunc(s.Lessons, func(r Reading) bool { return r.ID == id })
}

func (c *call) describeItems(w *workshop.Workshop) (all []itemInfo, err error) {
	for _, it := range w.Items {
		info := itemInfo{Item: it, Title: it.ID, page: "/lessons/" + it.ID + "/"}
		if it.Kind != workshop.LessonItem {
			e, err := c.Store.Records.Edition(c.ctx(), w.ID, it.ID)
			if err != nil {
				return nil, err
			}
			info = itemInfo{it, e.Title, c.relocated(e).Page(), e.Minutes, e.Points, e.Steps, e, c.isMissing(e)}
		} else if i := c.lessonIndex(it.ID); i >= 0 {
			info.Title, info.Minutes = c.Lessons[i].Title, c.Lessons[i].Minutes
		} else {
			info.missing = true
		}
		all = append(all, info)
	}
	return all, nil
}

// currentItems returns the server's current version of a unit, or nothing if it has none.
func (s *Server) currentItems(unit, section string) (items []*workshop.Item, err error) {
	if id, ok := strings.CutPrefix(unit, workshop.LessonPrefix); ok && s.lessonIndex(id) >= 0 {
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

// choice is a checkbox or radio button in the catalog.
type choice struct {
	Field, Value, Title, Detail, Preview string
	Checked, Radio                       bool
	unit                                 string
}

// topic is a lesson with its exercises, or the exam.
type topic struct {
	Title   string
	Choices []choice
}

// catalog lists what can be added to a workshop, in course order, and checks what a form selects.
func (s *Server) catalog(w *workshop.Workshop, form url.Values) []topic {
	topics := make([]topic, len(s.Lessons)+2)
	other, exam := len(s.Lessons), len(s.Lessons)+1
	topics[other].Title, topics[exam].Title = "Other exercises", "Exam"
	add := func(index int, c choice) {
		if c.Checked = c.Checked || slices.Contains(form[c.Field], c.Value); w.Item(c.unit).Kind == "" {
			topics[index].Choices = append(topics[index].Choices, c)
		}
	}
	for i, l := range s.Lessons {
		topics[i].Title = l.Title
		add(i, choice{
			Field: "lesson", Value: l.ID, Title: "Lesson", Detail: fmt.Sprintf("%d min", l.Minutes),
			Preview: "/lessons/" + l.ID + "/", unit: workshop.LessonPrefix + l.ID,
		})
	}
	examTasks := 0
	for _, t := range s.Tasks {
		if t.Unlisted {
			continue
		}
		index, detail := s.lessonIndex(t.Lesson), fmt.Sprintf("level %d, %d min", t.Level, t.Minutes)
		if index < 0 {
			index = other
		}
		examTasks += bit(t.Exam)
		// Scripts can select single exam tasks.
		if !t.Exam || slices.Contains(form["task"], t.ID) {
			add(index, choice{
				Field: "task", Value: t.ID, Title: t.Title, Detail: detail, Preview: "/class/preview/" + t.ID, unit: t.ID,
			})
		}
	}
	if examTasks > 0 {
		add(exam, choice{
			Field: "exam", Value: "1", Title: "Timed exam", Detail: workshop.Count(examTasks, "task"),
			Preview: "/class/preview/" + workshop.ExamUnit, Checked: form.Get("exam") != "", unit: workshop.ExamUnit,
		})
	}
	return slices.DeleteFunc(topics, func(t topic) bool { return len(t.Choices) == 0 })
}

// chosenItems returns the checked items of a catalog, and their titles.
func (s *Server) chosenItems(topics []topic, section string) (all []*workshop.Item, titles []string, err error) {
	for _, t := range topics {
		for _, c := range t.Choices {
			if !c.Checked {
				continue
			}
			items, err := s.currentItems(c.unit, section)
			if err != nil {
				return nil, nil, err
			}
			if workshop.IsLesson(c.unit) {
				c.Title += ": " + t.Title
			}
			all, titles = append(all, items...), append(titles, c.Title)
		}
	}
	return all, titles, nil
}

// showPreview shows the task and steps of an exercise or of the exam: the workshop's version if the address
// has a workshop, and otherwise the current one.
func (c *call) showPreview() (err error) {
	var items []*workshop.Item
	if c.workshop != nil {
		items = slices.DeleteFunc(slices.Clone(c.workshop.Items),
			func(it *workshop.Item) bool { return it.Unit() != c.itemKey() })
	} else if items, err = c.currentItems(c.itemKey(), ""); err != nil {
		return err
	}
	if len(items) == 0 || workshop.IsLesson(c.itemKey()) {
		return workshop.ErrNone
	}
	var tasks []view
	for _, it := range items {
		e := it.Edition
		if e == nil {
			if e, err = c.Store.Records.Edition(c.ctx(), c.workshop.ID, it.ID); err != nil {
				return err
			}
		}
		more, err := c.previewsOf(e)
		if err != nil {
			return err
		}
		tasks = append(tasks, more...)
	}
	data := view{"Tasks": tasks}
	if items[0].Sealed() {
		data["Back"] = "/class/w/" + c.workshop.ID + composePage
	}
	return c.render(http.StatusOK, "preview", "Preview", data)
}

// previewsOf describes the first variant of an exercise, or of each task in a pool if this is its first draw.
func (s *Server) previewsOf(e *workshop.Edition) (tasks []view, err error) {
	if e.Pool == nil {
		return []view{{"Edition": e, "Task": s.taskHTML(e.Variants[0].Task)}}, nil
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
		shown := view{"Edition": task, "Task": s.taskHTML(variants[0].Task)}
		if len(e.Pool.Tasks) > 1 {
			shown["Pool"] = strings.TrimSuffix(e.Title, ", task 1")
		}
		tasks = append(tasks, shown)
		variants = variants[e.Pool.Tasks[i].Variants:]
	}
	return tasks, nil
}

// itemKey returns the item in the address, whose colon may be escaped.
func (c *call) itemKey() string {
	key, _ := url.PathUnescape(c.Param("exercise")) // an invalid key matches no item
	return key
}
