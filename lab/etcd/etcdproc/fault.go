package etcdproc

import (
	"cmp"
	"errors"
	"fmt"
	"path"
	"time"

	"quorumlab/lab/disk"
	"quorumlab/lab/disk/files"
	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/member"
	"quorumlab/lab/event"
	"quorumlab/lab/machine/shell"
)

// Lookup returns the node of a machine, or an error that lists the members.
func (rt *Runtime) Lookup(name string) (*Node, error) {
	if n := rt.Node(name); n != nil {
		return n, nil
	}
	return nil, fmt.Errorf("there is no member %q; this lab has %s to %s", name, rt.Nodes()[0].name, rt.Nodes()[len(rt.Nodes())-1].name)
}

// running fails unless the node has a process that can be ended.
func (rt *Runtime) running(n *Node) error {
	rt.mu.Lock()
	defer rt.mu.Unlock()
	if n.proc == nil {
		return fmt.Errorf("%s is already down", n.name)
	}
	if n.stopping {
		return fmt.Errorf("%s is already stopping", n.name)
	}
	return nil
}

// Kill ends a member's process at once (SIGKILL).
func (rt *Runtime) Kill(name string) error {
	n, err := rt.Lookup(name)
	if err != nil {
		return err
	}
	if err := rt.running(n); err != nil {
		return err
	}
	rt.Down(n, "killed")
	return nil
}

// Down kills the process of a node, if it has one, and reports the given reason.
func (rt *Runtime) Down(n *Node, why string) {
	rt.mu.Lock()
	p := n.proc
	n.proc, n.paused, n.stopping = nil, false, false
	rt.mu.Unlock()
	if p == nil {
		return
	}
	p.Kill()
	rt.emitState(n, "down", why)
	n.over(map[bool]int{true: 0, false: shell.ExitKilled}[why == "stopped"])
}

// Stop ends a member's process gracefully (SIGTERM); a leader hands over
// first. It returns when the process has ended.
func (rt *Runtime) Stop(name string) error {
	n, err := rt.Lookup(name)
	if err != nil {
		return err
	}
	if err := rt.running(n); err != nil {
		return err
	}
	rt.mu.Lock()
	p := n.proc
	n.stopping = true
	paused := n.paused
	rt.mu.Unlock()
	if paused {
		rt.mu.Lock()
		n.stopping = false
		rt.mu.Unlock()
		return fmt.Errorf("%s is paused and cannot handle SIGTERM; resume or kill it", n.name)
	}
	linger := p.Linger()
	p.Stop()
	rt.Down(n, "stopped")
	time.Sleep(linger)
	return nil
}

// SetPaused freezes a member (SIGSTOP) or resumes it (SIGCONT).
func (rt *Runtime) SetPaused(name string, paused bool) error {
	n, err := rt.Lookup(name)
	if err != nil {
		return err
	}
	rt.mu.Lock()
	p, was := n.proc, n.paused
	if p != nil {
		n.paused = paused
	}
	rt.mu.Unlock()
	switch {
	case p == nil:
		return fmt.Errorf("%s is down", n.name)
	case was == paused && paused:
		return fmt.Errorf("%s is already paused", n.name)
	case was == paused:
		return fmt.Errorf("%s is not paused", n.name)
	case paused:
		n.host.Pause()
		rt.emitState(n, "paused", "paused")
		return nil
	}
	n.host.Resume()
	state := "starting"
	if p.Joined() {
		state = "up"
	}
	rt.emitState(n, state, "resumed")
	return nil
}

// Wipe removes a stopped member's data directory, or empties it if it is a mount point.
func (rt *Runtime) Wipe(name string) error {
	n, err := rt.Lookup(name)
	if err != nil {
		return err
	}
	if rt.Process(n) != nil {
		return fmt.Errorf("%s is running: stop or kill it before you wipe its disk", n.name)
	}
	if err := rt.removeDir(n.dataDir); !errors.Is(err, files.ErrBusy) {
		return err
	}
	return nil
}

// MountVolume makes a member's data directory a mount point.
func (rt *Runtime) MountVolume(name string) error {
	n, err := rt.Lookup(name)
	if err != nil {
		return err
	}
	if _, err := rt.files.Stat(n.dataDir); err != nil {
		return fmt.Errorf("%s has no data directory: start etcd there first", name)
	}
	return rt.files.MakeMountPoint(n.dataDir)
}

// removeDir removes a data directory. A process that has it open keeps what it
// opened, as with deleted files. A mount point is emptied, keeps its owner, and yields files.ErrBusy.
func (rt *Runtime) removeDir(dir string) error {
	before, _ := rt.files.Stat(dir) // it need not exist
	rt.forget(dir)
	err := rt.files.RemoveAll(dir)
	if errors.Is(err, files.ErrBusy) {
		_ = rt.files.Chown(dir, before.Owner) // it still exists
	} else if err != nil {
		return err
	}
	rt.wiped(dir)
	return err
}

