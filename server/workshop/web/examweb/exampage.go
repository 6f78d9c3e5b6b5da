package examweb

import (
	"cmp"
	"context"
	"net/http"
	"strconv"
	"strings"
	"time"

	"quorumlab/internal/readable"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/web/catalog"
	"quorumlab/server/workshop/web/handler"
	"quorumlab/server/workshop/web/staffchange"
)

// candidateRow is a row of the exam view.
type candidateRow struct {
	*workshop.Candidate
	Left   time.Duration
	Credit time.Duration // until a due date within the attempt, as the learner's clock shows; negative after it
	Silent time.Duration // since the last contact, or 0 while the page is connected
}

// ShowExam shows who has started the exam, their time left and their connection.
func ShowExam(c *handler.Call) error {
	w, now := c.Workshop, c.Store.Now()
	all, err := c.Store.Exams.Candidates(c.Ctx(), w)
	if err != nil {
		return err
	}
	var rows []candidateRow
	counts, show := map[string]int{}, c.QueryParam("show")
	for _, candidate := range all {
		if !c.InSelectedGroup(candidate.Learner) || !candidate.Left.IsZero() && candidate.Attempts == 0 {
			continue
		}
		row, clock := candidateRow{Candidate: candidate, Left: candidate.Clock.Unused}, candidate.Clock
		if row.Credit = clock.LateAfter.Sub(now); clock.State == "running" {
			row.Left = clock.Ends.Sub(now)
		}
		if silent := now.Sub(candidate.Seen); clock.InProgress() && silent > workshop.ContactLost {
			row.Silent = silent
		}
		state := clock.State
		if state == "none" && candidate.Attempts > 0 { // they erased their data
			state = "ended"
		}
		counts[state]++
		counts["silent"] += workshop.Bit(row.Silent > 0)
		counts["cut"] += workshop.Bit(isCutShort(w, now, candidate))
		counts["late"] += workshop.Bit(!clock.LateAfter.IsZero())
		if row.Matches(c.QueryParam("q")) && (show == "" || show == state || show == "silent" && row.Silent > 0) {
			rows = append(rows, row)
		}
	}
	data := handler.View{
		"Counts": counts, "Tasks": len(w.ExamItems()), "Minutes": catalog.ExamMinutes(c.Server, w), "NewID": workshop.NewID(),
		"Dates": w.ExamWindow(&workshop.Learner{Group: c.QueryParam("group")}),
	}
	data["Rows"], data["Pager"] = handler.Paginate(rows, c.QueryParams())
	if data["Duplicates"], err = c.Store.People.Duplicates(c.Ctx(), w.ID); err != nil {
		return err
	}
	if data["Begun"], err = c.Store.Workshops.ExamBegun(c.Ctx(), w.ID); err != nil {
		return err
	}
	if data["Admissions"], err = c.Store.People.Admissions(c.Ctx(), w.ID); err != nil {
		return err
	}
	if data["Announcements"], err = c.Store.Live.Announcements(c.Ctx(), w.ID, time.Time{}); err != nil {
		return err
	}
	return c.RenderInWorkshop(http.StatusOK, "exam", data)
}

// isCutShort reports whether the exam closes before an attempt's time is up. A paused one counts as resumed now.
func isCutShort(w *workshop.Workshop, now time.Time, one *workshop.Candidate) bool {
	return one.Clock.CutShort || one.Clock.State == "paused" && w.ExamWindow(one.Learner).Closed(now.Add(one.Clock.Unused))
}

// examQuestions are the confirmations of exam actions. Whom the action is for follows the title.
var examQuestions = map[string]handler.Question{
	workshop.PauseExam: {
		Title: "Pause the exam", Yes: "Pause",
		Text: "Clocks stop, and connected pages hide the task within a few seconds. The due and closing dates do not move.",
	},
	workshop.ResumeExam: {Title: "Resume the exam", Yes: "Resume", Text: "Paused attempts continue with their unused time."},
	workshop.ExtendExam: {
		Title: "Change the time left", Yes: "Change the time", Text: "This applies only to attempts that are running or paused.",
	},
	workshop.EndExam: {Title: "End the exam", Yes: "End the exam", Text: "The saved work is graded. You can reopen an attempt."},
	workshop.ReopenExam: {
		Title: "Reopen the exam", Yes: "Reopen",
		Text: "Clocks start now, with the unused time and the added minutes. Unless results are withheld, learners may " +
			"have seen their scores and the solutions.",
	},
}

// reopenedWork says what learners continue with, by whether the exam is sealed.
var reopenedWork = map[bool]string{
	false: " They continue with their saved work, including any that arrived late or was declined: it counts once they " +
		"enter another command in that task.",
	true: " Each task continues from its last accepted input. If work that arrived after the end should be kept, accept " +
		"it under Grades first.",
}

// endedCount is how many of the attempts that an action is meant for have ended, and whether they all have.
type endedCount struct {
	count int
	only  bool
}

