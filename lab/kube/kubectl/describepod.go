package kubectl

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"quorumlab/lab/kube/object"
)

func (p *page) pod() {
	o := p.about
	p.head("name namespace")
	p.fields(0, o, field{"Priority", "spec.priority?"}, field{"Priority Class Name", "spec.priorityClassName?"},
		field{"Runtime Class Name", "spec.runtimeClassName?"}, field{"Service Account", "spec.serviceAccountName?"})
	node := o.Text("spec", "nodeName")
	if node != "" {
		node += "/" + o.Text("status", "hostIP")
	}
	p.put(0, "Node:\t%s", orNone(node))
	p.fields(0, o, field{"Start Time", "status.startTime?"})
	p.head("labels annotations")
	phase := o.Text("status", "phase")
	if gone := o.Time("metadata", "deletionTimestamp"); !gone.IsZero() && phase != "Failed" && phase != "Succeeded" {
		p.put(0, "Status:\tTerminating (lasts %s)", object.Since(p.Now(), gone))
		p.put(0, "Termination Grace Period:\t%ds", o.Int("metadata", "deletionGracePeriodSeconds"))
	} else {
		p.put(0, "Status:\t%s", phase)
	}
	p.fields(0, o, field{"Reason", "status.reason?"}, field{"Message", "status.message?"},
		field{"SeccompProfile", "spec.securityContext.seccompProfile.type?"}, field{"IP", "status.podIP"})
	if ips := o.Items("status", "podIPs"); len(ips) == 0 {
		p.put(0, "IPs:\t<none>")
	} else {
		p.put(0, "IPs:")
		for _, ip := range ips {
			p.fields(1, ip, field{"IP", "ip"})
		}
	}
	p.head("controlled")
	p.fields(0, o, field{"Nominated Node Name", "status.nominatedNodeName?"})
	if len(o.List("spec", "initContainers")) > 0 {
		p.containers("Init Containers", "", o.Items("spec", "initContainers"), o.Items("status", "initContainerStatuses"))
	}
	p.containers("Containers", "", o.Items("spec", "containers"), o.Items("status", "containerStatuses"))
	if beside := o.Items("spec", "ephemeralContainers"); len(beside) > 0 {
		p.containers("Ephemeral Containers", "", beside, o.Items("status", "ephemeralContainerStatuses"))
	}
	if conditions := o.Items("status", "conditions"); len(conditions) > 0 {
		p.put(0, "Conditions:\n  Type\tStatus")
		for _, c := range conditions {
			p.put(1, "%s \t%s ", c.Text("type"), c.Text("status"))
		}
	}
	p.volumes("", o.Items("spec", "volumes"))
	p.fields(0, o, field{"QoS Class", "status.qosClass|BestEffort"})
	p.pairs("Node-Selectors", o.Map("spec", "nodeSelector"))
	p.lines("Tolerations", tolerations(o.Items("spec", "tolerations")))
	p.told()
}

// template describes the pods that something makes.
func (p *page) template(t object.Object) {
	spec := object.Object(t.Map("spec"))
	p.put(0, "Pod Template:")
	p.pairs("  Labels", t.Map("metadata", "labels"))
	if given := t.Map("metadata", "annotations"); len(given) > 0 {
		p.annotations("  Annotations", given)
	}
	p.fields(0, spec, field{"  Service Account", "serviceAccountName?"})
	if first := spec.Items("initContainers"); len(first) > 0 {
		p.containers("Init Containers", "  ", first, nil)
	}
	p.containers("Containers", "  ", spec.Items("containers"), nil)
	p.volumes("  ", spec.Items("volumes"))
	p.fields(0, spec, field{"  Priority Class Name", "priorityClassName?"})
	p.pairs("  Node-Selectors", spec.Map("nodeSelector"))
	p.lines("  Tolerations", tolerations(spec.Items("tolerations")))
}

