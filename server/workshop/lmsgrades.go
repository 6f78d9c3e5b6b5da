package workshop

import (
	"slices"
	"time"

	"quorumlab/server/workshop/scoring"
)

// WholeWorkshop is the unit of an LMS activity that opens the learner's list, and whose grade is the total.
const WholeWorkshop = "workshop:"

// UnitScore is the grade for one column of an LMS gradebook. The zero value means no grade.
type UnitScore struct {
	Points    float64
	Maximum   int
	Submitted time.Time // of the latest run that counts, if any
}

// Equal ignores the time zone.
func (s UnitScore) Equal(other UnitScore) bool {
	return s.Points == other.Points && s.Maximum == other.Maximum && s.Submitted.Equal(other.Submitted)
}

// Delivery is the state of a score in the outbox.
type Delivery string

// States of a score.
const (
	DeliveryWaiting Delivery = "waiting"
	DeliverySent    Delivery = "sent"
	DeliveryFailed  Delivery = "failed" // until staff retry, the learner launches again, or the grade changes
	DeliveryHeld    Delivery = "held"   // it was not sent before its item was withheld or removed, or its learner deleted
)

// UnitWithheld reports whether a unit's grade would reveal exam results that staff have not released.
func (w *Workshop) UnitWithheld(unit string) bool {
	return w.ExamWithheld() && w.HasExam() && (unit == WholeWorkshop || unit == ExamUnit || w.Item(unit).Kind == ExamItem)
}

// tasksOf returns the indexes of a unit's columns in the gradebook.
func (b *Gradebook) tasksOf(unit string) (indexes []int) {
	for i, e := range b.Editions {
		if unit == WholeWorkshop || unit == e.ID || unit == ExamUnit && e.Exam {
			indexes = append(indexes, i)
		}
	}
	return indexes
}

// MaximumOf returns a unit's points, which are 0 for a lesson and for a unit that the workshop does not have. A weighted
// total is a percentage.
func (b *Gradebook) MaximumOf(unit string) (points int) {
	if unit == WholeWorkshop && b.Parts.TotalWeight() > 0 {
		return 100
	}
	for _, i := range b.tasksOf(unit) {
		points += b.Editions[i].Points
	}
	return points
}

// HasColumn reports whether a unit has exercises. If corrections have left them all out, its maximum is 0, and the scores
// that the LMS already has must be removed.
func (b *Gradebook) HasColumn(unit string) bool {
	leftOut := func(i int) bool { return b.Corrections.LeftOut(b.Editions[i].ID) }
	return b.MaximumOf(unit) > 0 || slices.ContainsFunc(b.tasksOf(unit), leftOut)
}

// ScoreOf returns a person's grade for a unit, whether or not it is withheld.
func (b *Gradebook) ScoreOf(row *Row, unit string) (score UnitScore) {
	graded := false
	for _, i := range b.tasksOf(unit) {
		cell := row.Cells[i]
		graded = graded || cell.Graded()
		score.Points, score.Submitted = scoring.Round(score.Points+cell.Points), latest(score.Submitted, cell.Sent)
	}
	if !graded {
		return UnitScore{}
	} else if unit == WholeWorkshop && b.Parts.TotalWeight() > 0 {
		score.Points = row.Weighted
	}
	score.Maximum = b.MaximumOf(unit)
	return score
}

// TitleOf names a unit's column. A unit that the workshop does not have keeps its ID.
func (b *Gradebook) TitleOf(unit string) string {
	switch tasks := b.tasksOf(unit); {
	case unit == WholeWorkshop:
		return b.Title
	case unit == ExamUnit:
		return "Timed exam"
	case len(tasks) > 0:
		return b.Editions[tasks[0]].Title
	}
	return unit
}
