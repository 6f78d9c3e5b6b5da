package apiserver

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"quorumlab/lab/kube/object"
)

// access decides who may do what: by the roles in etcd, as far as the cache knows them.
type access struct {
	cache       backends
	authorizers []string // --authorization-mode

	mu     sync.Mutex
	known  bool              // the roles have been read
	state  int               // of the cache's rules, which users is made of
	grants map[string][]rule // by user
}

// rule allows verbs on resources, or on addresses.
type rule struct {
	namespace                             string // "": everywhere
	verbs, groups, resources, names, urls []string
	why                                   string // the binding that gives it to the user
}

// act is what somebody wants to do. Without a resource it is about the address in path.
type act struct {
	user                                        User
	verb, group, resource, namespace, name, url string
	fieldSelector                               string
}

// refusal says why not.
func (a *act) refusal() string {
	if a.url != "" {
		return fmt.Sprintf("User %q cannot %s path %q", a.user.Name, a.verb, a.url)
	}
	where := "at the cluster scope"
	if a.namespace != "" {
		where = fmt.Sprintf("in the namespace %q", a.namespace)
	}
	return fmt.Sprintf("User %q cannot %s resource %q in API group %q %s", a.user.Name, a.verb, a.resource, a.group, where)
}

// isRule tells whether a key holds a role or a binding.
func isRule(key string) bool {
	rest := strings.TrimPrefix(key, registry)
	return strings.HasPrefix(rest, "clusterrole") || strings.HasPrefix(rest, "role")
}

func (a *access) open() {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.known = true
}

// allows decides.
func (a *access) allows(what act) bool {
	ok, _ := a.decide(&what)
	return ok
}

// decide tells whether somebody may do something, and why. system:masters may do everything,
// whatever is in etcd.
func (a *access) decide(what *act) (ok bool, why string) {
	if slices.Contains(what.user.Groups, "system:masters") {
		return true, ""
	}
	for _, mode := range a.authorizers {
		switch node, isNode := what.user.node(); {
		case mode == "AlwaysAllow":
			return true, ""
		case mode == "AlwaysDeny":
			why = "Everything is forbidden."
		case mode == "Node" && isNode:
			if ok, why = a.authorizeNode(node, what); ok {
				return true, ""
			}
		case mode == "RBAC":
			for _, r := range a.rules(what.user) {
				if r.allows(what) {
					return true, r.why
				}
			}
		}
	}
	return false, why
}

func has(list []string, one string) bool {
	return slices.Contains(list, one) || slices.Contains(list, "*")
}

func (r *rule) allows(what *act) bool {
	if r.namespace != "" && r.namespace != what.namespace || !has(r.verbs, what.verb) {
		return false
	}
	if what.url != "" {
		return slices.ContainsFunc(r.urls, func(pattern string) bool {
			prefix, open := strings.CutSuffix(pattern, "*")
			return what.url == pattern || open && strings.HasPrefix(what.url, prefix)
		})
	}
	_, sub, _ := strings.Cut(what.resource, "/")
	return has(r.groups, what.group) && (has(r.resources, what.resource) || sub != "" && slices.Contains(r.resources, "*/"+sub)) &&
		(len(r.names) == 0 || slices.Contains(r.names, what.name))
}

// rules are all that apply to a user.
func (a *access) rules(u User) []rule {
	a.mu.Lock()
	defer a.mu.Unlock()
	if !a.known {
		return nil
	}
	state := a.cache.rulesVersion()
	if a.grants == nil || a.state != state {
		a.grants, a.state = map[string][]rule{}, state
	}
	key := u.Name + "\n" + strings.Join(u.Groups, "\n")
	all, ok := a.grants[key]
	if !ok {
		all = a.gather(u)
		a.grants[key] = all
	}
	return all
}

// gather reads the bindings, and the roles that they give to a user.
func (a *access) gather(u User) (all []rule) {
	bindings, _ := a.cache.below(registry + "clusterrolebindings/")
	inNamespaces, _ := a.cache.below(registry + "rolebindings/")
	for _, one := range append(bindings, inNamespaces...) {
		binding, err := one.object()
		if err != nil {
			continue
		}
		subjects := binding.Items("subjects")
		at := slices.IndexFunc(subjects, u.is)
		if at < 0 {
			continue
		}
		role := registry + "clusterroles/" + binding.Text("roleRef", "name")
		if binding.Text("roleRef", "kind") == "Role" {
			role = registry + "roles/" + binding.Namespace() + "/" + binding.Text("roleRef", "name")
		}
		why := fmt.Sprintf("RBAC: allowed by %s %q of %s %q to %s %q", binding.Kind(), placed(binding.Name(), binding.Namespace()),
			binding.Text("roleRef", "kind"), binding.Text("roleRef", "name"), subjects[at].Kind(), placed(subjects[at].Text("name"), subjects[at].Text("namespace")))
		all = append(all, a.role(role, binding.Namespace(), why)...)
	}
	return all
}

// placed is a name with its namespace, if it has one.
func placed(name, namespace string) string {
	if namespace == "" {
		return name
	}
	return name + "/" + namespace
}

// is tells whether a binding's subject is this user.
func (u User) is(subject object.Object) bool {
	name := subject.Text("name")
	switch subject.Text("kind") {
	case "User":
		return name == u.Name
	case "Group":
		return slices.Contains(u.Groups, name)
	}
	return u.Name == "system:serviceaccount:"+subject.Text("namespace")+":"+name
}

// role reads the rules of one.
func (a *access) role(key, namespace, why string) (all []rule) {
	one := a.cache.latest(key)
	if one == nil {
		return nil
	}
	o, err := one.object()
	if err != nil {
		return nil
	}
	for _, r := range o.Items("rules") {
		all = append(all, rule{namespace, texts(r["verbs"]), texts(r["apiGroups"]), texts(r["resources"]), texts(r["resourceNames"]), texts(r["nonResourceURLs"]), why})
	}
	return all
}

// texts gives those of a list.
func texts(v any) (all []string) {
	list, _ := v.(object.List)
	for _, one := range list {
		if s, ok := one.(string); ok {
			all = append(all, s)
		}
	}
	return all
}

func sorted(m object.Map) []string { return slices.Sorted(maps.Keys(m)) }
