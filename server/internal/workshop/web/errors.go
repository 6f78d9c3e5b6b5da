package web

import (
	"errors"
	"fmt"
	"net/http"
	"unicode"
	"unicode/utf8"

	"github.com/labstack/echo/v4"
)

// inputError is an error in what a user entered. Its text is shown to them.
type inputError string

func (e inputError) Error() string { return string(e) }

// Invalid returns an error in what a user entered. Its text is shown to them, so it must reveal nothing private.
func Invalid(format string, args ...any) error { return inputError(fmt.Sprintf(format, args...)) }

// IsInvalid reports whether err wraps an error from [Invalid].
func IsInvalid(err error) bool {
	_, ok := errors.AsType[inputError](err)
	return ok
}

// httpError gives the store's errors their HTTP status.
func httpError(err error) error {
	if full, ok := errors.AsType[NoSpaceError](err); ok {
		return echo.NewHTTPError(http.StatusInsufficientStorage, sentence(full)).SetInternal(err)
	}
	switch {
	case errors.Is(err, ErrUnavailable):
		return echo.NewHTTPError(http.StatusServiceUnavailable, unavailableText).SetInternal(err)
	case errors.Is(err, ErrNone):
		return echo.NewHTTPError(http.StatusNotFound, "There is no such page, or you do not have access to it.")
	case IsInvalid(err):
		return echo.NewHTTPError(http.StatusUnprocessableEntity, sentence(err))
	}
	return err
}

// sentence capitalizes an error's text and ends it with a period.
func sentence(err error) string {
	initial, width := utf8.DecodeRuneInString(err.Error())
	return string(unicode.ToUpper(initial)) + err.Error()[width:] + "."
}

// The response during a database outage.
const (
	unavailableText = "The server's database is unavailable. Try again in a moment. " +
		"Your browser keeps your lab work and sends it when the database is back."
	retryAfterSeconds = "5"
)

func respondUnavailable(w http.ResponseWriter) {
	w.Header().Set("Cache-Control", "no-store")
	w.Header().Set("Retry-After", retryAfterSeconds)
	http.Error(w, unavailableText, http.StatusServiceUnavailable)
}

// IgnoreNone returns nil for [ErrNone], and any other error unchanged.
func IgnoreNone(err error) error {
	if errors.Is(err, ErrNone) {
		return nil
	}
	return err
}

// ErrUnsupported is wrapped by a [Judge] or [JudgeScript] that cannot read or run what a newer release stored.
// The run then waits for a grader that can.
var ErrUnsupported = errors.New("this run may need a newer grader")

// ErrNone says that there is no such thing.
var ErrNone = errors.New("not found")
