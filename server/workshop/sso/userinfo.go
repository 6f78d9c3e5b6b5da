package sso

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"mime"
	"net/http"
	"strings"
	"time"

	"golang.org/x/oauth2"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/remote"
)

// userInfoTimeout is short, because a sign-in continues without the response.
const userInfoTimeout = 5 * time.Second

// readUserInfo fails only if the response is about someone else; see OpenID Connect Core, section 5.3.2. People whom the
// server knows need no profile, and must not depend on this endpoint.
func (r *Result) readUserInfo(ctx context.Context, d *discovered, access *oauth2.Token, subject string) error {
	claims, err := d.fetchUserInfo(ctx, access)
	about, _ := claims["sub"].(string)
	switch {
	case err != nil: // the provider's text can quote the token
		text := strings.ReplaceAll(err.Error(), access.AccessToken, "…")
		r.UserInfoProblem = fmt.Sprintf("UserInfo could not be read: %.200s", text)
	case about == "":
		r.UserInfoProblem = "UserInfo was ignored, because its claim sub is missing or is not a string"
	case about != subject:
		return remote.Refuse(remote.Untrusted, "the claim sub of UserInfo differs from that of the ID token")
	default:
		r.UserInfo = claims
	}
	return nil
}

// fetchUserInfo returns the claims of a plain or signed response. The library's method would reject all of them if one
// had an unusual type, such as an email_verified of 1 or null.
func (d *discovered) fetchUserInfo(ctx context.Context, access *oauth2.Token) (workshop.Claims, error) {
	ctx, cancel := context.WithTimeout(ctx, userInfoTimeout)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, d.UserInfoEndpoint(), nil)
	if err != nil {
		return nil, err
	}
	access.SetAuthHeader(request)
	response, err := remote.NewClient(nil).Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err != nil {
		return nil, err
	}
	if response.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("%s: %s", response.Status, body)
	}
	if mediaType, _, _ := mime.ParseMediaType(response.Header.Get("Content-Type")); mediaType == "application/jwt" {
		if body, err = d.keys.VerifySignature(ctx, string(body)); err != nil {
			return nil, fmt.Errorf("invalid signature: %w", err)
		}
	}
	var claims workshop.Claims
	if err := json.Unmarshal(body, &claims); err != nil {
		return nil, err
	}
	return claims, nil
}
