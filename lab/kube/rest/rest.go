// Package rest carries requests to an API server: one connection of the simulated network
// over TLS, with many requests at once. The same port speaks HTTP to others, by the same
// paths.
package rest

import (
	"bytes"
	"context"
	"maps"
	"net/url"
	"strings"

	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/resource"
	"quorumlab/lab/network"
	"quorumlab/lab/network/rpc"
	"quorumlab/lab/network/secure"
)

// Request is one to an API server.
type Request struct {
	Method string // GET, POST, PUT, PATCH, DELETE
	Path   string
	Query  url.Values
	Type   string   // of the body: application/json, application/merge-patch+json and so on
	As     string   // the user that it is made for, where the one who makes it may do that
	Groups []string // of As
	Token  string   // a bearer's
	Body   []byte
}

// Answer is what came of a request.
type Answer struct {
	Code     int
	Type     string
	Warnings []string
	Body     []byte
}

// Object reads the answer: an object, or a *object.Status as its error. What a list has is
// told its kind, which the server leaves out.
func (a *Answer) Object() (object.Object, error) {
	o, err := object.Parse(a.Body)
	if err != nil && a.Code < 400 {
		return nil, object.Refuse(a.Code, "", "%s", bytes.TrimSpace(a.Body))
	}
	if err := a.Refusal(); err != nil {
		return nil, err
	}
	if kind, isList := strings.CutSuffix(o.Kind(), "List"); isList && kind != "" {
		for _, one := range o.Items("items") {
			if one["kind"] == nil {
				one["kind"], one["apiVersion"] = kind, o.APIVersion()
			}
		}
	}
	return o, nil
}

// Refusal is why a request failed whose answer may be text, as client-go says it; nil if it did
// not.
func (a *Answer) Refusal() error {
	if a.Code < 400 {
		return nil
	}
	if o, err := object.Parse(a.Body); err == nil {
		if s := object.StatusOf(o); s != nil {
			return s
		}
	}
	text := strings.TrimSpace(string(a.Body))
	switch a.Code {
	case 500:
		return object.Refuse(a.Code, "InternalError", "an error on the server (%q) has prevented the request from succeeding", text)
	case 404:
		return object.Refuse(a.Code, "NotFound", "the server could not find the requested resource")
	}
	return object.Refuse(a.Code, "", "%s", text)
}

const method = "kubernetes"

// Conn is a connection to an API server. It is safe for concurrent use.
type Conn struct{ rpc *rpc.Conn }

// NewConn begins to ask on a fresh connection.
func NewConn(c *secure.Conn) *Conn { return &Conn{rpc.NewConn(c)} }

// Close ends the connection and what is asked on it.
func (c *Conn) Close() { c.rpc.Close() }

// Done is closed when the connection is gone.
func (c *Conn) Done() <-chan struct{} { return c.rpc.Done() }

// Ask makes a request and waits for its answer. An error means that there is none; it may
// have been carried out.
func (c *Conn) Ask(ctx context.Context, r *Request) (*Answer, error) {
	b, err := c.rpc.Call(ctx, method, r.pack(), network.Label{Msg: "request", Method: r.Method + " " + r.Path})
	if err != nil {
		return nil, err
	}
	return unpackAnswer(b)
}

// Watch gives each event of a watch: ADDED, MODIFIED, DELETED, BOOKMARK or ERROR with its object.
func (c *Conn) Watch(ctx context.Context, r *Request, each func(kind string, o object.Object) error) error {
	return c.rpc.Stream(ctx, method, r.pack(), network.Label{Msg: "request", Method: r.Method + " " + r.Path}, func(b []byte) error {
		if b[0] == headMark { // it is refused
			a, err := unpackAnswer(b)
			if err == nil {
				_, err = a.Object()
			}
			return err
		}
		kind, body, _ := bytes.Cut(b, []byte{' '})
		o, err := object.Parse(body)
		if err != nil {
			return err
		}
		return each(string(kind), o)
	})
}

// Server answers what is asked on a connection.
type Server interface {
	Answer(context.Context, *Request) *Answer
	// Watch sends events until ctx ends; an answer instead says why there are none.
	Watch(ctx context.Context, r *Request, send func(kind string, o []byte) error) *Answer
}

// Watches tells whether a request is for changes.
func (r *Request) Watches() bool {
	w := r.Query.Get("watch")
	return r.Method == "GET" && (w == "true" || w == "1")
}

// Serve answers on a connection whose first byte, rpc.Magic, was read.
func Serve(ctx context.Context, c *secure.Conn, s Server) {
	rpc.Serve(ctx, c, func(ctx context.Context, _ string, body []byte, send func([]byte, network.Label) error) ([]byte, network.Label, error) {
		label := network.Label{Msg: "reply"}
		r, err := unpackRequest(body)
		if err != nil {
			return nil, label, err
		}
		if r.Watches() {
			refused := s.Watch(ctx, r, func(kind string, o []byte) error {
				return send(append([]byte(kind+" "), o...), label)
			})
			if refused == nil {
				return nil, label, nil
			}
			return refused.pack(), label, nil
		}
		return s.Answer(ctx, r).pack(), label, nil
	})
}

// Asker makes requests: a Conn, or what keeps one.
type Asker interface {
	Ask(context.Context, *Request) (*Answer, error)
	Watch(ctx context.Context, r *Request, each func(kind string, o object.Object) error) error
}

// Client asks for objects.
type Client struct{ Asker }

func (c Client) object(ctx context.Context, r *Request) (object.Object, error) {
	a, err := c.Ask(ctx, r)
	if err != nil {
		return nil, err
	}
	return a.Object()
}

// Get gives one object; a *object.Status tells why not.
func (c Client) Get(ctx context.Context, t *resource.Type, namespace, name string) (object.Object, error) {
	return c.object(ctx, &Request{Method: "GET", Path: t.Path(namespace, name)})
}

// List gives all of a namespace, or of all of them, with the list's resourceVersion. A limit in
// the query is that of each answer.
func (c Client) List(ctx context.Context, t *resource.Type, namespace string, query url.Values) ([]object.Object, string, error) {
	var all []object.Object
	for {
		o, err := c.object(ctx, &Request{Method: "GET", Path: t.Path(namespace, ""), Query: query})
		if err != nil {
			return nil, "", err
		}
		all = append(all, o.Items("items")...)
		more := o.Text("metadata", "continue")
		if more == "" {
			return all, o.Version(), nil
		}
		query = maps.Clone(query)
		query.Set("continue", more)
	}
}

// Create makes an object.
func (c Client) Create(ctx context.Context, t *resource.Type, o object.Object) (object.Object, error) {
	return c.object(ctx, &Request{Method: "POST", Path: t.Path(o.Namespace(), ""), Type: "application/json", Body: o.Encode()})
}

// Update replaces an object; with a resourceVersion only that one. sub is "" or a part that has
// an address of its own: status, scale.
func (c Client) Update(ctx context.Context, t *resource.Type, o object.Object, sub string) (object.Object, error) {
	path := t.Path(o.Namespace(), o.Name())
	if sub != "" {
		path += "/" + sub
	}
	return c.object(ctx, &Request{Method: "PUT", Path: path, Type: "application/json", Body: o.Encode()})
}

// Delete removes an object.
func (c Client) Delete(ctx context.Context, t *resource.Type, namespace, name string, options object.Object) error {
	r := &Request{Method: "DELETE", Path: t.Path(namespace, name)}
	if options != nil {
		r.Type, r.Body = "application/json", options.Encode()
	}
	_, err := c.object(ctx, r)
	return err
}
