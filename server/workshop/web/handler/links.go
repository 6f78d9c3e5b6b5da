package handler

import (
	"net/http"
	"net/url"

	"quorumlab/server/workshop/publicurl"
)

// Subpath is the path of the public URL, without a trailing slash.
func (s *Server) Subpath() string {
	if s.URL == nil {
		return ""
	}
	return s.URL.Path
}

// BaseURL is the start of links for other devices. localOnly reports that they cannot reach it.
func (c *Call) BaseURL() (base string, localOnly bool) {
	if c.URL != nil {
		return c.URL.String(), false
	}
	host, localOnly := publicurl.Reachable(c.Request().Host, c.Listens, c.Addresses())
	return c.Scheme() + "://" + host, localOnly
}

// Address returns the link to a path for other devices.
func (c *Call) Address(path string) string {
	base, _ := c.BaseURL()
	return base + path
}

// SetSession sets the session cookie. A negative lifetime deletes it.
func (c *Call) SetSession(value string, seconds int) {
	c.SetCookie(&http.Cookie{
		Name:     cookieName,
		Value:    value,
		Path:     c.Subpath() + "/",
		MaxAge:   seconds,
		HttpOnly: true,
		SameSite: http.SameSiteLaxMode,
		Secure:   c.browserUsesHTTPS(),
	})
}

// browserUsesHTTPS decides whether cookies are Secure. It needs no help from a proxy that terminates TLS. A client that
// forges these headers only affects its own cookie.
func (c *Call) browserUsesHTTPS() bool {
	if c.Scheme() == "https" || c.URL != nil && c.URL.Scheme == "https" {
		return true
	}
	r := c.Request()
	site := r.Header.Get("Sec-Fetch-Site")
	// The Origin of an LMS says nothing about this server.
	origin, err := url.Parse(r.Header.Get("Origin"))
	if err == nil && origin.Host != "" && (origin.Host == r.Host || site == "same-origin") {
		return origin.Scheme == "https"
	}
	// Opening a link sends no Origin, but browsers send Sec-Fetch-Site only over HTTPS and to loopback hosts.
	return site != "" && !publicurl.IsLoopback((&url.URL{Host: r.Host}).Hostname())
}
