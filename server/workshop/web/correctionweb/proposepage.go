// Package correctionweb has the pages on which staff correct a task, and tells learners about corrections.
package correctionweb

import (
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"quorumlab/grader"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/edition"
	"quorumlab/server/workshop/web/catalog"
	"quorumlab/server/workshop/web/handler"
)

// findTask returns the task with a key, or [workshop.ErrNone].
func findTask(c *handler.Call, key string) (*workshop.CorrectableTask, error) {
	tasks, err := c.Store.Records.CorrectableTasks(c.Ctx(), c.Workshop)
	if err != nil {
		return nil, err
	}
	if task := taskWithKey(tasks, key); task != nil {
		return task, nil
	}
	return nil, workshop.ErrNone
}

func taskWithKey(tasks []*workshop.CorrectableTask, key string) *workshop.CorrectableTask {
	if i := slices.IndexFunc(tasks, func(t *workshop.CorrectableTask) bool { return t.Key() == key }); i >= 0 {
		return tasks[i]
	}
	return nil
}

// courseVersion returns the exercise in the server's course that a task came from, or nil. A sealed task has only its title.
func courseVersion(s *handler.Server, task *workshop.CorrectableTask) *handler.Task {
	pool := task.Edition().Pool
	if pool == nil {
		return catalog.CurrentTask(s, task.Edition().ID)
	}
	i := slices.IndexFunc(s.Tasks, func(t handler.Task) bool { return t.Title == task.Title() })
	if i < 0 || pool.Tasks[task.Index].Private {
		return nil
	}
	return &s.Tasks[i]
}

// ShowTask shows a task with its checks and what they saw, and a form for each kind of correction.
func ShowTask(c *handler.Call) error {
	task, err := findTask(c, c.QueryParam("task"))
	if err != nil {
		return err
	}
	variants := task.Variants()
	number, _ := strconv.Atoi(c.QueryParam("variant")) // anything else shows the first
	number = min(max(number, 1), len(variants))
	shown := variants[number-1]
	spec, err := grader.Parse(shown.Spec)
	if err != nil {
		return err
	}
	if spec.Incident != nil {
		spec.Steps[spec.StepIndex(grader.DiagnosisStep)].Until = "" // a placeholder that is never evaluated
	}
	stats, err := c.Store.Grades.TaskStats(c.Ctx(), c.Workshop)
	if err != nil {
		return err
	}
	results := map[string]*workshop.StepStats{}
	for _, one := range stats {
		if one.Key() == task.Key() {
			for _, step := range one.Steps {
				results[step.ID] = step
			}
		}
	}
	return c.RenderInWorkshop(http.StatusOK, "correct", handler.View{
		"Results": results, "Variant": number, "Incident": spec.Incident,
		"Task": task, "Text": catalog.TaskHTML(c.Server, shown.Task), "Steps": spec.Steps,
		"InCourse": courseVersion(c.Server, task) != nil, "InPool": task.Proposal().PoolSize > 1,
	})
}

// Propose stores a draft, and leads to its preview.
func Propose(c *handler.Call) error {
	task, err := findTask(c, c.FormValue("task"))
	if err != nil {
		return err
	}
	draft, err := readDraft(c, task)
	if err != nil {
		return err
	}
	if draft.Reason, err = workshop.CleanText("the reason", c.FormValue("reason"), true, workshop.MaxReason); err != nil {
		return workshop.InField("reason", err)
	}
	id, err := c.Store.Corrections.Propose(c.Ctx(), c.Workshop, draft)
	if err != nil {
		return err
	}
	if stale := c.Workshop.Corrections.ByID(c.FormValue("redo")); stale != nil && stale.IsDraft() {
		if err := workshop.IgnoreNone(c.Store.Corrections.Discard(c.Ctx(), c.Workshop, stale.ID)); err != nil {
			return err
		}
	}
	return c.RedirectTo(pageOf(id))
}

func readDraft(c *handler.Call, task *workshop.CorrectableTask) (*workshop.Draft, error) {
	find, err := readEdit(c, "find")
	if err != nil {
		return nil, err
	}
	replacement, err := readEdit(c, "replace")
	if err != nil {
		return nil, err
	}
	switch form, kind := c.FormValue("form"), workshop.CorrectionKind(c.FormValue("kind")); {
	case form == "text":
		return task.ProposeText(find, replacement)
	case form == "check":
		edit := workshop.CheckEdit{Step: c.FormValue("step"), Find: find, Replace: replacement, InTitle: c.FormValue("title") != ""}
		return task.ProposeCheck(edit, c.Lab)
	case form == "version":
		source, err := readVersion(c, task)
		if err != nil {
			return nil, workshop.InField("file", err)
		}
		draft, err := task.ProposeVersion(source, c.Lab)
		return draft, workshop.InField("file", err)
	case kind == workshop.GiveCredit || kind == workshop.LeaveOut:
		return task.ProposePoints(c.Workshop, kind, c.FormValue("step"))
	}
	return nil, workshop.Invalid("choose whether to give full credit or to leave it out")
}

func readEdit(c *handler.Call, field string) (string, error) {
	text, err := workshop.CleanText("the text", c.FormValue(field), false, workshop.MaxReplacement)
	return text, workshop.InField(field, err)
}

// readVersion returns the uploaded version of a task or, if the form asks for that, the course's.
func readVersion(c *handler.Call, task *workshop.CorrectableTask) (*workshop.Edition, error) {
	if c.FormValue("source") == "course" {
		if current := courseVersion(c.Server, task); current != nil {
			return current.Edition()
		}
		return nil, workshop.Invalid("this server's course does not have the task. Upload it instead")
	}
	file, header, err := c.Request().FormFile("file")
	if err != nil { // the form is already parsed, so it has no file
		return nil, workshop.Invalid("choose a ZIP file of the exercise's directory")
	}
	defer file.Close()
	data, err := io.ReadAll(file)
	if err != nil {
		return nil, err
	}
	all, err := edition.ReadVersions(header.Filename, data)
	if err != nil {
		return nil, err
	}
	if len(all) > 1 {
		all = slices.DeleteFunc(all, func(e *workshop.Edition) bool { return !strings.EqualFold(e.Title, task.Title()) })
	}
	if len(all) != 1 {
		return nil, workshop.Invalid("the file has several exercises, so exactly one must have the title “%s”", task.Title())
	}
	return all[0], nil
}
