package scheduler

import (
	"context"
	"fmt"
	"slices"

	"quorumlab/lab/kube/informer"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/resource"
)

var (
	claims  = resource.Of("", "persistentvolumeclaims")
	volumes = resource.Of("", "persistentvolumes")
	classes = resource.Of("storage.k8s.io", "storageclasses")
)

// provides has those pods tried again that waited for a claim or a volume.
func (s *scheduler) provides(n *informer.News) {
	if n.Is == nil || n.Type != claims && n.Type != volumes && n.Type != classes || n.Type == volumes && n.Is.Text("status", "phase") != "Available" {
		return
	}
	for _, pod := range s.All(pods, n.Is.Namespace()) {
		if names := Claims(pod); slices.Contains(names, n.Is.Name()) || n.Type != claims && len(names) > 0 {
			delete(s.tried, pod.UID())
		}
	}
}

// claimed gives the claims of a pod, or why it has to wait for one, on whatever node.
func (s *scheduler) claimed(pod object.Object) (all []object.Object, why string) {
	for _, name := range Claims(pod) {
		c := s.One(claims, pod.Namespace(), name)
		switch {
		case c == nil:
			return nil, fmt.Sprintf("persistentvolumeclaim %q not found", name)
		case c.Text("status", "phase") == "Lost":
			return nil, fmt.Sprintf("persistentvolumeclaim %q bound to non-existent persistentvolume %q", name, c.Text("spec", "volumeName"))
		case c.At("metadata", "deletionTimestamp") != nil:
			return nil, fmt.Sprintf("persistentvolumeclaim %q is being deleted", name)
		case c.Text("status", "phase") != "Bound" && (c.Text("spec", "volumeName") != "" || s.class(c).Text("volumeBindingMode") != "WaitForFirstConsumer"):
			return nil, "pod has unbound immediate PersistentVolumeClaims"
		}
		all = append(all, c)
	}
	return all, ""
}

// inUse tells whether one of some claims is for a single pod, and has it.
func inUse(claims, placed []object.Object) bool {
	return slices.ContainsFunc(claims, func(c object.Object) bool {
		return slices.Contains(c.List("spec", "accessModes"), "ReadWriteOncePod") && slices.ContainsFunc(placed, func(pod object.Object) bool {
			return pod.Namespace() == c.Namespace() && slices.Contains(Claims(pod), c.Name())
		})
	})
}

func (s *scheduler) class(claim object.Object) object.Object {
	return s.One(classes, "", claim.Text("spec", "storageClassName"))
}

// volumesOn gives the volumes that claims have on a node, or would get there: nil for one that is
// made when its place is known.
func (s *scheduler) volumesOn(node object.Object, claims []object.Object) (chosen []object.Object, r Refusal) {
	free := s.All(volumes, "")
	for _, c := range claims {
		if name := c.Text("spec", "volumeName"); name != "" {
			v := s.One(volumes, "", name)
			if !Reaches(v, node) {
				return nil, Refusal{Why: []string{"node(s) didn't match PersistentVolume's node affinity"}}
			}
			chosen = append(chosen, v)
			continue
		}
		v := Volume(c, free, node, false)
		if v == nil && s.class(c).Text("provisioner") == NoProvisioner {
			return nil, Refusal{Why: []string{"node(s) didn't find available persistent volumes to bind"}}
		}
		free = slices.DeleteFunc(free, func(other object.Object) bool { return other.Name() == v.Name() })
		chosen = append(chosen, v)
	}
	return chosen, r
}

// hold binds volumes on the node of a pod to those of its claims that have waited for it; wait
// tells that one has to be made first.
func (s *scheduler) hold(ctx context.Context, pod object.Object, node string) (wait bool, err error) {
	claimed, _ := s.claimed(pod)
	chosen, _ := s.volumesOn(s.One(nodes, "", node), claimed)
	for i, v := range chosen {
		c := claimed[i]
		switch {
		case c.Text("spec", "volumeName") != "" || v != nil && v.Text("spec", "claimRef", "uid") != "":
		case v == nil:
			wait = true
			if c.Annotation(SelectedNode) == "" {
				next := c.Clone()
				next.Set(node, "metadata", "annotations", SelectedNode)
				_, err = s.Update(ctx, claims, next, "")
			}
		default:
			_, err = s.Update(ctx, volumes, Bind(v, c), "")
		}
		if err != nil {
			return wait, err
		}
	}
	return wait, nil
}
