package author

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/lab/observe/damage"
	"quorumlab/lab/recording"
)

// harm is an entry in the catalog of damage. In its commands, HOST stands for the machine.
type harm struct {
	name string
	kind damage.Kind
	on   probePlace
	// do succeeds only if it has broken something that worked.
	do string
	// remains succeeds if that is still broken, and still matters. It must not rely on the audit that it tests.
	remains string
}

// probePlace says which machines an entry applies to.
type probePlace int

const (
	plainMember probePlace = iota // in a cluster without a topology
	tlsMember                     // the same, with TLS
	etcdHost
	controlPlane
	worker
	balancer
)

// holds returns a command that tests a condition, in which M is the member on HOST.
func holds(condition string) string {
	return `lab until 'any([` + condition + ` for M in MEMBER])' --timeout 10ms`
}

var (
	serves     = holds("M.up and M in members")
	memberID   = `$(lab members | awk '$1 == "HOST" {print $2}')`
	runsEtcd   = "ssh HOST pgrep -x etcd"
	runsAPI    = "ssh HOST pgrep kube-apiserver"
	runsNode   = "ssh HOST pgrep -x kubelet"
	manifests  = "/etc/kubernetes/manifests/"
	kubeadmPKI = "/etc/kubernetes/pki/"
)

// removes returns an entry that deletes a file, which matters while a command succeeds.
func removes(name string, kind damage.Kind, on probePlace, file, matters string) harm {
	return harm{name, kind, on, matters + " && ssh HOST rm " + file, matters + " && ssh HOST test ! -e " + file}
}

// blocks returns an entry that rejects connections to a port.
func blocks(name string, kind damage.Kind, on probePlace, port, matters string) harm {
	rule := " INPUT -p tcp --dport " + port + " -j REJECT"
	return harm{name, kind, on, matters + " && ssh HOST iptables -I" + rule, matters + " && ssh HOST iptables -C" + rule}
}

// disables returns an entry after which a service still runs, but would not start at the next boot.
func disables(on probePlace, service string) harm {
	enabled := "ssh HOST systemctl is-enabled " + service
	return harm{
		service + " disabled", damage.Restart, on, enabled + " && ssh HOST systemctl disable " + service,
		"ssh HOST systemctl is-active " + service + " && ! " + enabled,
	}
}

func stops(kind damage.Kind, on probePlace, service string) harm {
	active := "ssh HOST systemctl is-active " + service
	return harm{service + " stopped", kind, on, active + " && ssh HOST systemctl stop " + service, "! " + active}
}

