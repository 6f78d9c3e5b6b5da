// Package server is the web application: the site, the health endpoints and
// the verdicts, as one echo app that a Go process and a Cloudflare Worker both
// run. What differs between them comes in by Config.
//
// Its folders make up the quorumlab binary, which runs the simulation only through lab.wasm. From the bottom up, they
// are released, engine, verify, site, author, operate, workshop, cli and cmd.
//
// May import: internal/saved, server/site/headers, server/verify/verdict.
package server

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/labstack/echo/v4"

	"quorumlab/lab/recording"
	"quorumlab/server/site/headers"
)

// Judge replays a client's recording and gives its verdict, to be answered as
// JSON. It decodes the recording, once, when it is that client's turn, and gives
// an error of that back. It must be safe for concurrent use; an error it wants
// told to the client is a *verdict.Error.
type Judge func(ctx context.Context, client string, decode func() (*recording.Recording, error)) (any, error)

// ErrStopping is the cause for which a server that stops ends its requests.
var ErrStopping = errors.New("the server is stopping")

// Config is what an app is made of.
type Config struct {
	Static http.Handler // answers every address that is not the app's own
	Judge  Judge        // nil: verdicts are answered by 501
	Ready  func() error // nil: ready from the start; an error answers /readyz by 503
	Log    *slog.Logger // one line a request; nil: none

	// Class adds the addresses of workshops; nil: there are none.
	Class func(*echo.Echo)

	// Proxies are the networks whose word counts on who a client is, by
	// X-Forwarded-For; nil: nobody's.
	Proxies []*net.IPNet

	// URL is the public URL, without a trailing slash. If nil, the app is at the root of its host.
	URL *url.URL
}

// New makes the app.
func New(config Config) *echo.Echo {
	app := echo.New()
	app.HideBanner, app.HidePort = true, true
	app.HTTPErrorHandler = answerError
	app.IPExtractor = clientOf(config.Proxies)
	if config.URL != nil {
		app.Pre(mountAt(config.URL))
	}
	app.Use(logRequests(config.Log), recoverPanic, secure)
	answer(app, []string{http.MethodGet, http.MethodHead}, "/healthz", func(c echo.Context) error { return c.String(http.StatusOK, "ok\n") })
	answer(app, []string{http.MethodGet, http.MethodHead}, "/readyz", ready(config.Ready))
	answer(app, []string{http.MethodPost}, "/api/v1/verdicts", postVerdict(config.Judge))
	answer(app, []string{http.MethodGet, http.MethodHead}, "/api/v1/openapi.yaml", describeAPI)
	if config.Class != nil {
		config.Class(app)
	}
	app.Any("/api/*", func(c echo.Context) error {
		return &apiError{http.StatusNotFound, "not-found", "No API endpoint matches " + c.Request().Method + " " + c.Request().URL.EscapedPath() + ".", true}
	})
	app.Any("/*", echo.WrapHandler(config.Static))
	app.Any("/", echo.WrapHandler(config.Static))
	return app
}

// answer registers a handler for some methods of an address. The others are told
// which those are, rather than that there is nothing here.
func answer(app *echo.Echo, methods []string, path string, handler echo.HandlerFunc) {
	app.Any(path, func(c echo.Context) error {
		allowed := strings.Join(methods, ", ")
		switch method := c.Request().Method; {
		case slices.Contains(methods, method):
			return handler(c)
		case method == http.MethodOptions:
			c.Response().Header().Set("Allow", allowed+", OPTIONS")
			return c.NoContent(http.StatusNoContent)
		default:
			c.Response().Header().Set("Allow", allowed)
			return &apiError{http.StatusMethodNotAllowed, "method-not-allowed", path + " accepts " + allowed + ", not " + method + ".", true}
		}
	})
}

// clientOf tells who a request comes from: the peer of its connection, or what a
// trusted proxy says of it.
func clientOf(proxies []*net.IPNet) echo.IPExtractor {
	if len(proxies) == 0 {
		return echo.ExtractIPDirect()
	}
	trust := []echo.TrustOption{echo.TrustLoopback(false), echo.TrustLinkLocal(false), echo.TrustPrivateNet(false)}
	for _, proxy := range proxies {
		trust = append(trust, echo.TrustIPRange(proxy))
	}
	return echo.ExtractIPFromXFFHeader(trust...)
}

func ready(check func() error) echo.HandlerFunc {
	return func(c echo.Context) error {
		if check != nil {
			if err := check(); err != nil {
				return c.String(http.StatusServiceUnavailable, "not ready: "+err.Error()+"\n")
			}
		}
		return c.String(http.StatusOK, "ready\n")
	}
}

// secure sets the headers that every answer carries.
func secure(next echo.HandlerFunc) echo.HandlerFunc {
	return func(c echo.Context) error {
		h := c.Response().Header()
		for _, header := range headers.Security(c.Request().URL.Path) {
			h.Set(header.Name, header.Value)
		}
		if c.Scheme() == "https" {
			h.Set(headers.StrictTransport.Name, headers.StrictTransport.Value)
		}
		return next(c)
	}
}

// recoverPanic turns a panic in a handler into a 500 and a line in the log.
func recoverPanic(next echo.HandlerFunc) echo.HandlerFunc {
	return func(c echo.Context) (err error) {
		defer func() {
			if r := recover(); r != nil {
				if r == http.ErrAbortHandler {
					panic(r)
				}
				err = &panicError{r}
			}
		}()
		return next(c)
	}
}

// logRequests writes one structured line for each request, after its answer.
func logRequests(log *slog.Logger) echo.MiddlewareFunc {
	return func(next echo.HandlerFunc) echo.HandlerFunc {
		if log == nil {
			return next
		}
		return func(c echo.Context) error {
			start := time.Now()
			err := next(c)
			if err != nil {
				c.Error(err)
			}
			logRequest(log, c, time.Since(start), err)
			return nil
		}
	}
}

// visible leaves nothing in a text that a terminal would obey.
func visible(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsPrint(r) || r == '\n' || r == '\t' {
			return r
		}
		return unicode.ReplacementChar
	}, text)
}

func logRequest(log *slog.Logger, c echo.Context, took time.Duration, err error) {
	r, w := c.Request(), c.Response()
	path := r.URL.EscapedPath() // nothing that a terminal would obey
	for _, key := range []string{"/join/", "/class/setup/", "/class/invitation/", "/lti/register/", "/certificate/"} {
		if strings.Contains(r.URL.Path, key) { // whoever reads the link may use it
			path = key + "…"
		}
	}
	attributes := []slog.Attr{
		slog.String("method", r.Method),
		slog.String("path", path),
		slog.Int("status", w.Status),
		slog.Int64("bytes", w.Size),
		slog.Int64("micros", took.Microseconds()),
		slog.String("client", c.RealIP()),
	}
	level := slog.LevelInfo
	if err == nil && c.Get("routine") != nil { // set by the handlers that pages poll
		level = slog.LevelDebug
	}
	if err != nil {
		attributes = append(attributes, slog.String("error", visible(err.Error())))
	}
	if w.Status >= http.StatusInternalServerError && !errors.Is(err, ErrStopping) {
		level = slog.LevelError
	}
	log.LogAttrs(r.Context(), level, "request", attributes...)
}
