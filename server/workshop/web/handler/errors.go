package handler

import (
	"cmp"
	"errors"
	"net/http"
	"strings"

	"github.com/labstack/echo/v4"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/sqldb"
)

// HTTPError gives the store's errors their HTTP status.
func HTTPError(err error) error {
	if full, ok := errors.AsType[sqldb.NoSpaceError](err); ok {
		return echo.NewHTTPError(http.StatusInsufficientStorage, Sentence(full)).SetInternal(err)
	}
	switch {
	case errors.Is(err, sqldb.ErrUnavailable):
		return echo.NewHTTPError(http.StatusServiceUnavailable, unavailableText).SetInternal(err)
	case errors.Is(err, workshop.ErrNone):
		return echo.NewHTTPError(http.StatusNotFound, "There is no such page, or you do not have access to it.")
	case workshop.IsInvalid(err):
		return echo.NewHTTPError(http.StatusUnprocessableEntity, Sentence(err))
	}
	return err
}

// errorTitles are the headings of error pages.
var errorTitles = map[int]string{
	http.StatusBadRequest:            "The form arrived incomplete",
	http.StatusForbidden:             "You cannot do this",
	http.StatusNotFound:              "Page not found",
	http.StatusRequestEntityTooLarge: "The upload is too large",
	http.StatusUnprocessableEntity:   "Check your input",
	http.StatusInternalServerError:   "The server had a problem",
	http.StatusServiceUnavailable:    "Temporarily unavailable",
	http.StatusInsufficientStorage:   "Storage is full",
}

// renderError responds with an error page. It returns an unexpected error, so that it is logged.
func (c *Call) renderError(err error) error {
	show := func(status int, message any) error {
		title := cmp.Or(errorTitles[status], http.StatusText(status))
		return c.RenderPage(status, "error", title, View{
			"Title": title, "Message": message, "Links": c.waysBack(status),
			"Posted": c.Request().Method == http.MethodPost && status >= http.StatusInternalServerError,
		})
	}
	if known, ok := errors.AsType[*echo.HTTPError](err); ok {
		return show(known.Code, known.Message)
	}
	if c.Ctx().Err() == nil && strings.Contains(c.Request().Header.Get("Accept"), "text/html") {
		const text = "Try again. If it happens again, ask the administrator to look at the server's log."
		return errors.Join(err, show(http.StatusInternalServerError, text))
	}
	return err
}

// waysBack returns the links of an error page, the most useful first. It needs no database.
func (c *Call) waysBack(status int) (links []tab) {
	if c.inLMS() {
		return nil
	}
	add := func(name, address string) {
		if get, _ := c.findPage(address); get != nil {
			links = append(links, tab{Name: name, Path: get.Request().URL.String()})
		}
	}
	r := c.Request()
	if status >= http.StatusInternalServerError && r.Method == http.MethodGet {
		add("Try again", r.URL.RequestURI())
	}
	add("Go back", c.formPage())
	switch {
	case c.Workshop != nil && c.Workshop.ID != "":
		add("Open the board", "/class/w/"+c.Workshop.ID)
	case c.Who.Instructor != "" || strings.HasPrefix(r.URL.Path, "/class"):
		add("All workshops", "/class/")
	default:
		add("Your workshop", "/my/")
	}
	return links
}

// Sentence capitalizes an error's text and ends it with a period.
func Sentence(err error) string { return capital(err.Error()) + "." }

// The response during a database outage.
const (
	unavailableText = "The server's database is unavailable. Try again in a moment. " +
		"Your browser keeps your lab work and sends it when the database is back."
	retryAfterSeconds = "5"
)

func RespondUnavailable(w http.ResponseWriter) {
	w.Header().Set("Cache-Control", "no-store")
	w.Header().Set("Retry-After", retryAfterSeconds)
	http.Error(w, unavailableText, http.StatusServiceUnavailable)
}

var ErrNotAssigned = echo.NewHTTPError(http.StatusNotFound, "This item is not part of your workshop.")

// Forbidden turns a rule's refusal into status 403. It returns nil for nil.
func Forbidden(why error) error {
	if why == nil {
		return nil
	}
	return echo.NewHTTPError(http.StatusForbidden, Sentence(why))
}
