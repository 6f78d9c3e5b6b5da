package verify

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"quorumlab/grader"
	"quorumlab/internal/readable"
	"quorumlab/server/engine"
	"quorumlab/server/verify/verdict"
)

// This file prints the result of a graded run as text, JSON or CSV.

// Graded is one recording with what came of it.
type Graded struct {
	File    string          `json:"file"`
	Verdict *engine.Verdict `json:"verdict,omitempty"`
	Error   string          `json:"error,omitempty"`
	Code    string          `json:"code,omitempty"` // of the error
}

func (g *Graded) Passed() bool { return g.Verdict != nil && g.Verdict.Passed }

// Printer prints results as text, JSON or CSV.
type Printer struct {
	Out   io.Writer
	lines int // of CSV so far
}

func (g *Printer) PrintJSON(r *Graded) error {
	return readable.WriteJSON(g.Out, r)
}

func (g *Printer) PrintCSV(r *Graded) error {
	var rows [][]string
	if g.lines == 0 {
		rows = append(rows, []string{
			"file", "exercise", "passed", "points", "of", "seconds", "commands", "unavailable_ms", "revealed", "stops_at", "error",
		})
	}
	g.lines++
	row := []string{r.File, "", "false", "0", "", "", "", "", "", "", r.Error}
	if v := r.Verdict; v != nil {
		row = []string{
			r.File, v.Exercise, strconv.FormatBool(v.Passed), strconv.Itoa(v.Points), strconv.Itoa(v.Of),
			strconv.FormatInt(v.SecondsTaken, 10), strconv.Itoa(v.Commands), strconv.FormatInt(v.UnavailableMs, 10),
			strconv.FormatBool(v.Revealed), v.StopsAt(), "",
		}
	}
	return readable.WriteCSV(g.Out, readable.Plain, append(rows, row)...)
}

func (g *Printer) Print(r *Graded) error {
	v := r.Verdict
	if v == nil {
		hint := ""
		if r.Code == verdict.CodeUnknownExercise {
			hint = "  For your own exercises, pass their directory with --exercises.\n" +
				"  If you have edited one since the run, pass the earlier version, or use the server that served it.\n"
		}
		_, err := fmt.Fprintf(g.Out, "%s: not graded (%s)\n  %s\n%s", r.File, r.Code, r.Error, hint)
		return err
	}
	outcome := "not passed"
	if v.Passed {
		outcome = "passed"
	}
	fmt.Fprintf(g.Out, "%s: %s: %s, %d of %s, %d s, %s, %d ms without a leader\n",
		r.File, v.Exercise, outcome, v.Points, readable.Count(v.Of, "point"), v.SecondsTaken,
		readable.Count(v.Commands, "command"), v.UnavailableMs)
	if v.Revealed {
		fmt.Fprintln(g.Out, "  No credit, because the solution was revealed.")
	}
	why := ""
	if v.Explanation != "" {
		why = "                    Why: " + v.Explanation + "\n" // a detail line, because scripts read the rows
	}
	for i := range v.Steps {
		s := &v.Steps[i]
		state := s.State
		if !s.Begun() {
			state = "waiting"
		}
		fmt.Fprintf(g.Out, "  %-7s %8s  %s (%d of %d)\n", state, Seconds(s.AtMicros), cmp.Or(s.Expected, s.Title), s.Points, s.Of)
		for _, line := range about(s) {
			fmt.Fprintf(g.Out, "                    %s\n", line)
		}
		// At the end, it would seem to explain a step that passed.
		if s.State != grader.Passed && v.Steps[len(v.Steps)-1].State == grader.Passed {
			fmt.Fprint(g.Out, why)
			why = ""
		}
	}
	g.printRules(&v.Verdict)
	fmt.Fprint(g.Out, why)
	if len(v.Debrief) > 0 {
		fmt.Fprintln(g.Out, "Debrief:")
	}
	for _, f := range v.Debrief {
		fmt.Fprintf(g.Out, "  %-11s %8s  %s\n", f.Kind, Seconds(f.AtMicros), f.Text)
	}
	return nil
}

// printRules lists the violations. A rule that is still broken comes last, and is taken from the step that it blocks.
func (g *Printer) printRules(v *grader.Verdict) {
	current, since := "", int64(0)
	for _, s := range v.Steps {
		if text, blocked := strings.CutPrefix(s.Seen, grader.RuleBroken); blocked {
			current, since = text, s.AtMicros
		}
	}
	for _, broken := range v.Violations {
		inDebrief := slices.ContainsFunc(v.Debrief, func(f grader.Finding) bool { return f.Text == broken.Text })
		if !inDebrief && !strings.Contains(current, broken.Text) {
			fmt.Fprintf(g.Out, "  never   %8s  %s\n", Seconds(broken.AtMicros), broken.Text)
			if broken.Points > 0 {
				fmt.Fprintf(g.Out, "                    deduction: %s\n", readable.Count(broken.Points, "point"))
			}
		}
	}
	if current != "" {
		fmt.Fprintf(g.Out, "  rule    %8s  %s\n", Seconds(since), current)
	}
}

// about says what was seen of a step, and what to try next if it is not passed. The
// line above has said what was expected.
func about(s *grader.StepReport) (lines []string) {
	switch {
	case !s.Begun():
	case s.State == grader.Passed:
		lines = append(lines, s.Seen)
	case s.State == grader.Holding:
		lines = append(lines, "seen: "+s.Seen+", but not yet for long enough")
	case strings.HasPrefix(s.Seen, grader.RuleBroken):
		lines = append(lines, "cannot pass while a rule is broken")
	case s.Seen != "":
		lines = append(lines, "seen: "+s.Seen)
	}
	if s.Try != "" {
		lines = append(lines, "try: "+s.Try)
	}
	return lines
}

// Seconds is a time of the world since boot, as seconds; empty for none.
func Seconds(micros int64) string {
	if micros == 0 {
		return ""
	}
	return fmt.Sprintf("%.2f s", (time.Duration(micros) * time.Microsecond).Seconds())
}
