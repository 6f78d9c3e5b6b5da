package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"github.com/spf13/cobra"

	"quorumlab/internal/backup"
	"quorumlab/internal/console"
	"quorumlab/internal/readable"
	"quorumlab/server/operate"
)

func SnapshotCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "snapshot",
		Short: "Check a backup of a real etcd cluster",
		Args:  NoArgs,
		RunE:  func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	cmd.AddCommand(snapshotCheckCommand())
	return cmd
}

func snapshotCheckCommand() *cobra.Command {
	var entry string
	var asJSON bool
	var gate gate
	// unchecked returns err, after giving a reader of the JSON a result: `jq -e` can succeed on empty input.
	unchecked := func(cmd *cobra.Command, file string, err error) error {
		if asJSON {
			checked := checkedBackup{File: file, Report: backup.Unchecked(err)}
			checked.Result = checked.Strict(nil)
			_ = checked.print(cmd.OutOrStdout(), true) // err matters more
		}
		return err
	}
	cmd := &cobra.Command{
		Use:   "check FILE",
		Short: "Check that a snapshot is intact and safe, and show what it contains",
		Long: `Checks the checksum, pages and records of an etcd snapshot without restoring it.
Shows its revision, members and alarms, what takes the space, and whether
Kubernetes Secrets are unencrypted. It prints key prefixes, but no values.

FILE is a snapshot or a copy of member/snap/db: plain, compressed with gzip,
zstd, or Gardener's zlib or lzw, or in a tar or zip file. Use - for standard
input. An archive or a pipe needs space for a private temporary copy in $TMPDIR.

The exit status is 0 if the snapshot passes. It is 1 if the snapshot is damaged,
could not be checked, or has a warning: anything that would stop a restore or
expose a Secret. The first line of the report, and strict.passed in the JSON,
say the same. --allow accepts a warning by its name:

` + operate.StrictHelp(backup.WarningKinds),
		Example: `  # Fail a backup job if etcd could not use the snapshot, or if it exposes a Secret
  quorumlab snapshot check backup.db

  # The same for a cluster that has a larger quota, and does not encrypt Secrets
  quorumlab snapshot check backup.db --allow quota,unencrypted-secrets

  # Check one of several snapshots in an archive
  quorumlab snapshot check backups.tar.gz --entry monday.db`,
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) != 1 {
				return unchecked(cmd, "", fmt.Errorf("expected one FILE, or - for standard input, but got %s",
					readable.Count(len(args), "argument")))
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := gate.resolve(); err != nil {
				return unchecked(cmd, "", err)
			}
			opener := operate.NewBackupOpener(args[0], entry, "--entry", backup.MaxBytes)
			opener.Stdin = cmd.InOrStdin()
			checked, err := checkBackup(cmd.Context(), opener)
			if cmd.Context().Err() != nil {
				fmt.Fprintln(cmd.ErrOrStderr(), "quorumlab:", unchecked(cmd, checked.File, errors.New("the check was canceled")))
				return console.ExitStatus(130)
			} else if err != nil {
				return unchecked(cmd, checked.File, err)
			}
			checked.Result = checked.Strict(gate.allowed)
			if err := checked.print(cmd.OutOrStdout(), asJSON); err != nil {
				return err
			}
			if !checked.Result.Passed {
				return &console.Failure{Text: "the snapshot fails because of: " + strings.Join(checked.Result.Failed, ", ")}
			}
			return nil
		},
	}
	cmd.Flags().StringVar(&entry, "entry", "", "check the snapshot with this `NAME` in an archive that has several")
	cmd.Flags().BoolVar(&asJSON, "json", false, "print the report as JSON, with every prefix")
	gate.register(cmd.Flags())
	return cmd
}

// checkedBackup is the output of `snapshot check --json`.
type checkedBackup struct {
	File    string        `json:"file"`
	Archive string        `json:"archive,omitempty"`
	Entry   string        `json:"entry,omitempty"`
	Result  backup.Strict `json:"strict"`
	*backup.Report
}

func checkBackup(ctx context.Context, opener operate.BackupOpener) (checkedBackup, error) {
	checked := checkedBackup{File: opener.ShownName()}
	var others *backup.Others
	opener.Inspect = func() func(backup.OtherFile) {
		others = &backup.Others{}
		return others.Inspect
	}
	opened, err := opener.Open(ctx)
	var refused *backup.ExtractError
	if errors.As(err, &refused) && refused.Kind == backup.Damaged {
		checked.Report = backup.DamagedArchive(refused.Message)
		return checked, nil
	} else if err != nil {
		return checked, err
	}
	defer opened.Close()
	checked.Archive, checked.Entry = opened.Format, opened.Entry
	progress, erase := console.ShowPercent("Checking")
	defer erase()
	if checked.Report, err = backup.Check(ctx, opened, opened.Size(), progress); err != nil {
		return checked, fmt.Errorf("%s: %w", checked.File, err)
	}
	checked.AddArchive(opened.Found, others)
	return checked, nil
}

func (c checkedBackup) print(out io.Writer, asJSON bool) error {
	if asJSON {
		return readable.WriteJSON(out, c, readable.Indented)
	}
	sections := c.Sections(c.Result.Allowed...)
	sections[0].Title += ": " + c.File
	if inside := cmp.Or(c.Entry, c.Archive); inside != "" {
		sections[0].Title += " (" + inside + ")"
	}
	var texts []string
	for _, s := range sections {
		texts = append(texts, sectionText(s))
	}
	_, err := io.WriteString(out, strings.Join(texts, "\n"))
	return err
}

// sectionText leaves paragraphs for the terminal to wrap, so that a command in one can be copied.
func sectionText(s backup.Section) string {
	text := s.Title + "\n"
	for _, line := range s.Lines {
		text += "  " + line + "\n"
	}
	rows := s.Rows
	if len(s.Columns) > 0 {
		var titles []string
		for _, c := range s.Columns {
			titles = append(titles, strings.ToUpper(c.Title))
		}
		rows = append([][]string{titles}, rows...)
	}
	widths := map[int]int{}
	for _, row := range rows {
		for i, cell := range row {
			widths[i] = max(widths[i], utf8.RuneCountInString(cell))
		}
	}
	for _, row := range rows {
		line := ""
		for i, cell := range row {
			width := -widths[i]
			if len(s.Columns) > 0 && s.Columns[i].Number {
				width = widths[i]
			}
			line += fmt.Sprintf("  %*s", width, cell)
		}
		text += strings.TrimRight(line, " ") + "\n"
	}
	return text
}
