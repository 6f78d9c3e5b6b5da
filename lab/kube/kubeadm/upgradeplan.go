package kubeadm

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"text/tabwriter"

	"quorumlab/lab/kube/resource"
	"quorumlab/lab/machine/packages"
)

func upgradePlan(t *tool, args []string) error {
	u, version, err := t.newUpgrade("plan", args)
	if err != nil {
		return err
	}
	t.say("[preflight] Running pre-flight checks.")
	if err := u.connect(t.text("kubeconfig"), "upgrade/config", "[upgrade/init config] FATAL"); err != nil {
		return err
	}
	defer u.client.close()
	if err := u.checkClusterHealth(); err != nil {
		return fmt.Errorf("[upgrade/health] FATAL: %w", err)
	}
	u.printConfig()
	t.say("[upgrade] Fetching available versions to upgrade to")
	current, err := u.newestAPIServer()
	if err != nil {
		return fmt.Errorf("[upgrade/versions] FATAL: %w", err)
	}
	target := cmp.Or(version, t.release())
	if !isVersion.MatchString(target) {
		return fmt.Errorf("[upgrade/versions] FATAL: could not parse %q as version", target)
	}
	t.say("[upgrade/versions] Cluster version: %s\n[upgrade/versions] kubeadm version: %s\n"+
		"[upgrade/versions] Target version: %s\n", strings.TrimPrefix(current, "v"), t.release(), target)
	if !packages.Newer(target, current) {
		t.note("there is nothing to upgrade to for the newest API server. To finish an upgrade, repeat kubeadm upgrade apply, " +
			"or run kubeadm upgrade node on the other nodes. For a later minor version, install its kubeadm first")
		return nil
	}
	u.cluster["kubernetesVersion"] = target
	if err := u.printPlan(); err != nil {
		return err
	}
	t.say("\nYou can now apply the upgrade by executing the following command:\n\n\tkubeadm upgrade apply %s\n", target)
	if packages.Newer(target, t.release()) {
		t.say("Note: Before you can perform this upgrade, you have to update kubeadm to %s.\n", target)
	}
	t.say("%s\n", strings.Repeat("_", 69))
	return nil
}

// newestAPIServer returns the version of the cluster, and warns if an upgrade is incomplete.
func (u *upgrade) newestAPIServer() (newest string, err error) {
	tags, err := u.imageTags("kube-apiserver")
	nodesOf := map[string][]string{}
	for _, node := range slices.Sorted(maps.Keys(tags)) {
		if nodesOf[tags[node]] = append(nodesOf[tags[node]], node); newest == "" || packages.Newer(tags[node], newest) {
			newest = tags[node]
		}
	}
	if len(nodesOf) > 1 {
		var found []string
		for _, tag := range slices.Sorted(maps.Keys(nodesOf)) {
			found = append(found, fmt.Sprintf("%s on nodes %v", tag, nodesOf[tag]))
		}
		u.warn("Different API server versions in the cluster were discovered: %s. Please upgrade your control plane "+
			"nodes to the same version of Kubernetes", strings.Join(found, ", "))
	}
	return newest, err
}

// printPlan reads the current versions from the cluster, node by node.
func (u *upgrade) printPlan() error {
	all, _, err := u.client.List(u.Ctx, nodes, "", nil)
	if err != nil {
		return err
	}
	w := tabwriter.NewWriter(u.Stdout, 10, 4, 3, ' ', 0)
	row := func(cells ...string) { fmt.Fprintln(w, strings.Join(cells, "\t")) }
	u.say("Components that must be upgraded manually after you have upgraded the control plane with 'kubeadm upgrade apply':")
	row("COMPONENT", "NODE", "CURRENT", "TARGET")
	for _, node := range all {
		row("kubelet", node.Name(), node.Text("status", "nodeInfo", "kubeletVersion"), u.version())
	}
	_ = w.Flush() // it writes to the terminal
	u.say("\nUpgrade to the latest stable version:\n")
	row("COMPONENT", "NODE", "CURRENT", "TARGET")
	staticPods := func(component, target string) {
		tags, failure := u.imageTags(component)
		for _, node := range slices.Sorted(maps.Keys(tags)) {
			row(component, node, tags[node], target)
		}
		err = cmp.Or(err, failure)
	}
	workload := func(title string, kind *resource.Type, target string) {
		if o, err := u.client.Get(u.Ctx, kind, system, strings.ToLower(title)); err == nil { // it need not be installed
			row(title, "", imageTag(o.Items("spec", "template", "spec", "containers")), target)
		}
	}
	for _, c := range components {
		staticPods(c[0], u.version())
	}
	workload("kube-proxy", daemonSets, u.version())
	workload("CoreDNS", deployments, u.dnsTag())
	if u.yes("etcd-upgrade") {
		staticPods("etcd", u.etcdTag())
	}
	return cmp.Or(err, w.Flush())
}