// endedAttempts is zero unless a form asks to add time.
func endedAttempts(c *handler.Call, act workshop.ExamAction) (ended endedCount, err error) {
	if act.Kind != workshop.ExtendExam || act.Minutes <= 0 || !c.WantsConfirmation() {
		return ended, nil
	}
	all, err := c.Store.Exams.Candidates(c.Ctx(), c.Workshop)
	inProgress := false
	for _, one := range all {
		if act.Includes(one.Learner) {
			ended.count, inProgress = ended.count+workshop.Bit(one.Clock.State == "ended"), inProgress || one.Clock.InProgress()
		}
	}
	ended.only = ended.count > 0 && !inProgress
	return ended, err
}

// lostTime tells staff who pause or resume attempts that a date takes the time of the pause away from some of them.
func lostTime(c *handler.Call, act workshop.ExamAction) (string, error) {
	if act.Kind != workshop.PauseExam && act.Kind != workshop.ResumeExam || !c.WantsConfirmation() {
		return "", nil
	}
	all, err := c.Store.Exams.Candidates(c.Ctx(), c.Workshop)
	losing := 0
	for _, one := range all {
		applies := act.Includes(one.Learner) && (one.Clock.State == "paused") == (act.Kind == workshop.ResumeExam)
		losing += workshop.Bit(applies && (!one.Clock.LateAfter.IsZero() || isCutShort(c.Workshop, c.Store.Now(), one)))
	}
	return handler.Unless(losing == 0, "A pause costs time in "+readable.Count(losing, "attempt")+", because the due or "+
		"closing date comes first. To give it back, change the exam's dates or give an extension before you resume."), err
}

// ChangeAttempts pauses, resumes, extends, ends or reopens the attempts of one person, a group or everyone.
func ChangeAttempts(c *handler.Call) (err error) {
	act := workshop.ExamAction{
		ID: c.FormValue("once"), Kind: c.FormValue("change"), Learner: c.FormValue("person"), Group: c.FormValue("group"),
	}
	if act.Minutes, err = strconv.Atoi(cmp.Or(strings.TrimSpace(c.FormValue("minutes")), "0")); err != nil {
		return workshop.InField("minutes", workshop.Invalid("the minutes must be a whole number"))
	}
	whom, page := "everyone", "/exam"
	if act.Learner != "" {
		l, err := c.Store.Records.Member(c.Ctx(), c.Workshop.ID, act.Learner)
		if err != nil {
			return err
		}
		if whom = l.Name; c.FormValue("from") == "person" {
			page = "/people/" + l.ID
		}
	} else if act.Group != "" {
		whom = "group " + act.Group
	}
	ended, err := endedAttempts(c, act)
	if err != nil {
		return err
	}
	notice, err := lostTime(c, act)
	if err != nil {
		return err
	}
	if ended.only {
		act.Kind, notice = workshop.ReopenExam, "Nothing was changed yet. An attempt that has ended stays ended when you add "+
			"time. You can reopen it instead, with "+readable.Count(act.Minutes, "added minute")+"."
		c.Request().PostForm.Set("change", act.Kind)
	} else if ended.count > 0 {
		notice = readable.Count(ended.count, "attempt") + " will stay ended. To give those learners time, select Reopen."
	}
	q := examQuestions[act.Kind]
	if q.Notice = notice; act.Kind == workshop.ReopenExam {
		q.Text += reopenedWork[c.Workshop.Sealed]
	}
	if act.Kind == workshop.PauseExam && act.ForEveryone() {
		q.Text += " No one can begin until you resume."
	} else if act.Kind == workshop.ReopenExam && act.Learner == "" {
		q.Text += " Attempts that learners ended themselves can only be reopened one by one."
	}
	q.Title, q.Cancel = q.Title+" for "+whom+"?", page
	if c.WantsConfirmation() {
		c.Request().PostForm.Set("once", workshop.NewID())
	} else if act.Kind == workshop.PauseExam { // it must not wait, and is meant for anyone who has begun since
		c.Request().PostForm.Del(staffchange.ListedField)
	}
	do := func(ctx context.Context) error { return c.Store.Exams.ChangeAttempts(ctx, c.Workshop, act) }
	return staffchange.Save(c, staffchange.Change{Question: q, Scope: act.Includes, Do: do})
}

func Announce(c *handler.Call) error {
	message, err := workshop.CleanText("an announcement", c.FormValue("message"), true, workshop.MaxNoteLength)
	if err != nil {
		return workshop.InField("message", err)
	}
	id := c.FormValue("once")
	if !workshop.BrowserID.MatchString(id) {
		id = workshop.NewID()
	}
	return c.Saved(c.Store.Live.Announce(c.Ctx(), c.Workshop, id, message), "/exam")
}

func WithdrawAnnouncement(c *handler.Call) error {
	return c.Saved(c.Store.Live.WithdrawAnnouncement(c.Ctx(), c.Workshop, c.FormValue("announcement")), "/exam")
}
