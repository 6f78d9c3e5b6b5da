package web

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"quorumlab/exercises"
	"quorumlab/server/internal/edition"
	"quorumlab/server/internal/workshop"
	"quorumlab/server/internal/workshop/store/workshopstore"
)

const composePage = "/exam/tasks"

// courseExam lists the tasks of the course's exam.
func (s *Server) courseExam() (ids []string) {
	for _, t := range s.Tasks {
		if t.Exam && !t.Unlisted {
			ids = append(ids, t.ID)
		}
	}
	return ids
}

// fitExam returns items as a workshop can take them. If it is sealed, the exam's tasks are those that it had earlier,
// or else sealed copies.
func (c *call) fitExam(w *workshop.Workshop, items []*workshop.Item) (fitted []*workshop.Item, err error) {
	unsealed := func(it *workshop.Item) bool { return it.Kind == workshop.ExamItem && !it.Sealed() }
	at := slices.IndexFunc(items, unsealed)
	if !w.Sealed || at < 0 {
		return items, nil
	}
	exam, err := c.Store.Workshops.SetAsideExam(c.ctx(), w.ID)
	if err == nil && len(exam) == 0 {
		add := workshop.Composition{CourseExam: c.courseExam()}
		for _, it := range items {
			if unsealed(it) {
				add.Sources = append(add.Sources, workshop.TaskSource{Edition: it.Edition})
			}
		}
		exam, err = add.Items(&workshop.Workshop{}, nil, c.Lab)
	}
	for _, it := range exam {
		it.Section = items[at].Section
	}
	return slices.Insert(slices.DeleteFunc(slices.Clone(items), unsealed), at, exam...), err
}

// examFor returns the tasks that replace the workshop's exam if it gets these rules.
func (c *call) examFor(rules workshop.Rules) ([]*workshop.Item, error) {
	w := c.workshop
	if rules.Sealed == w.Sealed || !w.HasExam() {
		return nil, nil
	}
	items, err := c.currentItems(workshop.ExamUnit, w.Item(workshop.ExamUnit).Section)
	if err != nil {
		return nil, err
	}
	return c.fitExam(&workshop.Workshop{ID: w.ID, Rules: rules}, items)
}

// poolRow is a fixed task or a pool, with its items.
type poolRow struct {
	*workshop.Pool
	Title  string
	Points int // of each draw
	items  []*workshop.Item
}

// Label is the name that staff know.
func (r *poolRow) Label() string {
	if len(r.Tasks) == 1 {
		return r.Tasks[0].Title
	}
	return r.Title
}

// pools returns the parts of a sealed exam, in order.
func (c *call) pools() (rows []*poolRow, err error) {
	for _, it := range c.workshop.ExamItems() {
		e, err := c.Store.Records.Edition(c.ctx(), c.workshop.ID, it.ID)
		if err != nil {
			return nil, err
		} else if e.Pool == nil {
			continue
		}
		if e.Pool.Draw == 0 || len(rows) == 0 {
			rows = append(rows, &poolRow{Pool: e.Pool, Title: strings.TrimSuffix(e.Title, ", task 1"), Points: e.Points})
		}
		rows[len(rows)-1].items = append(rows[len(rows)-1].items, it)
	}
	return rows, nil
}

// taskCatalog lists the exercises of this server that a sealed exam can include.
func (s *Server) taskCatalog() []topic {
	topics := []topic{{Title: "Exam tasks"}, {Title: "Generated incidents"}}
	for _, l := range s.Lessons {
		topics = append(topics, topic{Title: l.Title})
	}
	topics = append(topics, topic{Title: "Other exercises"})
	for _, t := range s.Tasks {
		index := len(topics) - 1
		switch lesson := s.lessonIndex(t.Lesson); {
		case t.Script || t.Kind == exercises.Program:
			continue
		case t.Exam:
			index = 0
		case t.Kind == exercises.Incident:
			index = 1
		case lesson >= 0:
			index = 2 + lesson
		}
		topics[index].Choices = append(topics[index].Choices, choice{
			Field: "task", Value: t.ID, Title: t.Title, Detail: fmt.Sprintf("level %d, %d min", t.Level, t.Minutes),
			Preview: "/class/preview/" + t.ID,
		})
	}
	return slices.DeleteFunc(topics, func(t topic) bool { return len(t.Choices) == 0 })
}

func (c *call) showExamTasks() error {
	rows, err := c.pools()
	if err != nil {
		return err
	}
	begun, err := c.Store.Workshops.ExamBegun(c.ctx(), c.workshop.ID)
	if err != nil {
		return err
	}
	tasks, points := 0, 0
	for _, row := range rows {
		tasks, points = tasks+len(row.items), points+len(row.items)*row.Points
	}
	return c.renderInWorkshop(http.StatusOK, "exam-tasks", view{
		"Pools": rows, "Tasks": tasks, "Points": points, "Minutes": c.examMinutes(c.workshop), "Begun": begun,
		"Catalog": c.taskCatalog(),
	})
}

