// Package remote is the HTTP client for learning platforms and identity providers. Their responses are not trusted to
// be small or fast.
package remote

import (
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"time"
)

// Limits of one request.
const (
	Timeout     = 15 * time.Second
	MaxResponse = 4 << 20
)

// ErrTooLarge ends the body of a response that exceeds [MaxResponse].
var ErrTooLarge = fmt.Errorf("the response is larger than %d MB", MaxResponse>>20)

// NewClient returns a client that enforces the limits and [CheckURL]. It follows no redirects, which could take a
// credential to another host. base may be nil.
func NewClient(base http.RoundTripper) *http.Client {
	if base == nil {
		base = http.DefaultTransport
	}
	return &http.Client{
		Transport:     transport{base},
		Timeout:       Timeout,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
}

// CheckURL accepts an https URL, or an http URL of this machine.
func CheckURL(address string) error {
	u, err := url.Parse(address)
	if err != nil || u.Hostname() == "" || u.User != nil || len(address) > 2000 {
		return fmt.Errorf("expected a URL that starts with https://, not %.100q", address)
	}
	loopback := u.Hostname() == "localhost" || net.ParseIP(u.Hostname()).IsLoopback()
	if u.Scheme != "https" && (u.Scheme != "http" || !loopback) {
		return fmt.Errorf("%.100q must use https", address)
	}
	return nil
}

// Origin returns the scheme, host and port of a URL, or "" if it is invalid.
func Origin(address string) string {
	u, err := url.Parse(address)
	if err != nil {
		return ""
	}
	return u.Scheme + "://" + u.Host
}

type transport struct{ base http.RoundTripper }

func (t transport) RoundTrip(r *http.Request) (*http.Response, error) {
	if err := CheckURL(r.URL.String()); err != nil {
		return nil, err
	}
	r = r.Clone(r.Context())
	r.Header.Set("User-Agent", "QuorumLab") // Canvas refuses requests without one
	response, err := t.base.RoundTrip(r)
	if err == nil {
		response.Body = limitedBody{http.MaxBytesReader(nil, response.Body, MaxResponse)}
	}
	return response, err
}

// limitedBody replaces the standard library's error, which blames a request.
type limitedBody struct{ io.ReadCloser }

func (b limitedBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	if _, large := errors.AsType[*http.MaxBytesError](err); large {
		err = ErrTooLarge
	}
	return n, err
}
