package server

import (
	"net/http"
	"net/url"
	"strings"

	"github.com/labstack/echo/v4"

	"quorumlab/server/site/headers"
)

// mountAt adapts the app to its public URL: it removes the subpath from requests and adds it
// to redirects. A request without the subpath, such as a health check, is served unchanged.
func mountAt(public *url.URL) echo.MiddlewareFunc {
	prefix := public.Path
	return func(next echo.HandlerFunc) echo.HandlerFunc {
		return func(c echo.Context) error {
			target, header := c.Request().URL, c.Response().Header()
			if prefix == "" {
				// HSTS applies to a whole host, so a server under a subpath leaves it to the proxy.
				if public.Scheme == "https" {
					header.Set(headers.StrictTransport.Name, headers.StrictTransport.Value)
				}
				return next(c)
			}
			if target.Path == prefix {
				home := url.URL{Path: prefix + "/", RawQuery: target.RawQuery}
				return c.Redirect(http.StatusFound, home.String())
			}
			if strings.HasPrefix(target.Path, prefix+"/") {
				target.Path, target.RawPath = target.Path[len(prefix):], ""
			}
			c.Response().Before(func() {
				if location := header.Get("Location"); strings.HasPrefix(location, "/") {
					header.Set("Location", prefix+location)
				}
			})
			return next(c)
		}
	}
}
