package workshop

import "time"

// ExamClock is what staff see of a person's latest attempt. Clocks can be compared with ==.
type ExamClock struct {
	State     string // "none", "running", "paused" or "ended"
	Attempt   string // its ID
	Reason    StopReason
	Ends      time.Time     // of a running attempt
	Expires   time.Time     // when a running attempt's time is up; later than Ends if it is cut short
	Unused    time.Duration // of a stopped attempt
	Excess    bool          // it is beyond the limit, after a merge or a change of the limit, so its work needs approval
	CutShort  bool          // the exam closes before the attempt's time is up
	LateAfter time.Time     // the due date, if it is before the attempt's end and late work loses points
}

// ClockOf summarizes a person's latest attempt as it is at a time.
func (w *Workshop) ClockOf(now time.Time, l *Learner, attempts ExamAttempts) ExamClock {
	a := w.CurrentAttempt(now, l, attempts)
	if a.ID == "" {
		return ExamClock{State: "none"}
	}
	clock := ExamClock{State: "ended", Attempt: a.ID, Reason: a.Reason, Excess: len(attempts) > w.AttemptLimit(l)}
	var end time.Time
	switch a.Reason {
	case "":
		end = w.AttemptEnd(l, a)
		clock.State, clock.Ends, clock.Expires, clock.CutShort = "running", end.UTC(), a.Expires(l).UTC(), end.Before(a.Expires(l))
	case Paused:
		clock.State, clock.Unused = "paused", a.Unused(l)
		end = now.Add(clock.Unused) // if it were resumed now
	default:
		clock.Unused = a.Unused(l)
		return clock
	}
	if dates := w.ExamWindow(l); dates.Late(end) && w.Late < 100 {
		clock.LateAfter = dates.Due.UTC()
	}
	return clock
}

// InProgress reports whether the attempt is running or paused.
func (c ExamClock) InProgress() bool { return c.State == "running" || c.State == "paused" }

// Candidate is a person in the exam view.
type Candidate struct {
	*Learner
	Clock    ExamClock
	Attempts int // used, including erased ones
	Opened   int // tasks with saved work in the latest attempt
}

// An exam page contacts the server every few seconds, which is recorded once it is ContactEvery old.
const (
	ContactEvery = 20 * time.Second
	ContactLost  = 45 * time.Second
)
