// Package apiserver is kube-apiserver as far as etcd shows through it: every object lies in
// the simulated etcd, one is read from there, lists come from a copy that a watch keeps.
package apiserver

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"quorumlab/lab"
	"quorumlab/lab/etcd/client"
	"quorumlab/lab/kube"
	"quorumlab/lab/kube/encryption"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/rest"
)

// Config is what a server works with beside etcd.
type Config struct {
	Name, Address string // of its machine
	Version       string // of its image, such as v1.35.12
	// Log takes what the server writes to its log: a level, where in its source, a text.
	Log func(level, where, text string)
	// Defaults are the objects that every cluster has, as far as they are missing: they are made
	// when the server starts.
	Defaults func(missing func(key string) bool) []object.Object
	// Settled is a server that is older than the world, and has long known the roles.
	Settled bool
	// Component tells why another program of the control plane is not healthy.
	Component func(name string) error
	// Kubelet answers for the node of a pod, for its logs and the like.
	Kubelet func(ctx context.Context, pod object.Object, r *rest.Request) *rest.Answer
	// Issuer is who signs the tokens of service accounts; Sign makes one of its claims, and Claims
	// reads them again if the signature is right.
	Issuer string
	Sign   func(claims []byte) (string, error)
	Claims func(token string) ([]byte, error)
	// Encryption is how etcd gets the objects; nil: as they are.
	Encryption *encryption.Config
	// Options come from ReadOptions; nil selects those of kubeadm.
	Options *Options
}

// Server answers requests of the API. It is safe for concurrent use.
type Server struct {
	Config
	etcd   client.Client
	cache  backends
	access access
	events eventLease
	since  time.Time

	measured measured
}

// New makes a server that keeps its objects in etcd.
func New(etcd client.Client, c Config) *Server {
	if c.Log == nil {
		c.Log = func(string, string, string) {}
	}
	if c.Options == nil {
		c.Options = kubeadmOptions()
	}
	s := &Server{Config: c, cache: newBackends(etcd, c), since: time.Now()}
	s.events.lock = make(chan struct{}, 1)
	s.etcd, s.access.cache, s.access.authorizers = s.cache[0].etcd, s.cache, c.Options.authorizers
	return s
}

// Timings of a server's work for itself.
const (
	relistPause = time.Second
	// rolesPause is how long after its copy of etcd a fresh server knows the roles: until then
	// it allows nothing to those who need one.
	rolesPause = 500 * time.Millisecond
)

// Run keeps the server's copy of etcd until ctx ends.
func (s *Server) Run(ctx context.Context) {
	for _, c := range s.cache[1:] {
		go s.sync(ctx, c)
	}
	s.sync(ctx, s.cache[0])
}

// sync keeps one cache up to date, and compacts its etcd cluster.
func (s *Server) sync(ctx context.Context, c *cache) {
	go s.compactPeriodically(ctx, c.etcd)
	for first := c == s.cache[0]; ctx.Err() == nil; {
		from, err := c.fill(ctx)
		if err == nil {
			if first {
				first = false
				if s.Settled {
					s.access.open()
				}
				go s.begin(ctx)
			}
			err = c.follow(ctx, from)
		}
		if ctx.Err() != nil {
			return
		}
		if err != nil {
			s.Log("W", "watcher.go:331", "watch chan error: "+err.Error())
		}
		lab.Sleep(ctx, relistPause)
	}
}

// begin makes what is missing, and opens the door to those who need a role.
func (s *Server) begin(ctx context.Context) {
	s.bootstrap(ctx)
	lab.Sleep(ctx, rolesPause)
	s.access.open()
	s.present(ctx)
}

// Synced waits until the server has its copy of etcd.
func (s *Server) Synced(ctx context.Context) error { return s.cache[0].reached(ctx, 0) }

// User is who asks.
type User struct {
	Name, UID  string
	Groups     []string
	Credential string // tells the certificate that was shown, or the token
}

// For gives what one user is answered. One whose certificate was not accepted is told so.
func (s *Server) For(u User, accepted bool) rest.Server { return &asked{s, u, accepted} }

type asked struct {
	*Server
	user     User
	accepted bool
}

func answer(code int, o object.Object) *rest.Answer {
	return &rest.Answer{Code: code, Type: "application/json", Body: append(o.Encode(), '\n')}
}

func refuse(s *object.Status) *rest.Answer { return answer(s.Code, s.Object()) }

