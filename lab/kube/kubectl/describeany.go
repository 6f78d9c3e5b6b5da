package kubectl

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode"

	"quorumlab/lab"
	"quorumlab/lab/kube/object"
)

// any describes kinds without a page of their own: all that the object has, by its fields.
func (p *page) any() {
	p.head("name namespace labels annotations")
	o := p.about.Clone()
	for _, field := range []string{"name", "namespace", "labels", "annotations", "managedFields"} {
		o.Remove("metadata", field)
	}
	p.tree(0, o)
	p.told()
}

func (p *page) tree(level int, m object.Map) {
	for _, key := range slices.Sorted(maps.Keys(m)) {
		title := titled(key)
		switch v := m[key].(type) {
		case object.Map:
			p.put(level, "%s:", title)
			p.tree(level+1, v)
		case object.List:
			p.put(level, "%s:", title)
			for _, one := range v {
				if below, ok := one.(object.Map); ok {
					p.tree(level+1, below)
				} else {
					p.put(level+1, "%v", one)
				}
			}
		default:
			p.put(level, "%s:\t%v", title, v)
		}
	}
}

// titled makes a title of a field's name: creationTimestamp is Creation Timestamp.
func titled(name string) string {
	if strings.ContainsFunc(name, func(r rune) bool { return !unicode.IsLetter(r) && r != '-' }) {
		return name
	}
	var words []string
	from := 0
	for i := 1; i <= len(name); i++ {
		// A word ends before a capital after a small letter, and before the last of several
		// capitals that begins a word.
		if i == len(name) || unicode.IsUpper(rune(name[i])) && (!unicode.IsUpper(rune(name[i-1])) || i+1 < len(name) && unicode.IsLower(rune(name[i+1]))) {
			word := name[from:i]
			if upper := strings.ToUpper(word); slices.Contains([]string{"API", "URL", "UID", "OSB", "GUID"}, upper) {
				word = upper
			}
			words = append(words, strings.ToUpper(word[:1])+word[1:])
			from = i
		}
	}
	return strings.Join(words, " ")
}

// small are the kinds whose page is a table.
var small = map[string]struct {
	head   string
	fields []field
	more   func(*page)
	silent bool // events are not shown
}{
	"Namespace":          {"name labels annotations", []field{{"Status", "status.phase"}}, (*page).namespace, true},
	"Secret":             {"name namespace labels annotations", nil, (*page).secret, true},
	"ConfigMap":          {"name namespace labels annotations", nil, (*page).configMap, false},
	"ServiceAccount":     {"name namespace labels annotations", nil, (*page).account, false},
	"IngressClass":       {"name labels annotations", nil, (*page).ingressClass, false},
	"Role":               {"name labels annotations", nil, (*page).rules, true},
	"ClusterRole":        {"name labels annotations", nil, (*page).rules, true},
	"RoleBinding":        {"name labels annotations", nil, (*page).binding, true},
	"ClusterRoleBinding": {"name labels annotations", nil, (*page).binding, true},
	"PriorityClass": {"name", []field{
		{"Value", "value|0"}, {"GlobalDefault", "globalDefault|false"}, {"PreemptionPolicy", "preemptionPolicy|PreemptLowerPriority"}, {"Description", "description"}},
		func(p *page) { p.head("annotations") }, false},
	"ResourceQuota": {"name namespace", nil, func(p *page) { p.quota(0, p.about) }, true},
	"LimitRange":    {"name namespace", nil, func(p *page) { p.limits("", "", p.about) }, true},
	"EndpointSlice": {"name namespace labels annotations", []field{{"AddressType", "addressType"}}, (*page).slice, false},
	"IPAddress": {"name labels annotations", nil, func(p *page) {
		p.put(0, "Parent Reference:")
		p.fields(1, p.about, field{"Group", "spec.parentRef.group"}, field{"Resource", "spec.parentRef.resource"},
			field{"Namespace", "spec.parentRef.namespace"}, field{"Name", "spec.parentRef.name"})
	}, false},
	"Endpoints": {"name namespace labels annotations", nil, (*page).endpoints, false},
	"PodDisruptionBudget": {"name namespace", []field{{"Min available", "spec.minAvailable?"}, {"Max unavailable", "spec.maxUnavailable?"}}, func(p *page) {
		p.head("selector")
		p.put(0, "Status:")
		p.fields(2, p.about, field{"Allowed disruptions", "status.disruptionsAllowed|0"}, field{"Current", "status.currentHealthy|0"},
			field{"Desired", "status.desiredHealthy|0"}, field{"Total", "status.expectedPods|0"})
	}, false},
}

