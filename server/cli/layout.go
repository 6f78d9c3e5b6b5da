package cli

import (
	"errors"
	"fmt"
	"io"
	"runtime"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"quorumlab/internal/console"
	"quorumlab/internal/layout"
	"quorumlab/internal/layout/sitespec"
	"quorumlab/internal/readable"
	"quorumlab/server/operate"
	"quorumlab/server/site/course"
)

// layoutOptions are the flags of `quorumlab layout` that do not describe the layout.
type layoutOptions struct {
	asJSON      bool
	jobs        int
	row, record string
}

func LayoutCommand(source *course.LabSource) *cobra.Command {
	var o layoutOptions
	cmd := &cobra.Command{
		Use:   "layout [flags]",
		Short: "Test which failures a placement of etcd members survives",
		Long: `layout places up to nine members in sites. It then simulates the loss of each
member, site and link between sites, and of a site while one member is in
maintenance. It prints whether writes continue and from where, how long they
pause, their latency before and after, and advice. It does not predict throughput
or memory. The exit status is 0 if the test ran, whatever the results.`,
		Example: `  quorumlab layout --preset two-data-centers
  quorumlab layout --site east=2 --site west=2 --site cloud=1 --rtt 80ms --rtt east,west=4ms --json
  quorumlab layout --preset tiebreaker --row 'site east' --record run.json`,
		Args: noArgsButUnits,
		RunE: func(cmd *cobra.Command, _ []string) error { return o.run(cmd, source) },
	}
	flags := cmd.Flags()
	flags.String("preset", "", "start from the layout with this `NAME`: "+layout.PresetIDs())
	flags.StringArray("site", nil, "a site and its number of members, as `NAME=COUNT`; repeat for each site")
	flags.StringArray("rtt", nil, "round-trip `TIME` between sites or within the only one, such as 80ms, "+
		"or east,west=4ms for one pair (default 10ms between sites)")
	flags.String("fsync", "1ms", "`TIME` that an fsync takes on every member")
	flags.String("heartbeat-interval", "100", "etcd's heartbeat interval, in `MS`")
	flags.String("election-timeout", "1000", "etcd's election timeout, in `MS`")
	flags.String("seeds", "3", "`NUMBER` of random seeds for each failure, 1 to 20")
	flags.BoolVar(&o.asJSON, "json", false, "print the report as JSON")
	flags.StringVar(&o.row, "row", "", "also show each leader location for this `FAILURE`, such as 'site east'")
	flags.StringVar(&o.record, "record", "", "write the run of --row to `FILE`, as a recording")
	flags.IntVar(&o.jobs, "jobs", 0, "number of trials to run in parallel (default: one per CPU)")
	return cmd
}

// noArgsButUnits passes over the "ms" that a shell splits off `--rtt 80 ms`, so that the error names the flag that lacks it.
func noArgsButUnits(cmd *cobra.Command, args []string) error {
	isMillis := func(arg string) bool { return strings.EqualFold(arg, "ms") }
	return NoArgs(cmd, slices.DeleteFunc(slices.Clone(args), isMillis))
}

// rowIndex finds a failure by its name, in which sites can be spelled as in --site. It returns -1 if there is none.
func rowIndex(report *layout.Report, typed string) int {
	isTyped := func(failure string) bool { return sitespec.Name(failure) == sitespec.Name(typed) }
	return slices.IndexFunc(report.Failures, isTyped)
}

// flaggedLayout returns the layout that the command's flags describe.
func flaggedLayout(cmd *cobra.Command) (layout.Layout, error) {
	var given []layout.Flag
	for _, name := range []string{"preset", "site", "rtt", "fsync", "heartbeat-interval", "election-timeout", "seeds"} {
		if !cmd.Flags().Changed(name) {
			continue
		}
		values := []string{cmd.Flag(name).Value.String()}
		if repeated, ok := cmd.Flag(name).Value.(interface{ GetSlice() []string }); ok {
			values = repeated.GetSlice()
		}
		for _, value := range values {
			given = append(given, layout.Flag{Name: name, Value: value})
		}
	}
	if !cmd.Flags().Changed("preset") && !cmd.Flags().Changed("site") {
		return layout.Layout{}, fmt.Errorf("specify each site, as in --site east=2, or a --preset: %s", layout.PresetIDs())
	}
	return layout.FromFlags(given)
}

func (o layoutOptions) check(l layout.Layout) error {
	plan, err := layout.Test(l, nil)
	switch {
	case err != nil:
		return err
	case o.jobs < 0:
		return fmt.Errorf("--jobs %d: expected a positive number", o.jobs)
	case o.record != "" && o.row == "":
		return errors.New("--record needs --row, such as --row 'member m1'")
	case o.row != "" && rowIndex(plan.Report, o.row) < 0:
		return fmt.Errorf("--row: there is no row %q; the rows are:\n  %s", o.row, strings.Join(plan.Report.Failures, "\n  "))
	}
	return console.CheckWritable("--record", o.record)
}

func (o layoutOptions) run(cmd *cobra.Command, source *course.LabSource) error {
	l, err := flaggedLayout(cmd)
	if err != nil {
		return err
	}
	if err := o.check(l); err != nil {
		return err
	}
	ctx, out := cmd.Context(), cmd.OutOrStdout()
	module, err := source.Module(ctx)
	if err != nil {
		return err
	}
	runner := &operate.TrialRunner{Module: module, Jobs: o.jobs}
	if o.jobs == 0 {
		runner.Jobs = runtime.GOMAXPROCS(0)
	}
	status := console.NewStatus()
	runner.Progress = func(done, total int) { status.Show("Ran %d of %d trials. Press Ctrl+C to cancel.", done, total) }
	report, err := runner.Test(ctx, l)
	status.Erase()
	if ctx.Err() != nil {
		return console.Interrupted("the test was canceled")
	} else if err != nil {
		return err
	}
	var selected *layout.Row
	if i := rowIndex(report, o.row); i >= 0 {
		selected = &report.Rows[i]
	}
	if o.asJSON {
		err = readable.WriteJSON(out, report, readable.Indented)
	} else {
		_, err = io.WriteString(out, Text(report, selected))
	}
	if err != nil || o.record == "" {
		return err
	}
	rec, err := operate.RecordTrial(ctx, module, selected.Run)
	if err == nil {
		err = console.WriteRecording(o.record, rec)
	}
	if err != nil {
		return fmt.Errorf("--record: %w", err)
	}
	return nil
}
