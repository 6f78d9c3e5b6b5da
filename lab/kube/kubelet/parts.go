package kubelet

import (
	"cmp"
	"strings"

	"quorumlab/lab/kube/manifest"
	"quorumlab/lab/kube/object"
)

// The lists of containers that a pod may have beside the one of all pods. The first ones run one
// after another before the others; what joins a pod later is never started again.
const (
	firstOnes = "initContainers"
	laterOnes = "ephemeralContainers"
)

// field names a container in an event.
func field(c *manifest.Container) string {
	return "spec." + cmp.Or(c.Part, "containers") + "{" + c.Name + "}"
}

// passed tells whether those behind a container may run: a first one has done its work, or stays
// and has begun.
func (p *pod) passed(spec *manifest.Container) bool {
	last := p.last(spec.Name)
	return spec.Part != firstOnes || last != nil && (spec.Stays || !last.running() && last.code() == 0)
}

// unready names the containers that are not ready, or of the first ones those with work to do.
func (p *pod) unready(part string) string {
	var names []string
	for _, spec := range p.Spec.Containers {
		if c := p.last(spec.Name); spec.Part == part && (part == "" && (c == nil || !c.ready()) || !p.passed(spec)) {
			names = append(names, spec.Name)
		}
	}
	return strings.Join(names, " ")
}

// statusOf is how a container of a pod was when the API server was told last.
func statusOf(o object.Object, container string) object.Object {
	for _, list := range []string{"containerStatuses", "initContainerStatuses", "ephemeralContainerStatuses"} {
		for _, s := range o.Items("status", list) {
			if s.Text("name") == container {
				return s
			}
		}
	}
	return nil
}
