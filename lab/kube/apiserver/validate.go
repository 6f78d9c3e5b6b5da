package apiserver

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"

	"quorumlab/lab/kube/object"
	"quorumlab/lab/machine/cron"
)

// problem is what is wrong with a field: its path, the kind of mistake, and the rest of the
// message.
type problem struct{ field, kind, text string }

func (p problem) message() string {
	if p.text == "" {
		return p.kind
	}
	return p.kind + ": " + p.text
}

// reasons of a status's causes.
var reasons = map[string]string{
	"Required value": "FieldValueRequired", "Invalid value": "FieldValueInvalid", "Duplicate value": "FieldValueDuplicate", "Unsupported value": "FieldValueNotSupported", "Forbidden": "FieldValueForbidden",
}

// invalid refuses an object for what is wrong with it.
func invalid(t target, problems ...problem) *object.Status {
	var texts []string
	causes := object.List{}
	for _, p := range problems {
		texts = append(texts, p.field+": "+p.message())
		causes = append(causes, object.Map{"reason": reasons[p.kind], "message": p.message(), "field": p.field})
	}
	text := texts[0]
	if len(texts) > 1 {
		text = "[" + strings.Join(texts, ", ") + "]"
	}
	kind := t.Kind
	if t.Group != "" {
		kind += "." + t.Group
	}
	s := object.Refuse(422, "Invalid", "%s %q is invalid: %s", kind, t.name, text)
	s.Details = object.Map{"name": t.name, "kind": t.Kind, "causes": causes}
	if t.Group != "" {
		s.Details["group"] = t.Group
	}
	return s
}

// form is what a name must look like, and how messages say it.
type form struct {
	is   func() *regexp.Regexp // most worlds never need it
	most int
	text string
}

func newForm(expression string, most int, rule, examples string) form {
	return form{sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile("^" + expression + "$") }), most, rule + " (e.g. " + examples + ", regex used for validation is '" + expression + "')"}
}

var (
	subdomain = newForm(`[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*`, 253,
		"a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character", "'example.com'")
	word = newForm(`[a-z0-9]([-a-z0-9]*[a-z0-9])?`, 63,
		"a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character", "'my-name',  or '123-abc'")
	host = newForm(`[a-z]([-a-z0-9]*[a-z0-9])?`, 63,
		"a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character", "'my-name',  or 'abc-123'")
	labelValue = newForm(`(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?`, 63,
		"a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character", "'MyValue',  or 'my_value',  or '12345'")
	qualified = newForm(`([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]`, 63,
		"name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character", "'MyName',  or 'my.name',  or '123-abc'")
	dataKey = newForm(`[-._a-zA-Z0-9]+`, 253, "a valid config key must consist of alphanumeric characters, '-', '_' or '.'", "'key.name',  or 'KEY_NAME',  or 'key-name'")
)

// check gives what is wrong with a text.
func (f form) check(field, text string) []problem {
	switch {
	case text == "":
		return []problem{{field, "Required value", ""}}
	case len(text) > f.most:
		return []problem{{field, "Invalid value", fmt.Sprintf("%q: must be no more than %d characters", text, f.most)}}
	case !f.is().MatchString(text):
		return []problem{{field, "Invalid value", fmt.Sprintf("%q: %s", text, f.text)}}
	}
	return nil
}

