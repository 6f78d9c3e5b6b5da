package operate

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"quorumlab/internal/backup"
	"quorumlab/internal/console"
	"quorumlab/internal/etcdversion"
	"quorumlab/internal/readable"
	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

// RecordableBytes leaves a quarter of a recording for the commands, after base64.
const RecordableBytes = recording.MaxBytes * 9 / 16

const EntryFlag = "snapshot-entry"

// BackupOptions are the flags that go with --snapshot, in `play` and in `up`.
type BackupOptions struct {
	Entry         string
	SkipHashCheck bool
	Allowed       []string // kinds of warnings
}

// CheckUnused refuses the options in a command that has no --snapshot.
func (o *BackupOptions) CheckUnused() error {
	if o.Entry != "" || o.SkipHashCheck {
		return errors.New("--snapshot-entry and --skip-hash-check require --snapshot")
	}
	return nil
}

// Load reads and checks a snapshot. It refuses a damaged one, unless it can be read and the options accept that damage.
func (o *BackupOptions) Load(ctx context.Context, name string) ([]byte, *backup.Report, error) {
	file, err := read(ctx, name, o.Entry, recording.MaxSnapshotBytes)
	if err != nil {
		return nil, nil, err
	}
	report, err := backup.Check(ctx, bytes.NewReader(file), int64(len(file)), nil)
	if err != nil {
		return nil, nil, fmt.Errorf("%s: %w", name, err)
	}
	if reasons := o.refusals(report); len(reasons) > 0 {
		return nil, nil, fmt.Errorf("%s cannot be restored:\n  %s", name, strings.Join(reasons, "\n  "))
	}
	return file, report, nil
}

// refusals words the damage as `snapshot check` does.
func (o *BackupOptions) refusals(report *backup.Report) (reasons []string) {
	if !report.Readable() {
		return report.Sections()[0].Lines
	}
	if !report.Intact && !o.SkipHashCheck {
		reasons = append(report.Sections()[0].Lines, "To use the data anyway, pass --skip-hash-check.")
	}
	for _, w := range report.Damage() {
		if !slices.Contains(o.Allowed, w.Kind) {
			reasons = append(reasons, fmt.Sprintf("%s %s To use the data anyway, pass --allow %s.", w.Message, w.Advice, w.Kind))
		}
	}
	return reasons
}

// CheckFit refuses a snapshot whose import event says that a restore of so many members would run out of memory.
func CheckFit(name string, imported *event.Event, members int) error {
	if imported.Of == 0 || members < imported.Of {
		return nil
	}
	fewer := ""
	if imported.Of > 1 {
		fewer = fmt.Sprintf("  - use fewer members, with --members %d\n", imported.Of-1)
	}
	return fmt.Errorf("%s has %s and %s. A restore of %s does not fit in the lab's memory. You can:\n%s"+
		"  - compact and defragment the original cluster, and save a new snapshot\n"+
		"  - inspect the file without a restore, with `quorumlab snapshot check %s`",
		name, readable.Count(int(imported.Keys), "key"), readable.Count(imported.Entries, "stored revision"),
		readable.Count(members, "member"), fewer,
		console.ShellWord(name))
}

// FitVersion makes a world run the version of etcd that a snapshot needs, unless the user has chosen one. The error
// says that the chosen version cannot open the snapshot.
func FitVersion(world *recording.World, chosen bool, report *backup.Report) error {
	needed := report.NeedsEtcd()
	if !chosen {
		world.Etcd = needed.Setting()
		return nil
	}
	if running, _ := etcdversion.Choose(world.Etcd); running.Minor < needed.Minor {
		return fmt.Errorf("the snapshot is from etcd %s, so members of %s cannot start with it; leave out --etcd-version",
			needed.Series(), running.Series())
	}
	return nil
}
