package backupfile

import (
	"fmt"
	"os"

	"quorumlab/internal/dbcheck"
	"quorumlab/internal/etcdversion"
	"quorumlab/lab/event"
	"quorumlab/lab/recording"
	"quorumlab/server/internal/console"
)

// RecordableBytes leaves a quarter of a recording for the commands, after base64.
const RecordableBytes = recording.MaxBytes * 9 / 16

const EntryFlag = "snapshot-entry"

// CheckNotOverwritten protects a backup from a slip in --record.
func CheckNotOverwritten(snapshot, record string) error {
	in, inErr := os.Stat(snapshot)
	out, outErr := os.Stat(record)
	if inErr == nil && outErr == nil && os.SameFile(in, out) {
		return fmt.Errorf("--record: %s is the snapshot", record)
	}
	return nil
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
		name, console.Count(int(imported.Keys), "key"), console.Count(imported.Entries, "stored revision"), console.Count(members, "member"), fewer,
		console.ShellWord(name))
}

// ProblemsOf returns the result of a damaged file as `snapshot check` words it.
func ProblemsOf(report *dbcheck.Report) []string { return report.Sections()[0].Lines }

// FitVersion makes a world run the version of etcd that a snapshot needs, unless the user has chosen one. The error
// says that the chosen version cannot open the snapshot.
func FitVersion(world *recording.World, chosen bool, report *dbcheck.Report) error {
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
