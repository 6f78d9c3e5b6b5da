package etcdproc

import (
	"slices"

	"quorumlab/lab/machine"
)

// ForcesNewCluster reports whether a restart of the etcd that runs on a machine would have --force-new-cluster.
func (rt *Runtime) ForcesNewCluster(m *machine.Machine) bool {
	processes := m.Processes()
	i := slices.IndexFunc(processes, func(p *machine.Process) bool { return p.Name == "etcd" })
	if i < 0 {
		return false
	}
	next := processes[i].ProgramStart
	if next.Unit != "" {
		fromUnit, _ := m.Systemd.NextStart(next.Unit) // a unit that cannot be loaded gives no arguments
		next.Args, next.Environ = fromUnit.Args, fromUnit.Environ
	} else if wrapper := m.Service("etcd"); wrapper != nil && m.ChangedSinceStart(wrapper) != "" {
		return false // only running the script would show the new flags
	}
	if len(next.Args) == 0 {
		return false
	}
	config, err := rt.loadConfig(m, next)
	return err == nil && config.ForceNewCluster
}
