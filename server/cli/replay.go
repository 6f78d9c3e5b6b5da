package cli

import (
	"bufio"
	"encoding/json"
	"errors"

	"github.com/spf13/cobra"

	"quorumlab/internal/console"
	"quorumlab/lab/recording"
	"quorumlab/server/engine"
	"quorumlab/server/site/course"
)

func ReplayCommand(source *course.LabSource) *cobra.Command {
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
				rec, err := console.ReadRecording(file)
				if err != nil {
					return err
				}
				recordings = append(recordings, rec)
			}
			labs, err := source.All()
			if err != nil {
				return err
			}
			out := bufio.NewWriter(cmd.OutOrStdout())
			defer out.Flush()
			options := engine.Options{}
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
					return engine.ExplainReplay(args[i], err)
				}
			}
			return nil
		},
	}
	cmd.Flags().BoolVar(&events, "events", false, "print the events instead, one JSON object per line")
	return cmd
}
