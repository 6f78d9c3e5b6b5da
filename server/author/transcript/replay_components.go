package transcript

import (
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/kube/object"
	"quorumlab/lab/observe/scenario"
)

// The recorder ran the programs of the control plane itself, from their manifests. Here the
// kubelet does, from a folder in which a manifest lies while its program is to run.
const (
	manifests = "/etc/kubernetes/manifests"
	runFolder = "/run/control-plane"
	kubeletOf = "/var/lib/kubelet/config.yaml"
)

// flags are what etcdctl has to be told on a control plane.
const flags = "--endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key"

const (
	replayBootPatience = time.Minute
	readyPatience      = 2 * time.Minute // for a kube-apiserver that was started
)

// prepare brings the world to where the first step runs: the cluster of the recordings, and
// programs that end and start as the recorder had them do.
func (p *replayPlayer) prepare() error {
	if err := p.Wait(replayBootPatience, func() bool { return p.Ready && p.Terminals[replayForeground].Idle }); err != nil {
		return err
	}
	if !p.Ready {
		return fmt.Errorf("the simulation was not ready after %s", replayBootPatience)
	}
	if err := p.Open(replayControl); err != nil {
		return err
	}
	if err := p.alignClock(time.Second, 0); err != nil {
		return err
	}
	head := &scenario.Step{Line: 1}
	c := p.scenario.Header.Cluster
	lines := []string{
		"sed -i 's#server: .*#server: https://127.0.0.1:6443#' ~/.kube/config /etc/kubernetes/admin.conf /etc/kubernetes/super-admin.conf",
		"mkdir -p " + runFolder,
		"sed -i 's#^staticPodPath: .*#staticPodPath: " + runFolder + "#' " + kubeletOf,
	}
	for _, flag := range c.EtcdServerFlags {
		lines = append(lines, fmt.Sprintf("sed -i 's#^    - etcd$#    - etcd\\n    - %s#' %s/etcd.yaml", flag, manifests))
	}
	for _, name := range c.EtcdMembers {
		if !slices.Contains(c.Nodes, name) {
			lines = append(lines,
				"scp -r "+name+":/etc/kubernetes/pki/etcd /etc/kubernetes/pki/",
				"ssh "+name+" 'sed -i s/^Restart=.*/Restart=no/ /etc/systemd/system/etcd.service; systemctl daemon-reload'")
		}
	}
	for _, line := range append(lines, "systemctl restart kubelet") {
		if _, err := p.Must(line); err != nil {
			return err
		}
	}
	if slices.Contains(c.Nodes, c.EtcdMembers[0]) {
		if err := p.start(head, c.EtcdMembers[0]); err != nil {
			return err
		}
	}
	if err := p.seed(); err != nil {
		return err
	}
	// A kubelet adopts running Pods only at its first contact. One that had already reached the previous API server
	// would start the recorded Pods again, with other addresses and more Events.
	for _, worker := range c.Nodes[1:] {
		if _, err := p.Must("ssh " + worker + " systemctl restart kubelet"); err != nil {
			return err
		}
	}
	if err := p.alignClock(nodeLeasePeriod, betweenSyncs); err != nil {
		return err
	}
	for _, name := range []string{"kube-apiserver", "kube-controller-manager", "kube-scheduler"} {
		if err := p.start(head, name); err != nil {
			return err
		}
	}
	return p.Wait(settled)
}

// settled is how long all components have run when the first step does.
const settled = 9 * time.Second

