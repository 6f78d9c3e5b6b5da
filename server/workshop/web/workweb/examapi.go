package workweb

import (
	"cmp"
	"errors"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/web/catalog"
	"quorumlab/server/workshop/web/handler"
)

// examStatus uses durations instead of times, because a browser's clock can be wrong.
func examStatus(c *handler.Call, w *workshop.Workshop, l *workshop.Learner) (map[string]any, error) {
	attempts, err := c.Store.Records.ExamAttempts(c.Ctx(), l)
	if err != nil {
		return nil, err
	}
	now, dates := c.Store.Now(), w.ExamWindow(l)
	status := map[string]any{"minutes": catalog.ExamMinutes(c.Server, w) + l.ExtraMinutes, "latePercent": w.Late, "withheld": w.ExamWithheld()}
	if w.Sealed {
		status["sealed"] = true
	}
	for field, date := range map[string]time.Time{"dueInMs": dates.Due, "closesInMs": dates.Closes} {
		if !date.IsZero() {
			status[field] = date.Sub(now).Milliseconds()
		}
	}
	if w.ExamAttempts > 0 && !l.IsPreview() {
		status["attemptsLeft"] = max(0, w.AttemptLimit(l)-len(attempts))
	}
	if blocked := w.ExamBlocked(now, l, attempts); blocked != nil {
		status["blocked"] = handler.Sentence(blocked)
		status["waiting"] = errors.Is(blocked, workshop.ErrNotAdmitted)
	}
	a := w.CurrentAttempt(now, l, attempts)
	if a.ID == "" {
		return status, nil
	}
	opened, err := c.Store.Work.StartedInAttempt(c.Ctx(), l, a.ID)
	if err != nil {
		return nil, err
	}
	left := w.AttemptEnd(l, a).Sub(now)
	if a.Reason == workshop.Paused {
		left = a.Unused(l)
	}
	status["attempt"] = map[string]any{
		"id": a.ID, "elapsedMs": a.Elapsed(now).Milliseconds(), "leftMs": left.Milliseconds(),
		"opened": append([]string{}, opened...), "stopped": a.Reason, "reopenings": a.Reopenings(),
		"number": len(attempts), "overLimit": len(attempts) > w.AttemptLimit(l), "breaks": len(a.Breaks),
	}
	if a.InProgress() {
		_ = c.Store.Exams.RecordContact(c.Ctx(), l) // the learner needs their clock even if the server cannot write
	}
	return status, nil
}

// StartOrFinishExam starts an attempt, or ends the one that the request names.
func StartOrFinishExam(c *handler.Call) error {
	var request struct {
		Finish     string
		Reopenings *int
	}
	if err := c.ReadJSON(&request); err != nil {
		return err
	}
	w, err := c.LearnerWorkshop()
	switch {
	case err != nil:
	case request.Finish != "":
		if err = c.Store.Exams.FinishExam(c.Ctx(), c.Who.Learner, request.Finish, request.Reopenings); err == nil {
			issueReceipt(c, workshop.Receipt{Kind: workshop.ReceiptExamEnd, ID: request.Finish, Count: *cmp.Or(request.Reopenings, new(0))})
		}
	case !w.HasExamTasks():
		err = handler.ErrNotAssigned
	default:
		err = c.Store.Exams.StartExam(c.Ctx(), c.Who.Learner, catalog.ExamMinutes(c.Server, w))
	}
	if err != nil {
		return err
	}
	return GetStatus(c)
}
