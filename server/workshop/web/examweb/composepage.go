// Package examweb has the pages on which staff compose and run an exam.
package examweb

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"quorumlab/internal/course/exercises"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/edition"
	"quorumlab/server/workshop/store/workshopstore"
	"quorumlab/server/workshop/web/catalog"
	"quorumlab/server/workshop/web/handler"
)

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

// pools returns the parts of the exam, in order. Each task of an exam that is not sealed is a public pool of one.
func pools(c *handler.Call) (rows []*poolRow, err error) {
	for _, it := range c.Workshop.ExamItems() {
		e, err := c.Store.Records.Edition(c.Ctx(), c.Workshop.ID, it.ID)
		if err != nil {
			return nil, err
		}
		pool := cmp.Or(e.Pool, &workshop.Pool{Draws: 1, Tasks: []workshop.PoolTask{{Title: e.Title}}})
		if pool.Draw == 0 || len(rows) == 0 {
			rows = append(rows, &poolRow{Pool: pool, Title: strings.TrimSuffix(e.Title, ", task 1"), Points: e.Points})
		}
		rows[len(rows)-1].items = append(rows[len(rows)-1].items, it)
	}
	return rows, nil
}

// totalOf returns what each learner gets.
func totalOf(rows []*poolRow) (tasks, points int) {
	for _, row := range rows {
		tasks, points = tasks+len(row.items), points+len(row.items)*row.Points
	}
	return tasks, points
}

// taskCatalog lists the exercises of this server that a sealed exam can include.
func taskCatalog(s *handler.Server) []catalog.Topic {
	topics := []catalog.Topic{{Title: "Exam tasks"}, {Title: "Generated incidents"}}
	for _, l := range s.Lessons {
		topics = append(topics, catalog.Topic{Title: l.Title})
	}
	topics = append(topics, catalog.Topic{Title: "Other exercises"})
	for _, t := range s.Tasks {
		index := len(topics) - 1
		switch lesson := catalog.LessonIndex(s, t.Lesson); {
		case t.Script || t.Kind == exercises.Program:
			continue
		case t.Exam:
			index = 0
		case t.Kind == exercises.Incident:
			index = 1
		case lesson >= 0:
			index = 2 + lesson
		}
		topics[index].Choices = append(topics[index].Choices, catalog.Choice{
			Field: "task", Value: t.ID, Title: t.Title, Detail: fmt.Sprintf("level %d, %d min", t.Level, t.Minutes),
			Preview: "/class/preview/" + t.ID,
		})
	}
	return slices.DeleteFunc(topics, func(t catalog.Topic) bool { return len(t.Choices) == 0 })
}

func ShowExamTasks(c *handler.Call) error {
	rows, err := pools(c)
	if err != nil {
		return err
	}
	begun, err := c.Store.Workshops.ExamBegun(c.Ctx(), c.Workshop.ID)
	if err != nil {
		return err
	}
	tasks, points := totalOf(rows)
	return c.RenderInWorkshop(http.StatusOK, "exam-tasks", handler.View{
		"Pools": rows, "Tasks": tasks, "Points": points, "Minutes": catalog.ExamMinutes(c.Server, c.Workshop), "Begun": begun,
		"Catalog": taskCatalog(c.Server),
	})
}

// AddExamTasks adds the chosen and the uploaded tasks, for everyone or as a pool.
func AddExamTasks(c *handler.Call) error {
	w, add := c.Workshop, workshop.Composition{CourseExam: catalog.CourseExam(c.Server)}
	err := handler.ReadNumbers(c.Request().Form,
		workshop.NewNumberSetting("draws", "the number of tasks for each learner", &add.Draws, workshop.MaxExamTasks),
		workshop.NewNumberSetting("points", "the points of each task", &add.Points, workshop.MaxTaskPoints))
	if err != nil {
		return err
	}
	if shown, err := strconv.Atoi(c.FormValue("tasks")); err == nil && shown < len(w.ExamItems()) {
		return workshopstore.ErrExamChanged
	}
	if add.Sources, err = chosenSources(c); err != nil {
		return err
	}
	rows, err := pools(c)
	if err != nil {
		return err
	}
	for _, row := range rows {
		if err := add.CheckAgainst(row.Pool); err != nil {
			return err
		}
	}
	described, err := catalog.DescribeItems(c, w)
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
	return c.Saved(c.Store.Workshops.ComposeExam(c.Ctx(), w, items, nil, "Added to the exam: "+strings.Join(titles, "; ")), handler.ComposePage)
}

func chosenSources(c *handler.Call) (sources []workshop.TaskSource, err error) {
	for _, id := range slices.Compact(slices.Clone(c.Request().Form["task"])) {
		task := catalog.CurrentTask(c.Server, id)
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

// ChangeExamTasks removes a task or a pool, or moves it up or down. The field "remove" can also be "all".
func ChangeExamTasks(c *handler.Call) error {
	rows, err := pools(c)
	if err != nil {
		return err
	}
	w, remove := c.Workshop, c.FormValue("remove")
	id := cmp.Or(remove, c.FormValue("up"), c.FormValue("down"))
	i := slices.IndexFunc(rows, func(row *poolRow) bool { return id != "" && row.ID == id })
	switch {
	case remove == "all" && len(rows) > 0:
		return removeExamTasks(c, "all tasks", "all tasks", w.ExamItems())
	case i < 0:
		return workshop.Invalid("the exam no longer has this task")
	case remove != "":
		return removeExamTasks(c, "“"+rows[i].Title+"”", "“"+rows[i].Label()+"”", rows[i].items)
	}
	other := min(max(i+workshop.Bit(c.FormValue("down") != "")-workshop.Bit(c.FormValue("up") != ""), 0), len(rows)-1)
	rows[i], rows[other] = rows[other], rows[i]
	isExam := func(it *workshop.Item) bool { return it.Kind == workshop.ExamItem }
	at, items := slices.IndexFunc(w.Items, isExam), slices.DeleteFunc(slices.Clone(w.Items), isExam)
	for _, row := range slices.Backward(rows) {
		items = slices.Insert(items, at, row.items...)
	}
	if err := c.Store.Workshops.ReorderExam(c.Ctx(), w, items); err != nil {
		return err
	}
	return c.RedirectTo(handler.ComposePage + "#pool-" + id)
}

// removeExamTasks describes them as what in the history, which has no private titles, and as label in the question.
func removeExamTasks(c *handler.Call, what, label string, items []*workshop.Item) error {
	if c.WantsConfirmation() {
		return c.Confirm(handler.Question{
			Title: "Remove " + label + " from the exam?", Yes: "Remove", Cancel: handler.ComposePage,
			Text: "You can add tasks again. To add a private task again, you need its ZIP file.",
		})
	}
	return c.Saved(c.Store.Workshops.ComposeExam(c.Ctx(), c.Workshop, nil, items, "Removed "+what+" from the exam"), handler.ComposePage)
}
