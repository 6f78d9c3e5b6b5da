package workshop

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
	Name, Item    string
	Before, After *Standing
}

// AttemptChange is a person's exam clock before and after a change.
type AttemptChange struct {
	Name          string
	Before, After ExamClock
}

// Compare lists the differences for each person in before. Someone who is merged is compared with the combined person.
func Compare(tasks []string, before, after []PersonState) *Impact {
	impact, later := &Impact{}, map[string]PersonState{}
	for _, state := range after {
		for _, id := range state.EntryIDs() {
			later[id] = state
		}
	}
	for _, was := range before {
		now, present := later[was.ID]
		if !present {
			continue
		}
		if was.Clock != now.Clock {
			impact.Attempts = append(impact.Attempts, AttemptChange{was.Name, was.Clock, now.Clock})
		}
		for _, task := range tasks {
			a, b := was.result(task), now.result(task)
			if a.Points != b.Points || a.Graded() != b.Graded() {
				impact.Grades = append(impact.Grades, GradeChange{was.Name, task, a, b})
			}
			impact.Pending += bit(a.Pending || a.Waiting > 0)
		}
	}
	return impact
}

func (o PersonState) result(task string) *Standing {
	if st := o.Results[task]; st != nil {
		return st
	}
	return &Standing{}
}
