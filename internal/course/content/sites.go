package content

import (
	"errors"
	"strings"

	"go.yaml.in/yaml/v4"

	"quorumlab/internal/layout/sitespec"
	"quorumlab/lab/recording"
)

// placeSites checks the fields `sites` and `rtt`, and stores them in meta. Unless the lesson has set the size of its
// cluster, the sites determine it.
func (r *rendering) placeSites(meta *Meta, sized bool, siteField, rttField yaml.Node) {
	specs := map[string][]string{}
	lines := map[string]int{}
	for kind, field := range map[string]yaml.Node{"site": siteField, "rtt": rttField} {
		items := field.Content
		if field.Kind == yaml.ScalarNode {
			items = []*yaml.Node{&field}
		}
		for _, item := range items {
			specs[kind], lines[kind+item.Value] = append(specs[kind], item.Value), item.Line+1
		}
	}
	world := recording.World{Topology: meta.Topology, Workers: meta.Workers}
	if sized {
		world.Members = meta.Members
	}
	if world.Check() != nil { // checkMeta reports it
		return
	}
	if invalid, ok := errors.AsType[*sitespec.Error](sitespec.Apply(&world, specs["site"], specs["rtt"])); ok {
		r.problem(lines[invalid.Kind+invalid.Spec], "%v", invalid)
		return
	}
	meta.Members = world.Size()
	meta.Sites, meta.RoundTrips = strings.Join(specs["site"], ";"), strings.Join(specs["rtt"], ";")
}
