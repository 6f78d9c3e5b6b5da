package web

import (
	"cmp"
	"time"

	"quorumlab/server/internal/workshop"
)

// defaultExamMinutes applies if neither the workshop nor the course sets a duration.
const defaultExamMinutes = 60

func (s *Server) examMinutes(w *workshop.Workshop) int {
	return cmp.Or(w.ExamMinutes, s.ExamMinutes, defaultExamMinutes)
}

// examStatus uses durations instead of times, because a browser's clock can be wrong.
func (c *call) examStatus(w *workshop.Workshop, l *workshop.Learner) (map[string]any, error) {
	attempts, err := c.Store.Records.ExamAttempts(c.ctx(), l)
	if err != nil {
		return nil, err
	}
	now, dates := c.Store.Now(), w.ExamWindow(l)
	status := map[string]any{"minutes": c.examMinutes(w) + l.ExtraMinutes, "latePercent": w.Late, "withheld": w.ExamWithheld()}
	if w.Sealed {
		status["sealed"] = true
	}
	for field, date := range map[string]time.Time{"dueInMs": dates.Due, "closesInMs": dates.Closes} {
		if !date.IsZero() {
			status[field] = date.Sub(now).Milliseconds()
		}
	}
	if w.ExamAttempts > 0 && !l.Trial {
		status["attemptsLeft"] = max(0, w.AttemptLimit(l)-len(attempts))
	}
	if blocked := w.ExamBlocked(now, l, attempts); blocked != nil {
		status["blocked"] = sentence(blocked)
	}
	a := w.CurrentAttempt(now, l, attempts)
	if a.ID == "" {
		return status, nil
	}
	opened, err := c.Store.Work.StartedInAttempt(c.ctx(), l, a.ID)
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
		_ = c.Store.Exams.RecordContact(c.ctx(), l) // the learner needs their clock even if the server cannot write
	}
	return status, nil
}

// startOrFinishExam starts an attempt, or ends the one that the request names.
func (c *call) startOrFinishExam() error {
	var request struct {
		Finish     string
		Reopenings *int
	}
	if err := c.readJSON(&request); err != nil {
		return err
	}
	w, err := c.learnerWorkshop()
	switch {
	case err != nil:
	case request.Finish != "":
		if err = c.Store.Exams.FinishExam(c.ctx(), c.who.Learner, request.Finish, request.Reopenings); err == nil {
			c.issueReceipt(workshop.Receipt{Kind: workshop.ReceiptExamEnd, ID: request.Finish, Count: *cmp.Or(request.Reopenings, new(0))})
		}
	case !w.HasExam():
		err = errNotAssigned
	default:
		err = c.Store.Exams.StartExam(c.ctx(), c.who.Learner, c.examMinutes(w))
	}
	if err != nil {
		return err
	}
	return c.getStatus()
}
