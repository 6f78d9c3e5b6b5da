package inspect

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"quorumlab/lab/kube/object"
)

const registryPrefix = "/registry/"

// managedObjects are created, rewritten and deleted by Kubernetes itself, as is every object that has an owner.
var managedObjects = []string{
	"events/*", "leases/*", "masterleases/*", "endpoints/*", "endpointslices/*", "ranges/*", "ipaddresses/*",
	"certificatesigningrequests/*", "secrets/kube-system/bootstrap-token-*", "secrets/kube-system/kubeadm-certs",
	"configmaps/*/kube-root-ca.crt", "configmaps/kube-public/cluster-info",
	"configmaps/kube-system/extension-apiserver-authentication",
}

// managedFields are set by controllers, or by commands that leave the object's meaning unchanged.
var managedFields = []string{
	"*#spec.template.metadata.annotations.kubectl.kubernetes.io/restartedAt",
	"pods/*#spec.nodeName", "pods/*#spec.ephemeralContainers",
	"persistentvolumes/*#spec.claimRef", "persistentvolumeclaims/*#spec.volumeName",
}

// objectName turns an etcd key into RESOURCE/[NAMESPACE/]NAME.
func objectName(key string) string {
	name := strings.TrimPrefix(key, registryPrefix)
	for _, rename := range [][2]string{
		{"minions/", "nodes/"}, {"services/specs/", "services/"}, {"services/endpoints/", "endpoints/"},
	} {
		if rest, ok := strings.CutPrefix(name, rename[0]); ok {
			return rename[1] + rest
		}
	}
	return name
}

// compareObject is compareKey for a Kubernetes object.
func compareObject(was entry, is *entry, mayChange, mayDelete []string) string {
	name := objectName(string(was.Key))
	if matchesAny(managedObjects, name) || matchesAny(mayDelete, name) {
		return ""
	}
	before, err := object.Parse(was.plain)
	if err != nil || before.Kind() == "" {
		return compareKey(was, is, mayChange, mayDelete)
	}
	if before.Owner() != nil || before.Annotation("kubernetes.io/config.mirror") != "" || terminating(before) {
		return ""
	}
	title := before.Kind() + " " + strings.TrimPrefix(before.Namespace()+"/"+before.Name(), "/")
	if is == nil {
		return title + " is missing."
	}
	after, err := object.Parse(is.plain)
	switch {
	case err != nil:
		return title + " can no longer be read."
	case terminating(after):
		return title + " is being deleted."
	case after.UID() != before.UID():
		return title + recreated
	}
	expected, found := declaredFields(before), declaredFields(after)
	allowed := slices.Concat(managedFields, mayChange)
	for _, field := range slices.Concat(slices.Sorted(maps.Keys(expected)), slices.Sorted(maps.Keys(found))) {
		addedLabel := expected[field] == "" && strings.HasPrefix(field, "metadata.labels.")
		if expected[field] != found[field] && !addedLabel && !fieldAllowed(allowed, name, field) {
			return fmt.Sprintf("%s was changed at %s: expected %s, found %s.", title, field,
				shorten(cmp.Or(expected[field], "nothing"), 60), shorten(cmp.Or(found[field], "nothing"), 60))
		}
	}
	return ""
}

func terminating(o object.Object) bool { return o.Text("metadata", "deletionTimestamp") != "" }

// fieldAllowed matches patterns of the form OBJECT or OBJECT#FIELD. A field includes everything under it.
func fieldAllowed(patterns []string, name, field string) bool {
	return slices.ContainsFunc(patterns, func(pattern string) bool {
		objects, fields, limited := strings.Cut(pattern, "#")
		return matches(objects, name) && (!limited || matches(fields, field) || matches(fields+".*", field))
	})
}

// declaredFields returns the values that users set, as JSON, by dotted path. It modifies o.
func declaredFields(o object.Object) map[string]string {
	o["metadata"] = object.Map{"labels": o.At("metadata", "labels")}
	delete(o, "status")
	if o["aggregationRule"] != nil {
		delete(o, "rules")
	}
	if o.Kind() == "Node" {
		o.Set(slices.DeleteFunc(o.List("spec", "taints"), func(taint any) bool {
			key, _ := object.At(taint, "key").(string)
			return strings.HasPrefix(key, "node.kubernetes.io/") // mirrors the node's conditions
		}), "spec", "taints")
		if !o.True("spec", "unschedulable") {
			o.Remove("spec", "unschedulable")
		}
	}
	fields := map[string]string{}
	for key, value := range o {
		flatten(key, value, fields)
	}
	return fields
}

func flatten(path string, value any, into map[string]string) {
	switch value := value.(type) {
	case nil:
	case object.Map:
		for key, child := range value {
			flatten(path+"."+key, child, into)
		}
	case object.List:
		for i, child := range value {
			flatten(path+"."+strconv.Itoa(i), child, into)
		}
	default:
		into[path] = string(object.Encode(value))
	}
}
