package curl

import (
	"cmp"
	"errors"
	"fmt"
	"strings"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/client"
	"quorumlab/lab/event"
	"quorumlab/lab/network"
	"quorumlab/lab/network/http1"
)

// What events show of a key, a value and an answer, in bytes.
const (
	shownBytes  = 256
	answerBytes = 64 << 10
)

// call tells the world of a request: of one to etcd's JSON gateway as etcdctl's
// are told, of any other by the label of its message alone.
type call struct {
	t      *transfer
	method string // etcd's, "" if it is none
	id     uint64
	key    []byte
	body   []byte // the beginning of the answer
	route  *api.Route
	end    string // of the range that it asks for
}

// ask tells that a request is sent.
func (t *transfer) ask(body []byte) *call {
	c := &call{t: t}
	route := api.RouteAt(t.addr.path)
	switch {
	case route != nil && t.method == "POST":
		c.method = route.Method[strings.LastIndexByte(route.Method, '/')+1:]
	case t.addr.path == "/health" || t.addr.path == "/readyz" || t.addr.path == "/livez":
		c.method, route = "Health", nil
	default:
		return c
	}
	e := event.RequestEvent{ID: t.NextID(), Client: t.Origin.Host.Name(), Member: t.MemberAt(t.ip), Method: c.method}
	c.id = e.ID
	c.describe(&e, route, body)
	c.route, c.end = route, e.End
	client.DescribeTLS(&e, t.cert != "", t.insecure)
	t.Emit(e.Flat())
	return c
}

// describe finds key and value in a request; one that cannot be read has none.
func (c *call) describe(e *event.RequestEvent, route *api.Route, body []byte) {
	if route == nil {
		return
	}
	req := route.Request()
	if api.UnmarshalGateway(body, req) != nil {
		return
	}
	var value []byte
	switch r := req.(type) {
	case *api.RangeRequest:
		c.key, e.Serializable = r.Key, r.Serializable
	case *api.PutRequest:
		c.key, value = r.Key, r.Value
	case *api.DeleteRangeRequest:
		c.key = r.Key
	}
	e.Key, e.Value = clip(c.key), clip(value)
	client.Describe(e, req)
}

func clip(b []byte) string { return string(b[:min(len(b), shownBytes)]) }

func (c *call) label() network.Label {
	method := c.method
	if method == "" {
		method = c.t.addr.path
	}
	return network.Label{Msg: "request", Method: method, Key: clip(c.key)}
}

// unreached tells of a request that could not be sent: nobody was there.
func (t *transfer) unreached(err error) {
	_, body := t.request()
	c := t.ask(body)
	if c.method != "" {
		t.Emit(event.ReplyEvent{
			ID: c.id, Client: t.Origin.Host.Name(), Member: t.MemberAt(t.ip), Method: c.method,
			Error: err.Error(), Cause: string(t.causeOf(err, false)), Port: t.addr.port,
		}.Flat())
	}
}

// saw keeps the beginning of the answer.
func (c *call) saw(b []byte) {
	if c.method != "" && len(c.body) < answerBytes {
		c.body = append(c.body, b[:min(len(b), answerBytes-len(c.body))]...)
	}
}

// told tells what came of it. A request that was sent and not answered, or that
// the server gave up, may have been carried out.
func (c *call) told(err error, a *http1.Answer) {
	if c == nil || c.method == "" {
		return
	}
	t := c.t
	e := event.ReplyEvent{ID: c.id, Client: t.Origin.Host.Name(), Member: t.MemberAt(t.ip), Method: c.method}
	var answer struct {
		Header  api.Header `pb:"1" json:"header"`
		Code    int32      `pb:"2" json:"code"`
		Message string     `pb:"3" json:"message"`
		Held    bool       `pb:"4" json:"succeeded"`
	}
	_ = api.UnmarshalGateway(c.body, &answer) // a long one is cut off: it has no error then
	var f *failure
	switch {
	case a == nil && err != nil:
		e.Error, e.Unknown = err.Error(), true
	case a.Status == 200 && (err == nil || errors.As(err, &f) && f.code == exitWrite):
		e.OK, e.Rev, e.Succeeded = true, answer.Header.Revision, answer.Held
		c.describeValues(&e)
	case a.Status == 200:
		e.Error, e.Unknown = err.Error(), true
	default:
		e.Error = cmp.Or(answer.Message, fmt.Sprint("HTTP status ", a.Status)) // --fail discards the body
		e.Unknown = answer.Message == "" && a.Status >= 500 || answer.Message == "etcdserver: request timed out" || answer.Message == "etcdserver: server stopped"
		e.Cause = string(t.causeOfStatus(a.Status, answer.Message))
	}
	if !e.OK {
		e.Cause, e.Port = cmp.Or(e.Cause, string(t.causeOf(err, true))), t.addr.port
	}
	t.Emit(e.Flat())
}

// describeValues says which keys a read returned. An answer that is too long to keep counts as the whole range.
func (c *call) describeValues(e *event.ReplyEvent) {
	if c.method != "Range" && c.method != "Txn" {
		return
	}
	if response := c.route.Response(); api.UnmarshalGateway(c.body, response) == nil {
		client.DescribeValues(e, response)
	} else if c.method == "Range" && len(c.body) == answerBytes {
		e.Ops = []event.Op{{Op: "get", Key: clip(c.key), End: cmp.Or(c.end, clip(c.key))}}
	}
}
