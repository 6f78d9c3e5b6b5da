package cli

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"quorumlab/internal/console"
)

// writeDirectory fills out only once write has succeeded, so that nobody uploads half a site. The files are staged
// inside out, which can be a mount point or have a read-only parent.
func writeDirectory(out string, write func(dir string) error) error {
	if _, err := os.Lstat(out); err != nil {
		defer os.Remove(out) // fails once it has the site
	}
	if err := os.MkdirAll(out, 0o777); err != nil {
		return err
	}
	staging, err := os.MkdirTemp(out, "incomplete-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(staging)
	if err := write(staging); err != nil {
		return err
	}
	entries, err := os.ReadDir(staging)
	for _, entry := range entries {
		if err := os.Rename(filepath.Join(staging, entry.Name()), filepath.Join(out, entry.Name())); err != nil {
			return err
		}
	}
	return err
}

func interrupted(cmd *cobra.Command) error {
	fmt.Fprintln(cmd.ErrOrStderr(), "quorumlab: interrupted; nothing was written")
	return console.ExitStatus(130)
}
