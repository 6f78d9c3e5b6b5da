package correctionweb

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/web/catalog"
	"quorumlab/server/workshop/web/handler"
	"quorumlab/server/workshop/web/staffchange"
)

func pageOf(id string) string { return handler.CorrectionsPage + "/" + id }

// correction is a correction with its task, which is nil if staff have removed it from the workshop.
type correction struct {
	*workshop.Correction
	Task      *workshop.CorrectableTask
	Undecided int // runs that wait for review
}

// Title is the task's real title.
func (one *correction) Title() string {
	if one.Task == nil {
		return "A removed task"
	}
	return one.Task.Title()
}

// Time is when the correction was applied or, for a draft, made.
func (one *correction) Time() time.Time {
	if one.IsDraft() {
		return one.Made
	}
	return one.Applied
}

func (one *correction) publicName() string {
	if one.Task == nil {
		return "a removed task"
	}
	return one.Task.PublicName()
}

// ShowCorrections lists the corrections, the newest first, and the tasks that can be corrected.
func ShowCorrections(c *handler.Call) error {
	tasks, err := c.Store.Records.CorrectableTasks(c.Ctx(), c.Workshop)
	if err != nil {
		return err
	}
	undecided, err := c.Store.Corrections.CountUndecided(c.Ctx(), c.Workshop)
	if err != nil {
		return err
	}
	var all []*correction
	for _, one := range slices.Backward(c.Workshop.Corrections) {
		all = append(all, &correction{one, taskWithKey(tasks, one.TaskKey()), undecided[one.ID]})
	}
	slices.SortStableFunc(all, func(a, b *correction) int { return b.Time().Compare(a.Time()) })
	return c.RenderInWorkshop(http.StatusOK, "corrections", handler.View{"Corrections": all, "Tasks": tasks})
}

// addressed returns the correction in the address.
func addressed(c *handler.Call) (*correction, error) {
	one := c.Workshop.Corrections.ByID(c.Param("correction"))
	if one == nil {
		return nil, workshop.ErrNone
	}
	task, err := findTask(c, one.TaskKey())
	return &correction{Correction: one, Task: task}, workshop.IgnoreNone(err)
}

// ShowCorrection shows the preview of a draft, or what an applied correction has done.
func ShowCorrection(c *handler.Call) error {
	one, err := addressed(c)
	if err != nil {
		return err
	}
	progress, err := c.Store.Corrections.Progress(c.Ctx(), c.Workshop, one.Correction)
	if err != nil {
		return err
	}
	listed, err := c.Store.Corrections.Listed(c.Ctx(), one.Correction)
	if err != nil {
		return err
	}
	data := handler.View{"Correction": one, "Progress": progress, "Listed": listed}
	data["Later"] = c.Workshop.Corrections.LatestBuiltOn(one.Correction)
	data["Superseded"] = c.Workshop.Corrections.IsSuperseded(one.ID)
	stale := one.IsDraft() && one.IsStale(c.Workshop.Corrections)
	data["Stale"] = stale
	if !one.IsDraft() || one.Task == nil || stale {
		return c.RenderInWorkshop(http.StatusOK, "correction", data)
	}
	proposed, err := proposedTask(c, one)
	if err != nil {
		return err
	}
	if data["Phrase"], err = tracePhrase(one, proposed); err != nil {
		return err
	}
	if one.ChangesText {
		data["Text"] = catalog.TaskHTML(c.Server, proposedText(one, proposed))
	}
	if progress.Blocking == 0 {
		if data["Steps"], err = regradedSteps(c, one, proposed); err != nil {
			return err
		}
		if data["Preview"], err = previewOf(c, one, c.QueryParam("lower") != ""); err != nil {
			return err
		}
	}
	return c.RenderInWorkshop(http.StatusOK, "correction", data)
}

// preview is what confirming a draft would do to grades.
type preview struct {
	Rows       []previewRow
	MayLower   bool
	Rise, Fall int
	Protected  int    // grades that would be lower if they may fall
	Overridden int    // grades that would change without their override
	Inherited  bool   // a lower result may come from an earlier fix
	Listed     string // see [staffchange.ListedField]
}

type previewRow struct {
	workshop.GradeChange
	Person string
	Lowest *workshop.Standing // if grades may fall
	Totals [2]string          // before and after, if the task is left out for everyone
}

