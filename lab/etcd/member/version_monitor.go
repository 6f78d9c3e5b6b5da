package member

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"

	"quorumlab/internal/etcdversion"
	"quorumlab/lab/etcd/api"
	"quorumlab/lab/event"
)

// versionCheck is how often etcd's leader reconsiders the cluster version.
const versionCheck = 4 * time.Second

func (m *Member) version() etcdversion.Version { return m.cfg.Settings.Version }

// ClusterVersion returns the cluster version that this member has applied, such as "3.6.0".
func (m *Member) ClusterVersion() string { return m.machine.version.snapshot().cluster() }

// admits returns the error with which a server exits if it cannot run under this cluster version.
func (s versionState) admits(server etcdversion.Version) error {
	switch _, cluster, decided := parseVersion(s.Cluster); {
	case !decided, server.Minor == 5 && s.Enabled && s.Target == server.Cluster():
	case server.Minor < cluster && server.Minor == 5:
		return fmt.Errorf("invalid downgrade; server version is lower than determined cluster version "+
			"(current-server-version: %s, determined-cluster-version: 3.%d)", server, cluster)
	case server.Minor < cluster: // since 3.6, the check of the storage schema comes first
		return fmt.Errorf("version %q is not supported", s.Cluster)
	case server.Minor > cluster+1:
		return fmt.Errorf("upgrading from 3.%d to %s is not supported: upgrade one minor version at a time "+
			"(the lab refuses to skip a version; a real etcd does not check)", cluster, server.Series())
	}
	return nil
}

// checkStoredVersion checks the server's version against the cluster version in its data directory.
func (m *Member) checkStoredVersion() error {
	var stored versionState
	if encoded := m.cfg.Dir.Annotation(versionKey); encoded != nil {
		if err := api.Unmarshal(encoded, &stored); err != nil {
			return err
		}
	} else if snapshot := m.cfg.Dir.LatestSnapshot(); snapshot != nil {
		content, err := stateOf(snapshot.State)
		if err != nil {
			return err
		}
		stored = content.Version
	}
	if stored.Cluster != "" {
		m.line("info", "", "", "set cluster version from store", field("cluster-version", minorVersion(stored.Cluster)))
	}
	if _, cluster, decided := parseVersion(stored.Cluster); decided && m.version().Minor == cluster+1 && !stored.Enabled {
		m.line("info", "", "", fmt.Sprintf("a real upgrade requires a recent patch release of 3.%d; "+
			"the lab does not simulate differences between patch releases", cluster))
	}
	return event.CauseVersion.Wrap(stored.admits(m.version()))
}

// acceptClusterVersion stores the current cluster version in the data directory. If the server cannot run under it, it
// ends the process and returns false. It must not be called while old entries are being replayed.
func (m *Member) acceptClusterVersion() bool {
	s := m.machine.version.snapshot()
	m.cfg.Dir.Annotate(versionKey, api.Marshal(&s))
	err := s.admits(m.version())
	if err != nil {
		m.fail(event.CauseVersion, err.Error())
	}
	return err == nil
}

// watchVersion runs settleVersion whenever a change is pending, so a settled cluster needs no timer.
func (m *Member) watchVersion() {
	var settling atomic.Bool
	m.machine.version.changed = func() {
		if m.ctx.Err() != nil || !m.Joined() || !m.acceptClusterVersion() {
			return
		}
		if m.machine.version.snapshot().pending() != nil && !settling.Swap(true) {
			go func() {
				m.settleVersion()
				settling.Store(false)
				m.machine.version.changed()
			}()
		}
	}
}

// settleVersion waits one interval, and then proposes the pending change if this is the leader and every member responds.
func (m *Member) settleVersion() {
	if !m.pauseFor(versionCheck) || !m.leads() {
		return
	}
	ctx, cancel := context.WithTimeout(m.ctx, m.requestTimeout())
	defer cancel()
	for _, peer := range m.otherMembers() {
		if _, err := m.askPeer(ctx, peer.PeerURLs, methodProbe, nil); err != nil {
			return
		}
	}
	change := m.machine.version.snapshot().pending()
	if change == nil {
		return
	}
	message := "cluster version is updated"
	if change.Downgrade != nil {
		message = "the cluster has been downgraded"
	}
	if _, err := m.submit(m.ctx, &Command{Version: change}); err == nil {
		m.line("info", "", "", message, field("cluster-version", minorVersion(m.ClusterVersion())))
	}
}
