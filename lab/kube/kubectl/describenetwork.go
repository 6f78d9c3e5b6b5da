package kubectl

import (
	"cmp"
	"fmt"
	"strings"

	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/resource"
)

func (p *page) ingress() {
	o := p.about
	p.head("name labels namespace")
	p.put(0, "Address:\t%s", strings.Join(append(below(o.At("status", "loadBalancer", "ingress"), []string{"ip"}), below(o.At("status", "loadBalancer", "ingress"), []string{"hostname"})...), ","))
	p.fields(0, o, field{"Ingress Class", "spec.ingressClassName|<none>"})
	other := "<default>"
	if o.At("spec", "defaultBackend") != nil {
		other = p.backend(o.Map("spec", "defaultBackend"))
	}
	p.put(0, "Default backend:\t%s", other)
	if all := o.Items("spec", "tls"); len(all) > 0 {
		p.put(0, "TLS:")
		for _, one := range all {
			secret := "SNI routes"
			if name := one.Text("secretName"); name != "" {
				secret = name + " terminates"
			}
			p.put(1, "%s %s", secret, strings.Join(texts(one.List("hosts")), ","))
		}
	}
	p.put(0, "Rules:\n  Host\tPath\tBackends\n  ----\t----\t--------")
	for _, rule := range o.Items("spec", "rules") {
		p.put(1, "%s\t", cmp.Or(rule.Text("host"), "*"))
		for _, way := range rule.Items("http", "paths") {
			p.put(2, "\t%s \t%s", way.Text("path"), p.backend(way.Map("backend")))
		}
	}
	if len(o.List("spec", "rules")) == 0 {
		p.put(1, "*\t* \t%s", other)
	}
	p.head("annotations")
	p.told()
}

// backend is a port of a service, with the addresses behind it.
func (p *page) backend(to object.Object) string {
	if r := object.Object(to.Map("resource")); r != nil {
		return fmt.Sprintf("APIGroup: %s, Kind: %s, Name: %s", r.Text("apiGroup"), r.Kind(), r.Text("name"))
	}
	name, port := to.Text("service", "name"), fmt.Sprint(to.At("service", "port", "number"))
	if to.At("service", "port", "number") == nil {
		port = to.Text("service", "port", "name")
	}
	service, err := p.client().Get(p.ctx, resource.Find("services"), p.about.Namespace(), name)
	if err != nil {
		return fmt.Sprintf("%s:%s (<error: %v>)", name, port, err)
	}
	behind := ""
	for _, one := range service.Items("spec", "ports") {
		if port == one.Text("name") || port == fmt.Sprint(one["port"]) {
			behind = reached(p.inside("endpointslices"), name, one.Text("name"))
		}
	}
	return fmt.Sprintf("%s:%s (%s)", name, port, behind)
}

func (p *page) ingressClass() {
	p.fields(0, p.about, field{"Controller", "spec.controller"})
	if p.about.At("spec", "parameters") != nil {
		p.put(0, "Parameters:")
		p.fields(1, p.about, field{"APIGroup", "spec.parameters.apiGroup?"}, field{"Kind", "spec.parameters.kind"}, field{"Name", "spec.parameters.name"})
	}
}

func (p *page) policy() {
	o := p.about
	p.head("name namespace")
	p.put(0, "Created on:\t%s", o.Time("metadata", "creationTimestamp").UTC())
	p.head("labels annotations")
	who := object.SelectorOf(o.Map("spec", "podSelector")).String()
	p.put(0, "Spec:\n  PodSelector:     %s", cmp.Or(who, "<none> (Allowing the specific traffic to all pods in this namespace)"))
	types := strings.Join(texts(o.List("spec", "policyTypes")), ", ")
	p.traffic("ingress", "From", "source", strings.Contains(types, "Ingress"))
	p.traffic("egress", "To", "destination", strings.Contains(types, "Egress"))
	p.put(1, "Policy Types: %s", types)
}

// traffic writes what a policy lets in, or out.
func (p *page) traffic(way, word, end string, is bool) {
	if !is {
		p.put(1, "Not affecting %s traffic", way)
		return
	}
	p.put(1, "Allowing %s traffic:", way)
	rules := p.about.Items("spec", way)
	if len(rules) == 0 {
		p.put(2, "<none> (Selected pods are isolated for %s connectivity)", way)
	}
	for i, rule := range rules {
		if i > 0 {
			p.put(2, "----------")
		}
		ports, peers := rule.Items("ports"), rule.Items(strings.ToLower(word))
		if len(ports) == 0 {
			p.put(2, "To Port: <any> (traffic allowed to all ports)")
		}
		for _, port := range ports {
			protocol := cmp.Or(port.Text("protocol"), "TCP")
			if port["endPort"] != nil {
				p.put(2, "To Port Range: %v-%v/%s", port["port"], port["endPort"], protocol)
			} else {
				p.put(2, "To Port: %v/%s", cmp.Or(strings.Join(below(port["port"], nil), ""), "<any>"), protocol)
			}
		}
		if len(peers) == 0 {
			p.put(2, "%s: <any> (traffic not restricted by %s)", word, end)
		}
		for _, peer := range peers {
			p.put(2, "%s:", word)
			if block := object.Object(peer.Map("ipBlock")); block != nil {
				p.put(3, "IPBlock:\n        CIDR: %s\n        Except: %s", block.Text("cidr"), strings.Join(texts(block.List("except")), ", "))
			}
			for _, one := range []field{{"NamespaceSelector", "namespaceSelector"}, {"PodSelector", "podSelector"}} {
				if peer[one.path] != nil {
					p.put(3, "%s: %s", one.title, orNone(object.SelectorOf(peer.Map(one.path)).String()))
				}
			}
		}
	}
}
