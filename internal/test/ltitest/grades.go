package ltitest

import (
	"cmp"
	"maps"
	"net/http"
	"slices"
	"time"
)

const lineItemType = "application/vnd.ims.lis.v2.lineitem+json"

type lineItem struct {
	URL        string  `json:"id"`
	Label      string  `json:"label"`
	Maximum    float64 `json:"scoreMaximum"`
	LinkID     string  `json:"resourceLinkId,omitempty"`
	ResourceID string  `json:"resourceId,omitempty"`
	Tag        string  `json:"tag,omitempty"`

	id, clientID string
	unpublished  bool
	updated      map[string]time.Time // by user: the timestamp of the last accepted score
	points       map[string]float64   // by user
	attempts     map[string]int       // by user
	allowed      int                  // attempts; 0 for no limit
}

// Score is a score as a tool sent it.
type Score struct {
	UserID           string    `json:"userId"`
	Given            *float64  `json:"scoreGiven"`
	Maximum          float64   `json:"scoreMaximum"`
	Comment          string    `json:"comment"`
	Timestamp        time.Time `json:"timestamp"`
	ActivityProgress string    `json:"activityProgress"`
	GradingProgress  string    `json:"gradingProgress"`
	Submission       struct {
		SubmittedAt time.Time `json:"submittedAt"`
	} `json:"submission"`
	Canvas struct {
		NewSubmission *bool `json:"new_submission"`
	} `json:"https://canvas.instructure.com/lti/submission"`

	// The platform adds these.
	LineItem string `json:"lineItem"` // its URL
	Refused  string `json:"refused"`  // the reason, or empty if the score was accepted
}

// usesAttempt follows new_submission? in Canvas's app/controllers/lti/ims/scores_controller.rb.
func (s Score) usesAttempt() bool { return s.Canvas.NewSubmission == nil || *s.Canvas.NewSubmission }

// Grade is a filled cell of the gradebook. The points are scaled to the line item's maximum.
type Grade struct {
	UserID   string  `json:"user"`
	Label    string  `json:"label"`
	LinkID   string  `json:"link"`
	LineItem string  `json:"lineItem"` // its URL
	Points   float64 `json:"points"`
	Maximum  float64 `json:"maximum"`
}

// Scores returns every score that was sent with a valid token to an existing line item, oldest first.
func (p *Platform) Scores() []Score {
	defer p.lock()()
	return slices.Clone(p.scores)
}

// Gradebook returns the current grades, by line item and then by user ID.
func (p *Platform) Gradebook(courseID string) []Grade {
	defer p.lock()()
	return p.course(courseID).gradebook()
}

func (c *course) gradebook() []Grade {
	grades := []Grade{}
	for _, item := range c.items {
		for _, user := range slices.Sorted(maps.Keys(item.points)) {
			grades = append(grades, Grade{user, item.Label, item.LinkID, item.URL, item.points[user], item.Maximum})
		}
	}
	return grades
}

// SetPublished publishes or unpublishes the line items of a link. Only Canvas mode checks it.
func (p *Platform) SetPublished(courseID, linkID string, published bool) {
	defer p.lock()()
	for _, item := range p.course(courseID).items {
		if item.LinkID == linkID {
			item.unpublished = !published
		}
	}
}

// LimitAttempts sets the allowed attempts of every assignment in a course. Only Canvas mode checks it.
func (p *Platform) LimitAttempts(courseID string, allowed int) {
	defer p.lock()()
	for _, item := range p.course(courseID).items {
		item.allowed = allowed
	}
}

func (p *Platform) addLineItem(c *course, clientID string, item *lineItem) {
	item.id, item.clientID = p.newID("item"), clientID
	item.URL = p.serviceURL(c, "lineitems/"+item.id)
	item.updated, item.points, item.attempts = map[string]time.Time{}, map[string]float64{}, map[string]int{}
	c.items = append(c.items, item)
}

func (c *course) lineItem(r *http.Request, tool Tool) (*lineItem, error) {
	item, ok := find(c.items, func(i *lineItem) bool { return i.id == r.PathValue("item") && i.clientID == tool.ClientID })
	if !ok {
		return nil, refusal{http.StatusNotFound, "unknown line item"}
	}
	return item, nil
}

