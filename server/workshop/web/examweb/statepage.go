package examweb

import (
	"context"
	"strings"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/examstore"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/web/handler"
	"quorumlab/server/workshop/web/staffchange"
)

// CloseExam ends the attempts in progress, after listing them.
func CloseExam(c *handler.Call) error {
	return staffchange.Save(c, staffchange.Change{
		Question: handler.Question{
			Title: "Close the exam?", Yes: "Close the exam", Cancel: "/exam",
			Text: "Attempts in progress end, and their saved work is graded. No one can start, except people with an " +
				"extension. The rest of the workshop stays open.",
		},
		Scope: records.Everyone,
		Do:    func(ctx context.Context) error { return c.Store.Exams.CloseExam(ctx, c.Workshop) },
	})
}

// ReturnToDraft hides the exam from learners again.
func ReturnToDraft(c *handler.Call) error {
	return c.Saved(c.Store.Exams.ReturnToDraft(c.Ctx(), c.Workshop), "/exam")
}

// ReleaseExam releases the results or, with the field "withhold", withholds them.
func ReleaseExam(c *handler.Call) error {
	w, now := c.Workshop, c.Store.Now()
	switch {
	case c.FormValue("withhold") != "":
		return c.Saved(c.Store.Exams.WithholdExam(c.Ctx(), w), "/exam")
	case !c.WantsConfirmation():
		return c.Saved(c.Store.Exams.ReleaseExam(c.Ctx(), w), "/exam")
	case w.ExamState(now).Opened():
		return examstore.ErrNotClosed
	}
	all, err := c.Store.Exams.Candidates(c.Ctx(), w)
	if err != nil {
		return err
	}
	var unfinished []string
	for _, one := range all {
		canStart := w.ExamStateFor(now, one.Learner).Opened() && one.Clock.State == "none"
		if !one.IsPreview() && (canStart || one.Clock.InProgress()) {
			unfinished = append(unfinished, one.Name)
		}
	}
	q := handler.Question{
		Title: "Release the exam results?", Yes: "Release results", Cancel: "/exam",
		Text: "Learners see their scores, their tasks with each check, and the solutions if those are allowed.",
	}
	if len(unfinished) > 0 {
		q.Notice = "These people have an extension, and have not finished: " + strings.Join(unfinished, "; ") + "."
	}
	return c.Confirm(q)
}

// Admit lets the people in the field "people" start the exam, or withdraws the admission of the one in "withdraw".
func Admit(c *handler.Call) error {
	people := strings.Fields(c.FormValue("people"))
	if id := c.FormValue("withdraw"); id != "" {
		return c.Saved(c.Store.People.WithdrawAdmission(c.Ctx(), c.Workshop, id), "/people/"+id)
	} else if len(people) == 0 || len(people) > workshop.MaxLearners {
		return workshop.Invalid("choose whom to admit")
	}
	page := "/exam"
	if from := c.FormValue("from"); from == "board" {
		page = ""
	} else if from == "person" && workshop.BrowserID.MatchString(people[0]) {
		page = "/people/" + people[0]
	}
	return c.Saved(c.Store.People.Admit(c.Ctx(), c.Workshop, people), page)
}
