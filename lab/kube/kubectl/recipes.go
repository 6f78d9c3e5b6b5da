package kubectl

//lint:file-ignore ST1005 kubectl's own words

import (
	"crypto/tls"
	"encoding/base64"
	"errors"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/spf13/pflag"

	"quorumlab/lab/disk/files"
	"quorumlab/lab/kube/kustomize"
	"quorumlab/lab/kube/object"
)

// recipes are what `kubectl create` makes without a file.
var recipes = []recipe{
	{"ingress", "ingress", "Create an ingress with the specified name", nil, "ingress:", ingressFlags},
	{"deployment", "deployment", "Create a deployment with the specified name", []string{"image"}, "deployment:", func(_ *factory, set *pflag.FlagSet) func(object.Object, []string) error {
		images := set.StringSlice("image", nil, "Image names to run. A deployment can have multiple images set for multi-container pod.")
		port := set.Int32("port", -1, "The containerPort that this deployment exposes.")
		replicas := set.Int32P("replicas", "r", 1, "Number of replicas to create. Default is 1.")
		return func(o object.Object, command []string) error {
			if len(*images) > 1 && len(command) > 0 {
				return fmt.Errorf("cannot specify multiple --image options and command")
			}
			var containers object.List
			for _, image := range *images {
				c := object.Map{"name": containerName(image), "image": image, "resources": object.Map{}}
				if len(command) > 0 {
					c["command"] = object.ListOf(command)
				}
				if *port > 0 {
					c["ports"] = object.List{object.Map{"containerPort": int64(*port)}}
				}
				containers = append(containers, c)
			}
			labels := func() object.Map { return object.Map{"app": o.Name()} }
			o.Set(labels(), "metadata", "labels")
			o["status"] = object.Map{}
			o["spec"] = object.Map{
				"replicas": int64(*replicas), "strategy": object.Map{}, "selector": object.Map{"matchLabels": labels()},
				"template": object.Map{"metadata": object.Map{"labels": labels()}, "spec": object.Map{"containers": containers}},
			}
			return nil
		}
	}},
	{"namespace", "namespace", "Create a namespace with the specified name", nil, "", func(*factory, *pflag.FlagSet) func(object.Object, []string) error {
		return func(o object.Object, _ []string) error {
			o["spec"], o["status"] = object.Map{}, object.Map{}
			return nil
		}
	}},
	{"configmap", "configmap", "Create a config map from a local file, directory or literal value", nil, "configmap:", func(f *factory, set *pflag.FlagSet) func(object.Object, []string) error {
		from, hashed := pieces(set, false), appendHash(set)
		return func(o object.Object, _ []string) error {
			defer hashed(o)
			from.name = o.Name()
			all, err := from.read(f)
			for _, key := range slices.Sorted(maps.Keys(all)) {
				if text := all[key]; utf8.ValidString(text) {
					o.Set(text, "data", key)
				} else {
					o.Set(base64.StdEncoding.EncodeToString([]byte(text)), "binaryData", key)
				}
			}
			return err
		}
	}},
	{"generic", "secret", "Create a secret from a local file, directory, or literal value", nil, "secret", func(f *factory, set *pflag.FlagSet) func(object.Object, []string) error {
		from, kind, hashed := pieces(set, true), set.String("type", "", "The type of secret to create"), appendHash(set)
		return func(o object.Object, _ []string) error {
			defer hashed(o)
			all, err := from.read(f)
			secretOf(o, *kind, all)
			return err
		}
	}},
	{"tls", "secret", "Create a TLS secret", nil, "secret", func(f *factory, set *pflag.FlagSet) func(object.Object, []string) error {
		cert, key := set.String("cert", "", "Path to PEM encoded public key certificate."), set.String("key", "", "Path to private key associated with given certificate.")
		return func(o object.Object, _ []string) error {
			if *cert == "" || *key == "" {
				return errors.New("key and cert must be specified")
			}
			all := map[string]string{}
			for _, one := range [][2]string{{"tls.crt", *cert}, {"tls.key", *key}} {
				name, file := one[0], one[1]
				text, err := f.read(file)
				if err != nil {
					return fmt.Errorf("Cannot read file %s, open %s: %s", file, file, strings.ToLower(files.Reason(err)))
				}
				all[name] = string(text)
			}
			secretOf(o, "kubernetes.io/tls", all)
			_, err := tls.X509KeyPair([]byte(all["tls.crt"]), []byte(all["tls.key"]))
			return err
		}
	}},
	{"docker-registry", "secret", "Create a secret for use with a Docker registry", nil, "secret", func(f *factory, set *pflag.FlagSet) func(object.Object, []string) error {
		file := set.StringSlice("from-file", nil, "Key files can be specified using their file path")
		server, user := set.String("docker-server", "https://index.docker.io/v1/", "Server location for Docker registry"), set.String("docker-username", "", "Username for Docker registry authentication")
		password, email := set.String("docker-password", "", "Password for Docker registry authentication"), set.String("docker-email", "", "Email for Docker registry")
		return func(o object.Object, _ []string) error {
			const name = ".dockerconfigjson"
			if len(*file) > 0 {
				all, err := (&literals{files: *file}).read(f)
				secretOf(o, "kubernetes.io/dockerconfigjson", all)
				return err
			}
			if *user == "" || *password == "" {
				return errors.New("either --from-file or the combination of --docker-username, --docker-password and --docker-server is required")
			}
			login := fmt.Sprintf(`{"auths":{%q:{"username":%q,"password":%q`, *server, *user, *password)
			if *email != "" {
				login += fmt.Sprintf(`,"email":%q`, *email)
			}
			login += `,"auth":"` + base64.StdEncoding.EncodeToString([]byte(*user+":"+*password)) + `"}}}`
			secretOf(o, "kubernetes.io/dockerconfigjson", map[string]string{name: login})
			return nil
		}
	}},
	serviceRecipe("clusterip", "ClusterIP"), serviceRecipe("nodeport", "NodePort"), serviceRecipe("loadbalancer", "LoadBalancer"), serviceRecipe("externalname", "ExternalName"),
	{"serviceaccount", "serviceaccount", "Create a service account with the specified name", nil, "serviceaccount:", func(*factory, *pflag.FlagSet) func(object.Object, []string) error {
		return func(object.Object, []string) error { return nil }
	}},
	{"role", "role", "Create a role with single rule", nil, "", roleFlags(false)},
	{"clusterrole", "clusterrole", "Create a cluster role", nil, "", roleFlags(true)},
	{"rolebinding", "rolebinding", "Create a role binding for a particular role or cluster role", nil, "rolebinding:", bindingFlags(false)},
	{"clusterrolebinding", "clusterrolebinding", "Create a cluster role binding for a particular cluster role", []string{"clusterrole"}, "clusterrolebinding:", bindingFlags(true)},
	{"job", "job", "Create a job with the specified name", nil, "job:", func(f *factory, set *pflag.FlagSet) func(object.Object, []string) error {
		image, from := set.String("image", "", "Image name to run."), set.String("from", "", "The name of the resource to create a Job from (only cronjob is supported).")
		return func(o object.Object, command []string) error {
			if (*image == "") == (*from == "") {
				return errors.New("either --image or --from must be specified")
			}
			if *from != "" {
				return f.jobFrom(o, *from)
			}
			o["spec"], o["status"] = jobSpec(o.Name(), *image, "Never", command), object.Map{}
			return nil
		}
	}},
	{"cronjob", "cronjob", "Create a cron job with the specified name", []string{"image", "schedule"}, "cronjob:", func(_ *factory, set *pflag.FlagSet) func(object.Object, []string) error {
		image, schedule := set.String("image", "", "Image name to run."), set.String("schedule", "", "A schedule in the Cron format the job should be run with.")
		restart := set.String("restart", "OnFailure", "job's restart policy. supported values: OnFailure, Never")
		return func(o object.Object, command []string) error {
			o["spec"] = object.Map{"schedule": *schedule, "jobTemplate": object.Map{"metadata": object.Map{"name": o.Name()}, "spec": jobSpec(o.Name(), *image, *restart, command)}}
			o["status"] = object.Map{}
			return nil
		}
	}},
	{"priorityclass", "priorityclass", "Create a priority class with the specified name", nil, "priorityclass:", func(_ *factory, set *pflag.FlagSet) func(object.Object, []string) error {
		value, fallback := set.Int32("value", 0, "the value of this priority class."), set.Bool("global-default", false, "global-default specifies whether this PriorityClass should be considered as the default priority.")
		text, policy := set.String("description", "", "description is an arbitrary string that usually provides guidelines on when this priority class should be used."), set.String("preemption-policy", "PreemptLowerPriority", "preemption-policy is the policy for preempting pods with lower priority.")
		return func(o object.Object, _ []string) error {
			o["value"], o["preemptionPolicy"] = int64(*value), *policy
			if *fallback {
				o["globalDefault"] = true
			}
			if *text != "" {
				o["description"] = *text
			}
			return nil
		}
	}},
	{"quota", "resourcequota", "Create a quota with the specified name", nil, "quota:", func(_ *factory, set *pflag.FlagSet) func(object.Object, []string) error {
		hard, scopes := set.String("hard", "", "A comma-delimited set of resource=quantity pairs that define a hard limit."), set.StringSlice("scopes", nil, "A comma-delimited set of quota scopes that must all match each object tracked by the quota.")
		return func(o object.Object, _ []string) error {
			amounts, err := quantities(*hard)
			spec := object.Map{}
			if len(amounts) > 0 {
				spec["hard"] = amounts
			}
			if len(*scopes) > 0 {
				spec["scopes"] = object.ListOf(*scopes)
			}
			o["spec"], o["status"] = spec, object.Map{}
			return err
		}
	}},
	{"poddisruptionbudget", "poddisruptionbudget", "Create a pod disruption budget with the specified name", nil, "poddisruptionbudgets:", func(_ *factory, set *pflag.FlagSet) func(object.Object, []string) error {
		least, most := set.String("min-available", "", "The minimum number or percentage of available pods this budget requires."), set.String("max-unavailable", "", "The maximum number or percentage of unavailable pods this budget requires.")
		selector := set.String("selector", "", "A label selector to use for this budget.")
		return func(o object.Object, _ []string) error {
			switch {
			case *selector == "":
				return errors.New("a selector must be specified")
			case *least == "" && *most == "":
				return errors.New("one of min-available or max-unavailable must be specified")
			case *least != "" && *most != "":
				return errors.New("min-available and max-unavailable cannot be both specified")
			}
			labels, err := labelsOf(*selector)
			if *least != "" {
				o.Set(numberOr(*least), "spec", "minAvailable")
			} else {
				o.Set(numberOr(*most), "spec", "maxUnavailable")
			}
			o.Set(object.Map{"matchLabels": labels}, "spec", "selector")
			o["status"] = object.Map{"currentHealthy": int64(0), "desiredHealthy": int64(0), "disruptionsAllowed": int64(0), "expectedPods": int64(0)}
			return err
		}
	}},
}

