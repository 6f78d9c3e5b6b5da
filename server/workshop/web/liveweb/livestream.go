package liveweb

import (
	"net/http"
	"strings"
	"time"

	"github.com/labstack/echo/v4"

	"quorumlab/server/workshop/live"
	"quorumlab/server/workshop/web/handler"
)

// stream responds with server-sent events if the request accepts them, and otherwise with one frame.
func stream(c *handler.Call, source live.Source, person string, lifetime time.Duration) error {
	c.MarkRoutine()
	follower, err := c.Store.Live.Follow(source, person, live.ParseCursor(c.QueryParams()))
	if err != nil {
		return echo.NewHTTPError(http.StatusTooManyRequests, handler.Sentence(err))
	}
	defer follower.Close()
	if c.Workshop == nil { // staff do not count as followers
		follower.Count()
	}
	if strings.Contains(c.Request().Header.Get("Accept"), "text/event-stream") {
		return unlessCanceled(c, follower.Stream(c.Response(), c.Request(), lifetime))
	}
	var wait time.Duration
	if c.QueryParam("wait") != "" {
		wait = min(live.Heartbeat, lifetime)
	}
	frame, err := follower.Next(c.Ctx(), wait)
	if err != nil {
		return unlessCanceled(c, err)
	}
	return c.Compressed(http.StatusOK, echo.MIMEApplicationJSON, frame)
}

// unlessCanceled ignores the error of a request that was interrupted, which is how long polls often end.
func unlessCanceled(c *handler.Call, err error) error {
	if err != nil && c.Ctx().Err() != nil {
		return c.NoContent(http.StatusNoContent)
	}
	return err
}
