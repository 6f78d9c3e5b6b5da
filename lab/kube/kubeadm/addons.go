package kubeadm

import (
	"fmt"
	"slices"
	"strings"

	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/registry"
	"quorumlab/lab/kube/resource"
)

// addon is CoreDNS or kube-proxy.
type addon struct {
	name, title string
	section     string   // of the ClusterConfiguration
	prefixes    []string // of the names of its objects
}

var addons = []addon{
	{"coredns", "CoreDNS", "dns", []string{"coredns", "kube-dns", "system:coredns"}},
	{"kube-proxy", "kube-proxy", "proxy", []string{"kube-proxy", "system:kube-proxy", "kubeadm:node-proxier"}},
}

// applyAddon creates an add-on's missing objects and updates its image, or prints them under --print-manifest.
func (s *setup) applyAddon(a addon) error {
	objects, err := s.defaultObjects(a.prefixes...)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(objects, func(o object.Object) bool { return o.Map("spec", "template") != nil })
	if objects[i], err = s.customize(a, objects[i]); err != nil {
		return err
	}
	if s.yes("print-manifest") {
		for _, o := range objects {
			fmt.Fprintf(s.Stdout, "---\n%s", object.YAML(o))
		}
		return nil
	}
	api, err := s.admin()
	if err != nil {
		return err
	}
	defer api.close()
	if err := s.createMissing(api, objects); err != nil {
		return err
	}
	workload := objects[i]
	err = api.change(s.Ctx, resource.OfKind(workload.APIVersion(), workload.Kind()), system, a.name, func(o object.Object) {
		o.Set(workload.Map("spec", "template"), "spec", "template")
	})
	if err == nil {
		s.say("[addons] Applied essential addon: %s", a.title)
	}
	return err
}

// customize gives an add-on's workload the configured image and patches.
func (s *setup) customize(a addon, workload object.Object) (object.Object, error) {
	for _, image := range s.images() {
		if strings.Contains(image, "/"+a.name+":") {
			workload.Items("spec", "template", "spec", "containers")[0]["image"] = image
		}
	}
	text, err := s.patched(a.name+strings.ToLower(workload.Kind()), string(object.YAML(workload)))
	if err != nil {
		return nil, err
	}
	patched, err := object.ParseYAML([]byte(text))
	fields, _ := patched.(object.Map)
	return fields, err
}

// furnish creates those objects of a new cluster whose names have one of the prefixes.
func (s *setup) furnish(prefixes ...string) error {
	a, err := s.admin()
	if err != nil {
		return err
	}
	defer a.close()
	objects, err := s.defaultObjects(prefixes...)
	if err != nil {
		return err
	}
	return s.createMissing(a, objects)
}

// defaultObjects omits what controllers create.
func (s *setup) defaultObjects(prefixes ...string) (all []object.Object, err error) {
	ca, err := s.read(s.pki() + "/ca.crt")
	if err != nil {
		return nil, err
	}
	self := []registry.Node{{Name: s.name(), IP: s.ip()}}
	m := registry.Machines{ControlPlanes: self, Workers: self, Server: s.endpoint(), CA: ca, FrontProxyCA: ca, Now: s.Now()}
	for _, one := range m.Begin() {
		o, err := object.Parse([]byte(one.Value))
		named := func(prefix string) bool { return strings.HasPrefix(o.Name(), prefix) }
		if err != nil || one.Event || !slices.ContainsFunc(prefixes, named) {
			continue
		}
		if kind := o.Kind(); kind == "Pod" || kind == "ReplicaSet" || kind == "ControllerRevision" ||
			strings.HasPrefix(kind, "Endpoint") {
			continue
		}
		o.Remove("metadata", "uid")
		o.Remove("metadata", "creationTimestamp")
		o.Remove("status")
		all = append(all, o)
	}
	return all, nil
}

func (s *setup) createMissing(a *server, objects []object.Object) error {
	for _, o := range objects {
		kind := resource.OfKind(o.APIVersion(), o.Kind())
		if _, err := a.Create(s.Ctx, kind, o); err != nil {
			if _, missing := a.Get(s.Ctx, kind, o.Namespace(), o.Name()); missing == nil {
				continue // an existing Service is refused because of its address, not its name
			}
			return fmt.Errorf("unable to create %s %q: %w", o.Kind(), o.Name(), err)
		}
	}
	return nil
}
