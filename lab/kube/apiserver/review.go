package apiserver

import (
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/rest"
)

// review tells people who they are and what they may do.
func (s *asked) review(t target, r *rest.Request) (*rest.Answer, error) {
	if r.Method != "POST" {
		return nil, errMethod
	}
	o, err := object.Parse(r.Body)
	if err != nil {
		return nil, object.Refuse(400, "BadRequest", "%s", err)
	}
	o["kind"], o["apiVersion"] = t.Kind, t.APIVersion()
	o.Set(nil, "metadata", "creationTimestamp")
	user := s.as(r)
	switch t.Kind {
	case "SelfSubjectReview":
		o["status"] = object.Map{"userInfo": user.info()}
	case "SelfSubjectRulesReview":
		o["status"] = s.rulesOf(user, o.Text("spec", "namespace"))
	default:
		if t.Kind != "SelfSubjectAccessReview" {
			user = User{Name: o.Text("spec", "user"), Groups: texts(o.At("spec", "groups"))}
		}
		a := act{user: user}
		if m := object.Object(o.Map("spec", "resourceAttributes")); m != nil {
			a.verb, a.group, a.resource, a.namespace, a.name = m.Text("verb"), m.Text("group"), m.Text("resource"), m.Text("namespace"), m.Text("name")
			if sub := m.Text("subresource"); sub != "" {
				a.resource += "/" + sub
			}
		} else {
			a.verb, a.url = o.Text("spec", "nonResourceAttributes", "verb"), o.Text("spec", "nonResourceAttributes", "path")
		}
		ok, why := s.access.decide(&a)
		status := object.Map{"allowed": ok}
		if why != "" {
			status["reason"] = why
		}
		o["status"] = status
	}
	return answer(201, o), nil
}

// info is a user as reviews tell of one.
func (u User) info() object.Map {
	info := object.Map{"username": u.Name, "groups": object.ListOf(u.Groups)}
	if u.UID != "" {
		info["uid"] = u.UID
	}
	if u.Credential != "" {
		info["extra"] = credential(u)
	}
	return info
}

// rulesOf lists what a user may do in a namespace.
func (s *Server) rulesOf(user User, namespace string) object.Map {
	rules := s.access.rules(user)
	if has(user.Groups, "system:masters") {
		every := []string{"*"}
		rules = append([]rule{{verbs: every, groups: every, resources: every}, {verbs: every, urls: every}}, rules...)
	}
	resources, urls := object.List{}, object.List{}
	for _, r := range rules {
		switch {
		case r.namespace != "" && r.namespace != namespace:
		case len(r.urls) > 0:
			urls = append(urls, object.Map{"verbs": object.ListOf(r.verbs), "nonResourceURLs": object.ListOf(r.urls)})
		default:
			m := object.Map{"verbs": object.ListOf(r.verbs), "apiGroups": object.ListOf(r.groups), "resources": object.ListOf(r.resources)}
			if len(r.names) > 0 {
				m["resourceNames"] = object.ListOf(r.names)
			}
			resources = append(resources, m)
		}
	}
	return object.Map{"incomplete": false, "resourceRules": resources, "nonResourceRules": urls}
}
