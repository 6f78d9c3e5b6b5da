package exercises

import (
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"quorumlab/grader"
	"quorumlab/internal/course/courseyaml"
	"quorumlab/lab/observe/damage"
	"quorumlab/lab/recording"
)

// everyMachine is the value under `allow.broken` that sets no limit.
const everyMachine = "all"

func (y *yamlReader) allow() value {
	allow := &y.reader.exercise.Spec.Allow
	fields := []field{
		{"change", false, "Keys or objects whose content may change, such as /shop/* or " +
			"deployments/shop/web#spec.replicas.", y.texts(&allow.Change)},
		{"delete", false, "Keys or objects that may be deleted, re-created or changed.", y.texts(&allow.Delete)},
		{"separate_clusters", false, "Allows the running members to belong to different clusters.", y.boolean(&allow.SeparateClusters)},
		{"insecure", false, "Authentication and TLS checks may be turned off.", y.boolean(&allow.Insecure)},
		{"broken", false, "What may be broken at the end. For each kind, give a number of machines, their names, or all.", y.broken()},
	}
	return value{fieldsForm(fields), func(n *yaml.Node) { y.fields(n, "allow", fields) }}
}

func (y *yamlReader) broken() value {
	var fields []field
	for _, kind := range damage.Kinds {
		fields = append(fields, field{string(kind.Kind), false, kind.Meaning, y.exception(kind)})
	}
	return value{fieldsForm(fields), func(n *yaml.Node) {
		if n.Kind != yaml.MappingNode {
			y.mistake(n, "broken: expected kinds of damage with their machines, such as {member: 1} or {member: m3}")
			return
		}
		y.fields(n, "broken", fields)
	}}
}

// exception reads which machines may have one kind of damage.
func (y *yamlReader) exception(kind damage.Description) value {
	form := anyOf(numberForm(1, 0), oneOrMore(textForm))
	form.name = "count, names or all"
	if kind.OfCluster {
		form = oneOf([]string{everyMachine})
		form.name = everyMachine
	}
	return value{form, func(n *yaml.Node) {
		e := grader.Exception{Kind: kind.Kind}
		_, isNumber := courseyaml.Int(n)
		switch {
		case n.Kind == yaml.ScalarNode && strings.EqualFold(n.Value, everyMachine):
		case kind.OfCluster:
			y.mistake(n, "%s: expected %s, because it concerns the whole cluster", kind.Kind, everyMachine)
		case isNumber:
			y.number(&e.Count, 1, 0).read(n)
		case n.Kind == yaml.SequenceNode && len(n.Content) == 0:
			y.mistake(n, "%s: expected a number, the names of machines, or %s", kind.Kind, everyMachine)
		default:
			y.texts(&e.Machines).read(n)
		}
		y.excused = append(y.excused, locatedException{e, n})
		allow := &y.reader.exercise.Spec.Allow
		allow.Broken = append(allow.Broken, e)
	}}
}

// locatedException is an exception with its value in the file.
type locatedException struct {
	grader.Exception
	node *yaml.Node
}

// needTopology are the kinds of damage that a cluster without machines cannot have.
var needTopology = []damage.Kind{damage.Clock, damage.ControlPlane, damage.Kubelet, damage.LoadBalancer}

// checkExcused refuses an exception that does not fit the cluster, once that is known. The task panel would show it.
func (y *yamlReader) checkExcused() {
	world := y.reader.exercise.World
	names := world.MachineNames()
	if !world.HasComputers() {
		names = nil
		for i := 1; i <= min(max(world.Members, y.reader.machines), recording.MaxMembers); i++ {
			names = append(names, world.Machine(i).Name)
		}
	}
	for _, e := range y.excused {
		unknown := slices.IndexFunc(e.Machines, func(name string) bool { return !slices.Contains(names, name) })
		switch {
		case len(names) == 0: // the cluster has an error of its own
		case !world.HasComputers() && slices.Contains(needTopology, e.Kind):
			y.mistake(e.node, "%s: only a cluster with a topology can have this damage", e.Kind)
		case e.Count > len(names):
			y.mistake(e.node, "%s: the cluster has only %d machines", e.Kind, len(names))
		case unknown >= 0:
			y.mistake(e.node, "%s: expected a number, %s, or machines among %s, not %q",
				e.Kind, everyMachine, strings.Join(names, ", "), e.Machines[unknown])
		}
	}
}
