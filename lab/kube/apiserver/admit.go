package apiserver

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/resource"
)

// admit tells whether an object may be made where it is to be.
func (s *Server) admit(ctx context.Context, t target, o object.Object) error {
	if t.Cluster {
		return nil
	}
	one, err := s.known(ctx, target{Type: namespaceType, name: t.namespace})
	if err != nil {
		return err
	}
	namespace, err := one.object()
	if err != nil {
		return err
	}
	if namespace.At("metadata", "deletionTimestamp") != nil && t.Kind != "Event" {
		return forbidden(t, fmt.Sprintf("unable to create new content in namespace %s because it is being terminated", t.namespace))
	}
	return nil
}

// known gives an object from the cache, or from etcd if it is not there yet.
func (s *Server) known(ctx context.Context, t target) (*stored, error) {
	if one := s.cache.latest(t.key()); one != nil {
		return one, nil
	}
	return s.get(ctx, t, nil)
}

// prepare sets what the server decides of a new object.
func (s *Server) prepare(ctx context.Context, t target, o object.Object) error {
	if t.version != nil {
		if t.hasStatus() {
			delete(o, "status")
		}
		return nil
	}
	switch t.Kind {
	case "Pod":
		return s.preparePod(ctx, t, o)
	case "Service":
		return s.address(o, nil)
	case "PersistentVolume", "PersistentVolumeClaim":
		s.prepareStorage(t, o)
	case "Secret":
		return s.lasting(ctx, t, o)
	case "Deployment", "ReplicaSet", "StatefulSet", "DaemonSet", "ReplicationController", "Job", "CronJob", "ResourceQuota":
		o["status"] = object.Map{}
		if t.Kind == "DaemonSet" {
			o.Set("1", "metadata", "annotations", "deprecated.daemonset.template.generation")
		}
		if t.Kind == "Job" && !o.True("spec", "manualSelector") && o.Map("spec", "template") != nil {
			for label, value := range map[string]string{"controller-uid": o.UID(), "job-name": o.Name()} {
				o.Set(value, "spec", "template", "metadata", "labels", "batch.kubernetes.io/"+label)
				o.Set(value, "spec", "template", "metadata", "labels", label)
			}
			o.Set(o.UID(), "spec", "selector", "matchLabels", "batch.kubernetes.io/controller-uid")
			if len(o.Labels()) == 0 {
				o.Set(maps.Clone(o.Map("spec", "template", "metadata", "labels")), "metadata", "labels")
			}
		}
	}
	return nil
}

const accountFolder = "/var/run/secrets/kubernetes.io/serviceaccount"

// preparePod gives a pod its account, its priority and what it bears for a while.
func (s *Server) preparePod(ctx context.Context, t target, o object.Object) error {
	spec := object.Object(o.Map("spec"))
	if spec == nil {
		return nil // validate tells
	}
	for _, list := range []string{"initContainers", "containers"} {
		for i, c := range spec.Items(list) {
			if c.True("securityContext", "privileged") && !s.Options.privileged {
				field := fmt.Sprintf("spec.%s[%d].securityContext.privileged", list, i)
				return invalid(t, problem{field, "Forbidden", "disallowed by cluster policy"})
			}
		}
	}
	mirror := o.Annotation("kubernetes.io/config.mirror") != ""
	if !mirror {
		if err := s.limit(t, o); err != nil {
			return err
		}
	}
	o["status"] = object.Map{"phase": "Pending", "qosClass": qosClass(spec)}
	priority, class := int64(0), spec.Text("priorityClassName")
	if class != "" {
		one := s.cache.latest("/registry/priorityclasses/" + class)
		if one == nil {
			return forbidden(t, "no PriorityClass with name "+class+" was found")
		}
		if c, err := one.object(); err == nil {
			priority = c.Int("value")
		}
	}
	apply(spec, object.Map{"priority": priority, "preemptionPolicy": "PreemptLowerPriority", "enableServiceLinks": true})
	if mirror {
		return nil
	}
	apply(spec, object.Map{"serviceAccountName": "default"})
	spec["serviceAccount"] = spec["serviceAccountName"]
	account, err := s.accountOf(ctx, t, spec.Text("serviceAccountName"))
	if err != nil {
		return err
	}
	if secrets := account.List("imagePullSecrets"); len(secrets) > 0 && len(spec.List("imagePullSecrets")) == 0 {
		spec["imagePullSecrets"] = object.Clone(secrets)
	}
	token, given := spec["automountServiceAccountToken"].(bool)
	if !given {
		token, given = account["automountServiceAccountToken"].(bool)
	}
	if !given || token {
		mountAccount(spec)
	}
	tolerations := spec.List("tolerations")
	for _, key := range []string{"node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"} {
		if !slices.ContainsFunc(object.Objects(tolerations), func(one object.Object) bool {
			return (one.Text("key") == key || one.Text("key") == "") && (one.Text("effect") == "NoExecute" || one.Text("effect") == "")
		}) {
			tolerations = append(tolerations, object.Map{"key": key, "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": s.Options.tolerationSeconds[key]})
		}
	}
	spec["tolerations"] = tolerations
	return nil
}

