//go:build !wasip1

package main

// A rejection says why a released solution does not pass today's exercise.
type rejection struct {
	stopsAt []string // the steps at which it may stop. With passes among them, it must fail only with some seeds
	reason  string
}

const passes = ""

func at(steps ...string) []string { return steps }

// endlessLines are the loops of released solutions that never end with some seeds, as in their own release. Today's copy
// of each solution has a corrected loop, and must pass with every seed.
var endlessLines = map[string]string{
	// An API server that has just started may refuse only the first deletion. Every retry then fails on the other node.
	"e017a49/restore-three-nodes/alternatives/restore-one-and-join": "until kubectl delete node controlplane-2 " +
		"controlplane-3; do sleep 1; done",
}

// rejectedSolutions are the exceptions to the promise that a correct solution keeps passing. Each is named after the
// last release that had it. Add one only if its earlier pass was a wrong result, and tell users in docs/host/releases.md.
var rejectedSolutions = map[string]rejection{
	// It does not do what its own release's task asked for.
	"c7c4cfd/client-port-closed/alternatives/curl": {
		at("alive", passes), "it writes through any member instead of m1",
	},
	"c7c4cfd/compaction/alternatives/some-of-it": {
		at("compacted"), "it does not compact up to the latest revision",
	},
	"c7c4cfd/edge-of-quorum/alternatives/leadership-given-back": {
		at("edge"), "it stops the leader, which must lead throughout",
	},
	"c7c4cfd/lease-expiry/alternatives/once-and-again": {
		at("attached"), "its lease lasts 5 seconds instead of 10",
	},
	"c7c4cfd/pre-vote/alternatives/first-the-wrong-one": {
		at("alone"), "it isolates the leader, and the term changes",
	},
	"c7c4cfd/rolling-restart/alternatives/leader-first": {
		at("one"), "it restarts the original leader first instead of last",
	},
	"c7c4cfd/rolling-restart/alternatives/stop-hands-over": {
		at("one", "two", passes), "it restarts the members in a fixed order, whichever one leads",
	},
	"c7c4cfd/runbook-slow/alternatives/new-disk": {
		at("well"), "it repairs the dying disk with `lab disk` instead of adding m4",
	},
	"c7c4cfd/single-point/alternatives/stop": {
		at("lost"), "it does not look at what is left after the disk is wiped",
	},
	"c7c4cfd/slow-disk/alternatives/stopped-first": {
		at("quick"), "it stops a member, which the task forbids",
	},

	// It leaves the fault in place, or has not shown that its work has an effect.
	"c7c4cfd/cka-certificate/alternatives/one-by-one": {
		at("scaled"), "kubectl works only in the shell that exported KUBECONFIG",
	},
	"c7c4cfd/restore-on-a-node/solution": {
		at("api"), "the API server is not restarted, so its cache still lacks the restored objects",
	},
	"c7c4cfd/restore-on-a-node/alternatives/data-dir-and-mount": {
		at("api"), "the API server is not restarted, so its cache still lacks the restored objects",
	},
	"77b1644/backup-cronjob/alternatives/node-address": {
		at("saved", passes), "it starts both backups by hand, and can end before the schedule has started one",
	},
	"77b1644/cka-etcd-member/alternatives/joined-too-early": {
		at("removed", passes), "it ignores that etcd refuses a removal for five seconds after a member has joined",
	},
	"77b1644/kubeadm-shrink/alternatives/etcdctl": {
		at("rebooted"), "a retired machine runs kube-apiserver again after a reboot",
	},

	// It relies on behavior that real etcd does not have.
	"9c589c7/split-the-vote/solution": {
		at("split", passes), "with pre-vote, latency alone rarely splits a vote",
	},
	"9c589c7/split-the-vote/alternatives/jitter": {
		at("split", passes), "with pre-vote, latency alone rarely splits a vote",
	},
	"13b49b9/watch-through-failover/alternatives/several": {
		at("told", passes), "it ends its watch 12 seconds after pausing the leader, and the watch needs 16 to move",
	},
	"c7c4cfd/watch-through-failover/alternatives/several": {
		at("told", passes), "it ends its watch before the watch can have left the paused leader",
	},
}
