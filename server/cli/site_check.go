package cli

import (
	"fmt"

	"github.com/spf13/cobra"

	"quorumlab/internal/console"
	"quorumlab/internal/readable"
	"quorumlab/server/site/sitecheck"
)

func siteCheckCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "check URL",
		Short: "Check that a deployed site is served correctly",
		Long: `Downloads a deployed site as browsers do, and checks its files, media types,
compression and headers. Each finding says what to change. A problem breaks part
of the course for learners; a warning does not.

URL is any page of the site, which can have custom content or be under a
subpath. The check makes one request for each file, follows no redirect to
another host, and stops after ten minutes.

The exit status is 0 if there are no problems, even with warnings, and 1 if
there are problems or the site could not be checked.`,
		Example: `  quorumlab site check https://lab.example.org
  quorumlab site check https://school.example/~smith/lab/`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) != 1 {
				return fmt.Errorf("expected one URL, but got %s", readable.Count(len(args), "argument"))
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			progress, erase := console.ShowPercent("Checking")
			report, err := sitecheck.Check(cmd.Context(), args[0], sitecheck.DefaultLimits, progress)
			erase()
			if cmd.Context().Err() != nil {
				fmt.Fprintln(cmd.ErrOrStderr(), "quorumlab: the check was canceled")
				return console.ExitStatus(130)
			} else if err != nil {
				return err
			}
			problems := readable.Count(report.Count(sitecheck.Problem), "problem")
			warnings := readable.Count(report.Count(sitecheck.Warning), "warning")
			report.PrintFindings(cmd.OutOrStdout())
			if report.LabEncoding != "" {
				fmt.Fprintf(cmd.OutOrStdout(), "Browsers download the lab with %s.\n", report.LabEncoding)
			}
			fmt.Fprintf(cmd.OutOrStdout(), "%s: %s checked, %s, %s\n",
				report.URL, readable.Count(report.Files, "file"), problems, warnings)
			if report.Count(sitecheck.Problem) > 0 {
				return &console.Failure{Text: "the site has " + problems}
			}
			return nil
		},
	}
}