// validate holds an object to the rules of its kind; was is what there is, nil for a new one.
func validate(t target, o, was object.Object) error {
	t.name = o.Name()
	all := metadata(t, o)
	spec := object.Object(o.Map("spec"))
	if t.version != nil {
		if all = append(all, conform(t.schema(), object.Map(o), "")...); len(all) > 0 {
			return invalid(t, all...)
		}
		return nil
	}
	switch t.Kind {
	case "CustomResourceDefinition":
		all = append(all, definitionProblems(o)...)
	case "Pod":
		all = append(all, podSpec("spec", spec, "")...)
		switch {
		case was == nil:
		case t.resource() == besidePods:
			all = append(all, stay(was, o)...)
		case len(was.List("spec", "containers")) != len(spec.List("containers")):
			all = append(all, problem{"spec.containers", "Forbidden", "pod updates may not add or remove containers"})
		case !onlyImages(was, o):
			all = append(all, problem{"spec", "Forbidden", "pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)"})
		}
	case "Deployment", "ReplicaSet", "DaemonSet", "StatefulSet":
		if t.Kind == "StatefulSet" && was != nil {
			all = append(all, fixed(spec, was.Map("spec"))...)
			was = nil
		}
		all = append(all, workload(spec, was)...)
	case "Job":
		if was != nil && !object.Equal(was.At("spec", "template"), spec["template"]) {
			all = append(all, problem{"spec.template", "Invalid value", string(object.Encode(spec["template"])) + ": field is immutable"})
		}
		policy := spec.Text("template", "spec", "restartPolicy")
		all = append(all, podSpec("spec.template.spec", spec.Map("template", "spec"), "")...)
		if policy == "Always" {
			all = append(all, problem{"spec.template.spec.restartPolicy", "Required value", `valid values: "OnFailure", "Never"`})
		}
	case "PriorityClass":
		if o.Int("value") > 1000000000 && !strings.HasPrefix(o.Name(), "system-") {
			all = append(all, problem{"value", "Forbidden", "maximum allowed value of a user defined priority is 1000000000"})
		}
	case "CronJob":
		if spec.Text("jobTemplate", "spec", "template", "spec", "restartPolicy") == "Always" {
			all = append(all, problem{"spec.jobTemplate.spec.template.spec.restartPolicy", "Required value", `valid values: "OnFailure", "Never"`})
		}
		if fields := strings.Fields(spec.Text("schedule")); len(fields) != 5 && !strings.HasPrefix(spec.Text("schedule"), "@") {
			all = append(all, problem{"spec.schedule", "Invalid value", fmt.Sprintf("%q: expected exactly 5 fields, found %d: %v", spec.Text("schedule"), len(fields), fields)})
		} else if _, err := cron.ParseKubernetes(spec.Text("schedule")); err != nil {
			all = append(all, problem{"spec.schedule", "Invalid value", fmt.Sprintf("%q: %v", spec.Text("schedule"), err)})
		}
	case "Service":
		if spec.Text("type") != "ExternalName" && spec.Text("clusterIP") != "None" && len(spec.List("ports")) == 0 {
			all = append(all, problem{"spec.ports", "Required value", ""})
		}
		for i, port := range spec.Items("ports") {
			if port.Text("name") == "" && len(spec.List("ports")) > 1 {
				all = append(all, problem{fmt.Sprintf("spec.ports[%d].name", i), "Required value", ""})
			}
			all = append(all, supported(fmt.Sprintf("spec.ports[%d].protocol", i), port.Text("protocol"), "SCTP", "TCP", "UDP")...)
			if n := port.Int("port"); n < 1 || n > 65535 {
				all = append(all, problem{fmt.Sprintf("spec.ports[%d].port", i), "Invalid value", fmt.Sprintf("%d: must be between 1 and 65535, inclusive", n)})
			}
			if n, ok := port.At("targetPort").(int64); ok && (n < 1 || n > 65535) {
				all = append(all, problem{fmt.Sprintf("spec.ports[%d].targetPort", i), "Invalid value", fmt.Sprintf("%d: must be between 1 and 65535, inclusive", n)})
			}
		}
		all = append(all, supported("spec.type", spec.Text("type"), "ClusterIP", "ExternalName", "LoadBalancer", "NodePort")...)
	case "PersistentVolume":
		all = append(all, volumeProblems(o, was)...)
	case "PersistentVolumeClaim":
		all = append(all, claimProblems(o, was)...)
	case "StorageClass":
		all = append(all, classProblems(o, was)...)
	case "ResourceQuota":
		all = append(all, quotaScopes(spec)...)
	case "ConfigMap", "Secret":
		for _, key := range strings.Fields(secretKeys[o.Text("type")]) {
			if _, has := o.Map("data")[key]; !has {
				all = append(all, problem{"data[" + key + "]", "Required value", ""})
			}
		}
		for _, key := range sorted(o.Map("data")) {
			all = append(all, dataKey.check("data["+key+"]", key)...)
		}
		if was.True("immutable") && !sameBut(was, o) {
			all = append(all, problem{"data", "Forbidden", "field is immutable when `immutable` is set"})
		}
	case "CertificateSigningRequest":
		if was == nil {
			all = append(all, signing(spec)...)
		}
	case "ClusterRoleBinding", "RoleBinding":
		if was != nil && !object.Equal(was["roleRef"], o["roleRef"]) {
			all = append(all, problem{"roleRef", "Invalid value", string(object.Encode(o["roleRef"])) + ": cannot change roleRef"})
		}
	}
	all = append(append(all, held(t.Kind, "", o)...), mistakes(o)...)
	if len(all) > 0 {
		return invalid(t, all...)
	}
	return nil
}

