package explain

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"quorumlab/lab/event"
	"quorumlab/lab/manifest"
	"quorumlab/lab/recording"
	"quorumlab/lab/shell"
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
		all = slices.Concat(all, s.unappliedService(n), s.suspectEdit(n))
	}
	all = slices.Concat(all, s.pendingRestore(), s.expiredLease(), s.narrowWatch(), s.failedJob.causes)
	for _, host := range append(s.Fleet.Names(), recording.Workstation) {
		all = slices.Concat(all, s.unusedRestores(host), s.duplicateManifests(host))
	}
	return all
}

// expiredLease reports a recent expiry, which produces no error.
func (s *survey) expiredLease() (all []cause) {
	if e := s.expired; e != nil && s.now-e.T < remembered {
		all = append(all, cause{
			lesson: onLeases, evidence: evidence{at: e.T},
			clause: fmt.Sprintf("At %s, the lease %s expired because no renewal arrived in time, which deletes any keys on it",
				clock(e.T), code(e.Text)),
		})
	}
	return all
}

// narrowWatch reports a recent watch that was probably meant for a prefix.
func (s *survey) narrowWatch() (all []cause) {
	if e := s.watched; e != nil && s.now-e.T < remembered && e.End == "" && strings.HasSuffix(e.Key, "/") {
		all = append(all, cause{
			lesson: onWatches, evidence: evidence{member: e.Member, at: e.T},
			clause: "The latest watch covers only the exact key " + code(e.Key) + ", because it has no `--prefix`",
		})
	}
	return all
}

// suspectEdit names the learner's latest change to the configuration of a member that has left its cluster since. The
// change may have removed a setting, which leaves no line to blame.
func (s *survey) suspectEdit(n *Node) (all []cause) {
	if !n.HasOS() || !s.isOutsider(n) || s.known(n.Founded).by.Line == "" {
		return nil
	}
	for _, file := range configFiles(n.Machine, "etcd") {
		if edit := s.originOfFile(n.Name(), file); edit.by.Line != "" && edit.at < n.Founded.At {
			all = append(all, cause{
				lesson: onStartErrors, evidence: evidence{member: n.Name()}, origin: edit,
				clause: fmt.Sprintf("%s on %s {is} in its present form", code(file), n.Name()),
			})
		}
	}
	return all
}

// failedJob is the latest failure of a client in a service or cron job of the learner's, which no terminal shows.
type failedJob struct {
	by     shell.Author
	at     int64
	causes []cause
}

// jobEnded explains a job's failed requests now, and forgets that when a later run succeeds.
func (x *Explainer) jobEnded(u *Use, suspects []*call, exit int) {
	switch last := x.failedJob; {
	case last.at != 0 && x.Micros()-last.at < retryGap: // the same run
	case exit == 0 && last.by == u.by:
		x.failedJob = failedJob{}
	case exit != 0 && len(suspects) > 0:
		c := x.survey().etcdOutcome(u, suspects)
		if c == nil || len(c.causes) == 0 {
			return
		}
		why := c.causes[0]
		x.failedJob = failedJob{u.by, x.Micros(), []cause{{
			lesson: why.lesson, evidence: evidence{member: u.host, at: x.Micros()},
			clause: fmt.Sprintf("At %s, %s failed in %s on %s. %s", clock(x.Micros()), u.name, code(u.by.Unit), u.host,
				strings.NewReplacer("{is}", "was", "{are}", "were", "{,}", "").Replace(why.clause)),
		}}}
	}
}

// unappliedService reports a member under systemd that would come back differently, or not at all.
func (s *survey) unappliedService(n *Node) (all []cause) {
	about := cause{lesson: onStartErrors, evidence: evidence{member: n.Name()}}
	if n.HasOS() && n.Systemd.NeedsReload("etcd") {
		about.clause = "systemd on " + n.Name() + " still uses an earlier version of `etcd.service`, because there has " +
			"been no daemon-reload since the unit changed"
		return []cause{about}
	}
	if !n.HasOS() || !n.Systemd.Active("etcd") {
		return nil
	}
	if isDisabled(n) {
		about.clause = "`etcd.service` on " + n.Name() + " is not enabled, so it will not start after a reboot"
		all = append(all, about)
	}
	for _, file := range configFiles(n.Machine, "etcd") {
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
	return exists(n.Machine, unitDir+"etcd.service") && n.Files().Glob(unitDir+"*.target.*/etcd.service") == nil
}

// unusedRestores reports the directories that the learner has restored, but no member uses.
func (s *survey) unusedRestores(host string) (all []cause) {
	for _, dir := range s.Fleet.Record.Keys(host, event.ChangedRestore) {
		restored := s.originOf(host, event.ChangedRestore, dir)
		_, err := s.Fleet.Login(host).Files.Stat(dir + "/member")
		used := slices.ContainsFunc(s.nodes, func(n *Node) bool {
			return (!n.HasOS() || n.Name() == host) && (n.DataDir == dir || n.HasOS() && n.Restored.At >= restored.at)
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
	for _, file := range m.Files().Glob(manifestDir + "*") {
		if s.originOfFile(host, file).at == 0 {
			continue
		}
		text, _ := m.Files().ReadFile(file) // a directory defines no Pod
		pod, err := manifest.Read(text, path.Base(file), host)
		if err == nil && slices.Contains(staticPods, pod.Metadata.Name) && file != manifestOf(pod.Metadata.Name) &&
			exists(m, manifestOf(pod.Metadata.Name)) {
			all = append(all, cause{
				lesson: onStaticPods, evidence: evidence{member: host}, origin: s.originOfFile(host, file),
				lead:   "The kubelet reads backup files in its manifest directory too, and runs only one Pod of each name.",
				clause: fmt.Sprintf("%s on %s {is} a second manifest for %s", code(file), host, pod.Metadata.Name),
			})
		}
	}
	return all
}
