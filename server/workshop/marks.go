package workshop

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"unicode/utf8"

	"quorumlab/server/workshop/scoring"
	"quorumlab/server/workshop/sheet"
)

// Mark is a grade override.
type Mark struct {
	Learner, Exercise, Reason, By string
	Points                        int // -1 removes the override
	Hundredths                    int // added to Points
}

// Value returns the points with their decimals.
func (m Mark) Value() float64 { return float64(100*m.Points+m.Hundredths) / 100 }

// Describe returns the override as the history shows it.
func (m Mark) Describe() string {
	if m.Points < 0 {
		return "Override removed"
	}
	return fmt.Sprintf("Points set to %s: %s", FormatPoints(m.Value()), m.Reason)
}

// Limits of an override.
const (
	maxPoints = 10_000
	MaxReason = 500
)

var errPoints = InField("points", Invalid("points must be a number from 0 to %d, with at most two decimals", maxPoints))

var decimal = regexp.MustCompile(`^(\d{0,5})(?:[.,](\d{1,2}))?$`)

// SetPoints parses a form field, which can have a decimal point or comma. An empty one removes the override.
func (m *Mark) SetPoints(text string) error {
	match := decimal.FindStringSubmatch(strings.TrimSpace(text))
	switch {
	case match == nil:
		return errPoints
	case match[0] == "":
		m.Points = -1
	default:
		m.Points, _ = strconv.Atoi("0" + match[1]) // both are digits
		m.Hundredths, _ = strconv.Atoi((match[2] + "00")[:2])
	}
	return m.Check()
}

// Check validates an override and normalizes its reason.
func (m *Mark) Check() error {
	switch m.Reason = sheet.Clean(m.Reason); {
	case m.Points < -1 || m.Points > maxPoints || m.Hundredths < 0 || m.Hundredths > 99 || m.Value() > maxPoints:
		return errPoints
	case m.Reason == "" && m.Points >= 0:
		return InField("reason", Invalid("enter a reason. The learner sees it with the grade"))
	case utf8.RuneCountInString(m.Reason) > MaxReason:
		return InField("reason", Invalid("a reason can have at most %d characters", MaxReason))
	}
	return nil
}

// MaxMarks is how often one grade can be overridden.
const MaxMarks = 500

// DecisionNames are the form values for decisions, and DecisionTexts describe them.
var (
	DecisionNames = map[string]scoring.Decision{
		"accept": scoring.AcceptedOnTime, "late": scoring.AcceptedLate, "decline": scoring.Declined, "undo": scoring.Undecided,
	}
	DecisionTexts = map[scoring.Decision]string{
		scoring.AcceptedOnTime: "accepted as on time", scoring.AcceptedLate: "accepted as late",
		scoring.Migrated: "accepted from an earlier release",
		scoring.Declined: "declined", scoring.Undecided: "waiting for review",
	}
)
