package cli

import (
	"bufio"
	"context"
	"encoding/json"
	"io"

	"github.com/spf13/cobra"

	"quorumlab/internal/console"
	"quorumlab/server/engine"
	"quorumlab/server/site/course"
	"quorumlab/server/verify"
)

func ReplayCommand(source *course.LabSource) *cobra.Command {
	var events bool
	var jobs int
	cmd := &cobra.Command{
		Use:   "replay RECORDING...",
		Short: "Replay a recording and print the hash of its events",
		Long: `replay runs a recording and prints four values as JSON: the SHA-256 of the lab,
the number of ticks, the number of events and the SHA-256 of the events. For a
given lab build, all four are identical on every runtime. A recording from an
earlier release is replayed with that release's lab.wasm. Several recordings
give one line each, and the first one that fails ends the command.`,
		Example: `  quorumlab replay run.json
  quorumlab replay --events run.json | jq 'select(.type == "leader")'`,
		Args: cobra.MinimumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := checkJobs(jobs); err != nil {
				return err
			}
			labs, err := source.Labs(course.Use{})
			if err != nil {
				return err
			}
			if events {
				return printEvents(cmd.Context(), labs, args, cmd.OutOrStdout())
			}
			return printHashes(cmd.Context(), labs, args, jobs, cmd.OutOrStdout())
		},
	}
	cmd.Flags().BoolVar(&events, "events", false, "print the events instead, one JSON object per line")
	jobsFlag(cmd, &jobs)
	return cmd
}

func printEvents(ctx context.Context, labs *engine.Labs, files []string, to io.Writer) error {
	out := bufio.NewWriter(to)
	defer out.Flush()
	options := engine.Options{OnEvent: func(line []byte) {
		_, _ = out.Write(line)
		_ = out.WriteByte('\n')
	}}
	for _, file := range files {
		if _, err := replayFile(ctx, labs, file, options); err != nil {
			return err
		}
	}
	return out.Flush()
}

func printHashes(ctx context.Context, labs *engine.Labs, files []string, jobs int, out io.Writer) error {
	replays := &replayProgress{Labs: labs, status: console.NewStatus(), task: "Replaying", recordings: len(files)}
	defer replays.status.Erase()
	type outcome struct {
		result *engine.Result
		err    error
	}
	replay := func(ctx context.Context, file string) outcome {
		result, err := replayFile(ctx, replays, file, engine.Options{})
		return outcome{result, err}
	}
	for _, got := range inParallel(ctx, jobs, files, replay) {
		if got.err == nil {
			got.err = json.NewEncoder(replays.status.Above(out)).Encode(got.result)
		}
		if got.err != nil {
			return got.err
		}
	}
	return context.Cause(ctx)
}

func replayFile(ctx context.Context, labs verify.Engine, file string, options engine.Options) (*engine.Result, error) {
	rec, err := console.ReadRecording(file)
	if err != nil {
		return nil, err
	}
	result, err := labs.Replay(ctx, rec, options)
	if err != nil {
		return nil, engine.ExplainReplay(file, err)
	}
	return result, nil
}
