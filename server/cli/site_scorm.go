package cli

import (
	"cmp"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"quorumlab/internal/console"
	"quorumlab/internal/readable"
	"quorumlab/server/site/build"
	"quorumlab/server/site/course"
)

// writePackage is `site --scorm`. An existing file is replaced only by a complete package.
func writePackage(cmd *cobra.Command, file string, packaging build.Packaging, dir string) error {
	if !strings.EqualFold(filepath.Ext(file), ".zip") {
		return fmt.Errorf("--scorm: expected a file name that ends in .zip, not %q", file)
	}
	if info, err := os.Stat(file); err == nil && !info.Mode().IsRegular() {
		return fmt.Errorf("--scorm: cannot write %s: it is not a regular file", file)
	}
	own, err := course.Open(dir)
	if err != nil {
		return err
	}
	built, err := own.Build(build.Options{Packaging: &packaging})
	if unknown, ok := errors.AsType[*build.UnknownTrackError](err); ok {
		return fmt.Errorf("--track: %w", unknown)
	} else if unknown, ok := errors.AsType[*build.UnknownModuleError](err); ok {
		return fmt.Errorf("--module: %w", unknown)
	} else if err != nil {
		return err
	}
	console.Advise(cmd.ErrOrStderr(), built.Advice())
	course := built.Package()
	archive, err := build.ZipSCORM(built.Site(), course)
	if err != nil {
		return err
	} else if cmd.Context().Err() != nil {
		return interrupted(cmd)
	}
	if err := writeWhole(file, archive); err != nil {
		reason := cmp.Or(errors.Unwrap(err), err) // without the temporary file's name
		return fmt.Errorf("--scorm: cannot write %s: %w", file, reason)
	}
	fmt.Fprintf(cmd.OutOrStdout(), "%s: %s, %s, %.1f MB\n",
		file, course.Title, readable.Count(len(course.Steps), "step"), float64(len(archive))/1e6)
	if len(archive) > build.MaxBytes {
		fmt.Fprintf(cmd.ErrOrStderr(), "warning: the package is larger than %d MB; check the upload limit of your LMS, "+
			"or use smaller images\n", build.MaxBytes/1_000_000)
	}
	return nil
}

// writeWhole creates or replaces a file in one step, and leaves nothing behind if it fails.
func writeWhole(file string, data []byte) error {
	temporary := filepath.Join(filepath.Dir(file), ".quorumlab-"+rand.Text())
	defer os.Remove(temporary)
	if err := os.WriteFile(temporary, data, 0o666); err != nil {
		return err
	}
	return os.Rename(temporary, file)
}
