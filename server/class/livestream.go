package class

import (
	"context"
	"encoding/json"
	"net/http"
	"regexp"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/labstack/echo/v4"

	"quorumlab/server/class/sheet"
	"quorumlab/server/internal/live"
)

// The limits of live teaching. Lengths are in characters. docs/live.md lists them.
const (
	maxHandLength   = 300
	maxNoteLength   = 2000
	maxNotes        = 200 // to one learner
	maxPollLength   = 1000
	maxAnswerLength = 300
	maxChoices      = 8

	maxPresentations     = 200 // in a workshop
	maxPresentedRuns     = 500 // this and the following: in one presentation
	maxPolls             = 100
	maxPresentationBytes = 20 << 20
)

// browserID matches the IDs that browsers choose.
var browserID = regexp.MustCompile(`^[a-z0-9]{16,64}$`)

// cleanText checks the length of a message, and removes control characters other than newlines and tabs.
func cleanText(what, text string, required bool, limit int) (string, error) {
	text = strings.TrimSpace(strings.Map(func(r rune) rune {
		if r != '\n' && r != '\t' && (unicode.IsControl(r) || unicode.Is(unicode.Bidi_Control, r)) {
			return -1
		}
		return r
	}, text))
	switch {
	case utf8.RuneCountInString(text) > limit:
		return "", invalid("%s can have at most %d characters", what, limit)
	case required && sheet.Clean(text) == "":
		return "", invalid("%s must not be empty", what)
	}
	return text, nil
}

// routine keeps a frequent request out of the log unless it fails.
func (c *call) routine() { c.Set("routine", true) }

// stream responds with server-sent events if the request accepts them, and otherwise with one frame.
func (c *call) stream(source live.Source, person string, lifetime time.Duration) error {
	c.routine()
	follower, err := c.Store.follow(source, person, live.ParseCursor(c.QueryParams()))
	if err != nil {
		return echo.NewHTTPError(http.StatusTooManyRequests, sentence(err))
	}
	defer follower.Close()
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

// extendInputs fills a snapshot with the first count inputs of its run, and reuses those of the previous snapshot. The
// query selects the batches of inputs in order, from the place in its last argument on.
func (s *Store) extendInputs(ctx context.Context, next, previous *live.Snapshot, count int, query string, args ...any) error {
	if previous != nil && previous.Run == next.Run && len(previous.Inputs) <= count {
		next.Inputs = previous.Inputs
	}
	if len(next.Inputs) == count {
		return nil
	}
	batches, err := s.words(ctx, query, append(args, len(next.Inputs))...)
	if err != nil {
		return err
	}
	for _, batch := range batches {
		var inputs []json.RawMessage
		if err := json.Unmarshal([]byte(batch), &inputs); err != nil {
			return err
		}
		next.Inputs = append(next.Inputs, inputs...)
	}
	if len(next.Inputs) < count {
		return ErrNone // erased meanwhile
	}
	next.Inputs = next.Inputs[:count:count]
	return nil
}

// follow subscribes a person to a source. It fails only if too many streams are open. Close the follower.
func (s *Store) follow(source live.Source, person string, from live.Cursor) (*live.Follower, error) {
	return s.hub.Follow(source, person, from)
}
