package machine

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path"

	"quorumlab/lab/disk/files"
	"quorumlab/lab/event"
	"quorumlab/lab/machine/shell"
)

const (
	// fillerFile is the file with which `lab disk MACHINE full` uses up the disk.
	fillerFile = "/var/log/filler.log"
	// minFreeBytes is the free space below which a database cannot write. It is the size of one write-ahead log file.
	minFreeBytes = 64_000_000
)

// SetDiskFull fills the disk with a file, or removes that file.
func (m *Machine) SetDiskFull(full bool) error {
	switch {
	case full:
		err := cmp.Or(m.files.MkdirAll(path.Dir(fillerFile), 0o755), m.files.Allocate(fillerFile, files.DiskBytes))
		if err != nil && !errors.Is(err, files.ErrNoSpace) {
			return err
		}
	case m.files.RemoveAll(fillerFile) != nil || !m.files.HasRoom(minFreeBytes):
		return fmt.Errorf("other files fill the disk of %s: find them with du, and remove them", m.Name())
	}
	m.Disk.SetFull(full)
	return nil
}

// LacksRoom reports whether the files leave a database no room to write, even if SyncDisk has not noticed yet.
func (m *Machine) LacksRoom() bool { return !m.files.HasRoom(minFreeBytes) }

// SyncDisk marks the disk as full if the files leave no room on it, and reports whether that or its load changed.
func (m *Machine) SyncDisk() (changed bool) {
	_, full := m.Disk.State()
	if changed = full == m.files.HasRoom(minFreeBytes); changed {
		m.Disk.SetFull(!full)
	}
	return m.loadChanged.Swap(false) || changed
}

// exitTerminated is the exit code of a command that SIGTERM ended.
const exitTerminated = 143

// bulkWrite slows the disk while a command writes. It lists the command as a process, so that ps and kill can find it.
func (f *Fleet) bulkWrite(p *shell.Process, write shell.Command) int {
	m := f.Named(p.Host)
	if m == nil {
		return write(p)
	}
	ctx, cancel := context.WithCancelCause(p.Ctx)
	defer cancel(nil)
	s := shell.ProgramStart{Args: p.Args, User: p.User(), Log: func(line string) { p.Fail("%s", line) }, Ended: func(int) {}}
	var ended func(exit int)
	m.spawn(p.Args[0], s, func(_ *Machine, s shell.ProgramStart) shell.Program {
		ended = s.Ended
		return &goroutine{cancel: cancel}
	})
	if ended == nil {
		return shell.ExitFailed
	}
	if busy := f.Record.Latest(p.Host, event.ChangedDisk, "busy"); busy.At == 0 || busy.By != p.Author() {
		p.Changed(event.ChangedDisk, "busy") // a loop counts as one write
	}
	child, stop := *p, m.Disk.StartBulkWrite()
	child.Ctx = ctx
	m.loadChanged.Store(true)
	exit := write(&child)
	stop()
	m.loadChanged.Store(true)
	if Killed(ctx) {
		exit = shell.ExitKilled
	} else if ctx.Err() != nil {
		exit = exitTerminated
	}
	ended(exit)
	return exit
}