// wiped is emptied for data that was deleted, not moved.
func (rt *Runtime) wiped(dir string) {
	if rt.ownerOf(dir) != nil {
		rt.mu.Lock()
		rt.wipes++
		rt.mu.Unlock()
	}
	rt.emptied(dir)
}

// emptied reports that a data directory no longer holds its member's data.
func (rt *Runtime) emptied(dir string) {
	if owner := rt.ownerOf(dir); owner != nil {
		owner.corrupt = false
		owner.emptied.Store(true)
		rt.emitDisk(owner, true)
	}
}

// refilled reports, once, that files have replaced the data that a stopped member had lost.
func (rt *Runtime) refilled(n *Node) bool {
	if !n.emptied.Load() {
		return false
	}
	if rt.Process(n) != nil { // its own events describe its data
		n.emptied.Store(false)
		return false
	}
	_, err := rt.files.Stat(path.Join(n.dataDir, "member", "snap"))
	return err == nil && n.emptied.Swap(false)
}

// emitRefilled reports new data before the member starts on it. Otherwise, wiping the other members would look like
// the loss of the last copy.
func (rt *Runtime) emitRefilled(n *Node) {
	e := diskEvent(n)
	e.Action = "refilled"
	rt.Emit(e.Flat())
	if dir := rt.dirAt(n.dataDir); dir != nil {
		rt.tellRestored(n, dir)
	}
}

func (rt *Runtime) emitDisk(n *Node, wiped bool) {
	e := diskEvent(n)
	e.Wiped = wiped
	rt.Emit(e.Flat())
}

func diskEvent(n *Node) event.DiskEvent {
	fsync, full := n.Machine.Disk.State()
	return event.DiskEvent{Member: n.name, FsyncMicros: fsync.Microseconds(), Full: full, Corrupt: n.corrupt}
}

// SetFsync changes the time of a member's fsync; 0 is the default.
func (rt *Runtime) SetFsync(name string, d time.Duration) error {
	n, err := rt.Lookup(name)
	if err != nil {
		return err
	}
	n.Machine.Disk.SetFsync(cmp.Or(d, rt.Fleet.Fsync))
	rt.emitDisk(n, false)
	return nil
}

// SyncDisks reports the disks that have been filled, cleaned or given new data since the last call.
func (rt *Runtime) SyncDisks() {
	for _, n := range rt.Nodes() {
		changed := rt.syncDisk(n)
		if rt.refilled(n) {
			rt.emitRefilled(n)
		} else if changed {
			rt.emitDisk(n, false)
		}
	}
}

// SetFull fills a member's disk, or makes room on it.
func (rt *Runtime) SetFull(name string, full bool) error {
	n, err := rt.Lookup(name)
	if err != nil {
		return err
	}
	if err := rt.setDiskFull(n, full); err != nil {
		return err
	}
	rt.emitDisk(n, false)
	return nil
}

// Corrupt damages the end of a member's log; it is noticed at its next start.
func (rt *Runtime) Corrupt(name string) error {
	n, err := rt.Lookup(name)
	if err != nil {
		return err
	}
	rt.mu.Lock()
	dir := rt.dirs[n.dataDir]
	rt.mu.Unlock()
	if dir == nil {
		dir = disk.NewDir()
	}
	if err := dir.Corrupt(); err != nil {
		return fmt.Errorf("%s: %w", n.name, err)
	}
	n.corrupt = true
	rt.emitDisk(n, false)
	return nil
}

// FlipBit silently corrupts the value of a key in a member's database.
func (rt *Runtime) FlipBit(name, key string) (damaged api.KeyValue, err error) {
	n, err := rt.Lookup(name)
	if err != nil {
		return damaged, err
	}
	state := rt.State(n)
	if state.Dir == nil {
		return damaged, fmt.Errorf("%s has no database", name)
	}
	return member.FlipBit(state.Dir, state.Process, key)
}

// SetTimeout changes the election timeout of a running member until its process
// ends; 0 is the one that it was started with. It returns what it is now.
func (rt *Runtime) SetTimeout(name string, d time.Duration) (time.Duration, error) {
	n, err := rt.Lookup(name)
	if err != nil {
		return 0, err
	}
	p := rt.Process(n)
	if p == nil {
		return 0, fmt.Errorf("%s is down", name)
	}
	if d, err = p.Tune(d); err != nil {
		return 0, fmt.Errorf("%s: %w", name, err)
	}
	rt.emitTimeout(n, d)
	return d, nil
}

func (rt *Runtime) emitTimeout(n *Node, d time.Duration) {
	rt.Emit(event.TimeoutsEvent{Member: n.name, ElectionMicros: d.Microseconds()}.Flat())
}
