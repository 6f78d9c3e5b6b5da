package cluster

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"quorumlab/internal/etcdversion"
)

// These methods control members and machines, for labctl.World.

// Kill kills a member's process (SIGKILL).
func (w *World) Kill(name string) error { return w.etcd.Kill(name) }

// Stop stops a member gracefully (SIGTERM) and waits for it to exit. A leader transfers leadership first.
func (w *World) Stop(name string) error { return w.etcd.Stop(name) }

// Start starts a member, which may be one of Spare. The error is what etcd printed before it exited.
func (w *World) Start(name string, flags map[string]string) error {
	return w.etcd.Start(name, flags)
}

// Pause freezes a member's process (SIGSTOP).
func (w *World) Pause(name string) error { return w.etcd.SetPaused(name, true) }

// Resume continues a paused member (SIGCONT).
func (w *World) Resume(name string) error { return w.etcd.SetPaused(name, false) }

// Wipe removes the data directory of a stopped member.
func (w *World) Wipe(name string) error { return w.etcd.Wipe(name) }

// Spare returns the names of the machines that Start can add.
func (w *World) Spare() []string { return w.etcd.Spare() }

// Logs returns a member's latest log lines, oldest first.
func (w *World) Logs(name string) ([]string, error) { return w.etcd.Logs(name) }

// SetFsync sets the fsync latency of a member's disk. Zero restores the default.
func (w *World) SetFsync(name string, d time.Duration) error { return w.etcd.SetFsync(name, d) }

// SetFull fills a member's disk, or frees the space again.
func (w *World) SetFull(name string, full bool) error { return w.etcd.SetFull(name, full) }

// Corrupt damages the end of a member's log. The member notices at its next start.
func (w *World) Corrupt(name string) error { return w.etcd.Corrupt(name) }

// FlipBit silently corrupts the value of a key in a member's database.
func (w *World) FlipBit(name, key string) error {
	damaged, err := w.etcd.FlipBit(name, key)
	if err == nil {
		w.mu.Lock()
		w.flipped = append(w.flipped, damaged)
		w.mu.Unlock()
	}
	return err
}

// EtcdVersion returns the release of the members and tools that no binary or image selects.
func (w *World) EtcdVersion() etcdversion.Version { return w.etcd.Version() }

// MountVolume makes a member's data directory a mount point.
func (w *World) MountVolume(name string) error { return w.etcd.MountVolume(name) }

// SetTimeout sets a member's election timeout until it exits, and returns the new value. Zero restores the original.
func (w *World) SetTimeout(name string, d time.Duration) (time.Duration, error) {
	return w.etcd.SetTimeout(name, d)
}

// Computers implements labctl.World.
func (w *World) Computers() []string { return w.fleet.Names() }

// Power implements labctl.World.
func (w *World) Power(name string, on bool) error {
	switch m := w.fleet.Named(name); {
	case len(w.Computers()) == 0:
		return errors.New("this cluster has no machines to power off or on; use lab kill or lab start")
	case m == nil:
		return fmt.Errorf("there is no machine %s; the machines are %s", name, strings.Join(w.Computers(), ", "))
	case on:
		m.Boot()
		return w.sites.RequirePower(name)
	default:
		m.PowerOff()
	}
	return nil
}
