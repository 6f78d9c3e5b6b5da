package cli

import (
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"quorumlab/internal/console"
	"quorumlab/server/engine"
	"quorumlab/server/site/course"
	"quorumlab/server/verify"
	"quorumlab/server/verify/verdict"
)

func GradeCommand(source *course.LabSource) *cobra.Command {
	var asJSON, asCSV bool
	var folders []string
	var jobs int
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
			if err := checkJobs(jobs); err != nil {
				return err
			}
			known, err := course.LoadKnown(folders)
			if err != nil {
				return err
			}
			labs, err := source.Labs(course.Use{})
			if err != nil {
				return err
			}
			status := console.NewStatus()
			defer status.Erase()
			g := verify.Printer{Out: status.Above(cmd.OutOrStdout())}
			print := g.Print
			switch {
			case asJSON:
				print = g.PrintJSON
			case asCSV:
				print = g.PrintCSV
			}
			replays := &replayProgress{Labs: labs, status: status, task: "Grading", recordings: len(args)}
			return gradeFiles(cmd.Context(), verify.New(replays, known.By(labs), verify.Limits{}), args, jobs, print)
		},
	}
	cmd.Flags().BoolVar(&asJSON, "json", false, "print one JSON object per recording")
	cmd.Flags().BoolVar(&asCSV, "csv", false, "print one CSV row per recording")
	cmd.Flags().StringSliceVar(&folders, "exercises", nil,
		"directories of exercises to load in addition to the built-in ones")
	jobsFlag(cmd, &jobs)
	return cmd
}

func gradeFiles(ctx context.Context, j *verify.Judge, files []string, jobs int, print func(*verify.Graded) error) error {
	failed := 0
	grade := func(ctx context.Context, file string) *verify.Graded { return gradeFile(ctx, j, file) }
	for _, result := range inParallel(ctx, jobs, files, grade) {
		if !result.Passed() {
			failed++
		}
		if err := print(result); err != nil {
			return err
		}
	}
	if ctx.Err() != nil {
		return console.Interrupted("interrupted; recordings that are not listed were not graded")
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
	} else if errors.Is(err, engine.ErrEngine) {
		result.Code = verdict.CodeInternal
	}
	return result
}
