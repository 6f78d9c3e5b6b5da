package etcdproc

import (
	"strings"

	"quorumlab/lab/disk"
	"quorumlab/lab/etcd/etcdutl"
	"quorumlab/lab/event"
	"quorumlab/lab/machine/changes"
	"quorumlab/lab/machine/shell"
)

// Founding is how a member got its identity.
type Founding struct {
	Number   uint64 // counts from 1, in the order of time
	Joined   bool   // it was added to an existing cluster
	Token    string
	Restored changes.Origin // zero unless it came from a snapshot
	Started  changes.Origin // zero unless a command started it without data
}

// addFounding returns the number for disk.Identity. The caller holds the lock.
func (rt *Runtime) addFounding(f Founding) uint64 {
	f.Number = uint64(len(rt.foundings) + 1)
	rt.foundings[f.Number] = f
	return f.Number
}

// Etcdutl runs etcdutl on the workstation.
func (rt *Runtime) Etcdutl(p *shell.Process) int {
	return etcdutl.Run(rt.Tool(p), workstationRestorer{rt, p}, rt.Emit)
}

type workstationRestorer struct {
	*Runtime
	process *shell.Process
}

func (r workstationRestorer) RestoreDataDir(dir string, plan etcdutl.RestorePlan) error {
	return r.Restore(dir, plan, r.noteRestore(r.process, dir, plan))
}

func (r workstationRestorer) RestoreFailed(dir string, err error) {
	r.Fleet.Record.Fail(r.process.Author(), r.process.Host, event.ChangedRestore, dir, err)
}

// noteRestore records who restored a directory, and returns the number of that founding.
func (rt *Runtime) noteRestore(p *shell.Process, dir string, plan etcdutl.RestorePlan) uint64 {
	p.Changed(event.ChangedRestore, dir)
	origin := rt.Fleet.Record.Latest(p.Host, event.ChangedRestore, dir)
	rt.mu.Lock()
	defer rt.mu.Unlock()
	return rt.addFounding(Founding{Token: plan.Token, Restored: origin})
}

// Past is what explanations need to know about a node's latest start.
type Past struct {
	Founding
	DataDir  string      // as the machine names it
	Forced   bool        // its cluster continues from a start with --force-new-cluster
	Cause    event.Cause // of its exit, if it failed
	Err      error       // nil unless it failed while starting
	Replaced bool        // it is running, and DataDir now holds the data of another founding
}

// Past returns how a node came to its state.
func (rt *Runtime) Past(n *Node) Past {
	rt.mu.Lock()
	defer rt.mu.Unlock()
	past := Past{DataDir: strings.TrimPrefix(n.starting, n.root), Cause: n.cause, Err: n.startErr}
	if n.lastProc != nil {
		id := n.lastProc.Identity()
		h := rt.histories[id.History]
		past.Founding, past.Forced = rt.foundings[id.Founding], h != nil && h.forced
	}
	if dir := rt.dirs[n.dataDir]; n.proc == nil && dir != nil && dir.Identity() != nil {
		past.Founding = rt.foundings[dir.Identity().Founding] // what it would start with
	}
	if dir := rt.dirs[n.starting]; n.proc != nil && dir != nil && dir.Identity() != nil {
		past.Replaced = dir.Identity().Founding != n.proc.Identity().Founding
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

func (rt *Runtime) noteStartError(n *Node, err error) {
	rt.mu.Lock()
	defer rt.mu.Unlock()
	n.cause, n.startErr = event.CauseOf(err), err
}
