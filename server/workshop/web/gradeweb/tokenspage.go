package gradeweb

import (
	"net/http"
	"slices"

	"quorumlab/server/workshop/store/signinstore"
	"quorumlab/server/workshop/web/handler"
)

func ShowTokens(c *handler.Call) error { return renderTokens(c, "") }

// renderTokens shows a new token's secret, unless that is empty.
func renderTokens(c *handler.Call, secret string) error {
	tokens, err := c.Store.SignIn.APITokens(c.Ctx(), c.Workshop.ID)
	if err != nil {
		return err
	}
	return c.RenderInWorkshop(http.StatusOK, "tokens", handler.View{"Tokens": tokens, "Secret": secret, "API": c.Address("/api/v1")})
}

// CreateToken does not redirect, because the secret must not appear in an address.
func CreateToken(c *handler.Call) error {
	secret, err := c.Store.SignIn.CreateAPIToken(c.Ctx(), c.Workshop, c.FormValue("name"))
	if err != nil {
		return err
	}
	return renderTokens(c, secret)
}

func RevokeToken(c *handler.Call) error {
	tokens, err := c.Store.SignIn.APITokens(c.Ctx(), c.Workshop.ID)
	if err != nil {
		return err
	}
	id := c.FormValue("token")
	if i := slices.IndexFunc(tokens, func(t *signinstore.APIToken) bool { return t.ID == id }); i >= 0 && c.WantsConfirmation() {
		return c.Confirm(handler.Question{
			Title: "Revoke the token " + tokens[i].Name + "?", Yes: "Revoke", Cancel: "/tokens",
			Text: "Scripts that use it lose access immediately. This cannot be undone.",
		})
	}
	return c.Saved(c.Store.SignIn.RevokeAPIToken(c.Ctx(), c.Workshop, id), "/tokens")
}