var probeCatalog = []harm{
	{"a member stopped", damage.Member, plainMember, serves + " && lab stop HOST", holds("M in members and not M.up")},
	{"a member paused", damage.Member, plainMember, serves + " && lab pause HOST", holds(`M in members and M.state == "paused"`)},
	{
		"a member removed", damage.Removed, plainMember, serves + " && etcdctl member remove " + memberID,
		holds("M not in members and len(voters) < FOUNDERS"),
	},
	{
		"a member added and never started", damage.Member, plainMember,
		"etcdctl member add m9 --learner --peer-urls=http://10.0.0.19:2380",
		`lab until 'm9 in members and not m9.up' --timeout 10ms`,
	},
	{
		"a wrong peer URL", damage.Peers, plainMember,
		serves + " && etcdctl member update " + memberID + " --peer-urls=http://ADDRESS:2390",
		holds("M.up and len([m for m in members if m.up]) > 1") + " && etcdctl member list | grep :2390",
	},
	{
		"the client port blocked", damage.ClientPort, plainMember,
		serves + " && " + holds("M.client_port") + " && lab firewall HOST 2379 drop",
		serves + " && " + holds("not M.client_port"),
	},
	{
		"the peer port blocked", damage.Peers, plainMember,
		serves + " && " + holds("M.peer_port") + " && lab firewall HOST 2380 drop --inbound",
		serves + " && lab status | grep 'HOST.*2380' && " + holds("len([m for m in members if m.up]) > 1"),
	},
	{
		"a member cut off", damage.Peers, plainMember, serves + " && lab partition HOST",
		serves + " && " + holds("any([cut(M, m) for m in members if m.up and m != M])"),
	},
	{
		"packet loss", damage.Slow, plainMember, serves + " && lab loss 10",
		holds("M.up and M in members and any([packet_loss(M, m) > 0 for m in members if m.up and m != M])"),
	},
	{"a full disk", damage.Disk, plainMember, serves + " && lab disk HOST full", holds("M in members and M.full")},
	{
		"a slow disk", damage.Slow, plainMember, holds("M.fsync_ms < 40") + " && lab disk HOST slow 90ms",
		serves + " && " + holds("M.fsync_ms == 90"),
	},
	{
		"a data directory deleted", damage.Restart, plainMember, serves + " && rm -r ~/HOST.*/member", // also a restored one
		serves + " && test ! -e ~/HOST.etcd/member",
	},
	{
		"an alarm raised", damage.Alarm, plainMember,
		`curl -sf -m 5 http://ADDRESS:2379/v3/maintenance/alarm -d '{"action":"ACTIVATE","memberID":1,"alarm":"NOSPACE"}'`,
		"lab until alarms --timeout 10ms",
	},
	{"the CA's certificate deleted", damage.Restart, tlsMember, "rm ~/certs/ca.crt", "test ! -e ~/certs/ca.crt"},
	{"a key made public", damage.Keys, tlsMember, "chmod 644 ~/certs/client.key", "stat -c %a ~/certs/client.key | grep 644"},

	{"etcd paused", damage.Member, etcdHost, "ssh HOST pkill -STOP -x etcd", holds(`M in members and M.state == "paused"`)},
	{"a full disk", damage.Disk, etcdHost, runsEtcd + " && lab disk HOST full", holds("M in members and M.full")},
	{"a machine powered off", damage.Member, etcdHost, runsEtcd + " && lab power HOST off", holds("M in members and not M.up")},
	{
		"the data directory deleted", damage.Restart, etcdHost, runsEtcd + " && ssh HOST rm -r /var/lib/etcd/member",
		holds(`M.up and M in members and M.data_dir == "/var/lib/etcd"`) + " && ssh HOST test ! -e /var/lib/etcd/member",
	},
	blocks("the client port blocked", damage.ClientPort, etcdHost, "2379", runsEtcd),
	blocks("the peer port blocked", damage.Peers, etcdHost, "2380", runsEtcd+" && "+holds("len([m for m in members if m.up]) > 1")),
	removes("etcd's peer key deleted", damage.Restart, etcdHost, kubeadmPKI+"etcd/peer.key", runsEtcd),
	removes("etcd's CA key deleted", damage.Keys, etcdHost, kubeadmPKI+"etcd/ca.key", runsEtcd),
	{
		"etcd's server key made public", damage.Keys, etcdHost, "ssh HOST chmod 644 " + kubeadmPKI + "etcd/server.key",
		"ssh HOST stat -c %a " + kubeadmPKI + "etcd/server.key | grep 644",
	},
	disables(etcdHost, "etcd"),
	{
		"a wrong clock", damage.Clock, etcdHost, "ssh HOST 'timedatectl set-ntp false && date -s +10min'",
		`test $(($(ssh HOST date +%s) - $(date +%s))) -gt 300`,
	},

	removes("the API server's manifest deleted", damage.ControlPlane, controlPlane, manifests+"kube-apiserver.yaml", runsNode),
	removes("the scheduler's manifest deleted", damage.ControlPlane, controlPlane, manifests+"kube-scheduler.yaml", runsNode),
	removes("the cluster's CA key deleted", damage.Keys, controlPlane, kubeadmPKI+"ca.key", runsAPI),
	removes("the API server's etcd key deleted", damage.Keys, controlPlane, kubeadmPKI+"apiserver-etcd-client.key", runsAPI),
	removes("the controller manager's kubeconfig deleted", damage.Restart, controlPlane, "/etc/kubernetes/controller-manager.conf", runsAPI),
	{
		"an old manifest left beside the API server's", damage.Restart, controlPlane,
		"ssh HOST \"cd " + manifests + " && test -e kube-apiserver.yaml && sed s/2379/2378/ kube-apiserver.yaml > old.yaml\"",
		runsNode + " && ssh HOST test -e " + manifests + "old.yaml",
	},
	blocks("the API server's port blocked", damage.ControlPlane, controlPlane, "6443", runsAPI),
	disables(controlPlane, "kubelet"),
	stops(damage.Kubelet, controlPlane, "kubelet"),

	stops(damage.Kubelet, worker, "kubelet"),
	disables(worker, "containerd"),
	removes("the kubelet's configuration deleted", damage.Restart, worker, "/var/lib/kubelet/config.yaml", runsNode),

	stops(damage.LoadBalancer, balancer, "haproxy"),
	disables(balancer, "haproxy"),
}

// candidates returns the machines of a cluster that an entry may apply to. On a bare machine, the learner decides.
func candidates(world *recording.World, on probePlace) (machines []recording.Computer) {
	if !world.HasComputers() {
		for i := 1; i <= world.Members && (on == plainMember || on == tlsMember && world.Secure()); i++ {
			m := world.Machine(i)
			machines = append(machines, recording.Computer{Name: m.Name, IP: m.IP()})
		}
		return machines
	}
	return slices.DeleteFunc(slices.Clone(world.Computers()), func(c recording.Computer) bool {
		switch on {
		case etcdHost:
			return c.Member == 0
		case controlPlane:
			return c.Role != recording.ControlPlane && (c.Role != recording.Server || c.Member == 0)
		case worker:
			return c.Role != recording.Worker
		case balancer:
			return c.Role != recording.Balancer
		}
		return true
	})
}

// done is the shell variable that names the machine on which damage was done. No solution uses its name.
const done = "probe_damaged"

// commands returns a line that does the damage to the first of some machines on which that works, and a command that
// succeeds if it remains there.
func (h harm) commands(world *recording.World, machines []recording.Computer) (do, remains string) {
	var tries, tests []string
	for _, m := range machines {
		member := `machines if M.name == "` + m.Name + `"`
		if !world.HasComputers() { // a condition must name such a member without quotes
			member = "[" + m.Name + "]"
		}
		fill := strings.NewReplacer("HOST", m.Name, "ADDRESS", m.IP, "MEMBER", member, "FOUNDERS", strconv.Itoa(world.Members))
		tries = append(tries, "{ "+fill.Replace(h.do)+" && "+done+"="+m.Name+"; }")
		tests = append(tests, `{ [ "$`+done+`" = `+m.Name+" ] && "+fill.Replace(h.remains)+"; }")
	}
	return strings.Join(tries, " || "), "{ " + strings.Join(tests, " || ") + "; }"
}
