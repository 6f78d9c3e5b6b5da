package workshop

import (
	"cmp"
	"fmt"
	"slices"
	"time"
)

// Seat is a row of the board.
type Seat struct {
	*Learner
	Here  bool
	Cells []*Glance // nil if the page already has this version of the row

	Version string // changes whenever the row does
	Stuck   bool   // the person is in the list of the [Board]
	Hand    bool   // the person has raised their hand
}

// Board is a workshop at an instant.
type Board struct {
	*Workshop
	Editions []*Edition // its columns
	Seats    []*Seat
	Here     int
	Stuck    []*Stuck // the longest first
	Joined   int
}

// Stuck is a learner who may need help.
type Stuck struct {
	*Learner
	*Glance
	Task string // the exercise's title
}

// AddSeats adds a row without cells for each person. active has the run that each of them has open, if any.
func (b *Board) AddSeats(now time.Time, people []*Learner, active map[string]*Work) {
	w := b.Workshop
	for _, l := range people {
		seat := &Seat{Learner: l, Here: now.Sub(l.Seen) <= AwayAfter}
		state := fmt.Sprintln(l.ID, w.Revision, l.Revision, seat.Here, l.Seen.IsZero())
		if work := active[l.ID]; work != nil && slices.Contains(w.Tasks, work.Exercise) {
			e := b.Editions[slices.Index(w.Tasks, work.Exercise)]
			cell := glance(now, e, nil, work, 0, true)
			state += fmt.Sprintln(cell.Is, cell.Step, cell.Hints, FormatMinutes(cell.Since))
			if seat.Stuck = cell.Is == "stuck"; seat.Stuck {
				b.Stuck = append(b.Stuck, &Stuck{l, cell, e.Title})
			}
		}
		seat.Version = Hash(state)[:12]
		b.Here += Bit(seat.Here)
		b.Joined += Bit(!l.Seen.IsZero())
		b.Seats = append(b.Seats, seat)
	}
	slices.SortStableFunc(b.Stuck, func(x, y *Stuck) int { return cmp.Compare(y.Since, x.Since) })
}

// Fill calculates the row's cells from the person's results, latest runs and numbers of tries, each by item key.
func (seat *Seat) Fill(
	now time.Time, columns []*Edition, results map[string]*Standing, works map[string]*Work, tries map[string]int,
) {
	var last *Work
	for _, work := range works {
		if last == nil || work.Seen.After(last.Seen) {
			last = work
		}
	}
	seat.Cells = make([]*Glance, len(columns))
	for i, e := range columns {
		seat.Cells[i] = glance(now, e, results[e.ID], works[e.ID], tries[e.ID], works[e.ID] == last)
		if e.Pool != nil { // a sealed task has one run, which can be graded at several points
			seat.Cells[i].Begun = min(1, seat.Cells[i].Begun)
		}
	}
}
