package web

import (
	"net/http"

	"quorumlab/server/internal/publicurl"
)

// subpath is the path of the public URL, without a trailing slash.
func (s *Server) subpath() string {
	if s.URL == nil {
		return ""
	}
	return s.URL.Path
}

// baseURL is the start of links for other devices. localOnly reports that they cannot reach it.
func (c *call) baseURL() (base string, localOnly bool) {
	if c.URL != nil {
		return c.URL.String(), false
	}
	host, localOnly := publicurl.Reachable(c.Request().Host, c.Listens, c.addresses())
	return c.Scheme() + "://" + host, localOnly
}

// address returns the link to a path for other devices.
func (c *call) address(path string) string {
	base, _ := c.baseURL()
	return base + path
}

// setSession sets the session cookie. A negative lifetime deletes it.
func (c *call) setSession(value string, seconds int) {
	c.SetCookie(&http.Cookie{
		Name:     cookieName,
		Value:    value,
		Path:     c.subpath() + "/",
		MaxAge:   seconds,
		HttpOnly: true,
		SameSite: http.SameSiteLaxMode,
		Secure:   c.Scheme() == "https" || c.URL != nil && c.URL.Scheme == "https",
	})
}
