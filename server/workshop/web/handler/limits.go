package handler

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"

	"github.com/labstack/echo/v4"

	"quorumlab/lab/recording"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/edition"
)

// Limits of request bodies. A recording has its own.
const (
	maxForm       = 64 << 10
	MaxRoster     = 2 << 20 // a roster
	maxRosterForm = 2 * MaxRoster
	// drained is how much of a refused body is read anyway: a client that is cut off while it sends sees no response.
	drained = 64 << 20
)

var ErrRosterTooLarge = workshop.Invalid("a roster can be at most %d MB", MaxRoster>>20)

// readForm reads what was posted to a page. Without a limit, the first question for a field
// would keep all that is sent, in files.
func readForm(c echo.Context) error {
	r := c.Request()
	most, wrong := int64(maxForm), fmt.Sprintf("A form can be at most %d kB.", maxForm>>10)
	if strings.HasSuffix(c.Path(), "/roster") {
		most, wrong = maxRosterForm, Sentence(ErrRosterTooLarge)
	} else if strings.HasSuffix(c.Path(), ComposePage) || strings.HasSuffix(c.Path(), CorrectionsPage) {
		most = edition.MaxArchiveBytes + maxForm
		wrong = fmt.Sprintf("A ZIP file of tasks can be at most %d MB.", edition.MaxArchiveBytes>>20)
	}
	body := r.Body
	r.Body = http.MaxBytesReader(nil, body, most)
	err := r.ParseForm()
	if err == nil && strings.HasPrefix(r.Header.Get("Content-Type"), "multipart/") {
		err = r.ParseMultipartForm(most)
	}
	var large *http.MaxBytesError
	if errors.As(err, &large) {
		_, _ = io.CopyN(io.Discard, body, drained)
		return echo.NewHTTPError(http.StatusRequestEntityTooLarge, wrong)
	} else if err != nil {
		return echo.NewHTTPError(http.StatusBadRequest, "The form arrived incomplete. Send it again.")
	}
	return nil
}

// readRun reads a body that may be as long as a recording, and no more than a byte beyond.
// leave gives its room to others: a room hands in at the same moment.
func (c *Call) readRun() (text []byte, leave func(), err error) {
	r := c.Request()
	leave = func() {}
	if r.ContentLength < 0 || r.ContentLength > maxForm {
		select {
		case c.bodies <- struct{}{}:
			leave = func() { <-c.bodies }
		case <-r.Context().Done():
			return nil, nil, context.Cause(r.Context())
		}
	}
	text, err = io.ReadAll(io.LimitReader(r.Body, recording.MaxBytes+1))
	if err != nil { // the browser keeps the run, and sends it again
		leave()
		return nil, nil, echo.NewHTTPError(http.StatusServiceUnavailable, "The run arrived incomplete. Send it again.")
	}
	_, _ = io.CopyN(io.Discard, r.Body, drained)
	return text, leave, nil
}

var ErrTooLarge = echo.NewHTTPError(http.StatusRequestEntityTooLarge,
	fmt.Sprintf("The upload is too long. It can be at most %d MB.", recording.MaxBytes>>20))

// WithBody calls do with the request's body, while that counts against the limit on large uploads.
func (c *Call) WithBody(do func(body []byte) error) error {
	body, release, err := c.readRun()
	if err != nil {
		return err
	}
	defer release()
	if len(body) > recording.MaxBytes {
		return ErrTooLarge
	}
	return do(body)
}

func (c *Call) ReadJSON(into any) error {
	return c.WithBody(func(body []byte) error {
		if err := json.Unmarshal(body, into); err != nil {
			return workshop.Invalid("the request is not valid JSON of the expected form")
		}
		return nil
	})
}
