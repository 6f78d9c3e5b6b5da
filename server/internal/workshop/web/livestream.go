package web

import (
	"net/http"
	"strings"
	"time"

	"github.com/labstack/echo/v4"

	"quorumlab/server/internal/live"
)

// markRoutine keeps a frequent request out of the log unless it fails.
func (c *call) markRoutine() { c.Set("routine", true) }

// stream responds with server-sent events if the request accepts them, and otherwise with one frame.
func (c *call) stream(source live.Source, person string, lifetime time.Duration) error {
	c.markRoutine()
	follower, err := c.Store.Live.Follow(source, person, live.ParseCursor(c.QueryParams()))
	if err != nil {
		return echo.NewHTTPError(http.StatusTooManyRequests, sentence(err))
	}
	defer follower.Close()
	if c.workshop == nil { // staff do not count as followers
		follower.Count()
	}
	if strings.Contains(c.Request().Header.Get("Accept"), "text/event-stream") {
		return c.unlessCanceled(follower.Stream(c.Response(), c.Request(), lifetime))
	}
	var wait time.Duration
	if c.QueryParam("wait") != "" {
		wait = min(live.Heartbeat, lifetime)
	}
	frame, err := follower.Next(c.ctx(), wait)
	if err != nil {
		return c.unlessCanceled(err)
	}
	return c.compressed(http.StatusOK, echo.MIMEApplicationJSON, frame)
}

// unlessCanceled ignores the error of a request that was interrupted, which is how long polls often end.
func (c *call) unlessCanceled(err error) error {
	if err != nil && c.ctx().Err() != nil {
		return c.NoContent(http.StatusNoContent)
	}
	return err
}