func tolerations(given []object.Object) (all []string) {
	slices.SortStableFunc(given, func(a, b object.Object) int { return strings.Compare(a.Text("key"), b.Text("key")) })
	for _, t := range given {
		text := t.Text("key")
		if v := t.Text("value"); v != "" {
			text += "=" + v
		}
		if effect := t.Text("effect"); effect != "" {
			text += ":" + effect
		}
		if t.Text("operator") == "Exists" && t.Text("value") == "" {
			text = strings.TrimSpace(text + " op=Exists")
		}
		if t.At("tolerationSeconds") != nil {
			text += fmt.Sprintf(" for %ds", t.Int("tolerationSeconds"))
		}
		all = append(all, text)
	}
	return all
}

// containers describes those of a pod, with what runs of them, or of a template, which stand
// a little to the right.
func (p *page) containers(title, indent string, all, states []object.Object) {
	p.put(0, "%s%s:", indent, title)
	for _, c := range all {
		var state object.Object
		for _, s := range states {
			if s.Text("name") == c.Text("name") {
				state = s
			}
		}
		p.put(1, "%s%s:", indent[:len(indent)/2], c.Text("name"))
		if state != nil {
			p.fields(2, state, field{"Container ID", "containerID"})
		}
		p.fields(2, c, field{"Image", "image"})
		if state != nil {
			p.fields(2, state, field{"Image ID", "imageID"})
		}
		p.ports("Port", "containerPort", c.Items("ports"))
		p.ports("Host Port", "hostPort", c.Items("ports"))
		p.fields(2, c, field{"SeccompProfile", "securityContext.seccompProfile.type?"})
		for _, one := range []field{{"Command", "command"}, {"Args", "args"}} {
			if words := texts(c.List(one.path)); len(words) > 0 {
				p.put(2, "%s:", one.title)
				for _, line := range strings.Split(strings.Join(words, "\n"), "\n") {
					p.put(3, "%s", line)
				}
			}
		}
		if state != nil {
			p.state("State", state.Map("state"))
			if last := state.Map("lastState"); last["terminated"] != nil {
				p.state("Last State", last)
			}
			ready := "False"
			if state.True("ready") {
				ready = "True"
			}
			p.put(2, "Ready:\t%s\n    Restart Count:\t%d", ready, state.Int("restartCount"))
		}
		for _, one := range []field{{"Limits", "limits"}, {"Requests", "requests"}} {
			if amounts := c.Map("resources", one.path); len(amounts) > 0 {
				p.amounts(2, one.title, amounts)
			}
		}
		for _, one := range []field{{"Liveness", "livenessProbe"}, {"Readiness", "readinessProbe"}, {"Startup", "startupProbe"}} {
			if probe := c.Map(one.path); probe != nil {
				p.put(2, "%s:\t%s", one.title, probeText(probe))
			}
		}
		p.environment(c)
		p.mounts(c)
	}
}

// amounts writes a list of resources.
func (p *page) amounts(level int, title string, all object.Map) {
	p.put(level, "%s:", title)
	for _, name := range slices.Sorted(maps.Keys(all)) {
		p.put(level+1, "%s:\t%v", name, all[name])
	}
}

func (p *page) ports(title, which string, ports []object.Object) {
	var all []string
	for _, port := range ports {
		text := fmt.Sprintf("%d/%s", port.Int(which), cmp.Or(port.Text("protocol"), "TCP"))
		if name := port.Text("name"); name != "" {
			text += " (" + name + ")"
		}
		all = append(all, text)
	}
	if len(all) > 1 {
		title += "s"
	}
	p.put(2, "%s:\t%s", title, orNone(strings.Join(all, ", ")))
}

func (p *page) state(title string, state object.Object) {
	switch {
	case state["running"] != nil:
		p.put(2, "%s:\tRunning", title)
		p.fields(3, state, field{"Started", "running.startedAt"})
	case state["terminated"] != nil:
		p.put(2, "%s:\tTerminated", title)
		p.fields(3, state.Map("terminated"), field{"Reason", "reason?"}, field{"Message", "message?"}, field{"Exit Code", "exitCode|0"},
			field{"Signal", "signal?"}, field{"Started", "startedAt"}, field{"Finished", "finishedAt"})
	default:
		p.put(2, "%s:\tWaiting", title)
		p.fields(3, state, field{"Reason", "waiting.reason?"})
	}
}

