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

// Statistics summarizes each exercise. works has the latest runs by person and exercise. first has the time at which a
// person first started an exercise, under both IDs joined by a space.
func (b *Gradebook) Statistics(works map[string]map[string]*Work, first map[string]time.Time) (all []*Stat) {
	for i, e := range b.Editions {
		stat, stopped, took := &Stat{Title: e.Title}, map[int]int{}, []time.Duration(nil)
		for _, row := range b.Rows {
			cell, work := row.Cells[i], works[row.ID][e.ID]
			if cell.Tries > 0 || work != nil {
				stat.Begun++
			}
			if cell.Passed {
				stat.Solved++
				if began := first[row.ID+" "+e.ID]; !began.IsZero() && cell.Sent.After(began) {
					took = append(took, cell.Sent.Sub(began))
				}
			} else if work != nil {
				stopped[work.Passed]++
			}
		}
		if len(took) > 0 {
			slices.Sort(took)
			stat.Median = took[len(took)/2]
		}
		for step, people := range stopped {
			if people > stat.Stopped || people == stat.Stopped && step+1 < stat.Step {
				stat.Stopped, stat.Step = people, step+1
			}
		}
		if stat.Step > 0 && stat.Step <= len(e.Steps) {
			stat.StepTitle = e.Steps[stat.Step-1]
		}
		all = append(all, stat)
	}
	return all
}
