package kubectl

import (
	"cmp"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"

	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/resource"
)

func (p *page) node() {
	o := p.about
	p.head("name")
	p.put(0, "Roles:\t%s", orNone(strings.Join(roles(o), ",")))
	p.head("labels annotations created")
	taints := o.Items("spec", "taints")
	slices.SortStableFunc(taints, func(a, b object.Object) int {
		return strings.Compare(a.Text("effect")+","+a.Text("key"), b.Text("effect")+","+b.Text("key"))
	})
	var lines []string
	for _, t := range taints {
		lines = append(lines, taintText(t))
	}
	p.lines("Taints", lines)
	p.fields(0, o, field{"Unschedulable", "spec.unschedulable|false"})
	if lease, err := p.client().Get(p.ctx, resource.Find("leases"), "kube-node-lease", o.Name()); err != nil {
		p.put(0, "Lease:\tFailed to get lease: %s", err)
	} else {
		p.put(0, "Lease:")
		p.fields(1, lease, field{"HolderIdentity", "spec.holderIdentity|<unset>"}, field{"AcquireTime", "spec.acquireTime|<unset>"}, field{"RenewTime", "spec.renewTime|<unset>"})
	}
	p.put(0, "Conditions:\n  Type\tStatus\tLastHeartbeatTime\tLastTransitionTime\tReason\tMessage\n  ----\t------\t-----------------\t------------------\t------\t-------")
	for _, c := range o.Items("status", "conditions") {
		p.put(1, "%s \t%s \t%s \t%s \t%s \t%s", c.Text("type"), c.Text("status"), when(c.Time("lastHeartbeatTime")), when(c.Time("lastTransitionTime")), c.Text("reason"), c.Text("message"))
	}
	p.put(0, "Addresses:")
	for _, a := range o.Items("status", "addresses") {
		p.put(1, "%s:\t%s", a.Text("type"), a.Text("address"))
	}
	p.amounts(0, "Capacity", o.Map("status", "capacity"))
	p.amounts(0, "Allocatable", o.Map("status", "allocatable"))
	p.put(0, "System Info:")
	info := object.Object(o.Map("status", "nodeInfo"))
	p.fields(1, info, field{"Machine ID", "machineID"}, field{"System UUID", "systemUUID"}, field{"Boot ID", "bootID"}, field{"Kernel Version", "kernelVersion"},
		field{"OS Image", "osImage"}, field{"Operating System", "operatingSystem"}, field{"Architecture", "architecture"},
		field{"Container Runtime Version", "containerRuntimeVersion"}, field{"Kubelet Version", "kubeletVersion"}, field{"Kube-Proxy Version", "kubeProxyVersion"})
	p.fields(0, o, field{"PodCIDR", "spec.podCIDR?"}, field{"PodCIDRs", "spec.podCIDRs?"}, field{"ProviderID", "spec.providerID?"})
	p.workload()
	p.told()
}

// roles are what the labels of a node say that it is for.
func roles(node object.Object) (all []string) {
	labels := node.Labels()
	for _, key := range slices.Sorted(maps.Keys(labels)) {
		role, is := strings.CutPrefix(key, "node-role.kubernetes.io/")
		if key == "kubernetes.io/role" {
			role, is = labels[key], true
		}
		if is && role != "" {
			all = append(all, role)
		}
	}
	return all
}

// taintText writes a taint as people type it.
func taintText(t object.Object) string {
	text := t.Text("key")
	if v := t.Text("value"); v != "" {
		text += "=" + v
	}
	return text + ":" + t.Text("effect")
}

// columnsOfLoad are the amounts that each pod's line has.
var columnsOfLoad = []struct{ which, resource string }{{"requests", "cpu"}, {"limits", "cpu"}, {"requests", "memory"}, {"limits", "memory"}}

// workload writes the pods of a node and what they were promised of it.
func (p *page) workload() {
	pods, _, err := p.client().List(p.ctx, resource.Find("pods"), "", url.Values{"fieldSelector": {"spec.nodeName=" + p.about.Name() + ",status.phase!=Succeeded,status.phase!=Failed"}})
	if err != nil {
		p.put(0, "Failed to get pods: %s", err)
		return
	}
	pods = slices.DeleteFunc(pods, func(pod object.Object) bool {
		phase := pod.Text("status", "phase")
		return pod.Text("spec", "nodeName") != p.about.Name() || phase == "Failed" || phase == "Succeeded"
	})
	has := p.about.Map("status", "allocatable")
	if len(has) == 0 {
		has = p.about.Map("status", "capacity")
	}
	share := func(q object.Quantity, name string) string {
		all, _ := object.ParseQuantity(cmp.Or(fmt.Sprint(has[name]), "0")) // 0 where there is none
		percent := int64(0)
		if all.Milli > 0 {
			percent = int64(float64(q.Milli) / float64(all.Milli) * 100)
		}
		return fmt.Sprintf("%s (%d%%)", q, percent)
	}
	p.put(0, "Non-terminated Pods:\t(%d in total)", len(pods))
	p.put(1, "Namespace\tName\t\tCPU Requests\tCPU Limits\tMemory Requests\tMemory Limits\tAge")
	p.put(1, "---------\t----\t\t------------\t----------\t---------------\t-------------\t---")
	type which struct{ which, resource string }
	total := map[which]object.Quantity{}
	for _, pod := range pods {
		row := pod.Namespace() + "\t" + pod.Name() + "\t"
		promised := map[string]map[string]object.Quantity{}
		for _, w := range []string{"requests", "limits"} {
			promised[w] = promises(pod, w)
			for name, q := range promised[w] {
				total[which{w, name}] = total[which{w, name}].Add(q)
			}
		}
		for _, c := range columnsOfLoad {
			row += "\t" + share(promised[c.which][c.resource], c.resource)
		}
		p.put(1, "%s\t%s", row, object.Since(p.Now(), pod.Time("metadata", "creationTimestamp")))
	}
	p.put(0, "Allocated resources:\n  (Total limits may be over 100 percent, i.e., overcommitted.)\n  Resource\tRequests\tLimits\n  --------\t--------\t------")
	names := []string{"cpu", "memory", "ephemeral-storage"}
	for _, name := range slices.Sorted(maps.Keys(has)) {
		if name != "pods" && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	for _, name := range names {
		p.put(1, "%s\t%s\t%s", name, share(total[which{"requests", name}], name), share(total[which{"limits", name}], name))
	}
}

// promises adds up what the containers of a pod request, or may use at most. Those that run
// before the others need no more than the largest of them.
func promises(pod object.Object, which string) map[string]object.Quantity {
	sum := map[string]object.Quantity{}
	for _, c := range pod.Items("spec", "containers") {
		for name, v := range c.Map("resources", which) {
			q, _ := object.ParseQuantity(v) // the server has checked it
			sum[name] = sum[name].Add(q)
		}
	}
	for _, c := range pod.Items("spec", "initContainers") {
		for name, v := range c.Map("resources", which) {
			if q, _ := object.ParseQuantity(v); q.Milli > sum[name].Milli {
				sum[name] = q
			}
		}
	}
	return sum
}
