package handler

import (
	"net/http"

	"quorumlab/server/internal/publicurl"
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
		Secure:   c.Scheme() == "https" || c.URL != nil && c.URL.Scheme == "https",
	})
}