func (p *page) namespace() {
	quotas := p.inside("resourcequotas")
	if len(quotas) == 0 {
		p.put(0, "\nNo resource quota.")
	} else {
		p.put(0, "\nResource Quotas")
		for _, q := range quotas {
			p.put(1, "Name:\t%s", q.Name())
			p.quota(1, q)
		}
	}
	limits := p.inside("limitranges")
	if len(limits) == 0 {
		p.put(0, "\nNo LimitRange resource.")
		return
	}
	p.limits("\nResource Limits\n", " ", limits...)
}

// limits is a table with each line behind an indent.
func (p *page) limits(title, indent string, all ...object.Object) {
	p.put(0, "%s%sType\tResource\tMin\tMax\tDefault Request\tDefault Limit\tMax Limit/Request Ratio\n%s----\t--------\t---\t---\t---------------\t-------------\t-----------------------", title, indent, indent)
	for _, l := range all {
		for _, one := range l.Items("spec", "limits") {
			columns := []string{"min", "max", "defaultRequest", "default", "maxLimitRequestRatio"}
			names := object.Map{}
			for _, c := range columns {
				maps.Copy(names, one.Map(c))
			}
			for _, name := range slices.Sorted(maps.Keys(names)) {
				row := indent + one.Text("type") + "\t" + name
				for _, c := range columns {
					v := one.At(c, name)
					if v == nil {
						v = "-"
					}
					row += fmt.Sprintf("\t%v", v)
				}
				p.put(0, "%s", row)
			}
		}
	}
}

// scopes tells of which pods a quota with scopes is.
var scopes = map[any]string{
	"Terminating":    "have an active deadline. These pods have a limited lifespan on a node before being actively terminated by the system.",
	"NotTerminating": "do not have an active deadline. These pods usually include long running pods whose container command is not expected to terminate.",
	"BestEffort":     "do not have resource requirements set. These pods have a best effort quality of service.",
	"NotBestEffort":  "have at least one resource requirement set. These pods have a burstable or guaranteed quality of service.",
}

func (p *page) quota(level int, q object.Object) {
	if given := q.List("spec", "scopes"); len(given) > 0 {
		p.put(level, "Scopes:\t%s", strings.Join(texts(given), ", "))
		for _, scope := range given {
			p.put(level, " * Matches all pods that %s", scopes[scope])
		}
	}
	p.put(level, "Resource\tUsed\tHard")
	dashes := "----"[min(level, 1):] // kubectl does so
	p.put(level, "--------\t%s\t%s", dashes, dashes)
	hard := q.Map("status", "hard")
	for _, name := range slices.Sorted(maps.Keys(hard)) {
		used := q.At("status", "used", name)
		if used == nil {
			used = 0
		}
		p.put(level, "%s\t%v\t%v", name, used, hard[name])
	}
}

// account writes the secrets of a service account, and which of them there are not.
func (p *page) account() {
	there := map[string]bool{}
	var tokens []string
	for _, s := range p.inside("secrets") {
		there[s.Name()] = true
		if s.Text("type") == accountToken && s.Annotation("kubernetes.io/service-account.name") == p.about.Name() {
			tokens = append(tokens, s.Name())
		}
	}
	for _, one := range []field{{"Image pull secrets", "imagePullSecrets"}, {"Mountable secrets", "secrets"}} {
		all := below(p.about[one.path], []string{"name"})
		for i, name := range all {
			if !there[name] {
				all[i] += " (not found)"
			}
		}
		p.lines(one.title, all)
	}
	p.lines("Tokens", tokens)
}

// accountToken is the type of secrets that hold the token of a service account.
const accountToken = "kubernetes.io/service-account-token"

func (p *page) secret() {
	p.put(0, "\nType:\t%s\n\nData\n====", p.about.Text("type"))
	data := p.about.Map("data")
	for _, key := range slices.Sorted(maps.Keys(data)) {
		value := object.Bytes(data[key])
		if key == "token" && p.about.Text("type") == accountToken {
			p.put(0, "%s:\t%s", key, value)
			continue
		}
		p.put(0, "%s:\t%d bytes", key, len(value))
	}
}

func (p *page) configMap() {
	p.put(0, "\nData\n====")
	data, binary := p.about.Map("data"), p.about.Map("binaryData")
	for _, key := range slices.Sorted(maps.Keys(data)) {
		p.put(0, "%s:\n----\n%v\n", key, data[key])
	}
	p.put(0, "\nBinaryData\n====")
	for _, key := range slices.Sorted(maps.Keys(binary)) {
		p.put(0, "%s: %d bytes", key, len(object.Bytes(binary[key])))
	}
	p.put(0, "")
}

