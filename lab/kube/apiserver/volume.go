package apiserver

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/resource"
	"quorumlab/lab/kube/scheduler"
)

var classType = resource.Of("storage.k8s.io", "storageclasses")

// prepareStorage protects a new volume or claim from going while it is used, and gives a claim
// that names no class the general one.
func (s *Server) prepareStorage(t target, o object.Object) {
	of := "kubernetes.io/pv-protection"
	if t.Kind == "PersistentVolumeClaim" {
		of = "kubernetes.io/pvc-protection"
		if o.At("spec", "storageClassName") == nil && o.At("spec") != nil {
			var classes []object.Object
			all, _ := s.cache.below(classType.Key("", ""))
			for _, one := range all {
				if c, err := one.object(); err == nil {
					classes = append(classes, c)
				}
			}
			if general := scheduler.DefaultClass(classes); general != "" {
				o.Set(general, "spec", "storageClassName")
			}
		}
	}
	if finalizers := o.List("metadata", "finalizers"); !slices.Contains(finalizers, any(of)) {
		o.Set(append(finalizers, of), "metadata", "finalizers")
	}
	o["status"] = object.Map{"phase": "Pending"}
}

// grow refuses a larger claim whose class has nobody who makes volumes larger.
func (s *Server) grow(t target, o, was object.Object) error {
	if was.Text("status", "phase") != "Bound" || storage(o, "resources", "requests") <= storage(was, "resources", "requests") {
		return nil
	}
	if one := s.cache.latest(classType.Key("", o.Text("spec", "storageClassName"))); one != nil {
		if class, err := one.object(); err != nil || class.True("allowVolumeExpansion") {
			return err
		}
	}
	return forbidden(t, "only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize")
}

// storage is how much room a spec names at a path, in thousandths of a byte.
func storage(o object.Object, path ...string) int64 {
	q, _ := object.ParseQuantity(o.At(append(append([]string{"spec"}, path...), "storage")...)) // 0 if it is none
	return q.Milli
}

// supported refuses a value that is none of those there are.
func supported(field string, value any, valid ...string) []problem {
	if text, _ := value.(string); value == nil || slices.Contains(valid, text) {
		return nil
	}
	return []problem{{field, "Unsupported value", fmt.Sprintf(`"%v": supported values: "%s"`, value, strings.Join(valid, `", "`))}}
}

// room checks the storage of a volume or a claim.
func room(field string, o object.Object, path ...string) []problem {
	v := o.At(append(append([]string{"spec"}, path...), "storage")...)
	switch {
	case v == nil:
		return []problem{{field, "Required value", ""}}
	case storage(o, path...) <= 0:
		return []problem{{field, "Invalid value", fmt.Sprintf(`"%v": must be greater than zero`, v)}}
	}
	return nil
}

func accessModes(spec object.Object, missing string) (all []problem) {
	modes := spec.List("accessModes")
	if len(modes) == 0 {
		return []problem{{"spec.accessModes", "Required value", missing}}
	}
	for _, mode := range modes {
		all = append(all, supported("spec.accessModes", mode, "ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod")...)
	}
	if len(modes) > 1 && slices.Contains(modes, "ReadWriteOncePod") {
		all = append(all, problem{"spec.accessModes", "Forbidden", "may not use ReadWriteOncePod with other access modes"})
	}
	return all
}

// notSources are the fields of a volume that do not say what it stands for.
const notSources = " capacity accessModes claimRef persistentVolumeReclaimPolicy storageClassName mountOptions volumeMode nodeAffinity volumeAttributesClassName "

// sourceNeeds are the fields without which a volume stands for nothing.
var sourceNeeds = map[string]string{"hostPath": "path", "local": "path", "nfs": "server path", "csi": "driver volumeHandle"}

func volumeProblems(o, was object.Object) []problem {
	spec := object.Object(o.Map("spec"))
	all := accessModes(spec, "")
	if len(spec.Map("capacity")) == 0 {
		all = append(all, problem{"spec.capacity", "Required value", ""}, problem{"spec.capacity", "Unsupported value", `null: supported values: "storage"`})
	} else {
		all = append(all, room("spec.capacity[storage]", o, "capacity")...)
	}
	all = append(all, supported("spec.persistentVolumeReclaimPolicy", spec["persistentVolumeReclaimPolicy"], "Delete", "Recycle", "Retain")...)
	if node := object.Object(spec.Map("nodeAffinity")); node["required"] == nil && node != nil {
		all = append(all, problem{"spec.nodeAffinity.required", "Required value", "must specify required node constraints"})
	} else if node != nil && len(node.List("required", "nodeSelectorTerms")) == 0 {
		all = append(all, problem{"spec.nodeAffinity.required.nodeSelectorTerms", "Required value", "must have at least one node selector term"})
	}
	has := 0
	for _, field := range sorted(object.Map(spec)) {
		if spec[field] == nil || strings.Contains(notSources, " "+field+" ") {
			continue
		}
		if has++; has > 1 {
			all = append(all, problem{"spec." + field, "Forbidden", "may not specify more than 1 volume type"})
			continue
		}
		for _, part := range strings.Fields(sourceNeeds[field]) {
			if spec.Text(field, part) == "" {
				all = append(all, problem{"spec." + field + "." + part, "Required value", ""})
			}
		}
	}
	switch {
	case has == 0:
		all = append(all, problem{"spec", "Required value", "must specify a volume type"})
	case spec["local"] != nil && spec["nodeAffinity"] == nil:
		all = append(all, problem{"spec.nodeAffinity", "Required value", "Local volume requires node affinity"})
	}
	all = append(all, supported("spec.volumeMode", spec["volumeMode"], "Block", "Filesystem")...)
	if was == nil || len(all) > 0 {
		return all
	}
	if change := changed[volumeSource](was.Map("spec"), spec); change != "" {
		all = append(all, problem{"spec.persistentvolumesource", "Forbidden", "spec.persistentvolumesource is immutable after creation\n" + change})
	}
	if mode := was.Text("spec", "volumeMode"); mode != spec.Text("volumeMode") {
		all = append(all, problem{"volumeMode", "Invalid value", fmt.Sprintf("%q: field is immutable", spec.Text("volumeMode"))})
	}
	if node := was.At("spec", "nodeAffinity"); node != nil && !object.Equal(node, spec["nodeAffinity"]) {
		all = append(all, problem{"nodeAffinity", "Invalid value", string(object.Encode(spec["nodeAffinity"])) + ": field is immutable, except for updating from beta label to GA"})
	}
	return all
}