func probeText(probe object.Object) string {
	text := "unknown"
	switch {
	case probe["exec"] != nil:
		text = fmt.Sprintf("exec %v", texts(probe.List("exec", "command")))
	case probe["httpGet"] != nil:
		get := object.Object(probe.Map("httpGet"))
		path := get.Text("path")
		if !strings.HasPrefix(path, "/") {
			path = "/" + path
		}
		text = fmt.Sprintf("http-get %s://%s:%v%s", strings.ToLower(cmp.Or(get.Text("scheme"), "http")), get.Text("host"), get["port"], path)
	case probe["tcpSocket"] != nil:
		text = fmt.Sprintf("tcp-socket %s:%v", probe.Text("tcpSocket", "host"), probe.At("tcpSocket", "port"))
	case probe["grpc"] != nil:
		text = fmt.Sprintf("grpc <pod>:%v %s", probe.At("grpc", "port"), probe.Text("grpc", "service"))
	}
	or := func(name string, other int64) int64 {
		if n := probe.Int(name); n != 0 {
			return n
		}
		return other
	}
	return fmt.Sprintf("%s delay=%ds timeout=%ds period=%ds #success=%d #failure=%d", text,
		probe.Int("initialDelaySeconds"), or("timeoutSeconds", 1), or("periodSeconds", 10), or("successThreshold", 1), or("failureThreshold", 3))
}

func (p *page) environment(c object.Object) {
	if from := c.Items("envFrom"); len(from) > 0 {
		p.put(2, "Environment Variables from:")
		for _, one := range from {
			kind, ref := "ConfigMap", object.Object(one.Map("configMapRef"))
			if ref == nil {
				kind, ref = "Secret", one.Map("secretRef")
			}
			if prefix := one.Text("prefix"); prefix != "" {
				kind += " with prefix '" + prefix + "'"
			}
			p.put(3, "%s\t%s\tOptional: %t", ref.Text("name"), kind, ref.True("optional"))
		}
	}
	all := c.Items("env")
	if len(all) == 0 {
		p.put(2, "Environment:\t<none>")
		return
	}
	p.put(2, "Environment:")
	for _, e := range all {
		text := strings.ReplaceAll(e.Text("value"), "\n", "\n\t")
		from := object.Object(e.Map("valueFrom"))
		switch {
		case from["fieldRef"] != nil:
			path := from.Text("fieldRef", "fieldPath")
			if strings.HasPrefix(path, "metadata.") && p.about.Kind() == "Pod" {
				text = p.about.Text(strings.Split(path, ".")...)
			}
			text += " (" + cmp.Or(from.Text("fieldRef", "apiVersion"), "v1") + ":" + path + ")"
		case from["resourceFieldRef"] != nil:
			text = amountOf(c, from.Map("resourceFieldRef")) + " (" + from.Text("resourceFieldRef", "resource") + ")"
		case from["secretKeyRef"] != nil:
			text = fmt.Sprintf("<set to the key '%s' in secret '%s'>\tOptional: %t", from.Text("secretKeyRef", "key"), from.Text("secretKeyRef", "name"), from.True("secretKeyRef", "optional"))
		case from["configMapKeyRef"] != nil:
			text = fmt.Sprintf("<set to the key '%s' of config map '%s'>\tOptional: %t", from.Text("configMapKeyRef", "key"), from.Text("configMapKeyRef", "name"), from.True("configMapKeyRef", "optional"))
		}
		p.put(3, "%s:\t%s", e.Text("name"), text)
	}
}

// amountOf is what a container reads of its own resources: whole units, rounded up.
func amountOf(c, ref object.Object) string {
	which, name, _ := strings.Cut(ref.Text("resource"), ".")
	has, err := object.ParseQuantity(c.At("resources", which, name))
	if err != nil && which == "limits" {
		return "node allocatable"
	}
	unit, err := object.ParseQuantity(ref["divisor"])
	if err != nil || unit.Milli <= 0 {
		unit.Milli = 1000
	}
	return fmt.Sprint((has.Milli + unit.Milli - 1) / unit.Milli)
}

