package main

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"quorumlab/lab/recording"
	"quorumlab/server/host"
)

func replayCommand(source *labSource) *cobra.Command {
	var events bool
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
			var recordings []*recording.Recording
			for _, file := range args {
				rec, err := readRecording(file)
				if err != nil {
					return err
				}
				recordings = append(recordings, rec)
			}
			labs, err := source.all()
			if err != nil {
				return err
			}
			out := bufio.NewWriter(cmd.OutOrStdout())
			defer out.Flush()
			options := host.Options{}
			if events {
				options.OnEvent = func(line []byte) {
					_, _ = out.Write(line)
					_ = out.WriteByte('\n')
				}
			}
			for i, rec := range recordings {
				result, err := labs.Replay(cmd.Context(), rec, options)
				if err == nil && !events {
					err = errors.Join(json.NewEncoder(out).Encode(result), out.Flush())
				}
				if err != nil {
					return explainReplay(args[i], err)
				}
			}
			return nil
		},
	}
	cmd.Flags().BoolVar(&events, "events", false, "print the events instead, one JSON object per line")
	return cmd
}

// explainReplay adds the Go stack to a crash, which is what it is about.
func explainReplay(file string, err error) error {
	var crash *host.Crash
	if errors.As(err, &crash) {
		return fmt.Errorf("%s: the simulation crashed:\n%s", file, crash.Text)
	}
	return fmt.Errorf("%s: %w", file, err)
}