// numberOr reads what may be a number or a text: 2, 50%.
func numberOr(text string) any {
	if n, err := strconv.ParseInt(text, 10, 64); err == nil {
		return n
	}
	return text
}

var unfit = regexp.MustCompile(`[_.]`)

// containerName is the last part of an image's name. One with dots or underscores in it gets
// letters by chance, as kubectl gives it, since two images may then be called the same.
func containerName(image string) string {
	name, _, _ := strings.Cut(path.Base(image), "@")
	name, _, _ = strings.Cut(name, ":")
	if !unfit.MatchString(name) {
		return name
	}
	return unfit.ReplaceAllString(name, "-") + "-" + letters()
}

func jobSpec(name, image, restart string, command []string) object.Map {
	c := object.Map{"name": name, "image": image, "resources": object.Map{}}
	if len(command) > 0 {
		c["command"] = object.ListOf(command)
	}
	return object.Map{"template": object.Map{"metadata": object.Map{}, "spec": object.Map{"containers": object.List{c}, "restartPolicy": restart}}}
}

// appendHash adds that flag, and gives what it does to an object in the end.
func appendHash(set *pflag.FlagSet) func(object.Object) {
	want := set.Bool("append-hash", false, "Append a hash of the data to its name.")
	return func(o object.Object) {
		if *want {
			o.Set(o.Name()+"-"+kustomize.Hash(o, o.Name()), "metadata", "name")
		}
	}
}

