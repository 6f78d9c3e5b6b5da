package cli

import (
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"quorumlab/internal/console"
	"quorumlab/server/site/course"
	"quorumlab/server/verify"
	"quorumlab/server/verify/verdict"
)

func GradeCommand(source *course.LabSource) *cobra.Command {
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
			known, err := course.LoadKnown(folders)
			if err != nil {
				return err
			}
			labs, err := source.All()
			if err != nil {
				return err
			}
			g := verify.Printer{Out: cmd.OutOrStdout()}
			print := g.Print
			switch {
			case asJSON:
				print = g.PrintJSON
			case asCSV:
				print = g.PrintCSV
			}
			return gradeFiles(cmd.Context(), verify.New(labs, known.By(labs), verify.Limits{}), args, print)
		},
	}
	cmd.Flags().BoolVar(&asJSON, "json", false, "print one JSON object per recording")
	cmd.Flags().BoolVar(&asCSV, "csv", false, "print one CSV row per recording")
	cmd.Flags().StringSliceVar(&folders, "exercises", nil,
		"directories of exercises to load in addition to the built-in ones")
	return cmd
}

func gradeFiles(ctx context.Context, j *verify.Judge, files []string, print func(*verify.Graded) error) error {
	failed := 0
	for _, file := range files {
		result := gradeFile(ctx, j, file)
		if !result.Passed() {
			failed++
		}
		if err := print(result); err != nil {
			return err
		}
	}
	if failed > 0 {
		return &console.Failure{Text: fmt.Sprintf("%d did not pass", failed)}
	}
	return nil
}

func gradeFile(ctx context.Context, j *verify.Judge, file string) *verify.Graded {
	result := &verify.Graded{File: file}
	rec, err := console.ReadRecording(file)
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
