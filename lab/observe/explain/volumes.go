package explain

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"quorumlab/lab/kube/manifest"
	"quorumlab/lab/machine"
	"quorumlab/lab/machine/shell"
)

// orUnmounted refines the cause of a static Pod's exit, if its error names a file that only the machine has.
func (s *survey) orUnmounted(c cause, m *machine.Machine, name, exit string) cause {
	for _, line := range s.configLines(m, name) {
		file := line.value()
		if line.file != manifestOf(name) || !path.IsAbs(file) || !line.isIn(exit) || !exists(m, file) {
			continue
		}
		hides := func(text []byte) bool {
			return strings.Contains(string(text), file) && !exists(m, mountsOf(text).Place(file))
		}
		if text, err := m.Files().ReadFile(line.file); err == nil && hides(text) {
			c.lead += " That file exists on the machine, but a container sees only what its `hostPath` volumes provide."
			c.clause = fmt.Sprintf("%s {is} outside the volumes of %s on %s", code(file), name, m.Name())
			c.lesson, c.origin = onStaticPods, s.known(s.Fleet.Record.OfState(m.Name(), line.file, hides))
		}
	}
	return c
}

// mountsOf returns the hostPath mounts of a manifest's first container. Other paths lead nowhere.
func mountsOf(text []byte) shell.Mounts {
	mounts := shell.Mounts{"/": "/dev/null"}
	pod, err := manifest.Read(text, "pod.yaml", "node")
	if err != nil || len(pod.Spec.Containers) == 0 {
		return mounts
	}
	for _, mount := range pod.Spec.Containers[0].Mounts {
		for _, volume := range pod.Spec.Volumes {
			if volume.Name == mount.Name && volume.HostPath != nil {
				mounts[path.Clean(mount.Path)] = volume.HostPath.Path
			}
		}
	}
	return mounts
}

// outsideVolume reports a data directory in a container's own filesystem.
func (s *survey) outsideVolume(n *Node) []cause {
	_, inner, found := strings.Cut(n.DataDir, "/rootfs/")
	if !found || !slices.Contains(s.EtcdConfigFiles(n.Machine), manifestOf("etcd")) {
		return nil
	}
	c := cause{
		kind: "data-dir", lesson: onAPICache, evidence: evidence{member: n.Name()},
		lead: fmt.Sprintf("No volume is mounted at %s, so etcd starts without data, and loses what it writes with its "+
			"container.", code("/"+inner)),
		clause: fmt.Sprintf("The `--data-dir` of etcd on %s {is} outside its volumes", n.Name()),
		origin: later(s.originOfFlag(n.Machine, "etcd", "data-dir"), s.originOfText(n.Machine, "etcd", "mountPath:")),
	}
	return []cause{c}
}
