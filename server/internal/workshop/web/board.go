package web

import (
	"cmp"
	"context"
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

// Board returns the whole board of a workshop's exercises.
func (s *Store) Board(ctx context.Context, w *Workshop) (*Board, error) {
	b, err := s.BoardOutline(ctx, w)
	if err != nil {
		return nil, err
	}
	return b, s.FillSeats(ctx, b, b.Seats)
}

// BoardOutline returns the board without cells. It reads at most one run per person, so its cost does
// not grow during a course.
func (s *Store) BoardOutline(ctx context.Context, w *Workshop) (_ *Board, err error) {
	b, now := &Board{Workshop: w}, s.now()
	if b.Editions, err = s.Editions(ctx, w); err != nil {
		return nil, err
	}
	people, err := s.Learners(ctx, w.ID)
	if err != nil {
		return nil, err
	}
	active, err := s.activeWork(ctx, w, people)
	if err != nil {
		return nil, err
	}
	b.AddSeats(now, people, active)
	return b, nil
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
		b.Here += bit(seat.Here)
		b.Joined += bit(!l.Seen.IsZero())
		b.Seats = append(b.Seats, seat)
	}
	slices.SortStableFunc(b.Stuck, func(x, y *Stuck) int { return cmp.Compare(y.Since, x.Since) })
}

// activeWork returns the run that each person has open, unless its exercise is passed or submitted.
func (s *Store) activeWork(ctx context.Context, w *Workshop, people []*Learner) (map[string]*Work, error) {
	works, err := s.works(ctx, s.read, `id IN (SELECT last_work FROM learners WHERE workshop = ?1 AND seen >= ?2)
		AND seen >= ?2 AND NOT EXISTS (SELECT 1 FROM submissions AS s WHERE s.learner = works.learner
			AND s.exercise = works.exercise AND (s.passed = 1 OR state IN ('waiting', 'failed') AND unfinished = 0))
		ORDER BY seen`, w.ID, microsOf(s.now().Add(-AwayAfter)))
	active, owners := map[string]*Work{}, entriesOf(people)
	for _, work := range works {
		if l := owners[work.Learner]; l != nil {
			active[l.ID] = work
		}
	}
	return active, err
}

// FillSeats calculates the cells of some rows.
func (s *Store) FillSeats(ctx context.Context, b *Board, seats []*Seat) error {
	var people []*Learner
	for _, seat := range seats {
		people = append(people, seat.Learner)
	}
	results, err := s.StandingsOf(ctx, b.Workshop, people...)
	if err != nil {
		return err
	}
	works, tries, err := s.WorksOf(ctx, people...)
	if err != nil {
		return err
	}
	now := s.now()
	for _, seat := range seats {
		seat.Fill(now, b.Editions, results[seat.ID], works[seat.ID], tries[seat.ID])
	}
	return nil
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
	}
}
