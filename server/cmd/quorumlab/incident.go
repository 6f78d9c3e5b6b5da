package main

import (
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"text/tabwriter"

	"github.com/spf13/cobra"

	"quorumlab/exercises"
)

func incidentCommand() *cobra.Command {
	var asJSON bool
	var folders []string
	list := &cobra.Command{
		Use:     "list",
		Short:   "List the causes of incidents",
		Example: "  quorumlab incident list --json\n  quorumlab incident list --exercises course",
		Args:    noArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			loaded, err := loadExercises(folders)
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
		Args:    noArgs,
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
	enc := json.NewEncoder(out)
	enc.SetEscapeHTML(false)
	enc.SetIndent("", "  ")
	return enc.Encode(entries)
}

// selectIncident applies --incident, which determines the exercise, the seed and the cluster.
func (p *playing) selectIncident(cmd *cobra.Command) error {
	if !cmd.Flags().Changed("incident") {
		return nil
	}
	for _, name := range []string{"exercise", "learner", "seed", "members", "topology", "workers", "tls", "data", "on"} {
		if cmd.Flags().Changed(name) {
			return fmt.Errorf("--%s cannot be used with --incident, because the number determines the whole incident", name)
		}
	}
	number, err := exercises.ParseIncident(p.incident)
	if err != nil {
		return fmt.Errorf("--incident: %w", err)
	}
	p.exercise, p.seed = exercises.IncidentLevel(number), number
	return nil
}

// playableCauses replaces each cause with its incidents: the cause alone, and each of its combinations.
func playableCauses(loaded []*exercises.Exercise) (all []*exercises.Exercise, err error) {
	if !slices.ContainsFunc(loaded, isCause) {
		return loaded, nil
	}
	_, causes, err := exercises.OnCall(loaded)
	for _, cause := range causes {
		if slices.ContainsFunc(loaded, func(e *exercises.Exercise) bool { return e.ID == cause.ID }) {
			all = append(append(all, cause), cause.Cause.Combinations...)
		}
	}
	return append(slices.DeleteFunc(loaded, isCause), all...), err
}

func isCause(e *exercises.Exercise) bool { return e.Cause != nil }

// findIncidents returns the level, cause or combination with an ID, or nil.
func findIncidents(id string, loaded []*exercises.Exercise) (*exercises.Exercise, error) {
	all, causes, err := exercises.OnCall(loaded)
	for _, cause := range causes {
		all = append(append(all, cause), cause.Cause.Combinations...)
	}
	if at := slices.IndexFunc(all, func(e *exercises.Exercise) bool { return e.ID == id }); at >= 0 {
		return all[at], err
	}
	return nil, err
}
