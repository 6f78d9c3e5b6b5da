package main

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	"github.com/spf13/cobra"
)

// absoluteURL matches the addresses that are valid in a sitemap.
var absoluteURL = regexp.MustCompile(`(?i)^https?://[^/\s]`)

func siteCommand() *cobra.Command {
	var out, dir, url, archive, track string
	cmd := &cobra.Command{
		Use:   "site (--out DIR | --scorm FILE.zip)",
		Short: "Export the site for static hosting, or as a SCORM package",
		Long: "site writes the whole site to a new directory that you can upload to any static\n" +
			"host. With --content, it includes your own lessons and exercises, as\n" +
			"`quorumlab serve --content` does. The `_headers` file lists the HTTP headers that\n" +
			"the host should send.\n\n" +
			"With --scorm, it writes a SCORM 1.2 package for a learning management system\n" +
			"instead. The package reports progress, score and completion for one track, or\n" +
			"for the whole course without --track.",
		Example: `  quorumlab site --out public --url https://lab.example.org
  quorumlab site --out public --content ~/my-course
  quorumlab site --scorm raft.zip --track raft`,
		Args: noArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			switch packaged, tracked := cmd.Flags().Changed("scorm"), cmd.Flags().Changed("track"); {
			case packaged && out != "":
				return errors.New("--scorm and --out cannot be combined: run the command once for each")
			case packaged && url != "":
				return errors.New("--url does not apply to --scorm: a package works at any address")
			case tracked && !packaged:
				return errors.New("--track requires --scorm: a static site always has every track")
			case tracked && track == "":
				return errors.New("--track: expected the ID of a track; omit the flag to package the whole course")
			case packaged:
				return writePackage(cmd, archive, track, dir)
			case out == "":
				return errors.New("--out is required: specify the output directory, or use --scorm for a SCORM package")
			}
			if url != "" && !absoluteURL.MatchString(url) {
				return fmt.Errorf("--url: expected an address that starts with http:// or https://, not %q", url)
			}
			if err := isNew(out); err != nil {
				return err
			}
			own, err := openOwn(dir)
			if err != nil {
				return err
			}
			built, err := own.site(strings.TrimSuffix(url, "/"))
			if err != nil {
				return err
			}
			if err := built.Write(out); err != nil {
				return err
			}
			warn(cmd.ErrOrStderr(), append(brandWarnings(dir), built.Warnings()...))
			lessons, exercises := built.Count()
			fmt.Fprintf(cmd.OutOrStdout(), "%s: %s, %s\n", out, count(lessons, "lesson"), count(exercises, "exercise"))
			return nil
		},
	}
	cmd.Flags().StringVar(&out, "out", "", "output `DIR`, which must be new or empty")
	cmd.Flags().StringVar(&archive, "scorm", "", "write a SCORM 1.2 package to `FILE.zip`, replacing an existing file")
	cmd.Flags().StringVar(&track, "track", "", "with --scorm, the `ID` of the track to complete (default: the whole course)")
	contentFlag(cmd, &dir)
	cmd.Flags().StringVar(&url, "url", "", "public `URL` of the site, for the sitemap and the links on the 404 page")
	return cmd
}

// contentFlag is --content of the commands that make a site.
func contentFlag(cmd *cobra.Command, dir *string) {
	cmd.Flags().StringVar(dir, "content", "", "`DIR` with your own lessons/ and exercises/ to add to the course")
}