func (p *page) mounts(c object.Object) {
	all := c.Items("volumeMounts")
	if len(all) == 0 {
		p.put(2, "Mounts:\t<none>")
		return
	}
	slices.SortStableFunc(all, func(a, b object.Object) int { return strings.Compare(a.Text("mountPath"), b.Text("mountPath")) })
	p.put(2, "Mounts:")
	for _, m := range all {
		how := "rw"
		if m.True("readOnly") {
			how = "ro"
		}
		if sub := m.Text("subPath"); sub != "" {
			how += fmt.Sprintf(",path=%q", sub)
		}
		p.put(3, "%s from %s (%s)", m.Text("mountPath"), m.Text("name"), how)
	}
}

// volumeKinds are the volumes that people meet, with what is told of each.
var volumeKinds = []struct {
	name, text string
	fields     []field
}{
	{"hostPath", "HostPath (bare host directory volume)", []field{{"Path", "path"}, {"HostPathType", "type"}}},
	{"emptyDir", "EmptyDir (a temporary directory that shares a pod's lifetime)", []field{{"Medium", "medium"}, {"SizeLimit", "sizeLimit|<unset>"}}},
	{"secret", "Secret (a volume populated by a Secret)", []field{{"SecretName", "secretName"}, {"Optional", "optional|false"}}},
	{"configMap", "ConfigMap (a volume populated by a ConfigMap)", []field{{"Name", "name"}, {"Optional", "optional|false"}}},
	{"persistentVolumeClaim", "PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)", []field{{"ClaimName", "claimName"}, {"ReadOnly", "readOnly|false"}}},
	{"nfs", "NFS (an NFS mount that lasts the lifetime of a pod)", []field{{"Server", "server"}, {"Path", "path"}, {"ReadOnly", "readOnly|false"}}},
	{"local", "LocalVolume (a persistent volume backed by local storage on a node)", []field{{"Path", "path"}}},
	{"csi", "CSI (a Container Storage Interface (CSI) volume source)", []field{{"Driver", "driver"}, {"FSType", "fsType"}, {"VolumeHandle", "volumeHandle"}, {"ReadOnly", "readOnly|false"}}},
	{"downwardAPI", "DownwardAPI (a volume populated by information about the pod)", nil},
	{"projected", "Projected (a volume that contains injected data from multiple sources)", nil},
}

// sourceKinds are what a projected volume is made of.
var sourceKinds = map[string][]field{
	"secret":              {{"SecretName", "name"}, {"Optional", "optional|false"}},
	"configMap":           {{"ConfigMapName", "name"}, {"Optional", "optional|false"}},
	"serviceAccountToken": {{"TokenExpirationSeconds", "expirationSeconds"}},
	"downwardAPI":         {{"DownwardAPI", "|true"}},
}

func (p *page) volumes(indent string, all []object.Object) {
	if len(all) == 0 {
		p.put(0, "%sVolumes:\t<none>", indent)
		return
	}
	p.put(0, "%sVolumes:", indent)
	for _, v := range all {
		p.put(1, "%s%s:", indent[:len(indent)/2], v.Text("name"))
		p.source(v)
	}
}

// source tells what a volume stands for.
func (p *page) source(v object.Object) {
	for _, kind := range volumeKinds {
		if v[kind.name] == nil {
			continue
		}
		volume := object.Object(v.Map(kind.name))
		p.put(2, "Type:\t%s", kind.text)
		p.fields(2, volume, kind.fields...)
		if kind.name == "csi" {
			attributes := pairs(volume.Map("volumeAttributes"))
			for i := range attributes {
				attributes[i] = "    " + attributes[i]
			}
			p.lines("    VolumeAttributes", attributes)
		}
		for _, source := range volume.Items("sources") {
			for _, name := range slices.Sorted(maps.Keys(source)) {
				p.fields(2, source.Map(name), sourceKinds[name]...)
			}
		}
		if items := volume.Items("items"); kind.name == "downwardAPI" {
			p.put(2, "Items:")
			for _, one := range items {
				p.put(3, "%s -> %s", cmp.Or(one.Text("fieldRef", "fieldPath"), one.Text("resourceFieldRef", "resource")), one.Text("path"))
			}
		}
		return
	}
	p.put(2, "Type:\t<unknown>")
}
