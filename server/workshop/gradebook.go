package workshop

import (
	"encoding/json"

	"quorumlab/server/workshop/scoring"
	"quorumlab/server/workshop/sheet"
)

// Row is somebody in a workshop, with a cell for each of its tasks.
type Row struct {
	*Learner
	Cells  []*Standing // never nil
	Points float64

	Subtotals []float64 // by part
	Weighted  float64   // percent
}

// Gradebook is a workshop as a table.
type Gradebook struct {
	*Workshop
	Editions []*Edition // of its tasks
	Rows     []*Row
	Most     int // points there are
	Parts    Parts
}

// NewGradebook has a row for each learner. editions must be those of w.Tasks, in the same order.
func NewGradebook(w *Workshop, editions []*Edition, learners []*Learner, results Standings) *Gradebook {
	book := &Gradebook{Workshop: w, Editions: editions}
	most := map[string]int{}
	for _, e := range book.Editions {
		book.Most, most[e.ID] = book.Most+e.Points, e.Points
	}
	book.Parts = w.Parts(func(key string) int { return most[key] })
	for _, l := range learners {
		row := &Row{Learner: l}
		for _, task := range w.Tasks {
			cell := results.Of(l.ID, task)
			row.Cells = append(row.Cells, cell)
			row.Points = scoring.Round(row.Points + cell.Points)
		}
		row.Subtotals, row.Weighted = book.Parts.Totals(w, results[l.ID])
		book.Rows = append(book.Rows, row)
	}
	return book
}

// Sheet converts the table for the exports.
func (b *Gradebook) Sheet() (*sheet.Book, error) {
	out := &sheet.Book{Title: b.Title}
	for _, e := range b.Editions {
		out.Exercises = append(out.Exercises, sheet.Exercise{ID: e.ID, Title: e.Title, Most: e.Points})
		if b.ExamWithheld() && b.Item(e.ID).Kind == ExamItem {
			out.Withheld = append(out.Withheld, e.ID)
		}
	}
	for _, row := range b.Rows {
		one := sheet.Row{ID: row.ID, Name: row.Name, Key: row.Key, Email: row.Email, Total: row.Points}
		one.Enrollment = row.Enrollment()
		if row.LMS != "" {
			if err := json.Unmarshal([]byte(row.LMS), &one.LMS); err != nil {
				return nil, err
			}
		}
		for _, cell := range row.Cells {
			one.Cells = append(one.Cells, sheet.Cell{
				Points: cell.Points, Graded: cell.Graded(), State: cell.State(), Reason: cell.staffReason(),
				AfterSolution: cell.AfterSolution,
			})
		}
		out.Rows = append(out.Rows, one)
	}
	return out, nil
}

// SheetWithSubtotals is [Gradebook.Sheet] with groups, subtotals and the weighted total.
func (b *Gradebook) SheetWithSubtotals() (*sheet.Book, error) {
	out, err := b.Sheet()
	if err != nil {
		return nil, err
	}
	for _, p := range b.Parts {
		out.Parts = append(out.Parts, sheet.Part(p))
	}
	for i, row := range b.Rows {
		out.Rows[i].Group, out.Rows[i].Subtotals, out.Rows[i].Weighted = row.Group, row.Subtotals, row.Weighted
	}
	return out, nil
}

// HeldRun is a grade with a run for staff to review.
type HeldRun struct {
	Learner *Learner
	Edition *Edition
	*Standing
}

// Held returns the grades that wait for a decision by staff.
func (b *Gradebook) Held() []HeldRun { return b.grades((*Standing).NeedsReview) }

// Flagged returns the grades that count work which may have been done during a pause.
func (b *Gradebook) Flagged() []HeldRun {
	return b.grades(func(cell *Standing) bool { return cell.Flagged != nil })
}

func (b *Gradebook) grades(matches func(*Standing) bool) (all []HeldRun) {
	for _, row := range b.Rows {
		for i, cell := range row.Cells {
			if matches(cell) {
				all = append(all, HeldRun{row.Learner, b.Editions[i], cell})
			}
		}
	}
	return all
}
