package sitecheck

import (
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"mime"
	"net"
	"net/http"
	"net/url"
	"strings"
	"sync/atomic"
	"time"

	"github.com/andybalholm/brotli"

	"quorumlab/internal/readable"
)

// Limits bound what a host can make a check wait for and read. Sizes apply after decompression.
type Limits struct {
	Time       time.Duration // of the whole check
	FileTime   time.Duration
	TotalBytes int64
	FileBytes  int64
}

// DefaultLimits leave room for several times the built-in course, whose largest file is the lab.
var DefaultLimits = Limits{Time: 10 * time.Minute, FileTime: 2 * time.Minute, TotalBytes: 1 << 30, FileBytes: 96 << 20}

const maxRedirects = 5

// client requests files as a browser does, but only from one origin.
type client struct {
	root     *url.URL // ends in a slash
	limits   Limits
	http     *http.Client
	received atomic.Int64
	abort    context.CancelCauseFunc // ends the whole check
}

// response has a body without its Content-Encoding.
type response struct {
	url    *url.URL // after redirects
	status int
	header http.Header
	body   []byte
}

// foreignRedirect is the error for a redirect to another scheme, host or port.
type foreignRedirect struct{ to *url.URL }

func (e *foreignRedirect) Error() string {
	return "the host redirects to " + e.to.Scheme + "://" + e.to.Host
}

func newClient(root *url.URL, limits Limits, abort context.CancelCauseFunc) *client {
	transport := http.DefaultTransport.(*http.Transport).Clone()
	transport.DisableCompression = true
	transport.MaxIdleConnsPerHost = concurrentRequests
	transport.MaxResponseHeaderBytes = 64 << 10
	checkRedirect := func(next *http.Request, earlier []*http.Request) error {
		if next.URL.Scheme != root.Scheme || !strings.EqualFold(next.URL.Host, root.Host) {
			return &foreignRedirect{next.URL}
		}
		if len(earlier) > maxRedirects {
			return errors.New("too many redirects")
		}
		return nil
	}
	return &client{
		root:   root,
		limits: limits,
		http:   &http.Client{Transport: transport, CheckRedirect: checkRedirect, Timeout: limits.FileTime},
		abort:  abort,
	}
}

// secureContext reports whether browsers allow service workers and brotli on the site.
func (c *client) secureContext() bool {
	host := c.root.Hostname()
	isLocalhost := strings.HasSuffix("."+host, ".localhost")
	return c.root.Scheme == "https" || isLocalhost || net.ParseIP(host).IsLoopback()
}

// fetch requests a path from the site's root. Whatever the path is, the request goes to the site's origin.
func (c *client) fetch(ctx context.Context, method, path string) (*response, error) {
	address := *c.root
	address.Path += strings.TrimPrefix(path, "/")
	address.RawPath = ""
	return c.fetchURL(ctx, method, &address)
}

func (c *client) fetchURL(ctx context.Context, method string, address *url.URL) (*response, error) {
	request, err := http.NewRequestWithContext(ctx, method, address.String(), nil)
	if err != nil {
		return nil, withoutURL(err)
	}
	request.Header.Set("User-Agent", "QuorumLab")
	request.Header.Set("Accept", "text/html, */*") // some hosts rewrite pages only for clients that ask for HTML
	request.Header.Set("Accept-Encoding", "gzip")
	if c.secureContext() {
		request.Header.Set("Accept-Encoding", "gzip, br")
	}
	raw, err := c.http.Do(request)
	if err != nil {
		return nil, withoutURL(err)
	}
	defer raw.Body.Close()
	r := &response{url: raw.Request.URL, status: raw.StatusCode, header: raw.Header}
	if method != http.MethodHead {
		r.body, err = c.decode(raw.Body, r.encoding())
	}
	return r, err
}

// decode reads a body that has a Content-Encoding, within the limits.
func (c *client) decode(body io.Reader, encoding string) ([]byte, error) {
	data, err := c.read(body)
	if err != nil {
		return nil, err
	}
	var decoder io.Reader
	switch encoding {
	case "":
		return data, nil
	case "br":
		decoder = brotli.NewReader(bytes.NewReader(data))
	case "gzip":
		decoder, err = gzip.NewReader(bytes.NewReader(data))
	default:
		err = errors.New("the encoding was not requested")
	}
	if err == nil {
		data, err = c.read(decoder)
	}
	if err != nil {
		return nil, fmt.Errorf("cannot decode it as %s: %w", encoding, err)
	}
	return data, nil
}

func (c *client) read(body io.Reader) ([]byte, error) {
	data, err := io.ReadAll(io.LimitReader(body, c.limits.FileBytes+1))
	c.count(len(data))
	if int64(len(data)) > c.limits.FileBytes {
		return nil, fmt.Errorf("it is larger than %s", readable.Bytes(c.limits.FileBytes))
	}
	return data, err
}

// count ends the check once it has read too much.
func (c *client) count(bytes int) {
	if c.received.Add(int64(bytes)) > c.limits.TotalBytes {
		c.abort(fmt.Errorf("the site is larger than %s", readable.Bytes(c.limits.TotalBytes)))
	}
}

// withoutURL lets equal errors of different files form one finding.
func withoutURL(err error) error {
	if failed, ok := errors.AsType[*url.Error](err); ok {
		return failed.Err
	}
	return err
}

func (r *response) encoding() string {
	encoding := strings.ToLower(r.header.Get("Content-Encoding"))
	if encoding == "identity" {
		return ""
	}
	return encoding
}

// mediaType returns the Content-Type in lower case, without parameters.
func (r *response) mediaType() string {
	media, _, _ := mime.ParseMediaType(r.header.Get("Content-Type"))
	return media
}

// isFile reports whether the host has a file that is not a page. Some hosts send their home page for any unknown path.
func (r *response) isFile() bool {
	return r.status == http.StatusOK && r.mediaType() != "text/html"
}
