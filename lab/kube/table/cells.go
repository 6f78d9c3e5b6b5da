package table

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"quorumlab/lab/kube/object"
)

const none = "<none>"

// text writes a value; one that is not there, or empty, is missing.
func text(v any, missing string) string {
	if v == nil || v == "" {
		return missing
	}
	return fmt.Sprint(v)
}

// cell is what stands in a column that is more than a field.
type cell func(o object.Object, now time.Time) string

// of is a cell that needs no time.
func of(f func(object.Object) string) cell {
	return func(o object.Object, _ time.Time) string { return f(o) }
}

// joined is a cell with a text for each of a list, separated by commas.
func joined(path string, each func(object.Object) string) cell {
	return of(func(o object.Object) string { return list(o.Items(strings.Split(path, ".")...), each) })
}

func list(items []object.Object, each func(object.Object) string) string {
	var all []string
	for _, one := range items {
		if s := each(one); s != "" {
			all = append(all, s)
		}
	}
	return cmp.Or(strings.Join(all, ","), none)
}

func field(name string) func(object.Object) string {
	return func(o object.Object) string { return o.Text(name) }
}

// ago is a cell with the time since an instant.
func ago(when func(object.Object) time.Time) cell {
	return func(o object.Object, now time.Time) string { return object.Since(now, when(o)) }
}

