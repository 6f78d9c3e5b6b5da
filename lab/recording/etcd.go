package recording

import (
	"errors"
	"fmt"

	"quorumlab/internal/etcdversion"
)

// EtcdRelease returns the release that a checked world runs, such as "3.7.4".
func (w *World) EtcdRelease() string {
	version, _ := etcdversion.Choose(w.Etcd)
	return version.String()
}

// SetEtcd selects a version from a user's text, such as "3.7", "v3.7" or "3.7.4". Set the topology first.
func (w *World) SetEtcd(text string) error {
	version, err := etcdversion.Choose(text)
	if err != nil {
		return err
	}
	if text != "" && w.HasComputers() {
		return errors.New("cannot be combined with a topology, where each machine's image or binary sets the version")
	}
	w.Etcd = version.Setting()
	return nil
}

func (w *World) checkEtcd() error {
	if err := new(*w).SetEtcd(w.Etcd); err != nil {
		return fmt.Errorf("world.etcd: %w", err)
	}
	return nil
}
