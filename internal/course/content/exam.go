package content

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
)

// ExamAddress is where a site has the mock exam.
const ExamAddress = "/exam/"

const examFile = "exam.md"

// Exam is the mock exam: tasks against the clock. Its text is what a candidate
// reads before it begins.
type Exam struct {
	File string
	ExamMeta
	Page Page
}

// ExamMeta is what an exam says of itself in its front matter.
type ExamMeta struct {
	Title   string   `yaml:"title"`
	Summary string   `yaml:"summary"`
	Minutes int      `yaml:"minutes"` // of real time, for all tasks
	Pass    int      `yaml:"pass"`    // percent of all points, 1 to 100
	Tasks   []string `yaml:"tasks"`   // ids of exercises, in their order
}

// ReadExam reads the exam.md of the last of several folders that has one; nil
// if none has. The error, if any, is of type [Problems] or that of reading.
func ReadExam(folders ...Folder) (*Exam, error) {
	for _, folder := range slices.Backward(folders) {
		text, err := fs.ReadFile(folder.FS, examFile)
		if err == nil {
			return readExam(path.Join(folder.Name, examFile), text)
		}
		if !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
	}
	return nil, nil
}

func readExam(file string, text []byte) (*Exam, error) {
	exam := &Exam{File: file}
	page, err := readPage(file, text, "title, summary, minutes, pass, tasks", &exam.ExamMeta)
	if err != nil {
		return nil, err
	}
	if problem := exam.check(); problem != "" {
		return nil, Problems{{file, 1, problem}}
	}
	exam.Page = *page
	return exam, nil
}

func (e *ExamMeta) check() string {
	sorted := slices.Sorted(slices.Values(e.Tasks))
	switch {
	case e.Title == "" || e.Summary == "":
		return "title and summary are required"
	case e.Minutes < 1:
		return fmt.Sprintf("minutes: expected a duration of at least 1, not %d", e.Minutes)
	case e.Pass < 1 || e.Pass > 100:
		return fmt.Sprintf("pass: expected the passing score as a percentage from 1 to 100, not %d", e.Pass)
	case len(e.Tasks) == 0:
		return "tasks: expected a list of exercise IDs"
	case len(slices.Compact(sorted)) < len(e.Tasks):
		return "tasks: an exercise is listed twice"
	}
	return ""
}
