// Package damage names what can be broken in a cluster. The simulation finds damage, and the grader decides whether an
// exercise allows it.
package damage

import "slices"

// Kind is a part of a cluster that can be broken. Its value is the name under `allow.broken`.
type Kind string

// The kinds of damage. [Kinds] describes them.
const (
	Member       Kind = "member"
	Removed      Kind = "removed"
	Writes       Kind = "writes"
	Peers        Kind = "peers"
	ClientPort   Kind = "client_port"
	Disk         Kind = "disk"
	Slow         Kind = "slow"
	Alarm        Kind = "alarm"
	Clock        Kind = "clock"
	ControlPlane Kind = "control_plane"
	Kubelet      Kind = "kubelet"
	LoadBalancer Kind = "load_balancer"
	Restart      Kind = "restart"
	Keys         Kind = "keys"
	// Machine is never found. As an exception, it stands for every other kind.
	Machine Kind = "machine"
)

// Description has the words for a kind.
type Description struct {
	Kind Kind
	// Meaning tells an author what is broken.
	Meaning string
	// Permission tells a learner what may stay broken. It follows a subject such as "one member", unless the kind
	// concerns the whole cluster.
	Permission string
	// OfMembers is set if that subject counts members instead of machines.
	OfMembers bool
	// OfCluster is set if the kind concerns no particular machine.
	OfCluster bool
}

// Kinds lists every kind, in the order in which exceptions are shown.
var Kinds = []Description{
	{
		Kind: Member, OfMembers: true, Permission: "may be down",
		Meaning: "A member is down, or has never joined. The exception also lets it be removed.",
	},
	{
		Kind: Removed, OfMembers: true, Permission: "may be removed",
		Meaning: "A voter was removed, and no other has replaced it.",
	},
	{
		Kind: Writes, OfCluster: true, Permission: "writes may fail",
		Meaning: "There is no leader with a quorum, or a write through a connected member fails.",
	},
	{
		Kind: Peers, OfMembers: true, Permission: "may be cut off from other members",
		Meaning: "Two running members cannot connect to each other's peer URLs.",
	},
	{
		Kind: ClientPort, OfMembers: true, Permission: "may be closed to clients",
		Meaning: "A client cannot connect to the URL that a running member advertises.",
	},
	{
		Kind: Disk, OfMembers: true, Permission: "may have a full disk, or lost or damaged data",
		Meaning: "The disk of a member is full, or its data is lost, damaged or different from that of its peers.",
	},
	{
		Kind: Slow, OfMembers: true, Permission: "may have a slow disk or network link",
		Meaning: "The disk of a running member is slow, or a link between two delays or loses packets.",
	},
	{
		Kind: Alarm, OfCluster: true, Permission: "alarms may be active",
		Meaning: "An etcd alarm is active.",
	},
	{
		Kind: Clock, Permission: "may have a wrong clock",
		Meaning: "The clock of a machine is wrong by more than two seconds.",
	},
	{
		Kind: ControlPlane, Permission: "may have a broken control plane",
		Meaning: "An API server, controller manager or scheduler is gone or cannot connect, or kubectl's kubeconfig does not work.",
	},
	{
		Kind: Kubelet, Permission: "may be without a working kubelet",
		Meaning: "The kubelet or containerd is not running, or the kubelet cannot connect to the API.",
	},
	{
		Kind: LoadBalancer, Permission: "may be without its load balancer",
		Meaning: "HAProxy, keepalived or kube-vip is not running.",
	},
	{
		Kind: Restart, Permission: "may run processes that would not come back after a restart",
		Meaning: "One of these processes runs, but would not come back after a restart or a reboot.",
	},
	{
		Kind: Keys, Permission: "may lack or expose a private key",
		Meaning: "A CA's key, or a pair in /etc/kubernetes/pki, is gone, or a private key has become accessible to all users.",
	},
	{
		Kind: Machine, Permission: "may be broken in any way",
		Meaning: "Any of these. With all, there is no audit.",
	},
}

// Finding is one thing that is broken.
type Finding struct {
	Kind Kind
	// Machines are those at fault. It is empty for the whole cluster, and has both ends of a link if either may be.
	Machines []string
	// Subject tells apart the findings of one kind on one machine. It is a program, a file, a kind of obstacle or "".
	Subject string
	// Text names the damage, the command that did it if that is known, and the repair.
	Text string
	// ByLearner is set if it was traced to one of the learner's commands.
	ByLearner bool
}

// Same reports whether two findings are about the same thing, whatever has broken it.
func (f Finding) Same(other Finding) bool {
	return f.Kind == other.Kind && f.Subject == other.Subject && slices.Equal(f.Machines, other.Machines)
}
