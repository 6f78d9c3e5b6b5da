package web

import (
	"net/http"
	"slices"

	"quorumlab/server/internal/workshop/store/signinstore"
)

func (c *call) showTokens() error { return c.renderTokens("") }

// renderTokens shows a new token's secret, unless that is empty.
func (c *call) renderTokens(secret string) error {
	tokens, err := c.Store.SignIn.APITokens(c.ctx(), c.workshop.ID)
	if err != nil {
		return err
	}
	return c.renderInWorkshop(http.StatusOK, "tokens", view{"Tokens": tokens, "Secret": secret, "API": c.address("/api/v1")})
}

// createToken does not redirect, because the secret must not appear in an address.
func (c *call) createToken() error {
	secret, err := c.Store.SignIn.CreateAPIToken(c.ctx(), c.workshop, c.FormValue("name"))
	if err != nil {
		return err
	}
	return c.renderTokens(secret)
}

func (c *call) revokeToken() error {
	tokens, err := c.Store.SignIn.APITokens(c.ctx(), c.workshop.ID)
	if err != nil {
		return err
	}
	id := c.FormValue("token")
	if i := slices.IndexFunc(tokens, func(t *signinstore.APIToken) bool { return t.ID == id }); i >= 0 && c.wantsConfirmation() {
		return c.confirm(question{
			Title: "Revoke the token " + tokens[i].Name + "?", Yes: "Revoke", Cancel: "/tokens",
			Text: "Scripts that use it lose access immediately. This cannot be undone.",
		})
	}
	return c.saved(c.Store.SignIn.RevokeAPIToken(c.ctx(), c.workshop, id), "/tokens")
}
