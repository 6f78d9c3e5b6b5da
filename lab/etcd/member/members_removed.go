package member

import (
	"time"

	"github.com/hashicorp/raft"
)

// leaveDelay lets a member that has removed itself respond to its client. A removed member leaves only when raft does
// without it, because until then its vote may be needed.
const leaveDelay = 100 * time.Millisecond

// ReasonRemoved is the argument of Config.Exited for a member that was removed.
const ReasonRemoved = "the member has been permanently removed from the cluster"

// leave ends the process of a member that is out, as etcd's does by itself.
func (m *Member) leave() {
	m.exit.Do(func() {
		m.line("warn", "", "etcdserver/server.go:860", "server error", field("error", ReasonRemoved))
		m.line("warn", "", "etcdserver/server.go:861", "data-dir used by this member must be removed")
		go func() {
			m.Kill()
			m.cfg.Exited(ReasonRemoved)
		}()
	})
}

func configured(c raft.Configuration, id uint64) bool {
	for _, s := range c.Servers {
		if parseID(string(s.ID)) == id {
			return true
		}
	}
	return false
}
