package class

import (
	"context"
	"encoding/json"
	"strconv"

	"quorumlab/server/class/sheet"
	"quorumlab/server/internal/scoring"
)

// Row is somebody in a workshop, with a cell for each of its tasks.
type Row struct {
	*Learner
	Cells  []*Standing // never nil
	Points float64
}

// Gradebook is a workshop as a table.
type Gradebook struct {
	*Workshop
	Editions []*Edition // of its tasks
	Rows     []*Row
	Most     int // points there are
}

// Gradebook reads the table of a workshop.
func (s *Store) Gradebook(ctx context.Context, w *Workshop) (*Gradebook, error) {
	learners, err := s.Learners(ctx, w.ID)
	if err != nil {
		return nil, err
	}
	results, err := s.standings(ctx, w, learners...)
	if err != nil {
		return nil, err
	}
	editions, err := s.Editions(ctx, w)
	if err != nil {
		return nil, err
	}
	return newGradebook(w, editions, learners, results), nil
}

// newGradebook has a row for each learner. editions must be those of w.Tasks, in the same order.
func newGradebook(w *Workshop, editions []*Edition, learners []*Learner, results standings) *Gradebook {
	book := &Gradebook{Workshop: w, Editions: editions}
	for _, e := range book.Editions {
		book.Most += e.Points
	}
	for _, l := range learners {
		row := &Row{Learner: l}
		for _, task := range w.Tasks {
			cell := results.of(l.ID, task)
			row.Cells = append(row.Cells, cell)
			row.Points = scoring.Round(row.Points + cell.Points)
		}
		book.Rows = append(book.Rows, row)
	}
	return book
}

// figure writes points without zeros that say nothing.
func figure(points float64) string { return strconv.FormatFloat(scoring.Round(points), 'f', -1, 64) }

// book gives the table in the form that sheets are written from.
func (b *Gradebook) book() (*sheet.Book, error) {
	out := &sheet.Book{Title: b.Title}
	for _, e := range b.Editions {
		out.Exercises = append(out.Exercises, sheet.Exercise{ID: e.ID, Title: e.Title, Most: e.Points})
	}
	for _, row := range b.Rows {
		one := sheet.Row{ID: row.ID, Name: row.Name, Key: row.Key, Email: row.Email, Total: row.Points}
		if row.LMS != "" {
			if err := json.Unmarshal([]byte(row.LMS), &one.LMS); err != nil {
				return nil, err
			}
		}
		for _, cell := range row.Cells {
			one.Cells = append(one.Cells, sheet.Cell{Points: cell.Points, Graded: cell.Graded(), State: cell.word(), Reason: cell.Reason})
		}
		out.Rows = append(out.Rows, one)
	}
	return out, nil
}
