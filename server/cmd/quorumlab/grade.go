package main

import (
	"cmp"
	"context"
	"encoding/csv"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"quorumlab/grader"
	"quorumlab/server/judge"
	"quorumlab/server/verdict"
)

// graded is one recording with what came of it.
type graded struct {
	File    string         `json:"file"`
	Verdict *judge.Verdict `json:"verdict,omitempty"`
	Error   string         `json:"error,omitempty"`
	Code    string         `json:"code,omitempty"` // of the error
}

func (g *graded) passed() bool { return g.Verdict != nil && g.Verdict.Passed }

func gradeCommand(source *labSource) *cobra.Command {
	var asJSON, asCSV bool
	var folders []string
	cmd := &cobra.Command{
		Use:   "grade RECORDING...",
		Short: "Grade recordings and print the result of each step",
		Long: `grade replays each recording and prints the result of every step, with its time
and reason. The exit status is 0 only if all recordings pass. A recording from an
earlier release is graded with the lab and exercises of that release.`,
		Example: `  quorumlab grade run.json
  quorumlab grade --csv submissions/*.json > grades.csv`,
		Args: cobra.MinimumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			if asJSON && asCSV {
				return errors.New("--json and --csv cannot be used together")
			}
			known, err := loadKnown(folders)
			if err != nil {
				return err
			}
			labs, err := source.all()
			if err != nil {
				return err
			}
			g := grading{out: cmd.OutOrStdout()}
			print := g.print
			switch {
			case asJSON:
				print = g.printJSON
			case asCSV:
				print = g.printCSV
			}
			return gradeFiles(cmd.Context(), judge.New(labs, known.by(labs), judge.Limits{}), args, print)
		},
	}
	cmd.Flags().BoolVar(&asJSON, "json", false, "print one JSON object per recording")
	cmd.Flags().BoolVar(&asCSV, "csv", false, "print one CSV row per recording")
	cmd.Flags().StringSliceVar(&folders, "exercises", nil,
		"directories of exercises to load in addition to the built-in ones")
	return cmd
}

// grading prints results as text, JSON or CSV.
type grading struct {
	out   io.Writer
	lines int // of CSV so far
}

func gradeFiles(ctx context.Context, j *judge.Judge, files []string, print func(*graded) error) error {
	failed := 0
	for _, file := range files {
		result := gradeFile(ctx, j, file)
		if !result.passed() {
			failed++
		}
		if err := print(result); err != nil {
			return err
		}
	}
	if failed > 0 {
		return &failure{text: fmt.Sprintf("%d did not pass", failed)}
	}
	return nil
}

func gradeFile(ctx context.Context, j *judge.Judge, file string) *graded {
	result := &graded{File: file}
	rec, err := readRecording(file)
	if err == nil {
		result.Verdict, err = j.Judge(ctx, rec)
	}
	if err != nil {
		result.Error, result.Code = err.Error(), verdict.CodeBadRecording
	}
	var refused *verdict.Error
	if errors.As(err, &refused) {
		result.Code = refused.Code
	}
	return result
}

func (g *grading) printJSON(r *graded) error {
	enc := json.NewEncoder(g.out)
	enc.SetEscapeHTML(false)
	return enc.Encode(r)
}

func (g *grading) printCSV(r *graded) error {
	w := csv.NewWriter(g.out)
	if g.lines == 0 {
		_ = w.Write([]string{"file", "exercise", "passed", "points", "of", "seconds", "commands", "unavailable_ms", "revealed", "stops_at", "error"})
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
	_ = w.Write(row)
	w.Flush()
	return w.Error()
}

func (g *grading) print(r *graded) error {
	v := r.Verdict
	if v == nil {
		hint := ""
		if r.Code == verdict.CodeUnknownExercise {
			hint = "  For your own exercises, pass their directory with --exercises.\n" +
				"  If you have edited one since the run, pass the earlier version, or use the server that served it.\n"
		}
		_, err := fmt.Fprintf(g.out, "%s: not graded (%s)\n  %s\n%s", r.File, r.Code, r.Error, hint)
		return err
	}
	outcome := "not passed"
	if v.Passed {
		outcome = "passed"
	}
	fmt.Fprintf(g.out, "%s: %s: %s, %d of %s, %d s, %s, %d ms without a leader\n",
		r.File, v.Exercise, outcome, v.Points, count(v.Of, "point"), v.SecondsTaken,
		count(v.Commands, "command"), v.UnavailableMs)
	if v.Revealed {
		fmt.Fprintln(g.out, "  No credit, because the solution was revealed.")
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
		fmt.Fprintf(g.out, "  %-7s %8s  %s (%d of %d)\n", state, at(s.AtMicros), cmp.Or(s.Expected, s.Title), s.Points, s.Of)
		for _, line := range about(s) {
			fmt.Fprintf(g.out, "                    %s\n", line)
		}
		// At the end, it would seem to explain a step that passed.
		if s.State != grader.Passed && v.Steps[len(v.Steps)-1].State == grader.Passed {
			fmt.Fprint(g.out, why)
			why = ""
		}
	}
	g.printRules(&v.Verdict)
	fmt.Fprint(g.out, why)
	if len(v.Debrief) > 0 {
		fmt.Fprintln(g.out, "Debrief:")
	}
	for _, f := range v.Debrief {
		fmt.Fprintf(g.out, "  %-11s %8s  %s\n", f.Kind, at(f.AtMicros), f.Text)
	}
	return nil
}

// printRules lists the violations. A rule that is still broken comes last, and is taken from the step that it blocks.
func (g *grading) printRules(v *grader.Verdict) {
	current, since := "", int64(0)
	for _, s := range v.Steps {
		if text, blocked := strings.CutPrefix(s.Seen, grader.RuleBroken); blocked {
			current, since = text, s.AtMicros
		}
	}
	for _, broken := range v.Violations {
		inDebrief := slices.ContainsFunc(v.Debrief, func(f grader.Finding) bool { return f.Text == broken.Text })
		if !inDebrief && !strings.Contains(current, broken.Text) {
			fmt.Fprintf(g.out, "  never   %8s  %s\n", at(broken.AtMicros), broken.Text)
			if broken.Points > 0 {
				fmt.Fprintf(g.out, "                    deduction: %s\n", count(broken.Points, "point"))
			}
		}
	}
	if current != "" {
		fmt.Fprintf(g.out, "  rule    %8s  %s\n", at(since), current)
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

// at is a time of the world since boot, as seconds; empty for none.
func at(micros int64) string {
	if micros == 0 {
		return ""
	}
	return fmt.Sprintf("%.2f s", (time.Duration(micros) * time.Microsecond).Seconds())
}
