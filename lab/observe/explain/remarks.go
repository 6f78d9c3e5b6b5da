package explain

import (
	"fmt"
	"slices"

	"quorumlab/lab/event"
	"quorumlab/lab/kube/manifest"
	"quorumlab/lab/machine"
	"quorumlab/lab/recording"
)

// remarks returns work that is only half done. It harms nothing now, but explains why a change shows no effect.
func (s *survey) remarks() (all []cause) {
	for _, one := range s.running() {
		if one.learner {
			all = append(all, cause{
				lesson: onLearners, evidence: evidence{member: one.name},
				clause: one.name + " is a learner, so it does not vote or count toward the quorum until it is promoted",
			})
		}
	}
	for _, n := range s.nodes {
		all = slices.Concat(all, s.unappliedService(n), s.suspectEdit(n), s.nestedData(n))
	}
	all = slices.Concat(all, s.pendingRestore(), s.failedRestore(), s.expiredLease(), s.narrowWatch(), s.futureWatch(),
		s.lateWatch(), s.heldLock(), s.falseComparison(), s.failedJob.causes)
	for _, m := range s.Fleet.All() {
		all = slices.Concat(all, s.cronMistakes(m), s.unitMistakes(m), s.unappliedBalancer(m))
	}
	for _, host := range append(s.Fleet.Names(), recording.Workstation) {
		all = slices.Concat(all, s.unusedRestores(host), s.duplicateManifests(host))
	}
	return all
}

// suspectEdit names the learner's latest change to the configuration of a member that has left its cluster since. The
// change may have removed a setting, which leaves no line to blame.
func (s *survey) suspectEdit(n *Node) (all []cause) {
	if !s.isOutsider(n) || s.known(n.Founded).by.Line == "" {
		return nil
	}
	for _, file := range s.EtcdConfigFiles(n.Machine) {
		if edit := s.originOfFile(n.Name(), file); edit.by.Line != "" && edit.at < n.Founded.At {
			all = append(all, cause{
				lesson: onStartErrors, evidence: evidence{member: n.Name()}, origin: edit,
				clause: fmt.Sprintf("%s on %s {is} in its present form", code(file), n.Name()),
			})
		}
	}
	return all
}

// unappliedService reports a member under systemd that would come back differently, or not at all.
func (s *survey) unappliedService(n *Node) (all []cause) {
	about := cause{lesson: onStartErrors, evidence: evidence{member: n.Name()}}
	if n.Systemd.NeedsReload("etcd") {
		about.clause = "systemd on " + n.Name() + " still uses an earlier version of `etcd.service`, because there has " +
			"been no daemon-reload since the unit changed"
		return []cause{about}
	}
	if !n.Systemd.Active("etcd") {
		return nil
	}
	if problem := n.Systemd.StartProblem("etcd.service"); problem != "" {
		about.lead = fmt.Sprintf("systemd on %s reported %s.", n.Name(), code(problem))
		about.clause = "etcd is still running there, but `etcd.service` cannot be started again"
		return []cause{about}
	}
	if isDisabled(n) {
		about.clause = "`etcd.service` on " + n.Name() + " is not enabled, so it will not start after a reboot"
		all = append(all, about)
	}
	for _, file := range s.EtcdConfigFiles(n.Machine) {
		about.origin = s.originOfFile(n.Name(), file)
		if about.by.Line != "" && about.at > s.Explainer.running[change{n.Name(), "etcd"}] {
			about.lead = "etcd reads its configuration only when it starts."
			about.clause = fmt.Sprintf("%s on %s {is} newer than the running etcd", code(file), n.Name())
			all = append(all, about)
		}
	}
	return all
}

func isDisabled(n *Node) bool {
	return exists(n.Machine, unitDir+"etcd.service") && !isEnabled(n.Machine, "etcd.service")
}

func isEnabled(m *machine.Machine, unit string) bool {
	return m.Files().Glob(unitDir+"*.target.*/"+unit) != nil
}

// unappliedBalancer reports the learner's edit of a load balancer's configuration that it has not read.
func (s *survey) unappliedBalancer(m *machine.Machine) []cause {
	const file = "/etc/haproxy/haproxy.cfg"
	edit := s.originOfFile(m.Name(), file)
	if edit.by.Line == "" || !m.Runs("haproxy") {
		return nil
	}
	if text, err := m.Files().ReadFile(file); err != nil || string(text) == s.BalancerConfig(m.Name()) {
		return nil
	}
	return []cause{{
		lesson: onAPIPath, evidence: evidence{member: m.Name()}, origin: edit,
		lead:   "HAProxy reads its configuration only when it is started or reloaded.",
		clause: fmt.Sprintf("%s on %s {is} different from what HAProxy has loaded", code(file), m.Name()),
	}}
}

// unusedRestores reports the directories that the learner has restored, but no member uses.
func (s *survey) unusedRestores(host string) (all []cause) {
	for _, dir := range s.Fleet.Record.Keys(host, event.ChangedRestore) {
		restored := s.originOf(host, event.ChangedRestore, dir)
		_, err := s.Fleet.Login(host).Files.Stat(dir + "/member")
		used := slices.ContainsFunc(s.nodes, func(n *Node) bool {
			// On a machine, the member may know the directory under another name. All members share the workstation.
			restoredSince := host != recording.Workstation && n.Restored.At >= restored.at
			return n.FilesHost == host && (n.DataDir == dir || restoredSince)
		})
		if err == nil && !used && restored.by.Line != "" {
			where := ""
			if host != recording.Workstation {
				where = " on " + host
			}
			all = append(all, cause{
				lesson: onRestores, origin: origin{by: restored.by}, delayed: true, evidence: evidence{at: restored.at},
				lead:   "A restore only creates a directory. It takes effect when a member starts with that data directory.",
				clause: "The restored directory " + code(dir) + where + " {is} not in use",
			})
		}
	}
	return all
}

// duplicateManifests reports a copy of a manifest that competes with the original.
func (s *survey) duplicateManifests(host string) (all []cause) {
	m := s.Fleet.Named(host)
	if m == nil {
		return nil
	}
	for _, pod := range staticPods {
		for _, file := range manifest.Copies(m.Files(), manifestOf(pod)) {
			if origin := s.originOfFile(host, file); origin.at != 0 {
				all = append(all, cause{
					lesson: onStaticPods, evidence: evidence{member: host}, origin: origin,
					lead:   "The kubelet reads backup files in its manifest directory too, and runs only one Pod of each name.",
					clause: fmt.Sprintf("%s on %s {is} a second manifest for %s", code(file), host, pod),
				})
			}
		}
	}
	return all
}
