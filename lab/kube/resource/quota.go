package resource

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"quorumlab/lab/kube/object"
)

// This file counts what objects take of their namespace's quotas.

// Amounts are by the names that quotas have for them, such as pods and requests.cpu.
type Amounts map[string]object.Quantity

var one = object.Quantity{Milli: 1000}

// QuotaUsage gives what an object takes.
func QuotaUsage(t *Type, o object.Object) Amounts {
	a := Amounts{"count/" + t.Name(): one}
	phase := o.Text("status", "phase")
	if t.Kind == "Pod" && (phase == "Succeeded" || phase == "Failed") {
		return a
	}
	if t.Group == "" {
		a[t.Plural] = one
	}
	switch t.Kind {
	case "Pod":
		for _, c := range o.Items("spec", "containers") {
			for name, n := range computed(c) {
				a[name] = a[name].Add(n)
			}
		}
		for _, c := range o.Items("spec", "initContainers") {
			for name, n := range computed(c) {
				if n.Milli > a[name].Milli {
					a[name] = n
				}
			}
		}
	case "Service":
		switch o.Text("spec", "type") {
		case "LoadBalancer":
			a["services.loadbalancers"] = one
			fallthrough
		case "NodePort":
			a["services.nodeports"] = object.Quantity{Milli: 1000 * int64(len(o.List("spec", "ports")))}
		}
	case "PersistentVolumeClaim":
		a["requests.storage"], _ = object.ParseQuantity(o.At("spec", "resources", "requests", "storage"))
		if class := o.Text("spec", "storageClassName"); class != "" {
			class += ".storageclass.storage.k8s.io/"
			a[class+"requests.storage"], a[class+t.Plural] = a["requests.storage"], one
		}
	}
	return a
}

// computed is what a container asks for and may have: cpu is another name for requests.cpu.
func computed(container object.Object) Amounts {
	a := Amounts{}
	for _, kind := range []string{"requests", "limits"} {
		for name, v := range container.Map("resources", kind) {
			n, _ := object.ParseQuantity(v) // it was validated
			a[kind+"."+name] = n
			if kind == "requests" {
				a[name] = n
			}
		}
	}
	return a
}

// QuotaCovers tells whether a quota is about an object: one with scopes is about some pods only.
func QuotaCovers(quota object.Object, t *Type, o object.Object) bool {
	scopes := slices.Clone(quota.List("spec", "scopes"))
	for _, e := range quota.Items("spec", "scopeSelector", "matchExpressions") {
		if e.Text("scopeName") != "PriorityClass" {
			scopes = append(scopes, e["scopeName"])
			continue
		}
		class := o.Text("spec", "priorityClassName")
		named := slices.Contains(e.List("values"), any(class))
		if is := map[string]bool{"In": named, "NotIn": !named, "Exists": class != "", "DoesNotExist": class == ""}; t.Kind != "Pod" || !is[e.Text("operator")] {
			return false
		}
	}
	best, ends := o.Text("status", "qosClass") == "BestEffort", o.At("spec", "activeDeadlineSeconds") != nil
	is := map[any]bool{"BestEffort": best, "NotBestEffort": !best, "Terminating": ends, "NotTerminating": !ends}
	return !slices.ContainsFunc(scopes, func(scope any) bool { return t.Kind != "Pod" || !is[scope] })
}

// explicit are the amounts that every container has to name where a quota limits them.
var explicit = []string{"cpu", "limits.cpu", "limits.memory", "memory", "requests.cpu", "requests.memory"}

// ChargeQuota gives what is used of a quota with a new object, or says why it is too much.
func ChargeQuota(quota, o object.Object, asked Amounts) (object.Map, error) {
	hard, used := quota.Map("status", "hard"), quota.Map("status", "used")
	var missing []string
	for _, name := range explicit {
		var without []string
		for _, c := range append(o.Items("spec", "containers"), o.Items("spec", "initContainers")...) {
			if _, has := computed(c)[name]; !has {
				without = append(without, c.Text("name"))
			}
		}
		if hard[name] != nil && len(without) > 0 && o.Kind() == "Pod" {
			slices.Sort(without)
			missing = append(missing, name+" for: "+strings.Join(without, ","))
		}
	}
	if len(missing) > 0 {
		return nil, fmt.Errorf("failed quota: %s: must specify %s", quota.Name(), strings.Join(missing, "; "))
	}
	next, over := object.Map{}, [3][]string{}
	maps.Copy(next, used)
	for _, name := range slices.Sorted(maps.Keys(hard)) {
		n, limits := asked[name]
		if !limits || n.Milli == 0 {
			continue
		}
		limit, _ := object.ParseQuantity(hard[name])
		is, _ := object.ParseQuantity(used[name])
		sum := is.Add(n)
		if sum.Milli > limit.Milli {
			for i, v := range []any{n, is, limit} {
				over[i] = append(over[i], fmt.Sprint(name, "=", v))
			}
		}
		next[name] = sum.String()
	}
	if len(over[0]) > 0 {
		return nil, fmt.Errorf("exceeded quota: %s, requested: %s, used: %s, limited: %s", quota.Name(), strings.Join(over[0], ","), strings.Join(over[1], ","), strings.Join(over[2], ","))
	}
	return next, nil
}

// RefundQuota gives what is used of a quota without an object.
func RefundQuota(quota object.Object, had Amounts) object.Map {
	next := maps.Clone(quota.Map("status", "used"))
	for name := range next {
		is, _ := object.ParseQuantity(next[name])
		is.Milli = max(0, is.Milli-had[name].Milli)
		next[name] = is.String()
	}
	return next
}

// QuotaTypes are those that a quota counts.
func QuotaTypes(quota object.Object) (all []*Type) {
	for _, name := range slices.Sorted(maps.Keys(quota.Map("spec", "hard"))) {
		counted, ok := strings.CutPrefix(name, "count/")
		plural, group, _ := strings.Cut(counted, ".")
		if !ok {
			plural, group = strings.TrimSuffix(strings.TrimSuffix(name, ".nodeports"), ".loadbalancers"), ""
		}
		t := Of(group, plural)
		switch {
		case strings.HasSuffix(name, "requests.storage") || strings.HasSuffix(name, "/persistentvolumeclaims"):
			t = Of("", "persistentvolumeclaims")
		case t == nil && !ok:
			t = Of("", "pods") // cpu, limits.memory
		}
		if t != nil && !slices.Contains(all, t) {
			all = append(all, t)
		}
	}
	return all
}
