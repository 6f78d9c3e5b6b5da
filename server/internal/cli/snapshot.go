package cli

import (
	"errors"

	"github.com/spf13/pflag"

	"quorumlab/server/internal/backupfile"
)

// SnapshotFlags adds --snapshot, whose usage is given, and the flags that go with it.
func SnapshotFlags(file *string, o *backupfile.Options, flags *pflag.FlagSet, usage string) {
	NameFlag(file, flags, "snapshot", usage+", plain, compressed, or in a tar or zip archive, up to 128 MiB")
	NameFlag(&o.Entry, flags, backupfile.EntryFlag, "`NAME` of the snapshot, if the archive has several")
	flags.BoolVar(&o.SkipHashCheck, "skip-hash-check", false,
		"accept a snapshot although its checksum is wrong, cut off or followed by other bytes")
	AllowFlag(&o.Allowed, flags)
}

// NameFlag adds a string flag that refuses an empty value. A shell variable that is not set must not turn the flag off.
func NameFlag(value *string, flags *pflag.FlagSet, name, usage string) {
	flags.Func(name, usage, func(given string) error {
		if *value = given; given == "" {
			return errors.New("the name is empty")
		}
		return nil
	})
}
