package kubeadm

//lint:file-ignore ST1005 kubeadm's own words

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"quorumlab/lab/kube/object"
)

const (
	newest  = "kubeadm.k8s.io/v1beta4"
	earlier = "kubeadm.k8s.io/v1beta3"
)

// retired are versions of the configuration that kubeadm no longer reads, each before the last
// release that did.
const retired = " v1alpha1 v1.11 v1alpha2 v1.12 v1alpha3 v1.14 v1beta1 v1.15 v1beta2 v1.22 "

// known are the documents that kubeadm reads, its own and those of components.
const known = " kubelet.config.k8s.io/v1beta1/KubeletConfiguration kubeproxy.config.k8s.io/v1alpha1/KubeProxyConfiguration " +
	newest + "/ResetConfiguration " + newest + "/UpgradeConfiguration " + newest + "/InitConfiguration " + newest + "/ClusterConfiguration " + newest + "/JoinConfiguration " +
	earlier + "/InitConfiguration " + earlier + "/ClusterConfiguration " + earlier + "/JoinConfiguration "

func isKnown(o object.Object) bool {
	return strings.Contains(known, " "+o.APIVersion()+"/"+o.Kind()+" ")
}

func isOwn(o object.Object) bool { return strings.HasPrefix(o.APIVersion(), "kubeadm.k8s.io/") }

// inGo names the kind of a document as kubeadm's errors do.
func inGo(o object.Object) string {
	group, version, _ := strings.Cut(o.APIVersion(), "/")
	return fmt.Sprintf("schema.GroupVersionKind{Group:%q, Version:%q, Kind:%q}", group, version, o.Kind())
}

// documents reads a configuration file: an object of each kind.
func documents(text []byte) (map[string]object.Object, error) {
	all := map[string]object.Object{}
	for _, one := range object.Documents(text) {
		v, err := object.ParseYAML(one)
		if err != nil {
			return nil, fmt.Errorf("could not interpret GroupVersionKind; unmarshal error: %w", err)
		}
		m, isMap := v.(object.Map)
		if !isMap && v != nil {
			return nil, fmt.Errorf("could not interpret GroupVersionKind; unmarshal error: error unmarshaling JSON: while decoding JSON: json: cannot unmarshal %s into Go value of type runtime.TypeMeta", object.JSONType(v))
		}
		o := object.Object(m)
		group, version, grouped := strings.Cut(o.APIVersion(), "/")
		if !grouped {
			group, version = "", group
		}
		switch {
		case group == "" || version == "" || o.Kind() == "":
			return nil, fmt.Errorf("invalid configuration for GroupVersionKind %s/%s, Kind=%s: kind and apiVersion is mandatory information that must be specified", group, version, o.Kind())
		case all[o.Kind()] != nil:
			return nil, fmt.Errorf("invalid configuration: kind %q is specified twice in YAML file", o.Kind())
		case isOwn(o) && strings.Contains(retired, " "+version+" "):
			_, last, _ := strings.Cut(retired, " "+version+" ")
			last, _, _ = strings.Cut(last, " ")
			return nil, fmt.Errorf("your configuration file uses an old API spec: %q (kind: %q). Please use kubeadm %s instead and run 'kubeadm config migrate --old-config old-config-file --new-config new-config-file', which will write the new, similar spec using a newer API version.", o.APIVersion(), o.Kind(), last)
		}
		all[o.Kind()] = o
	}
	return all, nil
}

// configuration reads a file that somebody wrote, of whichever version, and holds it to the
// fields that there are. Unless it is strict, it only warns of those there are not.
func (t *tool) configuration(text []byte, strict bool) (map[string]object.Object, error) {
	all, err := documents(text)
	if err != nil {
		return nil, err
	}
	var unknown []string
	for _, kind := range slices.Sorted(maps.Keys(all)) {
		if o := all[kind]; !isKnown(o) {
			unknown = append(unknown, inGo(o))
		}
	}
	switch {
	case unknown != nil && strict:
		return nil, fmt.Errorf("unknown configuration APIs: []schema.GroupVersionKind{%s}", strings.Join(unknown, ", "))
	case unknown != nil:
		t.warn("unknown configuration %s", strings.Join(unknown, ", "))
	}
	for _, kind := range slices.Sorted(maps.Keys(all)) {
		o := all[kind]
		if !isOwn(o) || !isKnown(o) {
			continue
		}
		called := inGo(o)
		if o.APIVersion() == earlier {
			modern(all, o)
		}
		problems, found := o.Check(), ""
		if problems.Wrong != nil {
			found = strings.NewReplacer(" v1.", " v1beta4.", "[]v1.", "[]v1beta4.").Replace(problems.Wrong.Error())
		} else if problems.Unknown != nil {
			found = `strict decoding error: unknown field "` + strings.Join(problems.Unknown, `", unknown field "`) + `"`
		}
		for _, one := range o.Items("bootstrapTokens") {
			if err := formed(one.Text("token")); err != nil && found == "" {
				return nil, fmt.Errorf("error unmarshaling configuration %s: %w", called, err)
			}
		}
		if found == "" {
			continue
		}
		err := fmt.Errorf("error unmarshaling configuration %s: %s", called, found)
		if strict {
			return nil, err
		}
		t.warn("%v", err)
		if problems.Wrong != nil {
			return nil, fmt.Errorf("%s", found)
		}
	}
	return all, nil
}

// modern makes of a document of v1beta3 one of v1beta4: flags are lists there, and all limits
// of time stand in one place.
func modern(all map[string]object.Object, o object.Object) {
	o["apiVersion"] = newest
	for _, field := range strings.Fields("apiServer.extraArgs controllerManager.extraArgs scheduler.extraArgs etcd.local.extraArgs nodeRegistration.kubeletExtraArgs") {
		at := strings.Split(field, ".")
		if given := o.Map(at...); given != nil {
			var list object.List
			for _, name := range slices.Sorted(maps.Keys(given)) {
				list = append(list, object.Map{"name": name, "value": fmt.Sprint(given[name])})
			}
			o.Set(list, at...)
		}
	}
	if limit := o.Text("apiServer", "timeoutForControlPlane"); limit != "" {
		o.Remove("apiServer", "timeoutForControlPlane")
		if all[initConfiguration] == nil {
			all[initConfiguration] = object.Object{"apiVersion": newest, "kind": initConfiguration}
		}
		all[initConfiguration].Set(limit, "timeouts", "controlPlaneComponentHealthCheck")
	}
	if limit := o.Text("discovery", "timeout"); limit != "" {
		o.Remove("discovery", "timeout")
		o.Set(limit, "timeouts", "discovery")
	}
}
