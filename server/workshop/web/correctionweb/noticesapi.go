package correctionweb

import (
	"errors"
	"net/http"
	"slices"
	"time"

	"quorumlab/grader"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/web/handler"
)

// noticeLifetime is how long a correction is announced on every page. It stays above the task's text.
const noticeLifetime = 12 * time.Hour

// correctedTask is the current text of a learner's own variant of a task.
type correctedTask struct {
	Exercise string   `json:"exercise"`
	Title    string   `json:"title"`
	Specs    []string `json:"specs"` // the variant's SHA-256 in every version, because a run keeps the one that it began with
	Spec     string   `json:"spec"`  // the one of the current version
	Task     string   `json:"task"`
	Notices  []notice `json:"notices"`

	Withdrawn []notice `json:"withdrawn"`
}

type notice struct {
	ID        string `json:"id"`
	Kind      string `json:"kind"`
	Step      bool   `json:"step"`
	StepTitle string `json:"stepTitle,omitempty"`
	Pool      bool   `json:"pool"`
	MayLower  bool   `json:"mayLower"`
	Reason    string `json:"reason,omitempty"`
	Recent    bool   `json:"recent"`

	PointsChanged bool `json:"pointsChanged,omitempty"` // by a withdrawal

	Sent time.Time `json:"sent"`
}

// GetCorrections responds with the corrected tasks that a learner can be working on. Exam tasks are among them only during
// an attempt, and from a pool only those that it drew.
func GetCorrections(c *handler.Call) error {
	w, err := c.LearnerWorkshop()
	if err != nil {
		return err
	}
	l, now := c.Who.Learner, c.Store.Now()
	attempts, err := c.Store.Records.ExamAttempts(c.Ctx(), l)
	if err != nil {
		return err
	}
	inExam := w.TaskBlocked(now, l, attempts) == nil
	changedPoints, err := c.Store.Corrections.UndoneFor(c.Ctx(), l)
	if err != nil {
		return err
	}
	tasks := []correctedTask{}
	for _, it := range w.Items {
		var attempt workshop.ExamAttempt
		if it.Kind == workshop.ExamItem {
			attempt = attempts.Last()
		}
		if it.Kind == workshop.ExamItem && !inExam || len(w.Corrections.EverApplied(it.Key())) == 0 {
			continue
		}
		e, err := c.Store.Records.EditionIn(c.Ctx(), w, it.ID)
		if err != nil {
			return err
		}
		variant, seed, err := c.Store.Work.Assignment(c.Ctx(), l, e, attempt.ID)
		if errors.Is(err, workshop.ErrNoMoreIncidents) {
			continue
		} else if err != nil {
			return err
		}
		task := correctedTask{
			Exercise: e.ID, Title: e.Title, Specs: e.SpecsFor(l, attempt.ID, seed), Spec: variant.SHA256, Task: variant.Task,
			Notices: []notice{}, Withdrawn: []notice{},
		}
		if it.Sealed() {
			task.Title = w.TaskNumber(it.ID)
		}
		isRecent := func(at time.Time) bool {
			return now.Sub(at) < noticeLifetime && e.Exam == inExam // other tasks must not distract a candidate
		}
		for _, one := range w.Corrections.EverApplied(it.ID) {
			if !one.Covers(it.ID, attempt.ID) {
				continue
			}
			// New checks give a candidate nothing to act on, and their reason may reveal the answer.
			if e.Exam && one.Kind == workshop.NewVersion && !one.ChangesText {
				continue
			}
			n := notice{
				ID: one.ID, Kind: string(one.Kind), Step: one.Step != "",
				Pool: one.PoolSize > 1, MayLower: one.MayLower, StepTitle: stepTitle(e, variant, one.Step),
			}
			switch {
			case one.InEffect():
				n.Reason = one.Reason
				n.Sent = one.Applied
				n.Recent = isRecent(n.Sent)
				task.Notices = append(task.Notices, n)
			case one.Undone.After(attempt.Began): // a later attempt never had the correction
				// The reason is omitted, because it may be why staff undid the correction.
				n.ID += "-withdrawn" // the learner may have dismissed the original notice
				n.Sent = one.Undone
				// It would tell a candidate how well they are doing. Exam tasks are listed at no other time.
				n.PointsChanged = !inExam && slices.Contains(changedPoints, one.ID)
				n.Recent = isRecent(n.Sent)
				task.Withdrawn = append(task.Withdrawn, n)
			}
		}
		tasks = append(tasks, task)
	}
	return c.JSON(http.StatusOK, handler.View{"tasks": tasks})
}

// stepTitle returns the title of a step in the learner's variant. It is empty for a sealed task, whose steps are secret.
func stepTitle(e *workshop.Edition, v *workshop.Variant, step string) string {
	if step == "" || e.Pool != nil {
		return ""
	}
	spec, err := grader.Parse(v.Spec)
	if err != nil || spec.StepIndex(step) < 0 { // a new version may lack the step
		return ""
	}
	return spec.Steps[spec.StepIndex(step)].Title
}