var cells = map[string]cell{
	"parameters": of(func(o object.Object) string {
		to := object.Object(o.Map("spec", "parameters"))
		if to == nil {
			return none
		}
		return strings.TrimSuffix(to.Kind()+"."+to.Text("apiGroup"), ".") + "/" + to.Text("name")
	}),
	"requested": of(func(o object.Object) string {
		if n := o.Int("spec", "expirationSeconds"); n > 0 {
			return object.Age(time.Duration(n) * time.Second)
		}
		return none
	}),
	"signed": of(func(o object.Object) string {
		is := map[string]string{}
		for _, c := range o.Items("status", "conditions") {
			is[c.Text("type")] = c.Text("type")
		}
		words := cmp.Or(is["Denied"], is["Approved"], "Pending")
		if is["Failed"] != "" {
			words += ",Failed"
		}
		if o.Text("status", "certificate") != "" {
			words += ",Issued"
		}
		return words
	}),
	"ready": func(o object.Object, _ time.Time) string {
		p := podOf(o)
		return fmt.Sprintf("%d/%d", p.ready, p.total)
	},
	"status":   func(o object.Object, _ time.Time) string { return podOf(o).status },
	"restarts": func(o object.Object, now time.Time) string { return podOf(o).again(now) },
	"gates": of(func(o object.Object) string {
		gates, met := o.Items("spec", "readinessGates"), 0
		for _, g := range gates {
			if object.Condition(o, g.Text("conditionType")).Text("status") == "True" {
				met++
			}
		}
		if len(gates) == 0 {
			return none
		}
		return fmt.Sprintf("%d/%d", met, len(gates))
	}),
	"containers": joined("spec.template.spec.containers", field("name")),
	"images":     joined("spec.template.spec.containers", field("image")),
	"selector":   of(func(o object.Object) string { return selector(o.Map("spec", "selector")) }),
	"scaled": of(func(o object.Object) string {
		return o.Text("spec", "scaleTargetRef", "kind") + "/" + o.Text("spec", "scaleTargetRef", "name")
	}),
	"aims": of(func(o object.Object) string {
		var all []string
		for _, m := range o.Items("spec", "metrics") {
			aim := m.Text("resource", "target", "averageValue")
			if n := m.Int("resource", "target", "averageUtilization"); n > 0 {
				aim = strconv.FormatInt(n, 10) + "%"
			}
			all = append(all, m.Text("resource", "name")+": <unknown>/"+aim)
		}
		return cmp.Or(strings.Join(all, ", "), none)
	}),
	"podSelector":  of(func(o object.Object) string { return selector(o.Map("spec", "podSelector")) }),
	"nodeSelector": of(func(o object.Object) string { return Labels(o.Map("spec", "template", "spec", "nodeSelector")) }),
	"podLabels":    of(func(o object.Object) string { return Labels(o.Map("template", "metadata", "labels")) }),
	"replicas": of(func(o object.Object) string {
		return fmt.Sprintf("%d/%d", o.Int("status", "readyReplicas"), o.Int("spec", "replicas"))
	}),

	"job":         of(job),
	"completions": of(completions),
	"duration":    duration,
	"suspend": of(func(o object.Object) string {
		return map[bool]string{true: "True", false: "False"}[o.True("spec", "suspend")]
	}),
	"active":       of(func(o object.Object) string { return strconv.Itoa(len(o.List("status", "active"))) }),
	"lastSchedule": lastSchedule,

	"externalIP": of(externalIP),
	"ports": joined("spec.ports", func(p object.Object) string {
		port := strconv.FormatInt(p.Int("port"), 10)
		if node := p.Int("nodePort"); node > 0 {
			port += ":" + strconv.FormatInt(node, 10)
		}
		return port + "/" + cmp.Or(p.Text("protocol"), "TCP")
	}),
	"hosts": of(func(o object.Object) string {
		if hosts := list(o.Items("spec", "rules"), field("host")); hosts != none {
			return hosts
		}
		return "*"
	}),
	"address": of(func(o object.Object) string { return strings.TrimPrefix(balanced(o), none) }),
	"ingressPorts": of(func(o object.Object) string {
		if len(o.List("spec", "tls")) > 0 {
			return "80, 443"
		}
		return "80"
	}),
	"endpoints":      of(endpoints),
	"slicePorts":     of(slicePorts),
	"sliceEndpoints": of(sliceEndpoints),

	"node":       of(nodeStatus),
	"roles":      of(roles),
	"internalIP": of(func(o object.Object) string { return address(o, "InternalIP") }),
	"outerIP":    of(func(o object.Object) string { return address(o, "ExternalIP") }),

	"lastSeen":  ago(LastSeen),
	"firstSeen": ago(FirstSeen),
	"about": of(func(o object.Object) string {
		about := o.Map("involvedObject")
		return strings.TrimSuffix(strings.ToLower(text(about["kind"], ""))+"/"+text(about["name"], ""), "/")
	}),
	"source": of(func(o object.Object) string {
		from := cmp.Or(o.Text("source", "component"), o.Text("reportingComponent"))
		if host := o.Text("source", "host"); host != "" {
			from += ", " + host
		}
		return from
	}),
	"message": of(func(o object.Object) string { return strings.TrimSpace(o.Text("message")) }),
	"count": of(func(o object.Object) string {
		return strconv.FormatInt(max(o.Int("series", "count"), o.Int("count"), 1), 10)
	}),

	"data": of(func(o object.Object) string { return strconv.Itoa(len(o.Map("data")) + len(o.Map("binaryData"))) }),
	"class": of(func(o object.Object) string {
		if o.Annotation("storageclass.kubernetes.io/is-default-class") == "true" {
			return o.Name() + " (default)"
		}
		return o.Name()
	}),
	"modes":      of(func(o object.Object) string { return modes(o.List("spec", "accessModes")) }),
	"claimModes": of(func(o object.Object) string { return modes(o.List("status", "accessModes")) }),
	"claimCapacity": of(func(o object.Object) string {
		if o.Text("spec", "volumeName") == "" {
			return ""
		}
		return text(o.At("status", "capacity", "storage"), "0")
	}),
	"claim": of(func(o object.Object) string {
		if o.At("spec", "claimRef") == nil {
			return ""
		}
		return o.Text("spec", "claimRef", "namespace") + "/" + o.Text("spec", "claimRef", "name")
	}),
	"volume": of(func(o object.Object) string {
		if o.At("metadata", "deletionTimestamp") != nil {
			return "Terminating"
		}
		return o.Text("status", "phase")
	}),

	"healthy": of(func(o object.Object) string {
		switch health(o).Text("status") {
		case "True":
			return "Healthy"
		case "False":
			return "Unhealthy"
		}
		return "Unknown"
	}),
	"component":      of(func(o object.Object) string { return health(o).Text("message") }),
	"componentError": of(func(o object.Object) string { return health(o).Text("error") }),

	"role":     of(func(o object.Object) string { return o.Text("roleRef", "kind") + "/" + o.Text("roleRef", "name") }),
	"users":    of(func(o object.Object) string { return subjects(o, "User") }),
	"groups":   of(func(o object.Object) string { return subjects(o, "Group") }),
	"accounts": of(func(o object.Object) string { return subjects(o, "ServiceAccount") }),

	"requests": of(func(o object.Object) string { return quota(o, false) }),
	"limits":   of(func(o object.Object) string { return quota(o, true) }),

	"controller": of(func(o object.Object) string {
		owner := o.Owner()
		if owner == nil {
			return none
		}
		kind := strings.ToLower(owner.Kind())
		if group := owner.Group(); group != "" {
			kind += "." + group
		}
		return kind + "/" + owner.Text("name")
	}),
	"dangling": of(func(o object.Object) string { return cmp.Or(object.Condition(o, "Dangling").Text("status"), "?") }),
	"shares": of(func(o object.Object) string {
		return text(cmp.Or(o.At("spec", "limited", "nominalConcurrencyShares"), o.At("spec", "exempt", "nominalConcurrencyShares")), none)
	}),
	"cidrs": of(func(o object.Object) string {
		var all []string
		for _, v := range o.List("spec", "cidrs") {
			all = append(all, fmt.Sprint(v))
		}
		return strings.Join(all, ",")
	}),
	"parent": of(func(o object.Object) string {
		p := object.Object(o.Map("spec", "parentRef"))
		parts := []string{p.Text("resource"), p.Text("namespace"), p.Text("name")}
		if group := p.Text("group"); group != "" {
			parts[0] += "." + group
		}
		return strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), "/")
	}),
	"backend": of(func(o object.Object) string {
		if o.At("spec", "service") == nil {
			return "Local"
		}
		return o.Text("spec", "service", "namespace") + "/" + o.Text("spec", "service", "name")
	}),
	"available": of(func(o object.Object) string {
		c := object.Condition(o, "Available")
		switch status := c.Text("status"); status {
		case "":
			return "Unknown"
		case "True":
			return status
		default:
			return fmt.Sprintf("%s (%s)", status, c.Text("reason"))
		}
	}),
}

