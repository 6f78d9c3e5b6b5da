package etcdproc

import (
	"strings"

	"quorumlab/lab/disk"
	"quorumlab/lab/etcdutl"
	"quorumlab/lab/event"
	"quorumlab/lab/internal/changes"
	"quorumlab/lab/shell"
)

// Founding is how a member got its identity.
type Founding struct {
	Token    string
	Restored changes.Origin // zero unless it came from a snapshot
	Started  changes.Origin // zero unless a command started it without data
}

// Etcdutl runs etcdutl on the workstation.
func (rt *Runtime) Etcdutl(p *shell.Process) int {
	return etcdutl.Command(workstationRestorer{rt, p}, rt.Emit)(p)
}

type workstationRestorer struct {
	*Runtime
	process *shell.Process
}

func (r workstationRestorer) RestoreDataDir(dir string, plan etcdutl.RestorePlan) error {
	r.noteRestore(r.process, dir, plan)
	return r.Runtime.RestoreDataDir(dir, plan)
}

// noteRestore goes by the IDs, which stay with a directory that is moved or copied.
func (rt *Runtime) noteRestore(p *shell.Process, dir string, plan etcdutl.RestorePlan) {
	p.Changed(event.ChangedRestore, dir)
	origin := rt.Fleet.Record.Latest(p.Host, event.ChangedRestore, dir)
	rt.mu.Lock()
	defer rt.mu.Unlock()
	rt.foundings[[2]uint64{plan.ClusterID, plan.ID}] = Founding{Token: plan.Token, Restored: origin}
}

// Past is what explanations need to know about a node's latest start.
type Past struct {
	Founding
	DataDir string      // as the machine names it
	Forced  bool        // its cluster continues from a start with --force-new-cluster
	Cause   event.Cause // of its exit, if it failed
}

// Past returns how a node came to its state.
func (rt *Runtime) Past(n *Node) Past {
	rt.mu.Lock()
	defer rt.mu.Unlock()
	past := Past{DataDir: n.starting, Cause: n.cause}
	if n.Machine.HasOS() {
		past.DataDir = strings.TrimPrefix(n.starting, n.Machine.Files().Global("/"))
	}
	if n.lastProc != nil {
		id := n.lastProc.Identity()
		h := rt.histories[id.History]
		past.Founding, past.Forced = rt.foundings[[2]uint64{id.ClusterID, id.MemberID}], h != nil && h.forced
	}
	return past
}

// Editing is called before a command modifies a path. The result records the members that have lost their data with it.
func (rt *Runtime) Editing(by shell.Author, path string) (done func()) {
	var nodes []*Node
	var dirs []*disk.Dir
	rt.mu.Lock()
	defer rt.mu.Unlock()
	for _, n := range rt.Nodes() {
		if dir := rt.dirs[n.dataDir]; dir != nil && strings.HasPrefix(n.dataDir+"/member/", path+"/") {
			nodes, dirs = append(nodes, n), append(dirs, dir)
		}
	}
	wipes := rt.wipes
	return func() {
		for i, n := range nodes {
			rt.mu.Lock()
			gone, how := rt.dirs[n.dataDir] != dirs[i], "moved"
			if rt.wipes != wipes {
				how = "deleted"
			}
			rt.mu.Unlock()
			if gone {
				rt.Fleet.Record.Add(by, n.name, event.ChangedData, how)
			}
		}
	}
}

func (rt *Runtime) noteCause(n *Node, cause event.Cause) {
	rt.mu.Lock()
	defer rt.mu.Unlock()
	n.cause = cause
}