// seed puts the cluster of the recordings in the place of the world's own.
func (p *replayPlayer) seed() error {
	if len(p.Objects) == 0 {
		return nil
	}
	ca, err := p.Must("cat /etc/kubernetes/pki/ca.crt")
	if err != nil {
		return err
	}
	var puts []string
	for _, one := range p.Objects {
		o, err := object.Parse([]byte(scenario.Encode(one)))
		if err != nil {
			return fmt.Errorf("an object of the cluster: %w", err)
		}
		events := said(o)
		if o.Name() == "kube-scheduler" && o.Kind() == "Lease" { // it had ended, and was started once more when the objects were written down
			o.Set(int64(0), "spec", "leaseTransitions")
			o.Set("", "spec", "holderIdentity")
		}
		if o.Name() == "kube-root-ca.crt" { // the world has an authority of its own
			o.Set(ca, "data", "ca.crt")
		}
		o.Remove("metadata", "resourceVersion")
		puts = append(puts, fmt.Sprintf("put %s %q\n", replayKey(one), o.Encode()))
		for _, e := range events {
			puts = append(puts, fmt.Sprintf("put --lease=LEASE /registry/events/%s/%s %q\n", e.Namespace(), e.Name(), e.Encode()))
		}
	}
	for _, line := range []string{
		fmt.Sprintf("lab load --clients 16 --writes %d >/dev/null", len(puts)), // as many revisions as the objects were written in
		"etcdctl " + flags + " del load/ --prefix",
		"etcdctl " + flags + " del /registry/ --prefix",
		// Whether the previous API server had already granted its lease for Events depends on the seed.
		"for id in $(etcdctl " + flags + " lease list | tail -n +2); do " +
			"if etcdctl " + flags + " lease timetolive $id | grep -qF 'TTL(3660s)'; " +
			"then etcdctl " + flags + " lease revoke $id; fi; done",
		"lease=$(etcdctl " + flags + " lease grant 3600 | cut -d' ' -f2)",
	} {
		if _, err := p.Must(line); err != nil {
			return err
		}
	}
	for some := range slices.Chunk(puts, opsOfTxn) { // one by one each would shake hands with etcd
		if err := p.WriteFile("/tmp/objects", []byte("\n"+strings.Join(some, "")+"\n\n")); err != nil {
			return err
		}
		if _, err := p.Must(`sed "s/^put --lease=LEASE/put --lease=$lease/" /tmp/objects | etcdctl ` + flags + " txn; rm /tmp/objects"); err != nil {
			return err
		}
	}
	return nil
}

// opsOfTxn is how much a transaction may do (etcd: --max-txn-ops).
const opsOfTxn = 128

// folders are the names below /registry of kinds that are not called by their plural there.
var folders = map[string]string{
	"Node": "minions", "Service": "services/specs", "Endpoints": "services/endpoints",
	"APIService": "apiregistration.k8s.io/apiservices",
}

// replayKey is where etcd has an object.
func replayKey(o scenario.Object) string {
	kind := o.Text("kind")
	folder := folders[kind]
	if folder == "" {
		folder = strings.ToLower(kind)
		if folder += "s"; strings.HasSuffix(kind, "s") {
			folder = strings.ToLower(kind) + "es"
		}
	}
	value, _ := o.Get("metadata")
	meta, _ := value.(scenario.Object)
	return path.Join("/registry", folder, meta.Text("namespace"), meta.Text("name"))
}

// static tells whether a component is a static pod of the control plane, and what its
// manifest is called.
func (p *replayPlayer) static(name string) (manifest string, is bool) {
	c := p.scenario.Header.Cluster
	if slices.Contains(c.EtcdMembers, name) {
		return "etcd", slices.Contains(c.Nodes, name)
	}
	return name, !strings.HasPrefix(name, "kubelet")
}

// fault changes what runs, or how.
func (p *replayPlayer) fault(s *scenario.Step) error {
	name := s.Name
	if name == "" {
		name = s.Member
	}
	manifest, static := p.static(name)
	node, isKubelet := strings.CutPrefix(name, "kubelet-")
	switch s.Fault {
	case "slow-disk":
		return p.slowDisk(s, name)
	case "slow-disk-end":
		return p.try(s, "lab disk "+name+" ok")
	case "pause":
		return p.signal(s, name, manifest, "STOP")
	case "resume":
		return p.signal(s, name, manifest, "CONT")
	case "start":
		return p.start(s, name)
	case "stop", "kill":
	default:
		p.problem(s, "fault %q is not supported in a Kubernetes recording", s.Fault)
		return nil
	}
	switch {
	case isKubelet:
		return p.try(s, "ssh "+node+" systemctl stop kubelet")
	case !static && s.Fault == "stop":
		return p.try(s, "ssh "+name+" systemctl stop etcd")
	case !static:
		if err := p.try(s, "ssh "+name+" pkill -9 -x etcd"); err != nil {
			return err
		}
		return p.Wait(noticedLater)
	}
	line := fmt.Sprintf("rm -f %s/%s.yaml; ", runFolder, manifest)
	if s.Fault == "kill" {
		line += fmt.Sprintf("pkill -9 -x %s; ", manifest)
	}
	return p.try(s, line+fmt.Sprintf("for i in $(seq 40); do pgrep -x %s >/dev/null || break; sleep 1; done; sleep 1", manifest))
}

