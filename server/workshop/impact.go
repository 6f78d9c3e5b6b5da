package workshop

import "slices"

// PersonState is what a change by staff can affect for one person.
type PersonState struct {
	*Learner
	Results map[string]*Standing // by item key
	Clock   ExamClock
}

// Impact is what a change would do. Confirmation pages show it.
type Impact struct {
	Grades   []GradeChange
	Attempts []AttemptChange
	Pending  int // grades with work that is not verified yet, whose effect is unknown
}

// GradeChange is a grade before and after a change.
type GradeChange struct {
	Learner, Name, Item string
	Before, After       *Standing
}

// AttemptChange is a person's exam clock before and after a change.
type AttemptChange struct {
	Name          string
	Before, After ExamClock
}

// Compare lists the differences for each person. A roster name is compared with itself, even if its work has moved, and
// someone who is merged with the combined person.
func Compare(tasks []string, before, after []PersonState) *Impact {
	byEntry, byKey := map[string]PersonState{}, map[string]PersonState{}
	for _, state := range after {
		for _, id := range state.EntryIDs() {
			byEntry[id] = state
		}
		if state.OnRoster() {
			byKey[state.Key] = state
		}
	}
	impact, compared := &Impact{}, map[string]bool{}
	for _, was := range before {
		now, present := byEntry[was.ID]
		if holder, found := byKey[was.Key]; found && now.Learner != nil && now.Key != was.Key && holder.Seen.IsZero() {
			now = holder
		}
		if present {
			compared[now.ID] = true
			impact.add(tasks, was, now)
		}
	}
	for _, now := range after {
		if !compared[now.ID] {
			impact.add(tasks, PersonState{Learner: now.Learner, Clock: ExamClock{State: "none"}}, now)
		}
	}
	return impact
}

func (impact *Impact) add(tasks []string, was, now PersonState) {
	// After a merge, the latest attempt can be the other person's. Their row describes it.
	replaced := was.Clock.Attempt != "" && now.Clock.Attempt != "" && was.Clock.Attempt != now.Clock.Attempt
	if was.Clock != now.Clock && !replaced {
		impact.Attempts = append(impact.Attempts, AttemptChange{was.Name, was.Clock, now.Clock})
	}
	for _, task := range tasks {
		a, b := was.result(task), now.result(task)
		if a.Points != b.Points || a.Graded() != b.Graded() {
			impact.Grades = append(impact.Grades, GradeChange{was.ID, was.Name, task, a, b})
		}
		impact.Pending += Bit(a.Pending || b.Pending || a.Waiting > 0) // a change can call for another verification
	}
}

func (p PersonState) result(task string) *Standing {
	if st := p.Results[task]; st != nil {
		return st
	}
	return &Standing{}
}

// Any reports whether the change affects a grade or an attempt in progress.
func (impact *Impact) Any() bool {
	return len(impact.Grades) > 0 || slices.ContainsFunc(impact.Attempts, func(c AttemptChange) bool { return c.Before.InProgress() })
}

// Harms reports whether the change lowers a grade, or shortens or voids an attempt in progress.
func (impact *Impact) Harms() bool {
	return slices.ContainsFunc(impact.Grades, func(c GradeChange) bool { return c.After.Points < c.Before.Points }) ||
		slices.ContainsFunc(impact.Attempts, func(c AttemptChange) bool {
			was, now := c.Before, c.After
			return was.InProgress() &&
				(now.State != was.State || now.Ends.Before(was.Ends) || now.Unused < was.Unused || now.Excess && !was.Excess)
		})
}
