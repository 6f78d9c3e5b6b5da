package etcdutl

import (
	"errors"
	"fmt"
	"strconv"

	"github.com/spf13/cobra"

	"quorumlab/internal/backup/bolt"
	"quorumlab/lab/etcd/snapfile"
	"quorumlab/lab/etcd/tool"
	"quorumlab/lab/event"
)

func (u *utl) snapshot() *cobra.Command {
	command := &cobra.Command{Use: "snapshot <subcommand>", Short: "Manages etcd node snapshots"}
	command.AddCommand(u.restore(), &cobra.Command{
		Use: "status <filename>", Short: "Gets backend snapshot status of a given file",
		Long: `When --write-out is set to simple, this command prints out comma-separated status lists for each endpoint.
The items in the lists are hash, revision, total keys, total size.
`,
		RunE: u.runStatus,
	})
	return command
}

// runStatus shows what is in a snapshot. Like the real one it does not look at
// the checksum.
func (u *utl) runStatus(command *cobra.Command, args []string) error {
	if len(args) != 1 {
		return tool.Fail(tool.ExitBadArgs, "snapshot status requires exactly one argument")
	}
	if _, err := u.Files.Stat(u.Path(args[0])); err != nil {
		return exit(tool.Named(err, args[0]))
	}
	as, err := format(command)
	if err != nil {
		return err
	}
	u.lockTimeout = 0 // this command opens the file itself, and ignores --timeout
	if err := u.awaitLock(args[0], ""); err != nil {
		return err
	}
	f, b, err := u.open(args[0])
	if err != nil {
		return err
	}
	if err := snapfile.CheckPages(b); err != nil {
		return u.panics(err.Error())
	}
	s := status{Hash: f.Hash, Revision: f.Revision, TotalKey: f.Keys, TotalSize: f.Size, Version: f.Version}
	if err := u.print(as, s.report()); err != nil {
		return err
	}
	u.emit(event.FileEvent{
		Action: "verified", Path: u.Path(args[0]), Bytes: int64(len(b)),
		Rev: f.Revision, Keys: f.Keys, Hash: strconv.FormatUint(uint64(f.Hash), 16),
	}.Flat())
	return nil
}

// open parses a snapshot file. A file with a part missing kills the real tool:
// it runs off the end of its memory map.
func (u *utl) open(name string) (*snapfile.File, []byte, error) {
	b, err := u.read(name)
	if err != nil {
		return nil, nil, exit(err)
	}
	if err := tooShort(b, name); err != nil {
		return nil, nil, exit(err)
	}
	f, err := u.cache.Read(b)
	if errors.As(err, new(bolt.Panic)) {
		return nil, nil, u.panics(err.Error())
	}
	if err == snapfile.ErrDamaged { // other damage has its own text
		fmt.Fprintln(u.Stderr, tool.BusError)
		return nil, nil, &tool.Exit{Code: 2}
	}
	if err != nil {
		return nil, nil, exit(err)
	}
	return f, b, nil
}

// pageBytes is bbolt's page size.
const pageBytes = 4096

// tooShort is why bbolt does not open a file that cannot have both of its first
// pages.
func tooShort(b []byte, name string) error {
	switch {
	case len(b) == 0:
		return fmt.Errorf("write %s: bad file descriptor", name)
	case len(b) <= pageBytes/2:
		return snapfile.ErrInvalid
	case len(b) < 2*pageBytes:
		return fmt.Errorf("file size too small %d", len(b))
	}
	return nil
}
