package ltiweb

import (
	"errors"
	"net/http"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/lti"
	"quorumlab/server/workshop/remote"
	"quorumlab/server/workshop/store/signinstore"
	"quorumlab/server/workshop/web/handler"
)

// Dynamic registration fetches a URL that its caller supplies, so it needs a link from the operator.

func ShowRegistration(c *handler.Call) error { return renderRegistration(c, http.StatusOK, nil) }

func renderRegistration(c *handler.Call, status int, problem error) error {
	_, err := c.Store.SignIn.Ticket(c.Ctx(), signinstore.RegistrationTicket, c.Param("word"))
	if errors.Is(err, workshop.ErrNone) {
		status = http.StatusNotFound
	} else if err != nil {
		return err
	}
	address := c.FormValue("openid_configuration")
	return c.RenderPage(status, "lti-register", "Register an LMS", handler.View{
		"Dead": err != nil, "Configuration": address, "Origin": remote.Origin(address),
		"Token":  c.FormValue("registration_token"),
		"Action": c.Subpath() + c.Request().URL.Path, "Problem": problem,
	})
}

func RegisterPlatform(c *handler.Call) error {
	word := c.Param("word")
	if _, err := c.Store.SignIn.Ticket(c.Ctx(), signinstore.RegistrationTicket, word); err != nil {
		return renderRegistration(c, http.StatusNotFound, nil)
	}
	p, err := negotiate(c, c.FormValue("openid_configuration"), c.FormValue("registration_token"))
	if err == nil {
		err = c.Store.LTI.SavePlatform(c.Ctx(), p, word)
	}
	if workshop.IsInvalid(err) {
		c.Log.Warn("LMS registration failed", "error", err.Error())
		return renderRegistration(c, http.StatusUnprocessableEntity, err)
	} else if err != nil {
		return err
	}
	c.Log.Info("LMS registered", "platform", p.ID, "issuer", p.Issuer, "client", p.ClientID)
	return c.RenderPage(http.StatusOK, "lti-register", "The LMS is registered", handler.View{"Platform": p})
}

// negotiate registers this server with a platform. Its errors are for the LMS's administrator.
func negotiate(c *handler.Call, address, token string) (*lti.Platform, error) {
	offer, err := c.Tool.Discover(c.Ctx(), address, token)
	if err != nil {
		return nil, workshop.Invalid("%v", err)
	}
	others, err := c.Store.LTI.PlatformsOf(c.Ctx(), offer.Issuer, "")
	if err != nil {
		return nil, err
	}
	for _, other := range others {
		// People are identified by issuer. With its own keys, a newcomer could sign in as any user of the other platform.
		if other.KeySetURL != offer.KeySetURL {
			return nil, workshop.Invalid("the issuer %s is already registered with other keys. "+
				"Ask this server's operator to remove that registration, or to add yours by hand", offer.Issuer)
		}
	}
	if _, err := c.Store.LTI.LTIKeys(c.Ctx()); err != nil { // the platform may fetch them before it responds
		return nil, err
	}
	p, err := c.Tool.Register(c.Ctx(), offer, token, c.PublicBase(), c.SiteName())
	if err != nil {
		return nil, workshop.Invalid("%v", err)
	}
	return p, nil
}
