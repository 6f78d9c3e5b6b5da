package controlplane

import (
	"strings"

	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/registry"
)

// everywhere are the keys of what an API server makes by itself, or how they begin. Roles and
// bindings say it in a label.
var everywhere = []string{
	"apiregistration.k8s.io/", "flowschemas/", "prioritylevelconfigurations/", "priorityclasses/system-", "namespaces/default", "namespaces/kube-", "servicecidrs/",
	"configmaps/kube-system/extension-apiserver-authentication", "configmaps/kube-system/kube-apiserver-legacy-service-account-token-tracking",
	"services/specs/default/kubernetes", "services/endpoints/default/kubernetes", "endpointslices/default/kubernetes",
}

const roleOfAll = `"kubernetes.io/bootstrapping":"rbac-defaults"`

func isDefault(o registry.Object) bool {
	for _, key := range everywhere {
		if strings.HasPrefix(o.Key, registry.Prefix+key) {
			return true
		}
	}
	return strings.Contains(o.Value, roleOfAll)
}

// defaults are the objects that every cluster has and this one lacks.
func (a *apiServer) defaults(missing func(key string) bool) (all []object.Object) {
	cluster := a.node.rt.Cluster()
	for _, one := range cluster.Begin() {
		if !isDefault(one) || !missing(one.Key) {
			continue
		}
		if o, err := object.Parse([]byte(one.Value)); err == nil {
			all = append(all, o)
		}
	}
	return all
}