// noticedLater is how much longer than in etcd it may take here until a follower notices that its
// leader is gone (RATIONALE: hashicorp/raft and etcd's raft).
const noticedLater = time.Second

func (p *replayPlayer) signal(s *scenario.Step, name, manifest, signal string) error {
	line := fmt.Sprintf("pkill -%s -x %s", signal, manifest)
	if _, static := p.static(name); !static {
		line = "ssh " + strings.TrimPrefix(name, "kubelet-") + " " + line
	}
	return p.try(s, line)
}

// start starts a component. Like the recorder it waits for a kube-apiserver until it is ready, or
// as long as one ran that ended by itself there.
func (p *replayPlayer) start(s *scenario.Step, name string) error {
	manifest, static := p.static(name)
	node, isKubelet := strings.CutPrefix(name, "kubelet-")
	switch {
	case isKubelet:
		return p.try(s, "ssh "+node+" systemctl start kubelet")
	case !static:
		return p.try(s, "ssh "+name+" systemctl start etcd")
	}
	script := ""
	if slices.ContainsFunc(p.scenario.Steps, func(s scenario.Step) bool { return s.Fault != "" }) {
		// Only kube-apiserver was probed, and only where a kubelet started programs again.
		script = "/^    startupProbe:/,/^      timeoutSeconds:/d;"
		restarts := p.scenario.Header.Cluster.KubeletRestarts && manifest != "etcd"
		if !restarts {
			script += "s/^spec:$/spec:\\n  restartPolicy: Never/;"
		}
		if !restarts || manifest != "kube-apiserver" {
			script += "/^    livenessProbe:/,/^      timeoutSeconds:/d;"
		}
	}
	p.starts++ // a pod of its own each time: none says that its containers were started again
	if err := p.try(s, fmt.Sprintf("sed '%s' %s/%s.yaml >%s/.new; echo '# %d' >>%s/.new; mv %s/.new %s/%s.yaml", script, manifests, manifest, runFolder, p.starts, runFolder, runFolder, runFolder, manifest)); err != nil {
		return err
	}
	switch {
	case s.AfterS > 0:
		return p.Wait(time.Duration((s.AfterS + 1) * float64(time.Second)))
	case manifest == "etcd":
		return p.try(s, "(for i in $(seq 20); do etcdctl "+flags+" endpoint health >/dev/null 2>&1 && exit 0; sleep 0.5; done; exit 1)")
	case manifest == "kube-apiserver":
		return p.ready(s)
	}
	return nil
}

// ready waits until kube-apiserver says that it is.
func (p *replayPlayer) ready(s *scenario.Step) error {
	return p.try(s, fmt.Sprintf("(for i in $(seq %d); do [ \"$(curl -sk -m 2 https://127.0.0.1:6443/readyz)\" = ok ] && exit 0; sleep 0.5; done; exit 1)", int(readyPatience/time.Second)))
}

// do does what the recorder itself did between commands.
func (p *replayPlayer) do(s *scenario.Step) error {
	switch s.Do {
	case "sleep":
		return p.Wait(time.Duration(s.Seconds * float64(time.Second)))
	case "write-file":
		return p.WriteFile(s.File, []byte(s.Text))
	case "wait-apiserver":
		return p.ready(s)
	}
	p.problem(s, "do %q is not supported in a Kubernetes recording", s.Do)
	return nil
}