// addExamTasks adds the chosen and the uploaded tasks, for everyone or as a pool.
func (c *call) addExamTasks() error {
	w, add := c.workshop, workshop.Composition{CourseExam: c.courseExam()}
	err := readNumbers(c.Request().Form,
		workshop.NewNumberSetting("draws", "the number of tasks for each learner", &add.Draws, workshop.MaxExamTasks),
		workshop.NewNumberSetting("points", "the points of each task", &add.Points, workshop.MaxTaskPoints))
	if err != nil {
		return err
	}
	if shown, err := strconv.Atoi(c.FormValue("tasks")); err == nil && shown < len(w.ExamItems()) {
		return workshopstore.ErrExamChanged
	}
	if add.Sources, err = c.chosenSources(); err != nil {
		return err
	}
	rows, err := c.pools()
	if err != nil {
		return err
	}
	for _, row := range rows {
		if err := add.CheckAgainst(row.Pool); err != nil {
			return err
		}
	}
	described, err := c.describeItems(w)
	if err != nil {
		return err
	}
	var taken, titles []string
	for _, it := range described {
		taken = append(taken, it.Title)
	}
	items, err := add.Items(w, taken, c.Lab)
	if err != nil {
		return err
	}
	for _, it := range items {
		it.Section, titles = w.Item(workshop.ExamUnit).Section, append(titles, it.Edition.Title)
	}
	return c.saved(c.Store.Workshops.ComposeExam(c.ctx(), w, items, nil, "Added to the exam: "+strings.Join(titles, "; ")), composePage)
}

func (c *call) chosenSources() (sources []workshop.TaskSource, err error) {
	for _, id := range slices.Compact(slices.Clone(c.Request().Form["task"])) {
		task := c.currentTask(id)
		if task == nil {
			return nil, workshop.Invalid("this server has no exercise %.60q. Reload the page", id)
		}
		e, err := task.Edition()
		if err != nil {
			return nil, err
		}
		sources = append(sources, workshop.TaskSource{Edition: e})
	}
	file, header, err := c.Request().FormFile("file")
	if errors.Is(err, http.ErrMissingFile) || errors.Is(err, http.ErrNotMultipart) {
		return sources, nil
	} else if err != nil {
		return nil, err
	}
	defer file.Close()
	data, err := io.ReadAll(file)
	if err != nil {
		return nil, err
	}
	uploaded, err := edition.ReadArchive(header.Filename, data)
	for _, e := range uploaded {
		sources = append(sources, workshop.TaskSource{Edition: e, Private: true})
	}
	return sources, workshop.InField("file", err)
}

// changeExamTasks removes a task or a pool, or moves it up or down. The field "remove" can also be "all".
func (c *call) changeExamTasks() error {
	rows, err := c.pools()
	if err != nil {
		return err
	}
	w, remove := c.workshop, c.FormValue("remove")
	id := cmp.Or(remove, c.FormValue("up"), c.FormValue("down"))
	i := slices.IndexFunc(rows, func(row *poolRow) bool { return row.ID == id })
	switch {
	case remove == "all" && len(rows) > 0:
		return c.removeExamTasks("all tasks", "all tasks", w.ExamItems())
	case i < 0:
		return workshop.Invalid("the exam no longer has this task")
	case remove != "":
		return c.removeExamTasks("“"+rows[i].Title+"”", "“"+rows[i].Label()+"”", rows[i].items)
	}
	other := min(max(i+bit(c.FormValue("down") != "")-bit(c.FormValue("up") != ""), 0), len(rows)-1)
	rows[i], rows[other] = rows[other], rows[i]
	isExam := func(it *workshop.Item) bool { return it.Kind == workshop.ExamItem }
	at, items := slices.IndexFunc(w.Items, isExam), slices.DeleteFunc(slices.Clone(w.Items), isExam)
	for _, row := range slices.Backward(rows) {
		items = slices.Insert(items, at, row.items...)
	}
	if err := c.Store.Workshops.ReorderExam(c.ctx(), w, items); err != nil {
		return err
	}
	return c.redirectTo(composePage + "#pool-" + id)
}

// removeExamTasks describes them as what in the history, which has no private titles, and as label in the question.
func (c *call) removeExamTasks(what, label string, items []*workshop.Item) error {
	if c.wantsConfirmation() {
		return c.confirm(question{
			Title: "Remove " + label + " from the exam?", Yes: "Remove", Cancel: composePage,
			Text: "You can add tasks again. To add a private task again, you need its ZIP file.",
		})
	}
	return c.saved(c.Store.Workshops.ComposeExam(c.ctx(), c.workshop, nil, items, "Removed "+what+" from the exam"), composePage)
}