// jobFrom runs a cron job now.
func (f *factory) jobFrom(o object.Object, from string) error {
	items, err := f.find(f.Ctx, &query{args: []string{from}})
	if err != nil {
		return err
	}
	cron := items[0].object
	if cron.Kind() != "CronJob" {
		return fmt.Errorf("from must be an existing cronjob")
	}
	annotations := cron.Map("spec", "jobTemplate", "metadata", "annotations")
	if annotations == nil {
		annotations = object.Map{}
	}
	annotations["cronjob.kubernetes.io/instantiate"] = "manual"
	o.Set(annotations, "metadata", "annotations")
	o.Set(object.List{object.Map{"apiVersion": "batch/v1", "kind": "CronJob", "name": cron.Name(), "uid": cron.UID(), "controller": true}}, "metadata", "ownerReferences")
	o["spec"], o["status"] = cron.At("spec", "jobTemplate", "spec"), object.Map{}
	return nil
}

func secretOf(o object.Object, kind string, all map[string]string) {
	for _, key := range slices.Sorted(maps.Keys(all)) {
		o.Set(base64.StdEncoding.EncodeToString([]byte(all[key])), "data", key)
	}
	if kind != "" {
		o["type"] = kind
	}
}

func serviceRecipe(use, kind string) recipe {
	article, required := "a ", []string(nil)
	if kind == "ExternalName" {
		article, required = "an ", []string{"external-name"}
	}
	return recipe{use, "service", "Create " + article + kind + " service", required, kind + " service:", func(_ *factory, set *pflag.FlagSet) func(object.Object, []string) error {
		tcp := set.StringSlice("tcp", nil, "Port pairs can be specified as '<port>:<targetPort>'.")
		ip, node, name := new(string), new(int), new(string)
		switch kind {
		case "ClusterIP":
			ip = set.String("clusterip", "", "Assign your own ClusterIP or set to 'None' for a 'headless' service (no loadbalancing).")
		case "NodePort":
			node = set.Int("node-port", 0, "Port used to expose the service on each node in a cluster.")
		case "ExternalName":
			name = set.String("external-name", "", "External name of service")
		}
		return func(o object.Object, _ []string) error {
			spec := object.Map{"type": kind, "selector": object.Map{"app": o.Name()}}
			if len(*tcp) == 0 && *ip != "None" && kind != "ExternalName" {
				return errors.New("at least one tcp port specifier must be provided")
			}
			var ports object.List
			for _, pair := range *tcp {
				port, target, has := strings.Cut(pair, ":")
				n, err := strconv.ParseUint(port, 10, 16)
				if err != nil {
					return err
				}
				target, _, _ = strings.Cut(target, ":")
				if n, ok := numberOr(target).(int64); has && ok && (n < 1 || n > 65535) {
					return errors.New("must be between 1 and 65535, inclusive")
				}
				if !has {
					target = port
				}
				p := object.Map{"name": strings.ReplaceAll(pair, ":", "-"), "port": int64(n), "protocol": "TCP", "targetPort": numberOr(target)}
				if *node != 0 {
					p["nodePort"] = int64(*node)
				}
				ports = append(ports, p)
			}
			if ports != nil {
				spec["ports"] = ports
			}
			if *ip != "" {
				spec["clusterIP"] = *ip
			}
			if *name != "" {
				spec["externalName"] = *name
			}
			o.Set(object.Map{"app": o.Name()}, "metadata", "labels")
			o["spec"], o["status"] = spec, object.Map{"loadBalancer": object.Map{}}
			return nil
		}
	}}
}