// health is the condition of a component, which has no status around it.
func health(o object.Object) object.Object {
	for _, c := range o.Items("conditions") {
		return c
	}
	return nil
}

// Labels writes labels as key=value,key=value.
func Labels(m object.Map) string {
	var all []string
	for _, key := range slices.Sorted(maps.Keys(m)) {
		all = append(all, key+"="+text(m[key], ""))
	}
	return cmp.Or(strings.Join(all, ","), none)
}

func selector(m object.Map) string { return cmp.Or(object.SelectorOf(m).String(), none) }

func job(o object.Object) string {
	if o.At("metadata", "deletionTimestamp") != nil {
		return "Terminating"
	}
	for _, kind := range []string{"Complete", "Failed", "Suspended", "FailureTarget", "SuccessCriteriaMet"} {
		if object.Condition(o, kind).Text("status") == "True" {
			return kind
		}
	}
	return "Running"
}

func completions(o object.Object) string {
	done, wanted := o.Int("status", "succeeded"), o.At("spec", "completions")
	if wanted != nil {
		return fmt.Sprintf("%d/%v", done, wanted)
	}
	if n := o.Int("spec", "parallelism"); n > 1 {
		return fmt.Sprintf("%d/1 of %d", done, n)
	}
	return fmt.Sprintf("%d/1", done)
}

func duration(o object.Object, now time.Time) string {
	from, to := o.Time("status", "startTime"), o.Time("status", "completionTime")
	if from.IsZero() {
		return ""
	}
	if to.IsZero() {
		to = now
	}
	return object.Age(to.Sub(from))
}

func lastSchedule(o object.Object, now time.Time) string {
	t := o.Time("status", "lastScheduleTime")
	if t.IsZero() {
		return none
	}
	return object.Since(now, t)
}

func balanced(o object.Object) string {
	return list(o.Items("status", "loadBalancer", "ingress"), func(i object.Object) string { return cmp.Or(i.Text("ip"), i.Text("hostname")) })
}

