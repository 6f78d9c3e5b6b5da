// Package etcdutl is etcd's tool for files: it looks at snapshots and restores
// data directories from them, in the real one's words (v3.6).
package etcdutl

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"quorumlab/lab/etcd/snapfile"
	"quorumlab/lab/etcd/tool"
	"quorumlab/lab/event"
	"quorumlab/lab/machine/shell"
)

// Restorer is the world as far as a restore changes it.
type Restorer interface {
	// RestoreDataDir makes the data directory dir (an absolute path, missing or
	// empty) what the plan says. A member that starts on it takes part in the
	// plan's cluster.
	RestoreDataDir(dir string, plan RestorePlan) error
	// DataDirExists tells whether dir holds a member's data already.
	DataDirExists(dir string) bool
	// Defragmented makes the database in a data directory, which nobody has open, as
	// small as it can be.
	Defragmented(dir string)
	// Locked tells whether a member that runs has a database file open.
	Locked(file string) bool
}

// Storage is what a Restorer also implements if it simulates sizes and disk speed.
type Storage interface {
	// DatabaseSize returns the size of the database in a data directory, and how much of it is in use.
	DatabaseSize(dir string) (file, used int64)
	// TransferTime is how long the disk of a directory needs for some bytes.
	TransferTime(dir string, bytes int64) time.Duration
}

// restoreWatcher is what a Restorer also implements if it wants to know of a restore that failed.
type restoreWatcher interface {
	RestoreFailed(dir string, err error)
}

// snapshotCacher is what a Restorer also implements if its invocations share the work of reading a file.
type snapshotCacher interface {
	SnapshotCache() *snapfile.ImportCache
}

// Command makes the etcdutl command of a world. emit takes its `file` events
// (a snapshot verified, a directory restored) and may be nil.
func Command(world Restorer, emit func(event.Event)) shell.Command {
	return func(p *shell.Process) int { return Run(tool.Of(p), world, emit) }
}

// Run runs etcdutl once and gives its exit code.
func Run(p *tool.Process, world Restorer, emit func(event.Event)) int {
	u := &utl{Process: p, world: world, emit: emit, cache: &snapfile.ImportCache{}}
	if cacher, ok := world.(snapshotCacher); ok {
		u.cache = cacher.SnapshotCache()
	}
	if emit == nil {
		u.emit = func(event.Event) {}
	}
	root := u.root()
	tool.Quiet(root, p)
	command, err := root.ExecuteContextC(p.Ctx)
	defer p.ReportMisuse(command, err)
	return u.finish(command, err)
}

// utl is one invocation.
type utl struct {
	*tool.Process
	world Restorer
	emit  func(event.Event)
	cache *snapfile.ImportCache

	lockTimeout time.Duration // zero waits forever
}

func (u *utl) root() *cobra.Command {
	root := &cobra.Command{Use: "etcdutl", Short: "An administrative command line tool for etcd3.", SuggestFor: []string{"etcdutl"}}
	root.PersistentFlags().StringP("write-out", "w", "simple", "set the output format (fields, json, protobuf, simple, table)")
	root.AddCommand(u.defrag(), u.snapshot(), u.hashKV(), u.version(), u.Completion("etcdutl", offers), u.migrate())
	if u.Simulated().Minor >= 7 {
		root.PersistentFlags().DurationVar(&u.lockTimeout, "timeout", 10*time.Second,
			"time to wait to obtain a file lock on db file, 0 to block indefinitely")
	}
	if u.Release().Minor == 5 {
		root.AddCommand(u.check())
	}
	root.SetHelpFunc(func(of *cobra.Command, _ []string) {
		fmt.Fprint(u.Stdout, of.UsageString())
		u.NoticeRelease()
	})
	return root
}

func (u *utl) version() *cobra.Command {
	return &cobra.Command{
		Use: "version", Short: "Prints the version of etcdutl",
		Run: func(*cobra.Command, []string) {
			fmt.Fprintln(u.Stdout, "etcdutl version:", u.Release())
			fmt.Fprintln(u.Stdout, "API version:", u.Release().Series())
		},
	}
}

// finish prints errors as the real one does: those of the command line twice.
func (u *utl) finish(command *cobra.Command, err error) int {
	if u.Ctx.Err() != nil {
		return tool.ExitSignal
	}
	if err == nil {
		return tool.ExitSuccess
	}
	if exit, ok := tool.AsExit(err); ok {
		return u.Code(exit)
	}
	fmt.Fprintln(u.Stderr, "Error:", err)
	var misuse *tool.Misuse
	switch {
	case errors.As(err, &misuse):
		fmt.Fprintln(u.Stderr, misuse.Command.UsageString())
	case strings.HasPrefix(err.Error(), "unknown command "):
		fmt.Fprintf(u.Stderr, "Run '%s --help' for usage.\n", command.CommandPath())
	default:
		fmt.Fprintln(u.Stderr, command.UsageString())
	}
	fmt.Fprintln(u.Stderr, "Error:", err)
	return tool.ExitError
}

// log writes one line as zap's console encoder does.
func (u *utl) log(logger, caller, text string, fields ...tool.Field) {
	tool.Entry{Level: "info", Logger: logger, Caller: caller, Text: text, Fields: fields}.Console(u.Stderr, u.Now())
}

// opened logs that a database file was opened, as bbolt does.
func (u *utl) opened(caller, file string) {
	u.log("bbolt", caller, "Opening db file ("+file+") with mode -rw------- and with options: "+
		"{Timeout: 0s, NoGrowSync: false, NoFreelistSync: true, PreLoadFreelist: false, FreelistType: , ReadOnly: false, MmapFlags: 8000, "+
		"InitialMmapSize: 10737418240, PageSize: 0, NoSync: false, OpenFile: 0x0, Mlock: false, Logger: "+tool.Pointer(file, u.Now())+"}")
	u.log("bbolt", "bbolt@v1.4.3/db.go:322", "Opening bbolt db ("+file+") successfully")
}

// read reads a file after a look at it, as os.Stat and then bbolt do.
func (u *utl) read(name string) ([]byte, error) {
	entry, err := u.Files.Stat(u.Path(name))
	if err != nil {
		return nil, tool.Named(err, name)
	}
	if entry.Mode.IsDir() {
		return nil, snapfile.ErrInvalid
	}
	b, err := u.Files.ReadShared(u.Path(name))
	return b, tool.Named(err, name)
}

// panics ends the tool as a program in Go that meets what it cannot stand.
func (u *utl) panics(text string) error {
	fmt.Fprintf(u.Stderr, "panic: %s\n\ngoroutine 1 [running]:\n", text)
	return &tool.Exit{Code: 2}
}

func exit(err error) error { return &tool.Exit{Code: tool.ExitError, Err: err} }