func claimProblems(o, was object.Object) []problem {
	spec := object.Object(o.Map("spec"))
	all := append(accessModes(spec, "at least 1 access mode is required"), room("spec.resources[storage]", o, "resources", "requests")...)
	if class := spec.Text("storageClassName"); class != "" {
		all = append(all, subdomain.check("spec.storageClassName", class)...)
	}
	all = append(all, supported("spec.volumeMode", spec["volumeMode"], "Block", "Filesystem")...)
	if was == nil || len(all) > 0 {
		return all
	}
	before, after := object.Object(was.Map("spec")).Clone(), spec.Clone()
	if was.Text("status", "phase") == "Bound" {
		after["resources"] = before["resources"]
		after["volumeAttributesClassName"] = before["volumeAttributesClassName"]
	}
	for _, field := range []string{"volumeName", "storageClassName"} { // these may be given later, once
		if before[field] == nil {
			before[field] = after[field]
		}
	}
	if change := changed[claimSpec](before, after); change != "" {
		return []problem{{"spec", "Forbidden", "spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims\n" + change}}
	}
	has, _ := object.ParseQuantity(was.At("status", "capacity", "storage")) // 0 if there is none
	if wants := storage(o, "resources", "requests"); wants < storage(was, "resources", "requests") && wants <= has.Milli {
		return []problem{{"spec.resources.requests.storage", "Forbidden", "field can not be less than status.capacity"}}
	}
	return nil
}

func classProblems(o, was object.Object) (all []problem) {
	if o.Text("provisioner") == "" {
		all = append(all, problem{"provisioner", "Required value", ""})
	}
	all = append(all, supported("reclaimPolicy", o["reclaimPolicy"], "Delete", "Retain")...)
	all = append(all, supported("volumeBindingMode", o["volumeBindingMode"], "Immediate", "WaitForFirstConsumer")...)
	if was == nil || len(all) > 0 {
		return all
	}
	for _, field := range []string{"parameters", "provisioner", "reclaimPolicy"} {
		if !object.Equal(o[field], was[field]) {
			all = append(all, problem{field, "Forbidden", "updates to " + field + " are forbidden."})
		}
	}
	if mode := o.Text("volumeBindingMode"); mode != was.Text("volumeBindingMode") {
		all = append(all, problem{"volumeBindingMode", "Invalid value", fmt.Sprintf("%q: field is immutable", mode)})
	}
	return all
}

// claimSpec and volumeSource are parts of objects in the form in which the real server compares
// them when it refuses a change.
type claimSpec struct {
	AccessModes, Selector     any
	Resources                 struct{ Limits, Requests any }
	VolumeName                string
	StorageClassName          any
	VolumeMode                any
	DataSource, DataSourceRef any
	VolumeAttributesClassName any
}

type volumeSource struct {
	GCEPersistentDisk, AWSElasticBlockStore any
	HostPath                                *struct{ Path, Type string }
	Glusterfs                               any
	NFS                                     *struct {
		Server, Path string
		ReadOnly     bool
	}
	RBD, Quobyte, ISCSI, FlexVolume, Cinder, CephFS, FC, Flocker, AzureFile, VsphereVolume, AzureDisk, PhotonPersistentDisk, PortworxVolume, ScaleIO any

	Local     *struct{ Path, FSType any }
	StorageOS any
	CSI       *struct {
		Driver, VolumeHandle string
		ReadOnly             bool
		FSType               string

		VolumeAttributes, ControllerPublishSecretRef, NodeStageSecretRef, NodePublishSecretRef, ControllerExpandSecretRef, NodeExpandSecretRef any
	}
}

// changed shows what differs between two forms of a T, with three lines around it; "" if nothing
// does.
func changed[T any](was, is object.Map) string {
	lines := func(m object.Map) []string {
		var v T
		_ = json.Unmarshal(object.Encode(m), &v) // its fields have the right types
		text, _ := json.MarshalIndent(v, "", " ")
		return strings.Split(string(text), "\n")
	}
	a, b := lines(was), lines(is)
	if slices.Equal(a, b) {
		return ""
	}
	start, end := 0, 0
	for a[start] == b[start] {
		start++
	}
	for end < min(len(a), len(b))-start && a[len(a)-1-end] == b[len(b)-1-end] {
		end++
	}
	from, more := max(0, start-3), min(3, end)
	text := fmt.Sprintf("@@ -%d,%d +%d,%d @@\n", from+1, len(a)-end+more-from, from+1, len(b)-end+more-from)
	for _, part := range []struct {
		mark  string
		lines []string
	}{{" ", a[from:start]}, {"-", a[start : len(a)-end]}, {"+", b[start : len(b)-end]}, {" ", a[len(a)-end : len(a)-end+more]}} {
		for _, line := range part.lines {
			text += part.mark + line + "\n"
		}
	}
	return text + "\n"
}
