package sheet

import (
	"io"

	"quorumlab/internal/readable"
)

// The fields of the JSON. They keep their names and meanings; new ones can come.
type (
	jsonBook struct {
		Title     string         `json:"title"`
		Exercises []jsonExercise `json:"exercises"`
		People    []jsonRow      `json:"people"`
		Parts     []jsonPart     `json:"parts,omitempty"`
		Withheld  []string       `json:"withheld,omitempty"`
	}
	jsonPart struct {
		ID     string `json:"id"`
		Title  string `json:"title"`
		Most   int    `json:"most"`
		Weight int    `json:"weight"`
	}
	jsonExercise struct {
		ID    string `json:"id"`
		Title string `json:"title"`
		Most  int    `json:"most"` // points there are
	}
	jsonRow struct {
		ID    string            `json:"id,omitempty"`
		Name  string            `json:"name"`
		Key   string            `json:"key,omitempty"`   // of the class list: id number, login or e-mail, else the name
		Email string            `json:"email,omitempty"` // as there
		LMS   map[string]string `json:"lms,omitempty"`   // other columns of the class list, such as "SIS User ID"
		Marks []jsonCell        `json:"marks"`           // in the order of the exercises
		Total float64           `json:"total"`

		Group     string    `json:"group,omitempty"`
		Subtotals []float64 `json:"subtotals,omitempty"` // in the order of the parts
		Weighted  *float64  `json:"weighted,omitempty"`

		Enrollment string `json:"enrollment,omitempty"`
	}
	jsonCell struct {
		Exercise string   `json:"exercise"`         // its id
		Points   *float64 `json:"points"`           // null: there is no mark
		State    string   `json:"state,omitempty"`  // how it stands
		Reason   string   `json:"reason,omitempty"` // why it was changed by hand

		AfterSolution bool `json:"afterSolution,omitempty"`
	}
)

// JSON writes all of a gradebook for programs.
func (b *Book) JSON(w io.Writer) error {
	book := jsonBook{Title: b.Title, Exercises: []jsonExercise{}, People: []jsonRow{}, Withheld: b.Withheld}
	for _, e := range b.Exercises {
		book.Exercises = append(book.Exercises, jsonExercise(e))
	}
	for _, p := range b.Parts {
		book.Parts = append(book.Parts, jsonPart(p))
	}
	for _, r := range b.Rows {
		row := jsonRow{ID: r.ID, Name: r.Name, Key: r.Key, Email: r.Email, LMS: r.LMS, Marks: []jsonCell{}, Total: r.Total}
		row.Enrollment = r.Enrollment
		if row.Group, row.Subtotals = r.Group, r.Subtotals; b.weighted() {
			row.Weighted = &r.Weighted
		}
		for i, c := range r.Cells {
			cell := jsonCell{Exercise: b.Exercises[i].ID, State: c.State, Reason: c.Reason, AfterSolution: c.AfterSolution}
			if c.Graded {
				cell.Points = &c.Points
			}
			row.Marks = append(row.Marks, cell)
		}
		book.People = append(book.People, row)
	}
	return readable.WriteJSON(w, book, readable.Indented)
}