func externalIP(o object.Object) string {
	var all []string
	for _, ip := range o.List("spec", "externalIPs") {
		all = append(all, fmt.Sprint(ip))
	}
	switch o.Text("spec", "type") {
	case "ExternalName":
		return o.Text("spec", "externalName")
	case "LoadBalancer":
		if ips := balanced(o); ips != none {
			all = append([]string{ips}, all...)
		}
		if len(all) == 0 {
			return "<pending>"
		}
	}
	return cmp.Or(strings.Join(all, ","), none)
}

// few joins the first three and says how many more there are.
func few(all []string, missing string) string {
	if len(all) > 3 {
		return fmt.Sprintf("%s + %d more...", strings.Join(all[:3], ","), len(all)-3)
	}
	return cmp.Or(strings.Join(all, ","), missing)
}

func endpoints(o object.Object) string {
	var all []string
	for _, set := range o.Items("subsets") {
		ports := set.Items("ports")
		if len(ports) == 0 {
			ports = []object.Object{nil}
		}
		for _, port := range ports {
			for _, a := range set.Items("addresses") {
				one := a.Text("ip")
				if port != nil {
					one += ":" + strconv.FormatInt(port.Int("port"), 10)
				}
				all = append(all, one)
			}
		}
	}
	return few(all, none)
}

func slicePorts(o object.Object) string {
	var all []string
	for _, p := range o.Items("ports") {
		all = append(all, text(p["port"], "*"))
	}
	return few(all, "<unset>")
}

func sliceEndpoints(o object.Object) string {
	var all []string
	for _, e := range o.Items("endpoints") {
		for _, a := range e.List("addresses") {
			all = append(all, fmt.Sprint(a))
		}
	}
	return few(all, "<unset>")
}

func nodeStatus(o object.Object) string {
	status := "Unknown"
	switch object.Condition(o, "Ready").Text("status") {
	case "":
	case "True":
		status = "Ready"
	default:
		status = "NotReady"
	}
	if o.True("spec", "unschedulable") {
		status += ",SchedulingDisabled"
	}
	return status
}

func roles(o object.Object) string {
	var all []string
	for key, value := range o.Labels() {
		role, is := strings.CutPrefix(key, "node-role.kubernetes.io/")
		if key == "kubernetes.io/role" {
			role, is = value, true
		}
		if is && role != "" {
			all = append(all, role)
		}
	}
	slices.Sort(all)
	return cmp.Or(strings.Join(all, ","), none)
}

func address(o object.Object, kind string) string {
	for _, a := range o.Items("status", "addresses") {
		if a.Text("type") == kind {
			return a.Text("address")
		}
	}
	return none
}

// FirstSeen is when an event happened first.
func FirstSeen(o object.Object) time.Time {
	if t := o.Time("firstTimestamp"); !t.IsZero() {
		return t
	}
	return o.Time("eventTime")
}

// LastSeen is when an event happened last.
func LastSeen(o object.Object) time.Time {
	if t := o.Time("series", "lastObservedTime"); !t.IsZero() {
		return t
	}
	if t := o.Time("lastTimestamp"); !t.IsZero() {
		return t
	}
	return FirstSeen(o)
}

func modes(all object.List) string {
	short := map[string]string{"ReadWriteOnce": "RWO", "ReadOnlyMany": "ROX", "ReadWriteMany": "RWX", "ReadWriteOncePod": "RWOP"}
	var words []string
	for _, v := range all {
		words = append(words, short[fmt.Sprint(v)])
	}
	return strings.Join(words, ",")
}

func subjects(o object.Object, kind string) string {
	var all []string
	for _, s := range o.Items("subjects") {
		if s.Kind() != kind {
			continue
		}
		name := s.Text("name")
		if kind == "ServiceAccount" {
			name = s.Text("namespace") + "/" + name
		}
		all = append(all, name)
	}
	return strings.Join(all, ", ")
}

func quota(o object.Object, limits bool) string {
	hard, used := o.Map("status", "hard"), o.Map("status", "used")
	var all []string
	for _, key := range slices.Sorted(maps.Keys(hard)) {
		if strings.HasPrefix(key, "limits.") == limits {
			all = append(all, fmt.Sprintf("%s: %v/%v", key, used[key], hard[key]))
		}
	}
	return strings.Join(all, ", ")
}
