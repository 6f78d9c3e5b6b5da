package workshop

import (
	"slices"
	"time"
)

// Stat is how an exercise went for a workshop.
type Stat struct {
	Title         string
	Begun, Solved int           // people
	Median        time.Duration // from the first beginning to the run that counts
	Stopped, Step int           // so many people have got no further than this step
	StepTitle     string
}

// Outcome is a [Stat], with how far each learner got who has not passed.
type Outcome struct {
	Stat
	Steps    []StepStop
	AllSteps int // people who did every step, but whose run is not verified, failed a check or missed a deadline
}

// StepStop is a step of an exercise, with the number of people who got no further.
type StepStop struct {
	Title  string
	People int
}

// Outcomes summarizes each exercise. works has the latest runs by person and exercise. first has the time at which a
// person first started an exercise, under both IDs joined by a space. A browser does not report the steps of a sealed
// task, an incident or a program, so their cells need [Standing.FirstUnmet].
func (b *Gradebook) Outcomes(works map[string]map[string]*Work, first map[string]time.Time) (all []*Outcome) {
	for i, e := range b.Editions {
		o, took := &Outcome{Stat: Stat{Title: e.Title}}, []time.Duration(nil)
		for _, title := range e.Steps {
			o.Steps = append(o.Steps, StepStop{Title: title})
		}
		for _, row := range b.Rows {
			cell, work := row.Cells[i], works[row.ID][e.ID]
			o.Begun += Bit(cell.Tries > 0 || work != nil)
			switch {
			case cell.Passed:
				o.Solved++
				if began := first[row.ID+" "+e.ID]; !began.IsZero() && cell.Sent.After(began) {
					took = append(took, cell.Sent.Sub(began))
				}
			case e.Script:
			case cell.Best != "" && (work == nil || len(e.Incidents) > 0): // a program, or steps that have no order
				o.countSealed(cell.FirstUnmet, true)
			case work == nil:
			case e.Pool != nil:
				o.countSealed(cell.FirstUnmet, cell.Best != "")
			case work.Passed < len(o.Steps):
				o.Steps[work.Passed].People++
			default:
				o.AllSteps++
			}
		}
		if len(took) > 0 {
			slices.Sort(took)
			o.Median = took[len(took)/2]
		}
		for n, step := range o.Steps {
			if step.People > o.Stopped {
				o.Stopped, o.Step, o.StepTitle = step.People, n+1, step.Title
			}
		}
		all = append(all, o)
	}
	return all
}

func (o *Outcome) countSealed(unmet int, graded bool) {
	switch {
	case !graded || unmet >= len(o.Steps): // no step can be named
	case unmet < 0:
		o.AllSteps++
	default:
		o.Steps[unmet].People++
	}
}
