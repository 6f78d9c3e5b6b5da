package handler

import (
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/remote"
)

// This file has what LTI launches and single sign-on share.

// PublicBase is the server's URL as this browser knows it. Unlike [Call.BaseURL], it never replaces a loopback address,
// because a redirect URI must match the registered one exactly.
func (c *Call) PublicBase() string {
	if c.URL != nil {
		return c.URL.String()
	}
	return c.Scheme() + "://" + c.Request().Host
}

// ProofCookie stores a value for the duration of one sign-in, or deletes it if that is empty. Each sign-in has its own
// cookie, so that several tabs can sign in at the same time.
func (c *Call) ProofCookie(state, value string) *http.Cookie {
	cookie := &http.Cookie{
		Name: "quorumlab_sign_in_" + state, Value: value, Path: c.Subpath() + "/", MaxAge: int(remote.MaxAge.Seconds()),
		HttpOnly: true, SameSite: http.SameSiteLaxMode, Secure: c.browserUsesHTTPS(),
	}
	if value == "" {
		cookie.MaxAge = -1
	}
	if c.inLMS() && cookie.Secure { // a partitioned cookie works in a frame even if third-party cookies are blocked
		cookie.SameSite, cookie.Partitioned = http.SameSiteNoneMode, true
	}
	return cookie
}

// TakeProofCookie returns and deletes the value of a sign-in's cookie. It returns "" if there is none.
func (c *Call) TakeProofCookie(state string) string {
	deletion := c.ProofCookie(state, "")
	cookie, err := c.Cookie(deletion.Name)
	if err != nil {
		return ""
	}
	c.SetCookie(deletion)
	return cookie.Value
}

// inLMS reports whether the request is for a page that an LMS can show in a frame.
func (c *Call) inLMS() bool { return strings.HasPrefix(c.Path(), "/lti/") }

// advice tells a user what to do about a refusal. %s is how to start again.
var advice = map[remote.Reason]string{
	remote.Expired:  "This sign-in has expired. %s If it keeps happening, tell the administrator.",
	remote.Replayed: "This sign-in was already used, for example by reloading or going back. %s",
	remote.OtherBrowser: "This browser has no record of this sign-in. It may have taken too long, or have been used already. %s " +
		"If it keeps happening, allow cookies for this site.",
	remote.Untrusted:     "The server could not verify this sign-in. %s If it keeps happening, tell the administrator.",
	remote.Misconfigured: "This sign-in does not match the server's registration. Tell the administrator.",
	remote.Declined:      "The sign-in was canceled or declined before it reached this server. %s",
	remote.Unreachable:   "The server cannot reach the service that signs you in. Wait a moment. %s",
}

// isSignInRefusal reports whether an error ends a launch or a sign-in.
func (c *Call) isSignInRefusal(err error) bool {
	_, refused := errors.AsType[remote.Refusal](err)
	return refused || workshop.IsInvalid(err) && (c.inLMS() || strings.HasPrefix(c.Path(), "/oidc/"))
}

// RenderSignInRefusal tells the user what to do, and the log why. A reference connects the two. retry, unless it is nil,
// is the form that repeats a single sign-on with another account.
func (c *Call) RenderSignInRefusal(cause error, retry url.Values) error {
	again := "Sign in again."
	if c.inLMS() {
		again = "Reload your course page in the LMS, and open the activity again."
	}
	status, reason, message := http.StatusForbidden, remote.Reason("not-admitted"), Sentence(cause)
	if refusal, ok := errors.AsType[remote.Refusal](cause); ok {
		reason, message = refusal.Reason, strings.Replace(advice[refusal.Reason], "%s", again, 1)
	}
	if reason == remote.Unreachable {
		status = http.StatusBadGateway
	}
	if c.PendingTest() != "" {
		return c.renderTestResult([]finding{{"Access", "Refused as " + string(reason), Sentence(fmt.Errorf("%.600s", cause))}}, nil)
	}
	reference := workshop.NewID()[:8]
	c.Log.Warn("sign-in refused", "reference", reference, "path", c.Path(), "reason", string(reason),
		"error", strings.TrimSuffix(fmt.Sprintf("%.600s; %.800s", cause, c.RefusalDetail), "; "))
	title := "You are not signed in"
	if strings.HasPrefix(retry.Get("for"), "own-") {
		title = "Nothing was linked"
	}
	return c.RenderPage(status, "sign-in-refused", title,
		View{"Title": title, "Message": message, "Reference": reference, "InLMS": c.inLMS(), "Retry": retry, "Who": c.Who})
}

// ProviderName is "" if the server has no single sign-on.
func (s *Server) ProviderName() string {
	if s.SignIn == nil {
		return ""
	}
	return s.SignIn.Policy().Source
}
