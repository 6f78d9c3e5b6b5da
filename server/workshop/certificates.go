package workshop

import (
	"time"

	"quorumlab/server/workshop/scoring"
)

// ErrCertificateScore rejects a required score that is out of range.
var ErrCertificateScore = InField("score", Invalid("the required score must be a whole number from 1 to 100"))

// Completion is what a certificate says about a person's result. Like a grade, it is never stored.
type Completion struct {
	Required int  // percent; 0 if the workshop has no certificates
	Withheld bool // exam results are not released, so the other fields are zero
	Reached  bool

	Percent  float64 // the weighted total if Weighted, or else Points as a share of Most
	Weighted bool
	Points   float64
	Most     int

	Overrides int       // grades in the result that staff have set
	Credits   int       // other grades with points from a correction instead of a replay
	LastWork  time.Time // when the newest run in the result arrived; zero if it has no run
}

// Completion compares a person's results with the required score. While exam results are withheld, it is the same for
// everyone, because even the existence of a certificate would reveal something about them.
func (w *Workshop) Completion(parts Parts, results map[string]*Standing) Completion {
	c := Completion{Required: w.CertificateScore, Withheld: w.ExamDraft && !w.HasExamTasks() || w.HasExam() && w.ExamWithheld()}
	if c.Required == 0 || c.Withheld || len(parts) == 0 {
		return c
	}
	subtotals, weighted := parts.Totals(w, results)
	for i, p := range parts {
		c.Points, c.Most = scoring.Round(c.Points+subtotals[i]), c.Most+p.Most
	}
	if c.Percent, c.Weighted = weighted, parts.TotalWeight() > 0; !c.Weighted {
		c.Percent = scoring.Round(100 * c.Points / float64(c.Most))
	}
	c.Reached = c.Percent >= float64(c.Required)
	for _, it := range w.Items {
		switch i, st := parts.index(it.part()), results[it.Key()]; {
		case i < 0 || st == nil || c.Weighted && parts[i].Weight == 0:
		case st.Reason != "":
			c.Overrides++
		case st.Points > 0:
			c.Credits += Bit(st.Credited || st.Recounted)
			c.LastWork = latest(c.LastWork, st.Sent)
		}
	}
	return c
}
