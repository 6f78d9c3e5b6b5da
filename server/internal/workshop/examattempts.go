package workshop

import (
	"time"

	"quorumlab/server/internal/scoring"
)

// Limits of the exam settings.
const (
	MaxExamMinutes  = 24 * 60
	MaxExamAttempts = 100
	// examLatency lets a command that was entered in the last second reach the server.
	examLatency = 10 * time.Second
)

// ExamAttempt is one timed attempt at a workshop's exam.
type ExamAttempt struct {
	ID              string
	Began, Finished time.Time
	Expires         time.Time // includes the learner's current extra time
}

// ExamAttempts are one person's attempts, the oldest first.
type ExamAttempts []ExamAttempt

// Last returns the zero attempt if there is none.
func (all ExamAttempts) Last() ExamAttempt {
	if len(all) == 0 {
		return ExamAttempt{}
	}
	return all[len(all)-1]
}

// AttemptLimit returns how many attempts a person has.
func (w *Workshop) AttemptLimit(l *Learner) int {
	if w.ExamAttempts == 0 || l.Trial {
		return MaxTries
	}
	return w.ExamAttempts + l.ExtraAttempts
}

// AttemptEnd returns when an attempt ended or will end.
func (w *Workshop) AttemptEnd(l *Learner, a ExamAttempt) time.Time {
	return scoring.Earliest(a.Expires, a.Finished, w.Window(w.Item(ExamUnit).Section, l).Closes)
}

// AttemptRunning reports whether an attempt has started and not yet ended.
func (w *Workshop) AttemptRunning(now time.Time, l *Learner, a ExamAttempt) bool {
	return a.ID != "" && now.Before(w.AttemptEnd(l, a))
}

// ExamBlocked returns why a person cannot start another attempt, or nil.
func (w *Workshop) ExamBlocked(now time.Time, l *Learner, attempts ExamAttempts) error {
	switch dates := w.Window(w.Item(ExamUnit).Section, l); {
	case dates.Closed(now):
		return Invalid("the exam is closed")
	case now.Before(dates.Opens):
		return Invalid("the exam opens on %s", FormatDate(dates.Opens))
	case len(attempts) >= w.AttemptLimit(l):
		return Invalid("you have no exam attempts left")
	}
	return nil
}