var errNoSuch = object.Refuse(404, "NotFound", "the server could not find the requested resource")

// enter finds out who makes a request. A certificate counts before a token.
func (s *asked) enter(ctx context.Context, r *rest.Request) (*asked, *rest.Answer) {
	who, ok := s, s.accepted
	if ok && r.Token != "" && s.user.Name == Anonymous {
		var u User
		u, ok = s.bearer(ctx, r.Token)
		who = &asked{s.Server, u, ok}
	}
	if !ok || who.user.Name == Anonymous && !s.Options.anonymous {
		return nil, refuse(object.Refuse(401, "Unauthorized", "Unauthorized"))
	}
	return who, nil
}

// as is the user that a request is made for.
func (s *asked) as(r *rest.Request) User {
	if r.As == "" {
		return s.user
	}
	u := User{Name: r.As, Groups: append(r.Groups[:len(r.Groups):len(r.Groups)], "system:authenticated")}
	if account, ok := strings.CutPrefix(r.As, accountPrefix); ok && len(r.Groups) == 0 {
		namespace, name, _ := strings.Cut(account, ":")
		return accountUser(namespace, name)
	}
	return u
}

// hasTokenOf tells whether the one who asks can be this user without being allowed to act for
// others: the controller manager gets tokens of the accounts that its controllers work as.
func (s *asked) hasTokenOf(user string) bool {
	return s.user.Name == "system:kube-controller-manager" && strings.HasPrefix(user, "system:serviceaccount:kube-system:")
}

// allowed tells why somebody may not do what is asked; nil if they may.
func (s *asked) allowed(t target, r *rest.Request) *object.Status {
	if r.As != "" && !s.hasTokenOf(r.As) {
		who := act{user: s.user, verb: "impersonate", resource: "users", name: r.As}
		if !s.access.allows(who) {
			return forbidden(target{Type: usersType, name: r.As}, who.refusal())
		}
	}
	a := act{user: s.as(r), verb: t.verb(r), group: t.Group, resource: t.resource(), namespace: t.namespace, name: t.name}
	if t.Kind == "Namespace" {
		a.namespace = t.name
	}
	a.fieldSelector = r.Query.Get("fieldSelector")
	ok, why := s.access.decide(&a)
	if ok {
		return s.restrictNode(a.user, t, r)
	}
	if a.namespace = t.namespace; why != "" {
		why = ": " + why
	}
	return forbidden(t, a.refusal()+why)
}

// Answer implements rest.Server.
func (s *asked) Answer(ctx context.Context, r *rest.Request) (a *rest.Answer) {
	log := s.Log
	defer kube.ContainPanic(func(why string) {
		log("E", "runtime.go:142", fmt.Sprintf(`"Observed a panic" panic=%q`, why))
		a = refuse(object.Refuse(500, "InternalError", "This request caused apiserver to panic. Look in the logs for details."))
	})
	s, refused := s.enter(ctx, r)
	if refused != nil {
		return refused
	}
	if strings.HasPrefix(r.Path, "/openapi/") || !strings.HasPrefix(r.Path, "/api/v1/") && strings.Count(strings.Trim(r.Path, "/"), "/") < 3 {
		return s.plain(ctx, r)
	}
	t, ok := s.parse(r.Path)
	if !ok {
		return refuse(errNoSuch)
	}
	if refused := s.allowed(t, r); refused != nil {
		return refuse(refused)
	}
	patience, writes := s.Options.requestTimeout, r.Method != "GET"
	if writes {
		patience = min(patience, writePatience)
	}
	limited, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	var err error
	a, err = s.do(limited, t, r)
	if err != nil {
		a = refuse(refusal(limited, err, writes, t))
	}
	switch t.Kind {
	case "ComponentStatus":
		a.Warnings = append(a.Warnings, "v1 ComponentStatus is deprecated in v1.19+")
	case "CronJob":
		if o, _ := object.Parse(a.Body); writes && !strings.HasSuffix(cmp.Or(o.Text("spec", "timeZone"), "UTC"), "UTC") {
			a.Warnings = append(a.Warnings, "the lab does not simulate spec.timeZone: the schedule uses UTC")
		}
	case "Endpoints":
		a.Warnings = append(a.Warnings, "v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice")
	}
	return a
}

