// Package http1 runs net/http's HTTP/1.1 server and parsers on single connections of the simulated network. It adds
// what the lab needs: size limits, labels on responses, and header fields in their original order for curl.
package http1

import (
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
)

// Limits of what is read, in bytes.
const (
	MaxHead = 64 << 10 // the first line and the header
	MaxBody = 8 << 20  // a request's body
)

// Request is one request. Path is decoded, Query is not.
type Request struct {
	Method, Target string
	Path, Query    string
	Header         Header
	Body           []byte
	Remote         string // the client's address, if Serve read it
}

// Refusal is a request that is answered before anybody looks at it; the
// connection ends after it.
type Refusal struct{ Status int }

func (r *Refusal) Error() string { return fmt.Sprintf("%d %s", r.Status, StatusText(r.Status)) }

// StatusText is the reason phrase of a status, "" for one that has none (499).
func StatusText(status int) string { return http.StatusText(status) }

// requestOf converts a request of net/http and reads its body.
func requestOf(r *http.Request) (*Request, error) {
	tooLarge := &Refusal{Status: http.StatusRequestEntityTooLarge}
	if r.ContentLength > MaxBody {
		return nil, tooLarge
	}
	body, err := io.ReadAll(io.LimitReader(r.Body, MaxBody+1))
	switch {
	case err != nil:
		return nil, refusalOf(err)
	case len(body) > MaxBody:
		return nil, tooLarge
	}
	return &Request{
		Method: r.Method, Target: r.RequestURI, Path: r.URL.Path, Query: r.URL.RawQuery,
		Header: append(Header{{"Host", r.Host}}, headerOf(r.Header)...), Body: body, Remote: r.RemoteAddr,
	}, nil
}

// refusalOf converts a syntax error to a *Refusal.
func refusalOf(err error) error {
	if isConnectionError(err) {
		return err
	}
	return &Refusal{Status: http.StatusBadRequest}
}

func isConnectionError(err error) bool {
	var op *net.OpError
	return errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) || errors.As(err, &op)
}

// Values gives every value of a name in the query, in order; a name without
// "=" has the value "".
func (q *Request) Values(name string) []string {
	values, _ := url.ParseQuery(q.Query) // malformed pairs are skipped
	return values[name]
}

// Value gives the first value of a name in the query, or "".
func (q *Request) Value(name string) string {
	if v := q.Values(name); len(v) > 0 {
		return v[0]
	}
	return ""
}
