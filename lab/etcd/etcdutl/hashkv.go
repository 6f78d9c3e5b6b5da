package etcdutl

import (
	"bytes"
	"errors"

	"github.com/spf13/cobra"

	"quorumlab/lab/etcd/snapfile"
	"quorumlab/lab/etcd/tool"
)

func (u *utl) hashKV() *cobra.Command {
	var rev int64
	command := &cobra.Command{
		Use: "hashkv <filename>", Short: "Prints the KV history hash of a given file", Args: cobra.ExactArgs(1),
		RunE: func(command *cobra.Command, args []string) error { return u.runHashKV(command, args[0], rev) },
	}
	command.Flags().Int64Var(&rev, "rev", 0, "maximum revision to hash (default: latest revision)")
	return command
}

// runHashKV opens the file for writing, as the real one does: afterwards its
// checksum fits no longer.
func (u *utl) runHashKV(command *cobra.Command, name string, rev int64) error {
	as, err := format(command)
	if err != nil {
		return err
	}
	if _, err := u.Files.Stat(u.Path(name)); err != nil {
		return exit(tool.Named(err, name))
	}
	if err := u.awaitLock(name, ""); err != nil {
		return err
	}
	f, b, err := u.open(name)
	if err != nil && u.isEmpty(name) { // bbolt begins a database in it
		f, err = &snapfile.File{}, nil
	}
	if e, failed := tool.AsExit(err); failed && e.Err != nil {
		return u.panics("failed to open database")
	}
	if err != nil {
		return err
	}
	if b = bytes.Clone(b); snapfile.Touch(b) {
		if err := u.Files.WriteFile(u.Path(name), b, 0o600); err != nil {
			return exit(tool.Named(err, name))
		}
	}
	if f.LeasedKeys > 0 && u.Release().Minor == 6 { // https://github.com/etcd-io/etcd/issues/21105
		return u.panics("no lessor to attach lease")
	}
	latest, compact := f.Latest(), f.CompactRevision
	if compact <= 0 {
		compact = -1
	}
	switch {
	case rev > latest:
		return exit(errors.New("mvcc: required revision is a future revision"))
	case rev > 0 && rev < compact:
		return exit(errors.New("mvcc: required revision has been compacted"))
	case rev < 0: // nothing is as old as that
		f = &snapfile.File{}
	case rev == 0:
		rev = latest
	}
	return u.print(as, hash{snapfile.HashKV(f.SharedRevisions(), rev, compact), rev, compact}.report())
}

func (u *utl) isEmpty(name string) bool {
	entry, err := u.Files.Stat(u.Path(name))
	return err == nil && !entry.Mode.IsDir() && entry.Bytes == 0
}
