package web

import (
	"errors"
	"net/http"
	"unicode"
	"unicode/utf8"

	"github.com/labstack/echo/v4"

	"quorumlab/server/internal/workshop"
	"quorumlab/server/internal/workshop/store"
)

// httpError gives the store's errors their HTTP status.
func httpError(err error) error {
	if full, ok := errors.AsType[store.NoSpaceError](err); ok {
		return echo.NewHTTPError(http.StatusInsufficientStorage, sentence(full)).SetInternal(err)
	}
	switch {
	case errors.Is(err, store.ErrUnavailable):
		return echo.NewHTTPError(http.StatusServiceUnavailable, unavailableText).SetInternal(err)
	case errors.Is(err, workshop.ErrNone):
		return echo.NewHTTPError(http.StatusNotFound, "There is no such page, or you do not have access to it.")
	case workshop.IsInvalid(err):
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
