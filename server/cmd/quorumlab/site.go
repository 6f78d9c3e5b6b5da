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
	var out, dir, url string
	cmd := &cobra.Command{
		Use:   "site --out FOLDER",
		Short: "Write the site as files, for any static host",
		Long: `site writes the whole site into a new folder: the course of this binary, and
beside it the lessons and exercises of an instructor's own folder, as
` + "`quorumlab serve --content`" + ` serves them. Any host of files can take it from
there; _headers has the headers it should send.`,
		Example: `  quorumlab site --out public --url https://lab.example.org
  quorumlab site --out public --content ~/my-course`,
		Args: noArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if out == "" {
				return errors.New("--out: expected a folder to write to")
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
			lessons, exercises := built.Count()
			fmt.Fprintf(cmd.OutOrStdout(), "%s: %d lessons, %d exercises\n", out, lessons, exercises)
			return nil
		},
	}
	cmd.Flags().StringVar(&out, "out", "", "new `FOLDER` to write to")
	contentFlag(cmd, &dir)
	cmd.Flags().StringVar(&url, "url", "", "public `ADDRESS` of the site, for the sitemap and the links on the 404 page")
	return cmd
}

// contentFlag is --content of the commands that make a site.
func contentFlag(cmd *cobra.Command, dir *string) {
	cmd.Flags().StringVar(dir, "content", "", "`DIR` with lessons/ and exercises/ of your own, beside the course")
}
