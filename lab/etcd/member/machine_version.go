package member

import (
	"cmp"
	"slices"
	"sync"

	"quorumlab/internal/etcdversion"
	"quorumlab/lab/etcd/api"
)

// versionState is the version that the whole cluster speaks, and whether it is
// about to be lowered. It is replicated.
type versionState struct {
	Cluster string `pb:"1"` // "3.6.0"; empty until it is decided
	Enabled bool   `pb:"2"`
	Target  string `pb:"3"` // of the downgrade

	Servers []serverVersion `pb:"4"` // one per member; never changed in place
}

// serverVersion is the minor version that a member last started with, or 0 if it has not started.
type serverVersion struct {
	ID    uint64 `pb:"1"`
	Minor int64  `pb:"2"`
}

// versionChange is a change of it in the log: the whole of what follows.
type versionChange struct {
	Downgrade *api.Downgrade `pb:"1"`
	Cluster   string         `pb:"2"`
}

// versions is a member's copy. Safe for concurrent use.
type versions struct {
	mu      sync.Mutex
	state   versionState
	changed func() // set once, before anything is applied
}

func newVersions() *versions { return &versions{changed: func() {}} }

func (v *versions) snapshot() versionState {
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.state
}

func (v *versions) restore(s versionState) {
	v.mu.Lock()
	v.state = s
	v.mu.Unlock()
	v.changed()
}

// cluster returns the cluster version. Until all founders have published theirs, it is the lowest one known.
func (s versionState) cluster() string {
	if s.Cluster != "" {
		return s.Cluster
	}
	if lowest, _, _ := s.span(); lowest.Minor > 0 {
		return lowest.Cluster()
	}
	return StorageVersion
}

// span returns the lowest and highest published version, and whether every member has published one.
func (s versionState) span() (lowest, highest etcdversion.Version, complete bool) {
	var minors []int
	for _, server := range s.Servers {
		if server.Minor > 0 {
			minors = append(minors, int(server.Minor))
		}
	}
	if len(minors) == 0 {
		return lowest, highest, false
	}
	lowest.Minor, highest.Minor = slices.Min(minors), slices.Max(minors)
	return lowest, highest, len(minors) == len(s.Servers)
}

// minorOf returns the minor version that a member has published, or 0.
func (s versionState) minorOf(id uint64) int {
	for _, server := range s.Servers {
		if server.ID == id {
			return int(server.Minor)
		}
	}
	return 0
}

// pending returns the change that the leader must propose next, or nil.
func (s versionState) pending() *versionChange {
	lowest, highest, complete := s.span()
	_, current, _ := parseVersion(s.cluster())
	switch {
	case !complete:
	case s.Enabled && s.cluster() != s.Target:
		return &versionChange{Cluster: s.Target}
	case s.Enabled && highest.Cluster() == s.Target:
		return &versionChange{Downgrade: &api.Downgrade{}}
	case !s.Enabled && current < lowest.Minor:
		return &versionChange{Cluster: lowest.Cluster()}
	}
	return nil
}

// trackServerVersions updates the members' versions after a membership change, and sets the initial cluster version.
func (m *machine) trackServerVersions(c *membershipChange) {
	s := m.version.snapshot()
	var servers []serverVersion
	for _, member := range m.roster.list() {
		minor := int64(s.minorOf(member.ID))
		if c.Kind == changePublish && c.Member.ID == member.ID {
			minor = c.Minor
		}
		servers = append(servers, serverVersion{member.ID, minor})
	}
	s.Servers = servers
	if _, _, complete := s.span(); complete {
		s.Cluster = s.cluster()
	}
	m.version.restore(s)
}

func (m *machine) applyVersion(c *versionChange, index uint64) outcome {
	s := m.version.snapshot()
	if c.Downgrade != nil {
		s.Enabled, s.Target = c.Downgrade.Enabled, c.Downgrade.TargetVersion
	}
	if c.Cluster != "" && index > m.recovered {
		m.log("info", "updated cluster version",
			map[string]any{"from": minorVersion(s.cluster()), "to": minorVersion(c.Cluster)})
		if s.Enabled {
			m.log("info", "The server is ready to downgrade", map[string]any{"target-version": s.Target})
		}
	}
	s.Cluster = cmp.Or(c.Cluster, s.Cluster)
	m.version.restore(s)
	return outcome{resp: &api.DowngradeResponse{Header: api.Header{Revision: m.store.Rev()}}}
}
