package gradeweb

import (
	"encoding/json"
	"errors"
	"net/http"
	"strconv"
	"strings"

	"github.com/labstack/echo/v4"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/signinstore"
	"quorumlab/server/workshop/store/sqldb"
	"quorumlab/server/workshop/web/handler"
)

// WithToken runs a handler in the workshop of the request's API token. Nothing else reads a token, and a session
// does not replace one.
func WithToken(next func(*handler.Call) error) func(*handler.Call) error {
	return func(c *handler.Call) error {
		token, err := bearerToken(c)
		if errors.Is(err, handler.ErrAttempts) {
			c.Response().Header().Set("Retry-After", strconv.Itoa(int(sqldb.FailureWindow.Seconds())))
			return c.JSON(http.StatusTooManyRequests,
				map[string]any{"code": "too-many-requests", "message": handler.Sentence(err), "definite": false})
		} else if err != nil {
			return err
		}
		if c.Workshop, err = c.Store.Records.WorkshopByID(c.Ctx(), token.Workshop); err != nil {
			return err
		}
		if err := c.Store.SignIn.RecordTokenUse(c.Ctx(), token); err != nil { // grades stay readable on a full disk
			c.Log.Warn("the use of an API token was not recorded", "error", err.Error())
		}
		return next(c)
	}
}

func bearerToken(c *handler.Call) (*signinstore.APIToken, error) {
	unauthorized := func(message string) error {
		c.Response().Header().Set("WWW-Authenticate", "Bearer")
		return echo.NewHTTPError(http.StatusUnauthorized, message)
	}
	fields := strings.Fields(c.Request().Header.Get("Authorization"))
	if len(fields) != 2 || !strings.EqualFold(fields[0], "Bearer") {
		return nil, unauthorized("Send an API token in the header Authorization: Bearer TOKEN.")
	}
	if err := c.CheckAttempts(c.RealIP()); err != nil {
		return nil, err
	}
	token, err := c.Store.SignIn.ActiveAPIToken(c.Ctx(), fields[1])
	if errors.Is(err, workshop.ErrNone) {
		c.FailAttempt(c.RealIP())
		return nil, unauthorized("The API token is wrong or revoked, or its creator is no longer an instructor of the workshop.")
	}
	return token, err
}

func GetGrades(c *handler.Call) error { return exportGradesAs(c, "json") }

// rosterEntry has the same identifiers as a person in the JSON gradebook.
type rosterEntry struct {
	ID     string          `json:"id"`
	Name   string          `json:"name"`
	Key    string          `json:"key,omitempty"`
	Email  string          `json:"email,omitempty"`
	LMS    json.RawMessage `json:"lms,omitempty"`
	Group  string          `json:"group,omitempty"`
	Joined bool            `json:"joined"`

	Enrollment string `json:"enrollment,omitempty"`
}

func GetRoster(c *handler.Call) error {
	learners, err := c.Store.Records.Learners(c.Ctx(), c.Workshop.ID)
	if err != nil {
		return err
	}
	people := []rosterEntry{}
	for _, l := range learners {
		if c.InSelectedGroup(l) {
			people = append(people, rosterEntry{l.ID, l.Name, l.Key, l.Email, json.RawMessage(l.LMS), l.Group,
				!l.Seen.IsZero(), l.Enrollment()})
		}
	}
	return c.JSON(http.StatusOK, map[string]any{"title": c.Workshop.Title, "people": people})
}
