package ltitest

import (
	"cmp"
	"net/http"
)

type deepLinkResponse struct {
	Nonce      string `json:"nonce"`
	Type       string `json:"https://purl.imsglobal.org/spec/lti/claim/message_type"`
	Version    string `json:"https://purl.imsglobal.org/spec/lti/claim/version"`
	Deployment string `json:"https://purl.imsglobal.org/spec/lti/claim/deployment_id"`
	Data       string `json:"https://purl.imsglobal.org/spec/lti-dl/claim/data"`
	Items      []struct {
		Type     string            `json:"type"`
		Title    string            `json:"title"`
		URL      string            `json:"url"`
		Custom   map[string]string `json:"custom"`
		LineItem *lineItem         `json:"lineItem"`
	} `json:"https://purl.imsglobal.org/spec/lti-dl/claim/content_items"`
}

func (p *Platform) serveDeepLinkReturn(w http.ResponseWriter, r *http.Request) error {
	m := p.messages[r.PathValue("hint")]
	var response deepLinkResponse
	tool, _, err := p.verify(r.PostFormValue("JWT"), p.endpoints().Issuer, &response)
	if err := cmp.Or(
		require(m.data != "", "unknown Deep Linking request"),
		err,
		require(tool.ClientID == m.tool.ClientID, "iss must be the client ID of the request"),
		require(response.Type == "LtiDeepLinkingResponse", "message_type must be LtiDeepLinkingResponse"),
		require(response.Version == "1.3.0", "version must be 1.3.0"),
		require(response.Deployment == tool.DeploymentID, "wrong deployment_id"),
		require(response.Data == m.data, "data must be returned unchanged"),
		require(len(response.Items) <= 1 || !p.options.SingleItem, "accept_multiple is false"),
		p.useOnce("nonce", response.Nonce),
	); err != nil {
		return err
	}
	var links []Link
	for _, item := range response.Items {
		if err := cmp.Or(
			require(item.Type == "ltiResourceLink", "only ltiResourceLink is accepted"),
			require(item.LineItem == nil || item.LineItem.Maximum > 0, "scoreMaximum must be positive"),
		); err != nil {
			return err
		}
		link := Link{ClientID: tool.ClientID, Title: item.Title, URL: item.URL, Custom: item.Custom}
		if graded := item.LineItem; graded != nil {
			link.Maximum, link.Label, link.ResourceID, link.Tag = graded.Maximum, graded.Label, graded.ResourceID, graded.Tag
		}
		links = append(links, link)
	}
	for _, link := range links {
		p.addLink(m.course, link)
	}
	return render(w, "added", len(links))
}
