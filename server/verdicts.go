package server

import (
	"bytes"
	"context"
	"errors"
	"io"
	"mime"
	"net/http"
	"sync"
	"time"

	"github.com/labstack/echo/v4"
	"golang.org/x/sync/semaphore"

	"quorumlab/internal/saved"
	"quorumlab/lab/recording"
	"quorumlab/server/verify/verdict"
)

// notHere is the answer of a server without a judge.
var notHere = &verdict.Error{
	Code: verdict.CodeNotHere,
	Message: "This server cannot grade recordings, because a replay needs more CPU time than the platform allows per " +
		"request. Use `quorumlab grade RECORDING`, or POST /api/v1/verdicts on a `quorumlab serve` instance.",
}

var tooLarge = verdict.Refuse(verdict.CodeTooLarge, "A recording must not exceed %d bytes.", recording.MaxBytes)

// What a body may cost.
const (
	bodyTimeout = 30 * time.Second
	// bodiesAtOnce is what all bodies that wait for their turn have together, packed as they came.
	bodiesAtOnce = 64 << 20
	// drained is how much of a body that is refused is read all the same: a client
	// that is cut off while it sends sees no answer.
	drained = 64 << 20
)

// postVerdict answers POST /api/v1/verdicts: a recording in, the grader's
// verdict out. Nothing is kept.
func postVerdict(judge Judge) echo.HandlerFunc {
	room := semaphore.NewWeighted(bodiesAtOnce)
	return func(c echo.Context) error {
		c.Response().Header().Set("Cache-Control", "no-store")
		if judge == nil {
			return notHere
		}
		if err := checkKind(c.Request()); err != nil {
			return err
		}
		body, leave, err := takeBody(c, room)
		if err != nil {
			return err
		}
		defer leave()
		v, err := judge(c.Request().Context(), c.RealIP(), func() (*recording.Recording, error) {
			defer leave()
			rec, err := saved.Recording(bytes.NewReader(body))
			body = nil
			if errors.Is(err, saved.ErrLarge) {
				return nil, tooLarge
			} else if err != nil {
				return nil, verdict.Refuse(verdict.CodeBadRecording, "%v", err)
			}
			return rec, nil
		})
		if err != nil {
			return err
		}
		return c.JSON(http.StatusOK, v)
	}
}

func checkKind(r *http.Request) error {
	kind := r.Header.Get("Content-Type")
	if kind == "" {
		return nil
	}
	if media, _, err := mime.ParseMediaType(kind); err != nil || media != "application/json" {
		return &apiError{http.StatusUnsupportedMediaType, "not-json", "Send the recording as application/json, not " + kind + ".", true}
	}
	return nil
}

// takeBody reads a request's body as it came, when there is room for it; leave
// gives the room to others.
func takeBody(c echo.Context, room *semaphore.Weighted) (body []byte, leave func(), err error) {
	r := c.Request()
	size := r.ContentLength
	if size > recording.MaxBytes {
		return nil, nil, refuseLarge(r)
	}
	if size < 0 {
		size = recording.MaxBytes
	}
	if room.Acquire(r.Context(), size) != nil {
		return nil, nil, context.Cause(r.Context())
	}
	leave = sync.OnceFunc(func() { room.Release(size) })
	// The server's own deadline may have passed while there was no room.
	_ = http.NewResponseController(c.Response()).SetReadDeadline(time.Now().Add(bodyTimeout))
	body, err = io.ReadAll(io.LimitReader(r.Body, recording.MaxBytes+1))
	if err == nil && len(body) <= recording.MaxBytes {
		return body, leave, nil
	}
	leave()
	if err == nil {
		return nil, nil, refuseLarge(r)
	}
	return nil, nil, &verdict.Error{Code: verdict.CodeBadRecording, Message: "The upload of the recording was incomplete: " + err.Error()}
}

func refuseLarge(r *http.Request) error {
	_, _ = io.CopyN(io.Discard, r.Body, drained)
	return tooLarge
}
