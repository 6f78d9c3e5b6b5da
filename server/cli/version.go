package cli

import (
	"fmt"
	"io"
	"runtime/debug"
	"time"

	"github.com/spf13/cobra"

	"quorumlab/server/site/course"
)

// Packaged is what `make release` records in a binary. Both fields are empty in other builds.
type Packaged struct{ Version, Commit string }

func VersionCommand(source *course.LabSource, built Packaged) *cobra.Command {
	return &cobra.Command{
		Use:   "version",
		Short: "Print the lab's SHA-256, the package version and the commit",
		Long: `version prints three lines: the SHA-256 that identifies the lab build, the package
version, and the commit. The package version is the commit's time in UTC, unless
the package was built with another name. A build with uncommitted changes adds
"(modified)" to the commit.`,
		Example: "  quorumlab version",
		Args:    NoArgs,
		RunE:    func(cmd *cobra.Command, _ []string) error { return PrintVersion(cmd.OutOrStdout(), source, built) },
	}
}

// PrintVersion keeps the lab on the first line, where scripts expect it.
func PrintVersion(w io.Writer, source *course.LabSource, built Packaged) error {
	today, err := source.Current()
	if err != nil {
		return err
	}
	version, commit := built.Version, built.Commit
	if info, ok := debug.ReadBuildInfo(); ok && version == "" {
		version, commit = versionOfCheckout(info.Settings)
	}
	_, err = fmt.Fprintf(w, "lab %s\nversion %s\ncommit %s\n", today.SHA256, version, commit)
	return err
}

// versionOfCheckout reads what the go command records when it builds in a Git repository.
func versionOfCheckout(settings []debug.BuildSetting) (version, commit string) {
	vcs := map[string]string{}
	for _, setting := range settings {
		vcs[setting.Key] = setting.Value
	}
	committed, err := time.Parse(time.RFC3339, vcs["vcs.time"])
	if err != nil {
		return "unknown", "unknown"
	}
	commit = vcs["vcs.revision"]
	if vcs["vcs.modified"] == "true" {
		commit += " (modified)"
	}
	return committed.UTC().Format("20060102.1504"), commit
}
