package lti

import (
	"context"
	"crypto/rand"
)

// Link is an activity to add to a course. It names an item and no workshop, so it stays valid in a copy of the course.
type Link struct {
	Item, Title string
	Points      int // 0 for no grade column
}

// DeepLinkResponse returns the JWT that the browser must post to the launch's return URL. base is the server's public
// URL. Without links, it cancels the selection.
func (t *Tool) DeepLinkResponse(ctx context.Context, p *Platform, l *Launch, base string, links []Link) (string, error) {
	items := []map[string]any{}
	for _, link := range links {
		item := map[string]any{
			"type": "ltiResourceLink", "title": link.Title, "url": base + LaunchPath,
			"custom": map[string]string{itemParameter: link.Item},
			"window": map[string]string{"targetName": "_blank"},
		}
		if link.Points > 0 {
			item["lineItem"] = LineItem{Label: link.Title, Maximum: float64(link.Points), Item: link.Item, Tag: lineItemTag}
		}
		items = append(items, item)
	}
	claims := map[string]any{
		"nonce": rand.Text(),
		"https://purl.imsglobal.org/spec/lti/claim/message_type":     "LtiDeepLinkingResponse",
		"https://purl.imsglobal.org/spec/lti/claim/version":          "1.3.0",
		"https://purl.imsglobal.org/spec/lti/claim/deployment_id":    l.Deployment,
		"https://purl.imsglobal.org/spec/lti-dl/claim/content_items": items,
	}
	if l.DeepLinking.Data != nil {
		claims["https://purl.imsglobal.org/spec/lti-dl/claim/data"] = l.DeepLinking.Data
	}
	return t.sign(ctx, p, p.Issuer, claims)
}