// rules writes what a role allows, a line for each resource.
func (p *page) rules() {
	p.put(0, "PolicyRule:")
	p.put(1, "Resources\tNon-Resource URLs\tResource Names\tVerbs")
	p.put(1, "---------\t-----------------\t--------------\t-----")
	// Rules for the same things are one line with all of their verbs.
	type key struct{ group, resource, urls, names string }
	verbs := map[key][]string{}
	var keys []key
	add := func(k key, rule object.Object) {
		if verbs[k] == nil {
			keys = append(keys, k)
		}
		for _, v := range texts(rule.List("verbs")) {
			if !slices.Contains(verbs[k], v) {
				verbs[k] = append(verbs[k], v)
			}
		}
	}
	for _, rule := range p.about.Items("rules") {
		names := []string{""}
		if given := texts(rule.List("resourceNames")); given != nil {
			names = given
		}
		for _, group := range texts(rule.List("apiGroups")) {
			for _, r := range texts(rule.List("resources")) {
				if group != "" {
					plural, sub, has := strings.Cut(r, "/")
					r = plural + "." + group
					if has {
						r += "/" + sub
					}
				}
				for _, name := range names {
					add(key{group, r, "", name}, rule)
				}
			}
		}
		for _, url := range texts(rule.List("nonResourceURLs")) {
			add(key{"", "", url, ""}, rule)
		}
	}
	sorted := func(k key) string {
		return fmt.Sprintf("%v[%s]%s[%s]%s", verbs[k], k.group, k.resource, k.names, k.urls)
	}
	lab.SortStable(keys, func(a, b key) int { return strings.Compare(sorted(a), sorted(b)) })
	for _, k := range keys {
		p.put(1, "%s\t[%s]\t[%s]\t%v", k.resource, k.urls, k.names, verbs[k])
	}
}

func (p *page) binding() {
	p.put(0, "Role:")
	p.fields(1, p.about, field{"Kind", "roleRef.kind"}, field{"Name", "roleRef.name"})
	p.put(0, "Subjects:\n  Kind\tName\tNamespace\n  ----\t----\t---------")
	for _, s := range p.about.Items("subjects") {
		p.put(1, "%s\t%s\t%s", s.Kind(), s.Text("name"), s.Text("namespace"))
	}
}

func (p *page) slice() {
	ports := p.about.Items("ports")
	if len(ports) == 0 {
		p.put(0, "Ports:\t<unset>")
	} else {
		p.put(0, "Ports:\n  Name\tPort\tProtocol\n  ----\t----\t--------")
	}
	for _, port := range ports {
		p.put(1, "%s\t%d\t%s", cmp.Or(port.Text("name"), "<unset>"), port.Int("port"), port.Text("protocol"))
	}
	all := p.about.Items("endpoints")
	if len(all) == 0 {
		p.put(0, "Endpoints:\t<none>")
		return
	}
	p.put(0, "Endpoints:")
	for _, e := range all {
		p.put(1, "- Addresses:\t%s", strings.Join(texts(e.List("addresses")), ", "))
		p.put(2, "Conditions:")
		p.fields(3, e, field{"Ready", "conditions.ready|<unset>"})
		p.fields(2, e, field{"Hostname", "hostname|<unset>"})
		if to := object.Object(e.Map("targetRef")); to != nil {
			p.put(2, "TargetRef:\t%s/%s", to.Kind(), to.Text("name"))
		}
		p.fields(2, e, field{"NodeName", "nodeName|<unset>"}, field{"Zone", "zone|<unset>"})
	}
}

func (p *page) endpoints() {
	p.put(0, "Subsets:")
	for _, subset := range p.about.Items("subsets") {
		for _, one := range []field{{"Addresses", "addresses"}, {"NotReadyAddresses", "notReadyAddresses"}} {
			var ips []string
			for _, a := range subset.Items(one.path) {
				ips = append(ips, a.Text("ip"))
			}
			p.put(1, "%s:\t%s", one.title, orNone(strings.Join(ips, ",")))
		}
		if ports := subset.Items("ports"); len(ports) > 0 {
			p.put(1, "Ports:\n    Name\tPort\tProtocol\n    ----\t----\t--------")
			for _, port := range ports {
				p.put(2, "%s\t%d\t%s", cmp.Or(port.Text("name"), "<unset>"), port.Int("port"), port.Text("protocol"))
			}
		}
		p.put(0, "")
	}
}
