package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"regexp"
	"strings"

	"github.com/spf13/cobra"

	"quorumlab/internal/console"
	"quorumlab/internal/readable"
	"quorumlab/server/site/build"
	"quorumlab/server/site/course"
)

// absoluteURL matches the addresses that are valid in a sitemap, and to which a path can be appended.
var absoluteURL = regexp.MustCompile(`(?i)^https?://[^/?#\pZ\pC][^?#\pZ\pC]*$`)

// withUser matches credentials even in an address that does not parse, whose error would repeat them.
var withUser = regexp.MustCompile(`^([^/]*//)?[^/]*@`)

func SiteCommand() *cobra.Command {
	var out, dir, url, archive, track, module string
	cmd := &cobra.Command{
		Use:   "site (--out DIR | --scorm FILE.zip)",
		Short: "Export the site for static hosting, or as a SCORM package",
		Long: "site writes the whole site to a new directory that you can upload to any static\n" +
			"host. With --content, it includes your own lessons and exercises, as\n" +
			"`quorumlab serve --content` does. The `_headers` file lists the HTTP headers that\n" +
			"the host should send.\n\n" +
			"With --scorm, it writes a SCORM 1.2 package for a learning management system\n" +
			"instead. The package reports progress, score and completion for one track or\n" +
			"module, or for the whole course without --track and --module.",
		Example: `  quorumlab site --out public --url https://lab.example.org
  quorumlab site --out public --content ~/my-course
  quorumlab site --scorm raft.zip --track raft
  quorumlab site --scorm backups.zip --module cka-recovery`,
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) > 0 { // more likely a directory without --out than a misspelled command
				return fmt.Errorf("%s takes no arguments, but was given %q", cmd.CommandPath(), args[0])
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			hasModule := cmd.Flags().Changed("module")
			switch packaged, tracked := cmd.Flags().Changed("scorm"), cmd.Flags().Changed("track"); {
			case packaged && out != "":
				return errors.New("--scorm and --out cannot be combined: run the command once for each")
			case packaged && url != "":
				return errors.New("--url does not apply to --scorm: a package works at any address")
			case tracked && !packaged:
				return errors.New("--track requires --scorm: a static site always has every track")
			case hasModule && !packaged:
				return errors.New("--module requires --scorm: a static site always has every module")
			case hasModule && tracked:
				return errors.New("--module and --track cannot be combined: a module's ID is enough")
			case packaged:
				return writePackage(cmd, archive, build.Packaging{Track: track, Module: module}, dir)
			case out == "":
				return errors.New("--out is required: specify the output directory, or use --scorm for a SCORM package")
			}
			if withUser.MatchString(url) {
				return errors.New("--url must not contain a user name or password, because the sitemap publishes it")
			}
			if url != "" && !absoluteURL.MatchString(url) {
				return fmt.Errorf("--url: expected an address that starts with http:// or https://, without spaces, ? or #, "+
					"not %.200q", url)
			}
			if err := isNew(out); err != nil {
				return err
			}
			own, err := course.Open(dir)
			if err != nil {
				return err
			}
			built, err := own.Site(strings.TrimSuffix(url, "/"))
			if err != nil {
				return err
			}
			err = writeDirectory(out, func(dir string) error { return built.Write(cmd.Context(), dir) })
			if errors.Is(err, context.Canceled) {
				return interrupted(cmd)
			} else if err != nil {
				return fmt.Errorf("--out: %w", err)
			}
			console.Advise(cmd.ErrOrStderr(), built.Advice())
			lessons, exercises := built.Count()
			fmt.Fprintf(cmd.OutOrStdout(), "%s: %s, %s\n", out, readable.Count(lessons, "lesson"), readable.Count(exercises, "exercise"))
			return nil
		},
	}
	cmd.Flags().StringVar(&out, "out", "", "output `DIR`, which must be new or empty")
	cmd.Flags().StringVar(&archive, "scorm", "", "write a SCORM 1.2 package to `FILE.zip`, replacing an existing file")
	cmd.Flags().StringVar(&track, "track", "", "with --scorm, the `ID` of the track to complete (default: the whole course)")
	cmd.Flags().StringVar(&module, "module", "", "with --scorm, the `ID` of a module to complete instead of a track")
	ContentFlag(cmd, &dir)
	cmd.Flags().StringVar(&url, "url", "", "public `URL` of the site, for the sitemap and the links on the 404 page")
	cmd.AddCommand(siteCheckCommand())
	return cmd
}

// isNew says why a folder is not one to write a site into; nil if it is, since
// it is not there or empty.
func isNew(folder string) error {
	entries, err := os.ReadDir(folder)
	switch {
	case errors.Is(err, os.ErrNotExist):
		return nil
	case err != nil:
		return fmt.Errorf("--out: cannot use %s: %w", folder, cmp.Or(errors.Unwrap(err), err))
	case len(entries) > 0:
		return fmt.Errorf("--out: %s is not empty; choose a new directory, or remove this one first", folder)
	}
	return nil
}
