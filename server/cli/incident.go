package cli

import (
	"fmt"
	"io"
	"text/tabwriter"

	"github.com/spf13/cobra"

	"quorumlab/internal/course/exercises"
	"quorumlab/internal/readable"
	"quorumlab/server/site/course"
)

func IncidentCommand() *cobra.Command {
	var asJSON bool
	var folders []string
	list := &cobra.Command{
		Use:     "list",
		Short:   "List the causes of incidents",
		Example: "  quorumlab incident list --json\n  quorumlab incident list --exercises course",
		Args:    NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			loaded, err := course.LoadExercises(folders)
			if err != nil {
				return err
			}
			_, causes, err := exercises.OnCall(loaded)
			if err != nil {
				return err
			}
			return printCauses(cmd.OutOrStdout(), causes, asJSON)
		},
	}
	list.Flags().BoolVar(&asJSON, "json", false, "print a JSON array")
	list.Flags().StringSliceVar(&folders, "exercises", nil, "directories of causes to load in addition to the built-in ones")
	cmd := &cobra.Command{
		Use:     "incident",
		Short:   "Show the on-call incidents",
		Example: "  quorumlab incident list\n  quorumlab play --incident 42 --record run.json",
		Args:    NoArgs,
		RunE:    func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	cmd.AddCommand(list)
	return cmd
}

func printCauses(out io.Writer, causes []*exercises.Exercise, asJSON bool) error {
	if !asJSON {
		table := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
		fmt.Fprintln(table, "ID\tCATEGORY\tLEVEL\tSYMPTOM\tTITLE")
		for _, e := range causes {
			fmt.Fprintf(table, "%s\t%s\t%d\t%s\t%s\n", e.ID, e.Cause.Category, e.Level, e.Cause.Symptom, e.Title)
		}
		return table.Flush()
	}
	type entry struct {
		ID     string `json:"id"`
		Title  string `json:"title"`
		Level  int    `json:"level"`
		Lesson string `json:"lesson"`
		*exercises.Cause
	}
	var entries []entry
	for _, e := range causes {
		entries = append(entries, entry{e.ID, e.Title, e.Level, e.Lesson, e.Cause})
	}
	return readable.WriteJSON(out, entries, readable.Indented)
}
