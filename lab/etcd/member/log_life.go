package member

import (
	"fmt"
	"strings"

	"quorumlab/lab/disk"
	"quorumlab/lab/etcd/etcdconfig"
)

// This file logs the life of a process: how it starts, serves and ends.

// tellStart logs what a process says before it listens; fresh: its data
// directory was empty.
func (m *Member) tellStart(fresh bool) {
	if file := m.cfg.Settings.File; file != "" {
		m.line("info", "", "etcdmain/config.go:175", etcdconfig.LoadedFromFile, field("path", file))
	}
	for _, warning := range m.cfg.Settings.Warnings {
		m.line("warn", "", "", warning)
	}
	if !fresh { // the only sign that the --initial-* flags are ignored
		m.line("info", "", "etcdmain/etcd.go:107", "server has already been initialized",
			field("data-dir", m.cfg.Settings.DataDir), field("dir-type", "member"))
	}
	if m.cfg.Dir.Annotation(rebuildingKey) != nil {
		m.line("warn", "", "", "the data will come from the leader: the lab does not simulate replaying log entries "+
			"that it has discarded")
	}
	name := m.cfg.published()
	m.line("info", "", "embed/etcd.go:323", "starting an etcd server",
		field("etcd-version", m.version().String()), field("member-initialized", !fresh), field("name", name),
		field("heartbeat-interval", m.heartbeatInterval()),
		field("election-timeout", m.electionTimeout()),
		field("snapshot-count", m.cfg.SnapshotCount), field("snapshot-catchup-entries", m.cfg.CatchUpEntries),
		field("initial-advertise-peer-urls", m.peerURLs()), field("advertise-client-urls", m.cfg.AdvertiseClients),
		field("max-request-bytes", m.maxRequestBytes()), field("pre-vote", m.cfg.Settings.PreVote))
	cluster := FormatID(m.identity.ClusterID)
	if fresh {
		m.line("info", "", "etcdserver/bootstrap.go:499", "starting local member", field("local-member-id", m.id()), field("cluster-id", cluster))
	} else {
		m.line("info", "", "etcdserver/bootstrap.go:599", "restarting local member", field("cluster-id", cluster), field("local-member-id", m.id()))
	}
	for _, info := range m.identity.Members {
		m.tellMember(fresh, cluster, info)
	}
	m.line("info", "", "etcdserver/server.go:598", "starting etcd server",
		field("local-member-id", m.id()), field("local-server-version", m.version().String()), field("cluster-version", "to_be_decided"))
}

func (m *Member) tellMember(fresh bool, cluster string, info disk.MemberInfo) {
	caller, msg, kind, urls := "membership/cluster.go:297", "recovered/added member from store", "recovered-remote-peer-", "urls"
	if fresh {
		caller, msg, kind, urls = "membership/cluster.go:424", "added member", "added-peer-", "peer-urls"
	}
	m.line("info", "", caller, msg, field("cluster-id", cluster), field("local-member-id", m.id()),
		field(kind+"id", FormatID(info.ID)), field(kind+urls, info.PeerURLs), field(kind+"is-learner", false))
}

func (m *Member) peerURLs() []string {
	if self := m.machine.roster.get(m.identity.MemberID); self != nil {
		return self.PeerURLs
	}
	for _, info := range m.identity.Members {
		if info.ID == m.identity.MemberID {
			return info.PeerURLs
		}
	}
	return nil
}

// tellJoined logs that clients are served from now on.
func (m *Member) tellJoined() {
	name := m.cfg.published()
	m.line("info", "", "etcdserver/server.go:1834", "published local member to cluster through raft",
		field("local-member-id", m.id()), field("local-member-attributes", fmt.Sprintf("{Name:%s ClientURLs:%v}", name, m.cfg.AdvertiseClients)),
		field("cluster-id", FormatID(m.identity.ClusterID)), field("publish-timeout", m.requestTimeout()))
	m.line("info", "", "embed/serve.go:139", "ready to serve client requests")
	for _, url := range m.cfg.listenURLs().Clients {
		caller, served := "embed/serve.go:222", "serving client traffic insecurely; this is strongly discouraged!"
		if strings.HasPrefix(url, "https://") {
			caller, served = "embed/serve.go:296", "serving client traffic securely"
		}
		ip, port := BindAddress(url)
		m.line("info", "", caller, served, field("traffic", "grpc+http"),
			field("address", fmt.Sprintf("%s:%d", strings.Replace(ip, "0.0.0.0", "[::]", 1), port)))
	}
}

// tellStop logs a SIGTERM; the function that it gives is called when the
// leadership was handed over or need not be.
func (m *Member) tellStop() (handedOver func()) {
	name := m.cfg.published()
	m.line("info", "", "osutil/interrupt_unix.go:65", "received signal; shutting down", field("signal", "terminated"))
	m.line("info", "", "embed/etcd.go:426", "closing etcd server", field("name", name),
		field("advertise-peer-urls", m.peerURLs()), field("advertise-client-urls", m.cfg.AdvertiseClients))
	return func() {
		m.line("info", "", "embed/etcd.go:428", "closed etcd server", field("name", name),
			field("advertise-peer-urls", m.peerURLs()), field("advertise-client-urls", m.cfg.AdvertiseClients))
	}
}

// tellSnapshot logs a snapshot of raft's that was taken, or came from the leader.
func (m *Member) tellSnapshot(index uint64, installed bool) {
	if installed {
		m.line("info", "", "", "applying snapshot", field("incoming-leader-snapshot-index", index))
		return
	}
	m.line("info", "", "", "triggering snapshot", field("local-member-id", m.id()), field("local-member-applied-index", index),
		field("local-member-snapshot-count", m.cfg.SnapshotCount))
	m.line("info", "", "", "saved snapshot", field("snapshot-index", index))
}

// tellCompacted logs that the log begins at first now (0: it is empty).
func (m *Member) tellCompacted(first uint64) {
	if first > 0 {
		m.line("info", "", "", "compacted Raft logs", field("compact-index", first-1))
	}
}
