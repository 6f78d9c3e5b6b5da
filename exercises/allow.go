package exercises

import (
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"quorumlab/grader"
	"quorumlab/internal/courseyaml"
	"quorumlab/lab/damage"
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
	return value{fieldsForm(fields), func(n *yaml.Node) { y.fields(n, "broken", fields) }}
}

// exception reads which machines may have one kind of damage.
func (y *yamlReader) exception(kind damage.Description) value {
	form := anyOf(numberForm(1, 0), oneOrMore(textForm))
	if kind.OfCluster {
		form = oneOf([]string{everyMachine})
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
		case n.Kind == yaml.SequenceNode:
			y.texts(&e.Machines).read(n)
			y.excused = append(y.excused, n.Content...)
		default:
			y.texts(&e.Machines).read(n)
			y.excused = append(y.excused, n)
		}
		allow := &y.reader.exercise.Spec.Allow
		allow.Broken = append(allow.Broken, e)
	}}
}

// checkExcused refuses a name that could never match, once the cluster is known.
func (y *yamlReader) checkExcused() {
	world := y.reader.exercise.World
	names := world.MachineNames()
	if !world.HasComputers() {
		names = nil
		for i := 1; i <= min(max(world.Members, y.reader.machines), recording.MaxMembers); i++ {
			names = append(names, world.Machine(i).Name)
		}
	}
	for _, n := range y.excused {
		if len(names) > 0 && !slices.Contains(names, n.Value) {
			y.mistake(n, "expected a number, %s, or machines among %s, not %q", everyMachine, strings.Join(names, ", "), n.Value)
		}
	}
}
