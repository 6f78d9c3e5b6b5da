package transcript

import (
	"fmt"
	"strings"
	"time"

	"quorumlab/lab/kube/object"
)

// The objects that recordings begin with lack the events that told how they came about, though
// these lay in etcd, too. They follow from the objects.

// said gives the events of an object.
func said(o object.Object) (all []object.Object) {
	born := o.Time("metadata", "creationTimestamp")
	tell := func(about object.Object, after time.Duration, h object.Happening) {
		e := h.Event(about.Refer(), born.Add(after))
		e.Set(object.NewUID(), "metadata", "uid")
		e.Set(object.Seconds(born.Add(after)), "metadata", "creationTimestamp")
		all = append(all, e)
	}
	const soon = 100 * time.Millisecond
	kubelet := func(after time.Duration, node, reason, message, field string) {
		tell(o, after, object.Happening{Reason: reason, Message: message, Source: "kubelet", Host: node, Field: field})
	}
	name := o.Name()
	switch o.Kind() {
	case "Node":
		kubelet(0, name, "Starting", "Starting kubelet.", "")
		for i, is := range []string{"NodeHasSufficientMemory", "NodeHasNoDiskPressure", "NodeHasSufficientPID", "NodeReady"} {
			kubelet(time.Duration(i+1)*soon, name, is, "Node "+name+" status is now: "+is, "")
		}
		tell(o, 5*time.Second, object.Happening{Reason: "RegisteredNode", Message: fmt.Sprintf("Node %s event: Registered Node %[1]s in Controller", name), Source: "node-controller"})
	case "Pod":
		node := o.Text("spec", "nodeName")
		mirror := o.Annotation("kubernetes.io/config.mirror") != ""
		if !mirror {
			tell(o, 0, object.Happening{Reason: "Scheduled", Message: fmt.Sprintf("Successfully assigned %s/%s to %s", o.Namespace(), name, node), Source: object.Scheduler})
		}
		for _, c := range o.Items("spec", "containers") {
			field := "spec.containers{" + c.Text("name") + "}"
			kubelet(time.Second, node, "Pulled", fmt.Sprintf("Container image %q already present on machine and can be accessed by the pod", c.Text("image")), field)
			kubelet(time.Second+soon, node, "Created", "Container created", field)
			kubelet(time.Second+2*soon, node, "Started", "Container started", field)
		}
		if owner := o.Owner(); !mirror && owner != nil {
			by := object.Object{"kind": owner.Text("kind"), "apiVersion": owner.Text("apiVersion"), "metadata": object.Map{"name": owner.Text("name"), "namespace": o.Namespace(), "uid": owner.Text("uid")}}
			tell(by, 0, object.Happening{Reason: "SuccessfulCreate", Message: "Created pod: " + name, Source: strings.ToLower(by.Kind()) + "-controller"})
		}
	case "Deployment":
		sets := ""
		for _, c := range o.Items("status", "conditions") { // ReplicaSet "web-5d4d95b758" has successfully progressed.
			if words := strings.Split(c.Text("message"), `"`); len(words) == 3 && c.Text("type") == "Progressing" {
				sets = words[1]
			}
		}
		tell(o, 0, object.Happening{Reason: "ScalingReplicaSet", Message: fmt.Sprintf("Scaled up replica set %s from 0 to %d", sets, o.Int("spec", "replicas")), Source: "deployment-controller"})
	case "Lease":
		if o.Namespace() == "kube-system" && strings.HasPrefix(name, "kube-") {
			tell(o, 0, object.Happening{Reason: "LeaderElection", Message: o.Text("spec", "holderIdentity") + " became leader", Source: name})
		}
	}
	return all
}
