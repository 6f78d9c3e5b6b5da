package cli

import (
	"github.com/spf13/pflag"

	"quorumlab/server/operate"
)

// SnapshotFlags adds --snapshot, whose usage is given, and the flags that go with it.
func SnapshotFlags(file *string, o *operate.BackupOptions, flags *pflag.FlagSet, usage string) {
	flags.StringVar(file, "snapshot", "", usage+", plain, compressed, or in a tar or zip archive, up to 128 MiB")
	flags.StringVar(&o.Entry, operate.EntryFlag, "", "`NAME` of the snapshot, if the archive has several")
	flags.BoolVar(&o.SkipHashCheck, "skip-hash-check", false,
		"accept a snapshot although its checksum is wrong, cut off or followed by other bytes")
	AllowFlag(&o.Allowed, flags)
}
