package workshop

import (
	"cmp"
	"fmt"
	"time"
)

// Limits of a workshop.
const (
	MaxItems    = 300
	MaxSections = 60
	MaxLearners = 1000
)

// MaxWorkshops is how many workshops an instructor can own.
const MaxWorkshops = 1000

// Rules are the settings of a workshop.
type Rules struct {
	Title              string
	Opens, Due, Closes time.Time // zero: there is no such time
	Late               int       // percent of its points that a run gets after Due
	Hints, Solutions   bool      // may be opened
	WithholdSolutions  bool      // until the learner has passed, or their work is due; see [Workshop.WithholdsSolution]

	PartialCredit          bool // unfinished runs earn points
	HintCost, SolutionCost int  // percent of the earned points
	ExamMinutes            int  // 0: the course's exam duration
	ExamAttempts           int  // 0: unlimited

	RosterOnly     bool // only people on the roster can join
	ApproveErasure bool // learners can only request the erasure of their data
	WithholdExam   bool // learners see their exam results only once staff release them
	Sealed         bool // the exam is composed in the workshop, and each task has one run; see [Pool] and [TaskRuns]

	SignInOnly  bool   // learners must come from an LMS or sign in with the identity provider
	EmailDomain string // if set, the identity provider must have verified an address there
}

// NumberSetting describes a numeric form field, whose minimum is 0.
type NumberSetting struct {
	Field, label string
	Value        *int
	Max          int
}

// NewNumberSetting describes a form field that is stored in value. The label names it in error messages.
func NewNumberSetting(field, label string, value *int, max int) NumberSetting {
	return NumberSetting{field, label, value, max}
}

// Numbers returns the numeric settings, whose values point into r.
func (r *Rules) Numbers() []NumberSetting {
	return []NumberSetting{
		{"late", "credit for late work (%)", &r.Late, 100},
		{"hint-cost", "cost of a hint (%)", &r.HintCost, 100},
		{"solution-cost", "cost of the solution (%)", &r.SolutionCost, 100},
		{"exam-minutes", "exam duration (minutes)", &r.ExamMinutes, MaxExamMinutes},
		{"exam-attempts", "exam attempts", &r.ExamAttempts, MaxExamAttempts},
	}
}

// SwitchSetting describes a checkbox that keeps its value if a request omits it.
type SwitchSetting struct {
	Field, label string
	Value        *bool
}

// Switches returns the settings whose fields are "1" or "0". Their values point into r.
func (r *Rules) Switches() []SwitchSetting {
	return []SwitchSetting{
		{"partial", "partial credit", &r.PartialCredit},
		{"withhold-solutions", "withholding of solutions", &r.WithholdSolutions},
		{"roster-only", "admitting only people on the roster", &r.RosterOnly},
		{"approve-erasure", "approval of erasures", &r.ApproveErasure},
		{"withhold-exam", "withholding of exam results", &r.WithholdExam},
		{"sealed", "sealing of the exam", &r.Sealed},
		{"sign-in-only", "admitting only people who sign in", &r.SignInOnly},
	}
}

// OutOfRange returns the error for a value that the setting does not allow.
func (n NumberSetting) OutOfRange() error {
	return InField(n.Field, Invalid("%s must be a whole number from 0 to %d", n.label, n.Max))
}

// Check validates the rules and normalizes the title.
func (r *Rules) Check() (err error) {
	if r.Title, err = CleanName(r.Title); err != nil {
		return InField("title", fmt.Errorf("workshop name: %w", err))
	}
	for _, n := range r.Numbers() {
		if *n.Value < 0 || *n.Value > n.Max {
			return n.OutOfRange()
		}
	}
	return cmp.Or(r.checkSignIn(), checkDates(r.Opens, r.Due, r.Closes))
}

// Workshop is a group of people with the same lessons and exercises.
type Workshop struct {
	Rules
	ID, Instructor, Code, Lab string    // Instructor is the owner
	Created, Archived         time.Time // Archived is zero while it is not
	Tasks                     []string  // exercises, in their order
	Lessons                   []string  // to read
	Learners                  int       // including people on the roster who have not joined

	Closed                time.Time // when staff closed it, regardless of its dates
	OpenedEarly, Reopened bool      // staff opened it, which suspends Opens or Closes
	Plan                  string    // the ready-made plan that it started from

	ExamPaused, ExamReleased time.Time // when staff paused the exam for everyone, and released its results
	ExamDraft                bool      // it has an exam that staff have not opened; see [ExamState]
	ExamClosed               time.Time // when staff closed the exam, regardless of its dates
	Weight, ExamWeight       int       // of the exercises outside sections, and of the exam; see [Part]
	GroupDates               []*GroupDates
	CertificateScore         int // percent that earns a certificate; 0 if the workshop has none

	Items    []*Item    // in order, without removed ones
	Sections []*Section // in order
	Revision int64      // increases with every entry in the history

	Corrections Corrections

	StaffID string // the staff member who loaded it
	Role    Role   // of that staff member
}

// Actor returns the staff member to whom the history attributes changes.
func (w *Workshop) Actor() string { return cmp.Or(w.StaffID, w.Instructor) }
