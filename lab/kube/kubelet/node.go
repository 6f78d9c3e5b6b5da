package kubelet

import (
	"context"
	"fmt"
	"slices"
	"time"
	"uuid"

	"quorumlab/lab"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/registry"
)

// The pace of what a node says of itself (1.35).
const (
	leaseEvery    = 10 * time.Second
	leaseLasts    = 40 * time.Second
	statusEvery   = 5 * time.Minute
	registerEvery = 2 * time.Second
	leasesOfNodes = "kube-node-lease"
)

// register writes the node down if the API server does not know it. It waits until it has an
// answer; the node is not ready before. ok is false when ctx has ended.
func (a *agent) register(ctx context.Context) (ok bool) {
	for ctx.Err() == nil {
		limited, cancel := context.WithTimeout(ctx, leaseEvery)
		node, err := a.Get(limited, nodeType, "", a.name)
		if object.IsReason(err, "NotFound") {
			node, err = a.Create(limited, nodeType, a.node())
			if err == nil {
				a.k.note("I", "kubelet_node_status.go:78", fmt.Sprintf(`"Successfully registered node" node=%q`, a.name))
			}
		}
		cancel()
		if err == nil {
			if !a.first {
				a.Tell(ctx, node, object.Happening{Reason: "Starting", Message: "Starting kubelet."})
			}
			return true
		}
		a.k.note("E", "kubelet_node_status.go:107", fmt.Sprintf(`"Unable to register node with API server" err=%q node=%q`, err, a.name))
		lab.Sleep(ctx, registerEvery)
	}
	return false
}

// note logs with the lock that say wants.
func (k *Kubelet) note(level, where, text string) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.say(level, where, text)
}

