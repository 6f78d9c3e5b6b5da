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
		Use:   "site --out DIR",
		Short: "Export the site for static hosting",
		Long: "site writes the whole site to a new directory that you can upload to any static\n" +
			"host. With --content, it includes your own lessons and exercises, as\n" +
			"`quorumlab serve --content` does. The `_headers` file lists the HTTP headers that\n" +
			"the host should send.",
		Example: `  quorumlab site --out public --url https://lab.example.org
  quorumlab site --out public --content ~/my-course`,
		Args: noArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if out == "" {
				return errors.New("--out is required: specify the output directory")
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
			warn(cmd.ErrOrStderr(), built.RemoteImages())
			lessons, exercises := built.Count()
			fmt.Fprintf(cmd.OutOrStdout(), "%s: %s, %s\n", out, count(lessons, "lesson"), count(exercises, "exercise"))
			return nil
		},
	}
	cmd.Flags().StringVar(&out, "out", "", "output `DIR`, which must be new or empty")
	contentFlag(cmd, &dir)
	cmd.Flags().StringVar(&url, "url", "", "public `URL` of the site, for the sitemap and the links on the 404 page")
	return cmd
}

// contentFlag is --content of the commands that make a site.
func contentFlag(cmd *cobra.Command, dir *string) {
	cmd.Flags().StringVar(dir, "content", "", "`DIR` with your own lessons/ and exercises/ to add to the course")
}
