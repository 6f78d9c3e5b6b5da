package kubelet

import (
	"slices"

	"quorumlab/lab/kube/object"
)

// Preload starts the containers of the Pods that were running on this node before the simulation began, so that they
// do not depend on the API server. It skips the Pods of other nodes.
func (k *Kubelet) Preload(pods []object.Object) {
	k.mu.Lock()
	defer k.mu.Unlock()
	byUID := map[string]object.Object{}
	for _, o := range pods {
		if o.Text("spec", "nodeName") == k.machine.Name() && !mirrors(o) {
			byUID[o.UID()] = o
			k.bound = append(k.bound, read(o))
		}
	}
	(&agent{k: k}).adopt(byUID)
}

// dropReplaced discards the preloaded Pods that were deleted before the kubelet first reached the API server; mu is held.
func (k *Kubelet) dropReplaced(current map[string]object.Object) {
	k.pods = slices.DeleteFunc(k.pods, func(p *pod) bool {
		if p.Static() || current[p.UID] != nil {
			return false
		}
		for _, c := range p.containers {
			c.program.Kill()
		}
		return true
	})
}