func (p *Platform) serveLineItems(w http.ResponseWriter, r *http.Request, c *course, tool Tool) error {
	const mediaType = "application/vnd.ims.lis.v2.lineitemcontainer+json"
	query := r.URL.Query()
	differs := func(filter, value string) bool { return query.Has(filter) && query.Get(filter) != value }
	items, err := page(p, w, r, slices.DeleteFunc(slices.Clone(c.items), func(i *lineItem) bool {
		return i.clientID != tool.ClientID ||
			differs("resource_link_id", i.LinkID) || differs("resource_id", i.ResourceID) || differs("tag", i.Tag)
	}), mediaType)
	if err != nil {
		return err
	}
	return writeJSON(w, http.StatusOK, mediaType, items)
}

func (p *Platform) serveLineItem(w http.ResponseWriter, r *http.Request, c *course, tool Tool) error {
	item, err := c.lineItem(r, tool)
	if err != nil {
		return err
	}
	return writeJSON(w, http.StatusOK, lineItemType, item)
}

func (p *Platform) serveNewLineItem(w http.ResponseWriter, r *http.Request, c *course, tool Tool) error {
	var item lineItem
	if err := readJSON(r, lineItemType, &item); err != nil {
		return err
	}
	if item.Label == "" || item.Maximum <= 0 {
		return refusal{http.StatusBadRequest, "label and a positive scoreMaximum are required"}
	}
	if link, _ := c.link(item.LinkID); item.LinkID != "" && link.ClientID != tool.ClientID {
		return refusal{http.StatusNotFound, "unknown resourceLinkId"}
	}
	p.addLineItem(c, tool.ClientID, &item)
	return writeJSON(w, http.StatusCreated, lineItemType, item)
}

func (p *Platform) serveScore(w http.ResponseWriter, r *http.Request, c *course, tool Tool) error {
	item, err := c.lineItem(r, tool)
	if err != nil {
		return err
	}
	var s Score
	if err = readJSON(r, "application/vnd.ims.lis.v1.score+json", &s); err == nil {
		err = p.checkScore(c, item, s)
	}
	if s.LineItem = item.URL; err != nil {
		s.Refused = err.Error()
	}
	if p.scores = append(p.scores, s); err != nil {
		return err
	}
	item.updated[s.UserID] = s.Timestamp
	graded := s.GradingProgress == "FullyGraded" || p.mode == Canvas && s.GradingProgress == "PendingManual"
	if s.Given != nil && graded {
		item.points[s.UserID] = *s.Given * item.Maximum / s.Maximum
	} else { // reset_score? in Canvas
		delete(item.points, s.UserID)
	}
	if s.usesAttempt() {
		item.attempts[s.UserID]++
	}
	if p.mode == Canvas {
		return writeJSON(w, http.StatusOK, "application/json", object{"resultUrl": item.URL + "/results/" + s.UserID})
	}
	return nil
}

func (p *Platform) checkScore(c *course, item *lineItem, s Score) error {
	activities := []string{"Initialized", "Started", "InProgress", "Submitted", "Completed"}
	gradings := []string{"FullyGraded", "Pending", "PendingManual", "Failed", "NotReady"}
	if err := cmp.Or(
		require(s.UserID != "" && !s.Timestamp.IsZero(), "userId and timestamp are required"),
		require(slices.Contains(activities, s.ActivityProgress), "invalid activityProgress"),
		require(slices.Contains(gradings, s.GradingProgress), "invalid gradingProgress"),
		require(s.Given == nil || *s.Given >= 0 && s.Maximum > 0, "scoreGiven needs scoreMaximum, and cannot be negative"),
	); err != nil {
		return err
	}
	member, _ := c.member(s.UserID)
	last := item.updated[s.UserID]
	switch {
	case s.UserID == p.options.FailsFor:
		return refusal{http.StatusInternalServerError, "Internal Server Error"}
	case !member.has(Learner):
		status := byMode(p, http.StatusBadRequest, http.StatusUnprocessableEntity)
		return refusal{status, "User not found in course or is not a student"}
	case p.mode == Canvas && item.unpublished:
		return refusal{http.StatusUnprocessableEntity, "This assignment is still unpublished"}
	case p.mode == Canvas && s.usesAttempt() && item.allowed > 0 && item.attempts[s.UserID] >= item.allowed:
		// verify_attempts_for_online_upload
		return refusal{http.StatusUnprocessableEntity, "The maximum number of allowed attempts has been reached"}
	case p.mode == Canvas && s.Timestamp.Before(last):
		return refusal{http.StatusBadRequest, "Provided timestamp is before the last updated timestamp"}
	case p.mode == Moodle && s.Timestamp.Unix() <= last.Unix():
		return refusal{http.StatusConflict, "Refusing score with an earlier timestamp"}
	}
	return nil
}