// fixed refuses changes of a stateful set that would not reach the pods it has.
func fixed(spec, was object.Map) []problem {
	for _, field := range sorted(object.Map(merged(object.Object(was), object.Object(spec)))) {
		if !strings.Contains(" replicas ordinals template updateStrategy revisionHistoryLimit persistentVolumeClaimRetentionPolicy minReadySeconds ", " "+field+" ") && !object.Equal(spec[field], was[field]) {
			return []problem{{"spec", "Forbidden", "updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden"}}
		}
	}
	return nil
}

func metadata(t target, o object.Object) (all []problem) {
	name, how := o.Name(), subdomain
	switch {
	case t.Kind == "Service":
		how = host
	case t.Kind == "Namespace":
		how = word
	case t.Group == rbacGroup || t.Kind == "APIService" || t.Kind == "Event" || t.Kind == "IPAddress":
		how = form{}
	}
	switch {
	case name == "":
		all = append(all, problem{"metadata.name", "Required value", "name or generateName is required"})
	case how.is != nil:
		all = append(all, how.check("metadata.name", name)...)
	case strings.ContainsAny(name, "/%"):
		all = append(all, problem{"metadata.name", "Invalid value", fmt.Sprintf("%q: may not contain '/'", name)})
	}
	return append(all, labels("metadata.labels", o.Map("metadata", "labels"))...)
}

func labels(field string, m object.Map) (all []problem) {
	for _, key := range sorted(m) {
		name := key[strings.LastIndexByte(key, '/')+1:]
		for _, p := range qualified.check(field, name) {
			p.text = strings.Replace(p.text, fmt.Sprintf("%q", name), fmt.Sprintf("%q", key), 1)
			all = append(all, p)
		}
		if value, _ := m[key].(string); value != "" {
			all = append(all, labelValue.check(field, value)...)
		}
	}
	return all
}

// secretKeys are what secrets of a type must have.
var secretKeys = map[string]string{
	"kubernetes.io/tls": "tls.crt tls.key", "kubernetes.io/basic-auth": "username password", "kubernetes.io/ssh-auth": "ssh-privatekey",
	"kubernetes.io/dockerconfigjson": ".dockerconfigjson", "kubernetes.io/dockercfg": ".dockercfg",
}

// workload checks what makes pods of a template.
func workload(spec, was object.Object) (all []problem) {
	selector := spec.Map("selector")
	pods := spec.Map("template", "metadata", "labels")
	if n := spec.Int("replicas"); n < 0 {
		all = append(all, problem{"spec.replicas", "Invalid value", fmt.Sprintf("%d: must be greater than or equal to 0", n)})
	}
	switch {
	case selector == nil:
		all = append(all, problem{"spec.selector", "Required value", ""})
		if pods != nil {
			all = append(all, problem{"spec.template.metadata.labels", "Invalid value", string(object.Encode(pods)) + ": `selector` does not match template `labels`"})
		}
	case !object.SelectorOf(selector).Matches(object.Texts(pods)):
		text := "{}"
		if pods != nil {
			text = string(object.Encode(pods))
		}
		all = append(all, problem{"spec.template.metadata.labels", "Invalid value", text + ": `selector` does not match template `labels`"})
	}
	if wrong := labels("spec.selector.matchLabels", object.Object(selector).Map("matchLabels")); len(wrong) > 0 {
		all = append(append(all, wrong...), problem{"spec.selector", "Invalid value", string(object.Encode(selector)) + ": invalid label selector"})
	}
	if was != nil && !object.Equal(was.At("spec", "selector"), spec["selector"]) {
		all = append(all, problem{"spec.selector", "Invalid value", string(object.Encode(selector)) + ": field is immutable"})
	}
	return append(all, podSpec("spec.template.spec", spec.Map("template", "spec"), "Always", spec.Items("volumeClaimTemplates")...)...)
}

