package lti

import (
	"context"
	"encoding/json"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"quorumlab/server/workshop/remote"
)

// lineItemTag marks the line items whose resourceId is an item.
const lineItemTag = "quorumlab"

// LineItem is a column of a platform's gradebook.
type LineItem struct {
	URL     string  `json:"id,omitempty"`
	Label   string  `json:"label"`
	Maximum float64 `json:"scoreMaximum"`
	Item    string  `json:"resourceId,omitempty"`
	Tag     string  `json:"tag,omitempty"`
	Link    string  `json:"resourceLinkId,omitempty"`
}

// LineItems lists the columns that the tool can use. Item is empty in those that it did not describe itself. scope is
// [LineItemScope] or [LineItemReadScope].
func (t *Tool) LineItems(ctx context.Context, p *Platform, address, scope string) ([]LineItem, error) {
	get := request{url: address, scope: scope, accept: "application/vnd.ims.lis.v2.lineitemcontainer+json"}
	pages, err := list[[]LineItem](ctx, t, p, get)
	if err != nil {
		return nil, err
	}
	all := slices.Concat(pages...)
	for i := range all {
		if err := checkLineItem(all[i], address); err != nil {
			return nil, err
		} else if all[i].Tag != lineItemTag {
			all[i].Item = ""
		}
	}
	return all, nil
}

// CreateLineItem adds a column, and returns its URL.
func (t *Tool) CreateLineItem(ctx context.Context, p *Platform, address string, item LineItem) (string, error) {
	const mediaType = "application/vnd.ims.lis.v2.lineitem+json"
	item.Tag = lineItemTag
	post := request{url: address, scope: LineItemScope, accept: mediaType, contentType: mediaType, body: item}
	body, _, err := t.call(ctx, p, post)
	if IsRejection(err) && item.Link != "" { // Canvas attaches a line item only to the link of an assignment
		item.Link = ""
		return t.CreateLineItem(ctx, p, address, item)
	} else if err != nil {
		return "", err
	}
	if err := json.Unmarshal(body, &item); err != nil {
		return "", fmt.Errorf("cannot read the response of the LMS: %w", err)
	}
	return item.URL, checkLineItem(item, address)
}

func checkLineItem(item LineItem, container string) error {
	if remote.Origin(item.URL) != remote.Origin(container) {
		return fmt.Errorf("the LMS names a grade column on another host: %.100q", item.URL)
	}
	return remote.CheckURL(item.URL)
}

// Score is a verified grade. If Maximum is 0, it removes the grade that was sent before.
type Score struct {
	Points, Maximum float64
	Submitted       time.Time // zero if staff graded without a submission
}

// SendScore sends a user's score. For each user and line item, at must be a later second than any time before:
// Moodle compares whole seconds.
func (t *Tool) SendScore(ctx context.Context, p *Platform, lineItem, subject string, s Score, at time.Time) error {
	const layout = "2006-01-02T15:04:05.000Z07:00"
	target, err := url.Parse(lineItem)
	if err != nil {
		return err
	}
	target = target.JoinPath("scores") // Moodle's URLs have a query
	body := map[string]any{
		"userId": subject, "timestamp": at.UTC().Format(layout), "activityProgress": "Initialized",
		"gradingProgress": "NotReady",
		// Canvas would count each update as an attempt, and refuse those beyond the assignment's limit.
		"https://canvas.instructure.com/lti/submission": map[string]bool{"new_submission": false},
	}
	if s.Maximum > 0 {
		body["scoreGiven"], body["scoreMaximum"] = s.Points, s.Maximum
		body["activityProgress"], body["gradingProgress"] = "Completed", "FullyGraded"
	}
	if !s.Submitted.IsZero() {
		body["submission"] = map[string]string{"submittedAt": s.Submitted.UTC().Format(layout)}
	}
	post := request{url: target.String(), scope: scoreScope, contentType: "application/vnd.ims.lis.v1.score+json", body: body}
	_, _, err = t.call(ctx, p, post)
	return err
}

// LineItemsScope returns the widest scope that a launch grants for line items, or "".
func (l *Launch) LineItemsScope() string {
	for _, scope := range []string{LineItemScope, LineItemReadScope} {
		if strings.TrimSpace(l.Grades.LineItems) != "" && slices.Contains(l.Grades.Scope, scope) {
			return scope
		}
	}
	return ""
}

// AcceptsScores reports whether a launch allows sending grades.
func (l *Launch) AcceptsScores() bool { return slices.Contains(l.Grades.Scope, scoreScope) }
