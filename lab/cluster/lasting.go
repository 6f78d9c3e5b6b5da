package cluster

import (
	"bytes"
	"slices"
	"time"

	"quorumlab/lab/event"
	"quorumlab/lab/kube/manifest"
	"quorumlab/lab/machine/shell"
)

// exitPoll is how often Restart looks whether the old process has exited.
const exitPoll = 100 * time.Millisecond

// Restart restarts a systemd service or a container for the grader, and emits an event once the old process has exited.
func (w *World) Restart(host, service string) {
	defer w.Emit(event.IncidentEvent{Stage: "restarted", Subject: host, Detail: service}.Flat())
	m := w.fleet.Named(host)
	if m == nil {
		return
	}
	p := m.Service(service)
	if p == nil {
		return
	}
	by := shell.Author{Lab: true}
	if p.Unit != "" {
		w.fleet.Record.Add(by, host, event.ChangedStart, service)
		m.Systemd.Restart(p.Unit, by)
	} else {
		w.kube.RestartContainer(host, p.Program)
	}
	for slices.Contains(m.Processes(), p) {
		time.Sleep(exitPoll)
	}
}

func (c *inspectedCluster) Outdated(host, service string) string {
	m := c.w.fleet.Named(host)
	switch {
	case m == nil || !m.Powered():
		return ""
	case service == "":
		return m.ChangedSinceBoot()
	}
	if p := m.Service(service); p != nil {
		return m.ChangedSinceStart(p)
	}
	return ""
}

func (c *inspectedCluster) ForcesNewCluster(host string) bool {
	m := c.w.fleet.Named(host)
	return m != nil && c.w.etcd.ForcesNewCluster(m)
}

func (c *inspectedCluster) RivalManifests(host, service string) []string {
	m := c.w.fleet.Named(host)
	if m == nil || service == "" {
		return nil
	}
	usual := "/etc/kubernetes/manifests/" + service + ".yaml"
	for _, file := range manifest.Copies(m.Files(), usual) {
		used, _ := m.Files().ReadFile(usual) // Copies has found both files
		text, _ := m.Files().ReadFile(file)
		if !bytes.Equal(text, used) {
			return []string{usual, file}
		}
	}
	return nil
}