// node is what a kubelet knows of its machine. Roles and their taints are kubeadm's.
func (a *agent) node() object.Object {
	disk, _ := a.k.machine.Files().Space()
	storage, forPods := registry.EphemeralStorage(disk)
	capacity := object.Map{"cpu": "2", "ephemeral-storage": storage, "hugepages-2Mi": "0", "memory": "4016152Ki", "pods": "110"}
	allocatable := object.Map{"cpu": "2", "ephemeral-storage": forPods, "hugepages-2Mi": "0", "memory": "3913752Ki", "pods": "110"}
	machine := id(a.name)
	return object.Object{
		"kind": "Node", "apiVersion": "v1",
		"metadata": object.Map{
			"name":        a.name,
			"labels":      object.Map{"beta.kubernetes.io/arch": "amd64", "beta.kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "kubernetes.io/hostname": a.name, "kubernetes.io/os": "linux"},
			"annotations": object.Map{"volumes.kubernetes.io/controller-managed-attach-detach": "true"},
		},
		"spec": object.Map{},
		"status": object.Map{
			"addresses": a.addresses(),
			"capacity":  capacity, "allocatable": allocatable, "conditions": conditions(nil),
			"daemonEndpoints": object.Map{"kubeletEndpoint": object.Map{"Port": int64(10250)}},
			"nodeInfo": object.Map{
				"architecture": "amd64", "operatingSystem": "linux", "osImage": "Ubuntu 24.04.3 LTS", "kernelVersion": "6.8.0-60-generic", "containerRuntimeVersion": "containerd://2.1.4",
				"kubeletVersion": a.version, "kubeProxyVersion": "", "machineID": machine[:32], "systemUUID": uuid.MustParse(machine[:32]).String(), "bootID": uuid.MustParse(machine[32:]).String(),
			},
		},
	}
}

func (a *agent) addresses() object.List {
	return object.List{
		object.Map{"type": "InternalIP", "address": a.k.machine.Address()}, object.Map{"type": "Hostname", "address": a.name},
	}
}

// moved reports whether a Node object has an InternalIP other than the machine's address.
func (a *agent) moved(node object.Object) bool {
	return slices.ContainsFunc(node.Items("status", "addresses"), func(o object.Object) bool {
		return o.Text("type") == "InternalIP" && o.Text("address") != a.k.machine.Address()
	})
}

// conditions are those of a node that is well. Their times of change are those that they had.
func conditions(node object.Object) (all object.List) {
	now := object.Seconds(time.Now())
	for _, one := range [][4]string{
		{"MemoryPressure", "False", "KubeletHasSufficientMemory", "kubelet has sufficient memory available"},
		{"DiskPressure", "False", "KubeletHasNoDiskPressure", "kubelet has no disk pressure"},
		{"PIDPressure", "False", "KubeletHasSufficientPID", "kubelet has sufficient PID available"},
		{"Ready", "True", "KubeletReady", "kubelet is posting ready status"},
	} {
		c := object.Map{"type": one[0], "status": one[1], "reason": one[2], "message": one[3], "lastHeartbeatTime": now, "lastTransitionTime": now}
		for _, was := range node.Items("status", "conditions") {
			if was.Text("type") == one[0] && was.Text("status") == one[1] {
				c["lastTransitionTime"] = was["lastTransitionTime"]
			}
		}
		all = append(all, c)
	}
	return all
}

// heartbeat writes the node's status when it is time, or when somebody has written that the node
// is not ready; it says when to do so next.
func (a *agent) heartbeat(ctx context.Context) time.Time {
	node := a.One(nodeType, "", a.name)
	if node == nil {
		return time.Now().Add(statusEvery)
	}
	is := ""
	for _, c := range node.Items("status", "conditions") {
		if c.Text("type") == "Ready" {
			is = c.Text("status")
		}
	}
	if a.beat.IsZero() {
		a.beat = time.Now()
	}
	newer := node.Text("status", "nodeInfo", "kubeletVersion") != a.version
	if is == "True" && time.Since(a.beat) < statusEvery && !newer && !a.moved(node) {
		return a.beat.Add(statusEvery)
	}
	next := node.Clone()
	next.Set(conditions(node), "status", "conditions")
	next.Set(a.addresses(), "status", "addresses")
	next.Set(a.version, "status", "nodeInfo", "kubeletVersion")
	if _, err := a.Update(ctx, nodeType, next, "status"); err != nil {
		return time.Now().Add(leaseEvery)
	}
	a.beat = time.Now()
	if is != "True" {
		a.Tell(ctx, node, object.Happening{Reason: "NodeReady", Message: fmt.Sprintf("Node %s status is now: NodeReady", a.name)})
	}
	return a.beat.Add(statusEvery)
}

// renew keeps the lease by which the cluster knows that the node is there.
func (a *agent) renew(ctx context.Context) {
	var lease object.Object
	for ctx.Err() == nil {
		limited, cancel := context.WithTimeout(ctx, leaseEvery)
		next, err := a.renewed(limited, lease)
		if limited.Err() != nil { // the other end may have gone without a word
			a.hangUp()
		}
		cancel()
		if lease = next; err != nil && ctx.Err() == nil {
			a.k.note("E", "controller.go:195", fmt.Sprintf(`"Failed to update lease" err=%q`, err))
			lab.Sleep(ctx, registerEvery)
			continue
		}
		if a.moved(a.One(nodeType, "", a.name)) {
			a.Wake()
		}
		lab.Sleep(ctx, leaseEvery)
	}
}

// renewed writes the lease with the time of now, and gives it as it is then; nil if it has to be
// read first.
func (a *agent) renewed(ctx context.Context, lease object.Object) (object.Object, error) {
	var err error
	if lease == nil {
		lease, err = a.Get(ctx, leaseType, leasesOfNodes, a.name)
	}
	now := object.Micros(time.Now())
	if object.IsReason(err, "NotFound") {
		lease = object.Object{
			"kind": leaseType.Kind, "apiVersion": leaseType.APIVersion(), "metadata": object.Map{"name": a.name, "namespace": leasesOfNodes},
			"spec": object.Map{"holderIdentity": a.name, "leaseDurationSeconds": int64(leaseLasts / time.Second), "renewTime": now},
		}
		node := a.One(nodeType, "", a.name)
		if node == nil { // there is nobody to own it: it is tried again
			return nil, nil
		}
		lease.Set(object.List{object.Map{"apiVersion": "v1", "kind": "Node", "name": a.name, "uid": node.UID()}}, "metadata", "ownerReferences")
		return a.Informer.Client.Create(ctx, leaseType, lease)
	}
	if err != nil {
		return nil, err
	}
	lease.Set(now, "spec", "renewTime")
	return a.Informer.Client.Update(ctx, leaseType, lease, "")
}