// roleFlags are those of roles, which allow verbs on resources.
func roleFlags(cluster bool) func(*factory, *pflag.FlagSet) func(object.Object, []string) error {
	return func(f *factory, set *pflag.FlagSet) func(object.Object, []string) error {
		verbs, resources := set.StringSlice("verb", nil, "Verb that applies to the resources contained in the rule"), set.StringSlice("resource", nil, "Resource that the rule applies to")
		names, urls, sum := set.StringArray("resource-name", nil, "Resource in the white list that the rule applies to, repeat this flag for multiple items"), new([]string), new(string)
		if cluster {
			urls = set.StringSlice("non-resource-url", nil, "A partial url that user should have access to.")
			sum = set.String("aggregation-rule", "", "An aggregation label selector for combining ClusterRoles.")
		}
		return func(o object.Object, _ []string) error {
			switch {
			case *sum != "":
				if len(*verbs)+len(*names)+len(*resources)+len(*urls) > 0 {
					return errors.New("aggregation rule must be specified without nonResourceURLs, verbs, resources or resourceNames")
				}
				labels, err := labelsOf(*sum)
				o["aggregationRule"], o["rules"] = object.Map{"clusterRoleSelectors": object.List{object.Map{"matchLabels": labels}}}, nil
				return err
			case len(*verbs) == 0:
				return errors.New("at least one verb must be specified")
			case len(*resources) == 0 && len(*urls) == 0 && cluster:
				return errors.New("one of resource or nonResourceURL must be specified")
			case len(*resources) == 0 && !cluster:
				return errors.New("at least one resource must be specified")
			}
			if slices.Contains(*verbs, "*") {
				*verbs = []string{"*"}
			}
			for _, verb := range *verbs {
				if len(*urls) > 0 && !slices.Contains(strings.Fields("get post put delete patch head options *"), verb) {
					return fmt.Errorf("invalid verb: '%s' for nonResourceURL", verb)
				}
				if len(*urls) == 0 && !slices.Contains(strings.Fields("* get delete list create update patch watch proxy deletecollection use bind escalate impersonate approve sign attest"), verb) {
					fmt.Fprintf(f.Stderr, "Warning: '%s' is not a standard resource verb\n", verb)
				}
			}
			groups := map[string]object.List{}
			if slices.Contains(*resources, "*") {
				*resources, groups[""] = nil, object.List{"*"}
			}
			for _, word := range *resources {
				kind, sub, has := strings.Cut(word, "/")
				if group, all := strings.CutPrefix(kind, "*."); all {
					groups[group] = object.List{"*"}
					continue
				}
				t, err := f.typeOf(kind)
				if name, group, in := strings.Cut(kind, "."); err != nil && in {
					return several{fmt.Errorf("the server doesn't have a resource type %q in group %q", name, group)}
				}
				if err != nil {
					return several{err} // kubectl prints this one as it is
				}
				if name := t.Plural; has {
					groups[t.Group] = append(groups[t.Group], name+"/"+sub)
				} else {
					groups[t.Group] = append(groups[t.Group], name)
				}
			}
			rules := object.List{}
			for _, group := range slices.Sorted(maps.Keys(groups)) {
				rule := object.Map{"apiGroups": object.List{group}, "resources": groups[group], "verbs": object.ListOf(*verbs)}
				if len(*names) > 0 {
					rule["resourceNames"] = object.ListOf(*names)
				}
				rules = append(rules, rule)
			}
			if len(*urls) > 0 {
				rules = append(rules, object.Map{"nonResourceURLs": object.ListOf(*urls), "verbs": object.ListOf(*verbs)})
			}
			o["rules"] = rules
			return nil
		}
	}
}