// podSpec checks the pods that somebody wants; policy is the only restartPolicy that they may
// have, if there is one. claims are volumes that are made for each.
func podSpec(path string, spec object.Object, policy string, claims ...object.Object) (all []problem) {
	if len(spec.List("containers")) == 0 {
		return []problem{{path + ".containers", "Required value", ""}}
	}
	volumes := slices.Clone(claims)
	for i, v := range spec.Items("volumes") {
		if v["persistentVolumeClaim"] != nil && v.Text("persistentVolumeClaim", "claimName") == "" {
			all = append(all, problem{fmt.Sprintf("%s.volumes[%d].persistentVolumeClaim.claimName", path, i), "Required value", ""})
			continue
		}
		volumes = append(volumes, v)
	}
	seen := map[string]bool{}
	for _, list := range []string{"containers", "initContainers", "ephemeralContainers"} {
		for i, c := range spec.Items(list) {
			at := fmt.Sprintf("%s.%s[%d]", path, list, i)
			all = append(all, word.check(at+".name", c.Text("name"))...)
			if beside := c.Text("targetContainerName"); beside != "" && !seen[beside] {
				all = append(all, problem{at + ".targetContainerName", "Not found", fmt.Sprintf("%q", beside)})
			}
			if seen[c.Text("name")] {
				all = append(all, problem{at + ".name", "Duplicate value", fmt.Sprintf("%q", c.Text("name"))})
			}
			seen[c.Text("name")] = true
			if c.Text("image") == "" {
				all = append(all, problem{at + ".image", "Required value", ""})
			}
			for k, port := range c.Items("ports") {
				field := fmt.Sprintf("%s.ports[%d].containerPort", at, k)
				if n := port.Int("containerPort"); n == 0 {
					all = append(all, problem{field, "Required value", ""})
				} else if n < 1 || n > 65535 {
					all = append(all, problem{field, "Invalid value", fmt.Sprintf("%d: must be between 1 and 65535, inclusive", n)})
				}
			}
			for _, name := range []string{"livenessProbe", "readinessProbe", "startupProbe"} {
				for _, how := range []string{"httpGet", "tcpSocket"} {
					if probe := object.Object(c.Map(name, how)); probe != nil && probe["port"] == nil {
						all = append(all, problem{at + "." + name + "." + how + ".port", "Invalid value", "0: must be between 1 and 65535, inclusive"})
					}
				}
			}
			all = append(all, supported(at+".imagePullPolicy", c.Text("imagePullPolicy"), "Always", "IfNotPresent", "Never")...)
			all = append(all, amounts(at+".resources", object.Object(c.Map("resources")))...)
			for k, mount := range c.Items("volumeMounts") {
				if !hasVolume(volumes, mount.Text("name")) {
					all = append(all, problem{fmt.Sprintf("%s.volumeMounts[%d].name", at, k), "Not found", fmt.Sprintf("%q", mount.Text("name"))})
				}
			}
		}
	}
	valid := []string{"Always", "OnFailure", "Never"}
	if policy != "" {
		valid = []string{policy}
	}
	all = append(append(all, held("PodSpec", path, spec)...), podMistakes(path, spec)...)
	return append(all, supported(path+".restartPolicy", spec.Text("restartPolicy"), valid...)...)
}

// amounts checks what a container asks for, and that this is no more than it may have.
func amounts(path string, resources object.Object) (all []problem) {
	for _, field := range []string{"limits", "requests"} {
		for _, name := range sorted(resources.Map(field)) {
			at := path + "." + field + "[" + name + "]"
			if !strings.Contains(name, "/") && !strings.HasPrefix(name, "hugepages-") && !slices.Contains([]string{"cpu", "memory", "ephemeral-storage"}, name) {
				all = append(all, problem{at, "Invalid value", fmt.Sprintf("%q: must be a standard resource type or fully qualified", name)}, problem{at, "Invalid value", fmt.Sprintf("%q: must be a standard resource for containers", name)})
			}
			amount, err := object.ParseQuantity(resources.At(field, name))
			if err == nil && amount.Milli < 0 {
				all = append(all, problem{at, "Invalid value", fmt.Sprintf("%q: must be greater than or equal to 0", amount)})
			}
			most, given := resources.Map("limits")[name]
			if limit, wrong := object.ParseQuantity(most); field == "requests" && given && err == nil && wrong == nil && amount.Milli > limit.Milli {
				all = append(all, problem{path + ".requests", "Invalid value", fmt.Sprintf("%q: must be less than or equal to %s limit of %s", amount, name, limit)})
			}
		}
	}
	return all
}

func hasVolume(volumes []object.Object, name string) bool {
	return slices.ContainsFunc(volumes, func(v object.Object) bool { return v.Text("name") == name || v.Name() == name })
}

// onlyImages tells whether a pod has changed only where it may.
func onlyImages(was, o object.Object) bool {
	a, b := object.Object(was.Map("spec")).Clone(), object.Object(o.Map("spec")).Clone()
	for _, spec := range []object.Object{a, b} {
		for _, field := range []string{"activeDeadlineSeconds", "tolerations", "terminationGracePeriodSeconds", "schedulingGates"} {
			delete(spec, field)
		}
		for _, list := range []string{"containers", "initContainers"} {
			for _, c := range spec.Items(list) {
				delete(c, "image")
				delete(c, "imagePullPolicy")
			}
		}
	}
	return object.Equal(a, b)
}