func previewOf(c *handler.Call, one *correction, mayLower bool) (*preview, error) {
	w, now := c.Workshop, c.Store.Now()
	people, err := c.Store.Records.Learners(c.Ctx(), w.ID)
	if err != nil {
		return nil, err
	}
	p := &preview{MayLower: mayLower && one.CanLower()}
	var results [3]workshop.Standings
	for i, state := range []*workshop.Workshop{
		w, w.WithApplied(one.Correction, now, p.MayLower), w.WithApplied(one.Correction, now, one.CanLower()),
	} {
		if results[i], err = c.Store.Grades.StandingsOf(c.Ctx(), state, people...); err != nil {
			return nil, err
		}
	}
	var most [2]int
	if one.RemovesColumn() {
		if most[0], err = maximumOf(c); err != nil {
			return nil, err
		}
		most[1] = most[0] - one.Worth
	}
	var changes workshop.Impact
	for _, l := range people {
		var totals [2]string
		if one.RemovesColumn() {
			totals = [2]string{totalOf(w, results[0], l, most[0]), totalOf(w, results[1], l, most[1])}
		}
		for _, item := range w.Tasks { // a task of a pool that is left out follows the other tasks
			before, after, lowest := results[0].Of(l.ID, item), results[1].Of(l.ID, item), results[2].Of(l.ID, item)
			change := workshop.GradeChange{Name: l.Name, Item: item, Before: before, After: after}
			changed := before.Points != after.Points || before.Graded() != after.Graded()
			if changed {
				changes.Grades = append(changes.Grades, change)
			}
			covered := before.Graded() && one.Kind != workshop.CorrectText && one.Covers(item, before.Attempt)
			if changed || covered || one.RemovesColumn() && one.HasItem(item) {
				p.Rows = append(p.Rows, previewRow{change, l.ID, lowest, totals})
			}
			p.Rise += workshop.Bit(after.Points > before.Points)
			p.Fall += workshop.Bit(after.Points < before.Points)
			p.Protected += workshop.Bit(lowest.Points < after.Points)
			p.Overridden += workshop.Bit(after.Reason != "" && after.Calculated != before.Calculated)
		}
	}
	p.Inherited = p.Fall+p.Protected > 0 && w.Corrections.IncludesProtectedVersion(one.Correction)
	p.Listed = staffchange.Listed(&changes)
	return p, nil
}

// maximumOf returns the points of the workshop's tasks that are not left out.
func maximumOf(c *handler.Call) (most int, err error) {
	for _, item := range c.Workshop.Tasks {
		e, err := c.Store.Records.Edition(c.Ctx(), c.Workshop.ID, item)
		if err != nil {
			return 0, err
		}
		if !c.Workshop.Corrections.LeftOut(item) {
			most += e.Points
		}
	}
	return most, nil
}

func totalOf(w *workshop.Workshop, results workshop.Standings, l *workshop.Learner, most int) string {
	points := 0.0
	for _, item := range w.Tasks {
		points += results.Of(l.ID, item).Points
	}
	return fmt.Sprintf("Total: %s of %d", workshop.FormatPoints(points), most)
}

// Apply confirms a draft. It asks again if the effect has grown since the preview.
func Apply(c *handler.Call) error {
	one, err := addressed(c)
	if err != nil {
		return err
	} else if one.Task == nil {
		return workshop.Invalid("the task is no longer in the workshop")
	}
	return staffchange.Save(c, staffchange.Change{
		Question: handler.Question{
			Title: "Apply this correction?", Yes: "Apply the correction", Cancel: pageOf(one.ID), Text: "You can undo it later.",
		},
		Scope: records.Everyone,
		Do: func(ctx context.Context) error {
			return c.Store.Corrections.Apply(ctx, c.Workshop, one.ID, c.FormValue("lower") != "", one.publicName())
		},
	})
}

// Undo ends the effect of a correction, after showing whose grades that changes.
func Undo(c *handler.Call) error {
	one, err := addressed(c)
	if err != nil {
		return err
	}
	text := []string{"The task and its grades return to what they are without it."}
	if one.Kind == workshop.NewVersion {
		text = append(text, "Runs that began with this version keep their results.")
	}
	return staffchange.Save(c, staffchange.Change{
		Question: handler.Question{
			Title: "Undo this correction?", Yes: "Undo the correction", Cancel: pageOf(one.ID), Text: strings.Join(text, " "),
		},
		Scope: records.Everyone,
		Do: func(ctx context.Context) error {
			return c.Store.Corrections.Undo(ctx, c.Workshop, one.ID, one.publicName())
		},
	})
}

// Discard deletes a draft.
func Discard(c *handler.Call) error {
	return c.Saved(c.Store.Corrections.Discard(c.Ctx(), c.Workshop, c.Param("correction")), handler.CorrectionsPage)
}

// Review decides on a run whose replays differ.
func Review(c *handler.Call) error {
	one, err := addressed(c)
	if err != nil {
		return err
	}
	run, err := c.Store.Work.Submission(c.Ctx(), c.Workshop, c.FormValue("run"))
	if err != nil {
		return err
	}
	state := workshop.RegradeState(c.FormValue("state"))
	if err := c.Store.Corrections.Decide(c.Ctx(), c.Workshop, one.ID, run, state); err != nil {
		return err
	}
	return c.RedirectTo(pageOf(one.ID) + "?saved=1#run-" + run.ID)
}