const rbac = "rbac.authorization.k8s.io"

// subjectFlags say who is bound to a role.
func subjectFlags(set *pflag.FlagSet) func() (object.List, error) {
	users, groups := set.StringArray("user", nil, "Usernames to bind to the role."), set.StringArray("group", nil, "Groups to bind to the role.")
	accounts := set.StringArray("serviceaccount", nil, "Service accounts to bind to the role, in the format <namespace>:<name>.")
	return func() (subjects object.List, err error) {
		for _, name := range *users {
			subjects = append(subjects, object.Map{"apiGroup": rbac, "kind": "User", "name": name})
		}
		for _, name := range *groups {
			subjects = append(subjects, object.Map{"apiGroup": rbac, "kind": "Group", "name": name})
		}
		for _, word := range *accounts {
			namespace, name, ok := strings.Cut(word, ":")
			if !ok || namespace == "" || name == "" {
				return nil, errors.New("serviceaccount must be <namespace>:<name>")
			}
			subjects = append(subjects, object.Map{"kind": "ServiceAccount", "name": name, "namespace": namespace})
		}
		return subjects, nil
	}
}

// bindingFlags are those of bindings, which give a role to somebody.
func bindingFlags(cluster bool) func(*factory, *pflag.FlagSet) func(object.Object, []string) error {
	return func(_ *factory, set *pflag.FlagSet) func(object.Object, []string) error {
		clusterRole, role := set.String("clusterrole", "", "ClusterRole this binding should reference"), new(string)
		if !cluster {
			role = set.String("role", "", "Role this RoleBinding should reference")
		}
		subjectsOf := subjectFlags(set)
		return func(o object.Object, _ []string) error {
			if (*clusterRole == "") == (*role == "") {
				return errors.New("exactly one of clusterrole or role must be specified")
			}
			ref := object.Map{"apiGroup": rbac, "kind": "ClusterRole", "name": *clusterRole}
			if *role != "" {
				ref["kind"], ref["name"] = "Role", *role
			}
			subjects, err := subjectsOf()
			if err != nil {
				return err
			}
			o["roleRef"] = ref
			if subjects != nil {
				o["subjects"] = subjects
			}
			return nil
		}
	}
}

// quantities reads cpu=1,memory=1Gi.
func quantities(text string) (object.Map, error) {
	all := object.Map{}
	for _, one := range strings.FieldsFunc(text, func(r rune) bool { return r == ',' }) {
		name, amount, ok := strings.Cut(one, "=")
		if !ok || name == "" || strings.Contains(amount, "=") {
			return nil, fmt.Errorf("Invalid argument syntax %v, expected <resource>=<value>", one)
		}
		q, err := object.ParseQuantity(amount)
		if err != nil {
			return nil, err
		}
		all[name] = q.String()
	}
	return all, nil
}

// labelsOf reads a=b,c=d.
func labelsOf(text string) (object.Map, error) {
	all := object.Map{}
	for _, one := range strings.FieldsFunc(text, func(r rune) bool { return r == ',' }) {
		key, value, ok := strings.Cut(one, "=")
		if !ok || key == "" {
			return nil, fmt.Errorf("unexpected label spec: %s", one)
		}
		all[key] = value
	}
	return all, nil
}
