package scoring

// Result is what a replay earned, before penalties and scaling.
type Result struct {
	Passed       bool
	Points, Most int
}

// Below reports whether a result is worse than another, which may have a different maximum.
func (r Result) Below(other Result) bool {
	own, others := r.Points*max(1, other.Most), other.Points*max(1, r.Most)
	return own < others || own == others && other.Passed && !r.Passed
}

// Step is one step of a result, and how staff have corrected it.
type Step struct {
	Points, Of        int
	Credited, LeftOut bool
}

// Recount returns the result with its corrected steps. Deductions come out of the other steps only. If no points would be
// left to earn, the result is a pass with full points.
func (r Result) Recount(steps []Step) Result {
	earned := 0
	for _, step := range steps {
		earned += step.Points
	}
	others := min(r.Points, earned) // what is left after the deductions
	credit, most := 0, r.Most
	for _, step := range steps {
		if step.Credited {
			credit += step.Of
			others -= step.Points
		} else if step.LeftOut {
			most -= step.Of
			others -= step.Points
		}
	}
	if credit == 0 && most == r.Most {
		return r
	}
	if most <= 0 {
		return Result{Passed: true, Points: r.Most, Most: r.Most}
	}
	points := credit + max(others, 0)
	return Result{Passed: r.Passed || points == most, Points: points, Most: most}
}