// accountOf gives the account of a pod, which is refused if that is missing. The one that every
// namespace gets may need a moment: it is looked for ten times in 1.4 s.
func (s *Server) accountOf(ctx context.Context, t target, name string) (object.Object, error) {
	tries := 1
	if name == "default" {
		tries = 10
	}
	for try := range tries {
		if try > 0 {
			time.Sleep(150 * time.Millisecond)
		}
		if account, err := s.existing(ctx, accountType, t.namespace, name); !object.IsReason(err, "NotFound") {
			return account, err
		}
	}
	return nil, forbidden(t, fmt.Sprintf("error looking up service account %s/%s: serviceaccount %q not found", t.namespace, name, name))
}

// mountAccount lets the containers of a pod read who they are.
func mountAccount(spec object.Object) {
	if slices.ContainsFunc(spec.Items("volumes"), func(v object.Object) bool { return strings.HasPrefix(v.Text("name"), "kube-api-access-") }) {
		return
	}
	name := "kube-api-access-" + suffix()
	for _, field := range []string{"initContainers", "containers"} {
		for _, c := range spec.Items(field) {
			c["volumeMounts"] = append(c.List("volumeMounts"), object.Map{"name": name, "mountPath": accountFolder, "readOnly": true})
		}
	}
	spec["volumes"] = append(spec.List("volumes"), object.Map{"name": name, "projected": object.Map{"defaultMode": int64(0o644), "sources": object.List{
		object.Map{"serviceAccountToken": object.Map{"expirationSeconds": int64(3607), "path": "token"}},
		object.Map{"configMap": object.Map{"name": "kube-root-ca.crt", "items": object.List{object.Map{"key": "ca.crt", "path": "ca.crt"}}}},
		object.Map{"downwardAPI": object.Map{"items": object.List{object.Map{"path": "namespace", "fieldRef": object.Map{"apiVersion": "v1", "fieldPath": "metadata.namespace"}}}}},
	}}})
}

// qosClass is how dear a pod is to its node when memory runs out.
func qosClass(spec object.Object) string {
	guaranteed, any := true, false
	for _, c := range append(spec.Items("containers"), spec.Items("initContainers")...) {
		requests, limits := c.Map("resources", "requests"), c.Map("resources", "limits")
		any = any || len(requests)+len(limits) > 0
		guaranteed = guaranteed && limits["cpu"] != nil && limits["memory"] != nil && object.Equal(requests, limits)
	}
	switch {
	case !any:
		return "BestEffort"
	case guaranteed:
		return "Guaranteed"
	}
	return "Burstable"
}

// address gives a service what leads to it; was is nil for a new one.
func (s *Server) address(o, was object.Object) error {
	spec := object.Object(o.Map("spec"))
	kind := spec.Text("type")
	if kind == "ExternalName" || spec == nil {
		return nil
	}
	ips, ports := map[string]bool{}, map[int64]bool{}
	all, _ := s.cache.below("/registry/services/specs/")
	for _, one := range all {
		other, err := one.object()
		if err != nil || other.UID() == o.UID() {
			continue
		}
		ips[other.Text("spec", "clusterIP")] = true
		for _, port := range other.Items("spec", "ports") {
			ports[port.Int("nodePort")] = true
		}
	}
	switch ip := spec.Text("clusterIP"); {
	case ip != "" && was.Text("spec", "clusterIP") != "" && ip != was.Text("spec", "clusterIP") && was.Text("spec", "type") != "ExternalName":
		return invalid(target{Type: resource.Of("", "services"), name: o.Name()}, problem{"spec.clusterIPs[0]", "Invalid value", fmt.Sprintf(`["%s"]: may not change once set`, ip)})
	case ip == "" && was.Text("spec", "clusterIP") != "":
		spec["clusterIP"] = was.Text("spec", "clusterIP")
	case ip == "":
		if ip = s.Options.freeServiceIP(ips); ip == "" {
			return object.Refuse(500, "InternalError", "Internal error occurred: failed to allocate a serviceIP: range is full")
		}
		spec["clusterIP"] = ip
	case ip != "None" && ips[ip]:
		return invalid(target{Type: resource.Of("", "services"), name: o.Name()}, problem{"spec.clusterIPs", "Invalid value", fmt.Sprintf(`["%s"]: failed to allocate IP %s: provided IP is already allocated`, ip, ip)})
	}
	apply(spec, object.Map{"clusterIPs": object.List{spec["clusterIP"]}, "ipFamilies": object.List{"IPv4"}, "ipFamilyPolicy": "SingleStack"})
	if kind != "NodePort" && kind != "LoadBalancer" {
		delete(spec, "externalTrafficPolicy")
		for _, port := range spec.Items("ports") {
			if was != nil { // it was another type of service
				delete(port, "nodePort")
			}
		}
		return nil
	}
	apply(spec, object.Map{"externalTrafficPolicy": "Cluster"})
	for i, port := range spec.Items("ports") {
		given := port.Int("nodePort")
		if given != 0 && ports[given] {
			return invalid(target{Type: resource.Of("", "services"), name: o.Name()}, problem{fmt.Sprintf("spec.ports[%d].nodePort", i), "Invalid value", fmt.Sprintf("%d: provided port is already allocated", given)})
		}
		if given != 0 && (given < s.Options.firstNodePort || given > s.Options.lastNodePort) {
			return invalid(target{Type: resource.Of("", "services"), name: o.Name()}, problem{fmt.Sprintf("spec.ports[%d].nodePort", i), "Invalid value", fmt.Sprintf("%d: provided port is not in the valid range. The range of valid ports is %s", given, s.Options.nodePortRange())})
		}
		if given == 0 {
			given = pickFree(s.Options.firstNodePort, s.Options.lastNodePort, func(n int64) bool { return ports[n] })
		}
		if given == 0 {
			return object.Refuse(500, "InternalError", "Internal error occurred: failed to allocate a nodePort: range is full")
		}
		port["nodePort"], ports[given] = given, true
	}
	return nil
}

