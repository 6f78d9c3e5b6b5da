package workshop

import (
	"slices"
	"time"

	"quorumlab/server/workshop/scoring"
)

// Limits of the exam settings.
const (
	MaxExamMinutes  = 24 * 60
	MaxExamAttempts = 100
	// examLatency lets a command that was entered in the last second reach the server.
	examLatency = 10 * time.Second
)

// StopReason is why an attempt's clock stopped. The values are stored, and appear in the API.
type StopReason string

// An attempt has ended for every reason but Paused.
const (
	Paused         StopReason = "paused"
	TimeUp         StopReason = "time"
	EndedByLearner StopReason = "learner"
	EndedByStaff   StopReason = "staff"
	EndedByClosing StopReason = "closing"
)

// Describe completes the phrase "The attempt was …".
func (r StopReason) Describe() string {
	return map[StopReason]string{
		Paused: "paused", TimeUp: "ended by the time limit", EndedByLearner: "ended by the learner",
		EndedByStaff: "ended by staff", EndedByClosing: "ended by closing",
	}[r]
}

// Stop records that an attempt's clock stopped.
type Stop struct {
	Stopped time.Time  `json:"stopped"`
	Cutoff  time.Time  `json:"cutoff"` // work that arrives later does not count
	Reason  StopReason `json:"reason"`
}

// Break is an earlier stop: a pause that is over, or an end after which staff reopened the attempt.
type Break struct {
	Stop
	Resumed time.Time `json:"resumed"`
}

// ExamAttempt is one timed attempt at a workshop's exam.
//
// While it runs, its end follows from the current dates and the person's extra time. Once it has stopped, only an
// [ExamAction] restarts it. For that to hold, the result of [Workshop.AttemptAt] must be stored before any date changes.
type ExamAttempt struct {
	ID      string
	Began   time.Time
	Minutes int           // without the person's extra time
	Shift   time.Duration // its breaks, and the time that staff added
	Breaks  []Break
	Stop    // earlier releases stored only Cutoff, when the learner ended the attempt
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

// Expires returns when the attempt's time is used up, unless it stops earlier.
func (a ExamAttempt) Expires(l *Learner) time.Time {
	return a.Began.Add(time.Duration(a.Minutes+l.ExtraMinutes)*time.Minute + a.Shift)
}

// InProgress reports whether a result of [Workshop.AttemptAt] is running or paused.
func (a ExamAttempt) InProgress() bool { return a.ID != "" && (a.Reason == "" || a.Reason == Paused) }

// Unused returns the time that a stopped attempt had left.
func (a ExamAttempt) Unused(l *Learner) time.Duration { return max(0, a.Expires(l).Sub(a.Stopped)) }

// Elapsed returns the time since the attempt began, without its earlier breaks.
func (a ExamAttempt) Elapsed(now time.Time) time.Duration {
	elapsed := now.Sub(a.Began)
	for _, b := range a.Breaks {
		elapsed -= b.Resumed.Sub(b.Stopped)
	}
	return elapsed
}

// Reopenings counts how often staff have reopened the attempt after it ended.
func (a ExamAttempt) Reopenings() (n int) {
	for _, b := range a.Breaks {
		n += Bit(b.Reason != Paused)
	}
	return n
}

// StopAt stops an attempt that is in progress. Ending a paused one keeps the pause on record, and its cutoff.
func (a *ExamAttempt) StopAt(at time.Time, reason StopReason) {
	if a.Reason == Paused {
		at = latest(at, a.Stopped)
		a.Shift, a.Breaks = a.Shift+at.Sub(a.Stopped), append(slices.Clone(a.Breaks), Break{a.Stop, at})
		a.Stopped, a.Reason = at, reason
		return
	}
	a.Stop = Stop{at, at.Add(examLatency), reason}
	if reason == EndedByLearner || reason == EndedByClosing {
		a.Cutoff = at
	}
}

// gaps returns the times at which work does not count. The last gap has no end. A sealed exam flags the work of a
// pause instead.
func (a ExamAttempt) gaps(l *Learner, sealed bool) (all []scoring.Gap) {
	for _, b := range a.Breaks {
		if !sealed || b.Reason != Paused {
			all = append(all, scoring.Gap{After: b.Cutoff, Before: b.Resumed})
		}
	}
	if a.Stopped.IsZero() {
		a.Cutoff = scoring.Earliest(a.Cutoff, a.Expires(l).Add(examLatency))
	}
	return append(all, scoring.Gap{After: a.Cutoff})
}

// AttemptAt returns an attempt as it is at a time: stopped, if its time is up or the exam has closed. It is known to
// have been unchanged until notBefore, which may be zero, so a date that staff have just set cannot end it in the past.
func (w *Workshop) AttemptAt(now, notBefore time.Time, l *Learner, a ExamAttempt) ExamAttempt {
	dates, finished, end := w.ExamWindow(l), a.Cutoff, w.AttemptEnd(l, a)
	switch {
	case a.Reason == Paused && dates.Closed(now):
		a.StopAt(latest(dates.Closes, notBefore), EndedByClosing)
	case a.ID == "" || a.Reason != "" || finished.IsZero() && now.Before(end):
	case end.Equal(finished):
		a.StopAt(end, EndedByLearner)
	case end.Equal(dates.Closes):
		a.StopAt(latest(end, notBefore), EndedByClosing)
	default:
		a.StopAt(latest(end, notBefore), TimeUp)
		a.Cutoff = scoring.Earliest(a.Cutoff, finished)
	}
	return a
}

// CurrentAttempt returns a person's latest attempt as it is at a time, or the zero attempt.
func (w *Workshop) CurrentAttempt(now time.Time, l *Learner, attempts ExamAttempts) ExamAttempt {
	return w.AttemptAt(now, time.Time{}, l, attempts.Last())
}

// AttemptEnd returns when an attempt stopped or, with the current dates, will end.
func (w *Workshop) AttemptEnd(l *Learner, a ExamAttempt) time.Time {
	if !a.Stopped.IsZero() {
		return a.Stopped
	}
	return scoring.Earliest(a.Expires(l), a.Cutoff, w.ExamWindow(l).Closes)
}

// AttemptLimit returns how many attempts a person has, apart from those that were erased.
func (w *Workshop) AttemptLimit(l *Learner) int {
	if w.ExamAttempts == 0 || l.IsPreview() {
		return MaxTries
	}
	return max(0, w.ExamAttempts+l.ExtraAttempts-l.ErasedAttempts)
}

// ExamBlocked returns why a person cannot start another attempt, or nil.
func (w *Workshop) ExamBlocked(now time.Time, l *Learner, attempts ExamAttempts) error {
	switch dates := w.ExamWindow(l); {
	case !w.HasExamTasks() || w.ExamDraft && !l.IsPreview():
		return Invalid("the exam is not open")
	case dates.Closed(now):
		return Invalid("the exam is closed")
	case now.Before(dates.Opens):
		return Invalid("the exam opens on %s", FormatDate(dates.Opens))
	case len(attempts) >= w.AttemptLimit(l):
		return Invalid("you have no exam attempts left")
	case l.IsPreview():
	case !l.Admitted:
		return ErrNotAdmitted
	case !w.ExamPaused.IsZero():
		return Invalid("the exam is paused. You can begin when staff resume it")
	}
	return nil
}
