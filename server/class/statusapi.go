package class

import (
	"cmp"
	"encoding/json"
	"net/http"

	"github.com/labstack/echo/v4"
)

// defaultExamMinutes applies if neither the workshop nor the course sets a duration.
const defaultExamMinutes = 60

func (s *Server) examMinutes(w *Workshop) int {
	return cmp.Or(w.ExamMinutes, s.ExamMinutes, defaultExamMinutes)
}

// standing responds with everything that a learner's pages show about the workshop.
func (c *call) standing() error {
	w, err := c.room()
	if err != nil {
		return err
	}
	l := c.who.Learner
	items, err := c.progress(w, l)
	if err != nil {
		return err
	}
	states := map[string]string{}
	for _, it := range items {
		if it.Kind != lessonItem {
			states[it.Key] = it.result.word()
		}
	}
	status := map[string]any{
		"workshop": w.Title, "name": l.Name, "exercises": states, "items": items, "hints": w.Hints,
		"solutions": w.Solutions, "hintCost": w.HintCost, "solutionCost": w.SolutionCost, "partialCredit": w.PartialCredit,
	}
	if w.item(examUnit).Kind != "" {
		if status["exam"], err = c.examStatus(w, l); err != nil {
			return err
		}
	}
	body, err := json.Marshal(status)
	if err != nil {
		return err
	}
	return c.compressed(http.StatusOK, echo.MIMEApplicationJSON, body)
}

// examStatus uses durations instead of times, because a browser's clock can be wrong.
func (c *call) examStatus(w *Workshop, l *Learner) (map[string]any, error) {
	attempts, err := c.Store.examAttempts(c.ctx(), l)
	if err != nil {
		return nil, err
	}
	now := c.Store.Now()
	status := map[string]any{"minutes": c.examMinutes(w) + l.ExtraMinutes}
	if w.ExamAttempts > 0 && !l.Trial {
		status["attemptsLeft"] = max(0, w.attemptLimit(l)-len(attempts))
	}
	if blocked := w.examBlocked(now, l, attempts); blocked != nil {
		status["blocked"] = sentence(blocked)
	}
	if a := attempts.last(); a.ID != "" {
		opened, err := c.Store.startedInAttempt(c.ctx(), l, a.ID)
		if err != nil {
			return nil, err
		}
		status["attempt"] = map[string]any{
			"id": a.ID, "elapsedMs": now.Sub(a.Began).Milliseconds(), "leftMs": w.attemptEnd(l, a).Sub(now).Milliseconds(),
			"opened": append([]string{}, opened...),
		}
	}
	return status, nil
}

// exam starts an attempt, or ends the one that the request names.
func (c *call) exam() error {
	var request struct{ Finish string }
	if err := c.readJSON(&request); err != nil {
		return err
	}
	w, err := c.room()
	switch {
	case err != nil:
	case request.Finish != "":
		err = c.Store.finishExam(c.ctx(), c.who.Learner, request.Finish)
	case w.item(examUnit).Kind == "":
		err = errNotAssigned
	default:
		err = c.Store.startExam(c.ctx(), w, c.who.Learner, c.examMinutes(w))
	}
	if err != nil {
		return err
	}
	return c.standing()
}