var addressType = resource.Of("networking.k8s.io", "ipaddresses")

// afterCreate makes what belongs to a new object.
func (s *Server) afterCreate(ctx context.Context, t target, o object.Object) {
	if o.Text("type") == accountToken && o.Map("data") == nil { // it is for an account that there is not
		_, err := s.delete(ctx, t, deletion{})
		s.complain(err)
	}
	if ip := o.Text("spec", "clusterIP"); t.Kind == "Service" && ip != "" && ip != "None" {
		_, err := s.create(ctx, target{Type: addressType}, object.Object{
			"kind": addressType.Kind, "apiVersion": addressType.APIVersion(),
			"metadata": object.Map{"name": ip, "labels": object.Map{"ipaddress.kubernetes.io/ip-family": "IPv4", "ipaddress.kubernetes.io/managed-by": "ipallocator.k8s.io"}},
			"spec":     object.Map{"parentRef": object.Map{"resource": "services", "namespace": t.namespace, "name": t.name}},
		}, false)
		s.complain(err)
	}
}

// afterDelete takes it away again.
func (s *Server) afterDelete(ctx context.Context, t target, o object.Object) {
	if t.Kind == "Service" { // as afterDelete in Kubernetes' storage of Services, which only logs an error
		_, _ = s.delete(ctx, target{Type: endpointsType, namespace: t.namespace, name: t.name}, deletion{})
	}
	s.refund(ctx, t, o)
	if t.version != nil {
		s.last(ctx, t)
		return
	}
	if ip := o.Text("spec", "clusterIP"); t.Kind == "Service" && ip != "" && ip != "None" {
		_, err := s.delete(ctx, target{Type: addressType, name: ip}, deletion{})
		s.complain(err)
	}
}

func (s *Server) complain(err error) {
	if err != nil {
		s.Log("E", "repairip.go:353", fmt.Sprintf("%q err=%q", "Unhandled Error", err))
	}
}

// eventLease is what ends events: one lease of etcd for those of a minute.
type eventLease struct {
	lock  chan struct{} // held during a grant, so that concurrent requests share one lease
	id    int64
	until time.Time
}

// lease gives the lease that an object gets; 0 is none.
func (s *Server) lease(ctx context.Context, t target) (int64, error) {
	if t.Kind != "Event" || s.Options.eventTTL <= 0 {
		return 0, nil
	}
	select {
	case s.events.lock <- struct{}{}:
		defer func() { <-s.events.lock }()
	case <-ctx.Done():
		return 0, ctx.Err()
	}
	if time.Now().Before(s.events.until) {
		return s.events.id, nil
	}
	reuse := min(s.Options.leaseReuse, s.Options.eventTTL/20)
	r, err := s.cache.of(t.key()).etcd.LeaseGrant(ctx, &api.LeaseGrantRequest{TTL: int64((s.Options.eventTTL + reuse) / time.Second)})
	if err != nil {
		return 0, err
	}
	s.events.id, s.events.until = r.ID, time.Now().Add(reuse)
	return r.ID, nil
}

// groups are the groups that there are, in the order of discovery.
func (s *Server) groups() (names []string, versions map[string][]string) {
	versions = map[string][]string{}
	for _, t := range s.types() {
		if !slices.Contains(versions[t.Group], t.Version) {
			versions[t.Group] = append(versions[t.Group], t.Version)
		}
	}
	versions["autoscaling"] = append(versions["autoscaling"], "v1") // the same autoscalers, in an older form
	return slices.Sorted(maps.Keys(versions)), versions
}