// do carries out a request about objects.
func (s *asked) do(ctx context.Context, t target, r *rest.Request) (*rest.Answer, error) {
	if t.version != nil && t.sub != "" && t.version.At("subresources", t.sub) == nil {
		return nil, notFound(t)
	}
	if t.Folder == "-" || t.sub != "" && t.sub != "status" && t.resource() != besidePods {
		return s.special(ctx, t, r)
	}
	code := 200
	var one *stored
	var warnings []string
	var err error
	switch {
	case r.Method == "GET" && t.name == "":
		body, err := s.list(ctx, t, r)
		return &rest.Answer{Code: 200, Type: "application/json", Body: body}, err
	case r.Method == "GET":
		one, err = s.get(ctx, t, r)
	case r.Method == "POST" && t.name == "":
		code = 201
		one, warnings, err = s.post(ctx, t, r)
	case r.Method == "PUT" && t.name != "":
		one, err = s.put(ctx, t, r)
	case r.Method == "PATCH" && t.name != "":
		one, warnings, err = s.patch(ctx, t, r)
	case r.Method == "DELETE" && t.sub == "":
		return s.deletes(ctx, t, r)
	default:
		err = errMethod
	}
	if err != nil {
		return nil, err
	}
	return &rest.Answer{Code: code, Type: "application/json", Body: append(t.shown(one).encoded(false), '\n'), Warnings: warnings}, nil
}

var errMethod = object.Refuse(405, "MethodNotAllowed", "the server does not allow this method on the requested resource")

// get reads one object from etcd, or, with resourceVersion=0, from the cache.
func (s *Server) get(ctx context.Context, t target, r *rest.Request) (*stored, error) {
	if r != nil && r.Query.Get("resourceVersion") == "0" {
		if one := s.cache.latest(t.key()); one != nil {
			return one, nil
		}
	}
	one, err := s.read(ctx, t.key())
	if err == nil && one == nil {
		err = notFound(t)
	}
	if err == nil {
		err = one.check()
	}
	return one, err
}

// body reads the object that a request brings, and holds it to the fields of its kind.
func body(t target, r *rest.Request) (o object.Object, warnings []string, err error) {
	var v any
	if strings.Contains(r.Type, "yaml") {
		v, err = object.ParseYAML(r.Body)
	} else {
		v, err = object.ParseAny(r.Body)
	}
	if err != nil {
		return nil, nil, object.Refuse(400, "BadRequest", "%s", err)
	}
	m, ok := v.(object.Map)
	if !ok {
		return nil, nil, object.Refuse(400, "BadRequest", "the request has no object")
	}
	o = m
	if kind := o.Kind(); kind != t.Kind && strings.EqualFold(kind, t.Kind) {
		return nil, nil, object.Refuse(400, "BadRequest", "%s in version %q cannot be handled as a %s: no kind %q is registered for version %q in scheme \"pkg/api/legacyscheme/scheme.go:30\"", kind, t.Version, t.Kind, kind, o.APIVersion())
	} else if kind != "" && (kind != t.Kind || o.APIVersion() != t.APIVersion()) && t.sub == "" {
		return nil, nil, object.Refuse(400, "BadRequest", "%s in version %q cannot be handled as a %s: the API version in the data (%s) does not match the expected API version (%s)", kind, o.APIVersion(), t.Kind, o.APIVersion(), t.APIVersion())
	}
	o["kind"], o["apiVersion"] = t.Kind, t.APIVersion()
	if t.Kind == "Lease" || t.Kind == "Event" { // written all the time, and by programs
		return o, nil, nil
	}
	p := t.check(o)
	version := t.Version
	switch how := r.Query.Get("fieldValidation"); {
	case p.Wrong != nil:
		return nil, nil, object.Refuse(400, "BadRequest", "%s in version %q cannot be handled as a %s: %s", t.Kind, version, t.Kind, p.Wrong)
	case len(p.Unknown) > 0 && how == "Strict":
		return nil, nil, object.Refuse(400, "BadRequest", "%s in version %q cannot be handled as a %s: strict decoding error: %s", t.Kind, version, t.Kind, strings.Join(unknown(p), ", "))
	case how != "Ignore":
		warnings = unknown(p)
	}
	return o, warnings, nil
}

func unknown(p object.Problems) (all []string) {
	for _, field := range p.Unknown {
		all = append(all, `unknown field "`+field+`"`)
	}
	return all
}

var errTooOften = errors.New("too many conflicting updates to the object")
