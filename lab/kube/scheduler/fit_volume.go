package scheduler

import (
	"cmp"
	"slices"

	"quorumlab/lab/kube/object"
)

const (
	// NoProvisioner is the provisioner of classes whose volumes people make.
	NoProvisioner = "kubernetes.io/no-provisioner"
	// SelectedNode is the annotation of a claim that tells where its volume is to be made.
	SelectedNode = "volume.kubernetes.io/selected-node"
	// ByController marks a volume, or a claim, for which nobody had chosen the other.
	ByController = "pv.kubernetes.io/bound-by-controller"
)

// Claims are the names of the claims that a pod has volumes of.
func Claims(pod object.Object) (names []string) {
	for _, v := range pod.Items("spec", "volumes") {
		if name := v.Text("persistentVolumeClaim", "claimName"); name != "" {
			names = append(names, name)
		}
	}
	return names
}

// DefaultClass is the class of claims that name none; "" if there is none. Of several the newest
// counts.
func DefaultClass(classes []object.Object) string {
	var best object.Object
	for _, c := range classes {
		if c.Annotation("storageclass.kubernetes.io/is-default-class") == "true" && (best == nil || c.Time("metadata", "creationTimestamp").After(best.Time("metadata", "creationTimestamp"))) {
			best = c
		}
	}
	return best.Name()
}

// IsFor tells whether a volume is bound to a claim, or kept for it.
func IsFor(volume, claim object.Object) bool {
	ref := object.Object(volume.Map("spec", "claimRef"))
	return ref != nil && ref.Text("name") == claim.Name() && ref.Text("namespace") == claim.Namespace() && (ref.Text("uid") == "" || ref.Text("uid") == claim.UID())
}

// Mismatch is why a volume cannot be what a claim asks for; "" if it can.
func Mismatch(volume, claim object.Object) string {
	has, _ := object.ParseQuantity(volume.At("spec", "capacity", "storage")) // both were validated
	wants, _ := object.ParseQuantity(claim.At("spec", "resources", "requests", "storage"))
	modes := volume.List("spec", "accessModes")
	switch {
	case has.Milli < wants.Milli:
		return "requested PV is too small"
	case volume.Text("spec", "storageClassName") != claim.Text("spec", "storageClassName"):
		return "storageClassName does not match"
	case volume.Text("spec", "volumeMode") != claim.Text("spec", "volumeMode"):
		return "incompatible volumeMode"
	case slices.ContainsFunc(claim.List("spec", "accessModes"), func(mode any) bool { return !slices.Contains(modes, mode) }):
		return "incompatible accessMode"
	}
	return ""
}

// Volume gives the volume for a claim: the one kept for it, else that with the fewest access modes
// to spare, and of these the smallest. On a node, it is one that can be reached from there. kept
// leaves only the first choice.
func Volume(claim object.Object, all []object.Object, node object.Object, kept bool) (best object.Object) {
	selector := object.SelectorOf(claim.Map("spec", "selector"))
	worth := func(v object.Object) (int, int64) {
		size, _ := object.ParseQuantity(v.At("spec", "capacity", "storage"))
		return len(v.List("spec", "accessModes")), size.Milli
	}
	for _, v := range all {
		if v.At("metadata", "deletionTimestamp") != nil || Mismatch(v, claim) != "" || node != nil && !Reaches(v, node) {
			continue
		}
		if IsFor(v, claim) {
			return v
		}
		if kept || v.At("spec", "claimRef") != nil || !selector.Matches(v.Labels()) {
			continue
		}
		modes, size := worth(v)
		if leastModes, leastSize := worth(best); best == nil || cmp.Or(cmp.Compare(modes, leastModes), cmp.Compare(size, leastSize)) < 0 {
			best = v
		}
	}
	return best
}

// Reaches tells whether a node can use a volume: one on a disk of its own is of one node only.
func Reaches(volume, node object.Object) bool {
	return meetsOne(volume.Items("spec", "nodeAffinity", "required", "nodeSelectorTerms"), node)
}

// Bind gives a volume that names a claim as its own.
func Bind(volume, claim object.Object) object.Object {
	next := volume.Clone()
	if volume.At("spec", "claimRef") == nil {
		next.Set("yes", "metadata", "annotations", ByController)
	}
	ref := claim.Refer()
	ref["resourceVersion"] = claim.Version()
	next.Set(ref, "spec", "claimRef")
	return next
}
