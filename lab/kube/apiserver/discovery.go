package apiserver

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/resource"
	"quorumlab/lab/kube/rest"
	"quorumlab/lab/machine/packages"
)

// plain answers for addresses that hold no objects: health, versions, and what there is.
func (s *asked) plain(ctx context.Context, r *rest.Request) *rest.Answer {
	path := strings.Trim(r.Path, "/")
	a := act{user: s.as(r), verb: strings.ToLower(r.Method), url: "/" + path}
	if !s.access.allows(a) && !public(path) {
		return refuse(object.Refuse(403, "Forbidden", "forbidden: %s", a.refusal()))
	}
	kind, _, _ := strings.Cut(path, "/")
	switch kind {
	case "version":
		return &rest.Answer{Code: 200, Type: "application/json", Body: []byte(s.version())}
	case "livez", "readyz", "healthz":
		return s.health(ctx, path, r)
	case "metrics":
		return s.metrics(ctx)
	case "api", "apis":
		if o := s.discover(path); o != nil {
			return answer(200, o)
		}
	case "openapi":
		if of, ok := strings.CutPrefix(path, "openapi/v3/apis/"); ok {
			return answer(200, s.schemas(of))
		}
	case "":
		return answer(200, object.Object{"paths": object.ListOf(s.paths())})
	}
	return refuse(errNoSuch)
}

// public tells what everybody may ask, also while no roles are known.
func public(path string) bool {
	return path == "version" || path == "livez" || path == "readyz" || path == "healthz"
}

func (s *Server) paths() []string {
	all := []string{"/api", "/api/v1", "/apis"}
	names, versions := s.groups()
	for _, name := range names[1:] {
		all = append(all, "/apis/"+name)
		for _, v := range versions[name] {
			all = append(all, "/apis/"+name+"/"+v)
		}
	}
	for _, kind := range []string{"healthz", "livez"} {
		all = append(all, "/"+kind)
		for _, check := range checks(kind) {
			all = append(all, "/"+kind+"/"+check)
		}
	}
	return append(all, "/metrics", "/readyz", "/version")
}

// discover describes the groups, a group, or a version of one; nil if there is none.
func (s *Server) discover(path string) object.Object {
	names, versions := s.groups()
	group := func(name string) object.Map {
		all := object.List{}
		for _, v := range versions[name] {
			all = append(all, object.Map{"groupVersion": name + "/" + v, "version": v})
		}
		return object.Map{"name": name, "versions": all, "preferredVersion": all[0]}
	}
	words := strings.Split(path, "/")
	switch {
	case path == "api":
		return object.Object{"kind": "APIVersions", "versions": object.List{"v1"}, "serverAddressByClientCIDRs": object.List{object.Map{"clientCIDR": "0.0.0.0/0", "serverAddress": "127.0.0.1:6443"}}}
	case path == "apis":
		all := object.List{}
		for _, name := range names[1:] {
			all = append(all, group(name))
		}
		return object.Object{"kind": "APIGroupList", "apiVersion": "v1", "groups": all}
	case words[0] == "api" && len(words) == 2:
		return s.resourcesOf("", words[1])
	case words[0] == "apis" && len(words) == 2 && versions[words[1]] != nil:
		o := group(words[1])
		o["kind"], o["apiVersion"] = "APIGroup", "v1"
		return o
	case words[0] == "apis" && len(words) == 3:
		return s.resourcesOf(words[1], words[2])
	}
	return nil
}

// resourcesOf lists the kinds of a version of a group; nil if there is no such version. Where a
// group has two, both have the same kinds.
func (s *Server) resourcesOf(group, version string) object.Object {
	if _, versions := s.groups(); !slices.Contains(versions[group], version) {
		return nil
	}
	all := object.List{}
	for _, t := range s.types() {
		if t.Group != group || t.Custom() && t.Version != version {
			continue
		}
		verbs := []string{"create", "delete", "deletecollection", "get", "list", "patch", "update", "watch"}
		switch {
		case t.Kind == "ComponentStatus":
			verbs = []string{"get", "list"}
		case t.Folder == "-":
			verbs = verbs[:1]
		case t.Custom():
			verbs = resource.CustomVerbs
		}
		one := object.Map{"name": t.Plural, "singularName": t.Singular(), "namespaced": !t.Cluster, "kind": t.Kind, "verbs": object.ListOf(verbs)}
		if t.Short != nil {
			one["shortNames"] = object.ListOf(t.Short)
		}
		if t.All {
			one["categories"] = object.List{"all"}
		}
		all = append(all, one)
		of := target{Type: t}
		if t.Custom() {
			_, of.version = s.defined(group, version, t.Plural)
		}
		if of.hasStatus() && t.Folder != "-" {
			all = append(all, object.Map{"name": t.Plural + "/status", "singularName": "", "namespaced": !t.Cluster, "kind": t.Kind, "verbs": object.List{"get", "patch", "update"}})
		}
	}
	return object.Object{"kind": "APIResourceList", "apiVersion": "v1", "groupVersion": strings.TrimPrefix(group+"/"+version, "/"), "resources": all}
}

// metrics are a few of those that tell of etcd.
func (s *Server) metrics(ctx context.Context) *rest.Answer {
	var b strings.Builder
	limited, cancel := context.WithTimeout(ctx, healthPatience)
	defer cancel()
	if r, err := s.etcd.Status(limited, &api.StatusRequest{}); err == nil {
		fmt.Fprintf(&b, "# HELP apiserver_storage_size_bytes [STABLE] Size of the storage database file physically allocated in bytes.\n# TYPE apiserver_storage_size_bytes gauge\napiserver_storage_size_bytes{storage_cluster_id=\"etcd-0\"} %g\n", float64(r.DbSize))
	}
	b.WriteString("# HELP etcd_bookmark_counts [ALPHA] Number of etcd bookmarks (progress notify events) split by kind.\n# TYPE etcd_bookmark_counts gauge\n")
	for _, t := range resource.Types {
		if t.Folder != "-" && t.Kind != "Event" { // events are not in the watch cache
			fmt.Fprintf(&b, "etcd_bookmark_counts{group=%q,resource=%q} %d\n", t.Group, t.Plural, time.Since(s.since)/(2*bookmarkEvery))
		}
	}
	b.WriteString("# HELP apiserver_storage_objects [STABLE] Number of stored objects at the time of last check split by kind.\n# TYPE apiserver_storage_objects gauge\n")
	for _, t := range resource.Types {
		if t.Folder != "-" && t.Group != "events.k8s.io" {
			all, _ := s.cache.below(t.Key("", ""))
			fmt.Fprintf(&b, "apiserver_storage_objects{resource=%q} %d\n", t.Name(), len(all))
		}
	}
	s.measured.write(&b)
	return plainText(200, b.String())
}

// version is what the server says of itself.
func (s *Server) version() string {
	minor := packages.Minor(s.Version)
	before, _ := strconv.Atoi(minor) // it is a number
	return fmt.Sprintf(version, minor, before-1, s.Version)
}

const version = `{
  "major": "1",
  "minor": "%[1]s",
  "emulationMajor": "1",
  "emulationMinor": "%[1]s",
  "minCompatibilityMajor": "1",
  "minCompatibilityMinor": "%[2]d",
  "gitVersion": "%[3]s",
  "gitCommit": "$Format:%%H$",
  "gitTreeState": "clean",
  "buildDate": "` + packages.BuildDate + `",
  "goVersion": "` + packages.GoVersion + `",
  "compiler": "gc",
  "platform": "linux/amd64"
}`
