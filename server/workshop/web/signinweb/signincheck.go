package signinweb

import (
	"errors"
	"net/http"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/signinstore"
	"quorumlab/server/workshop/web/handler"
)

// ServeSignInTest shows the choice of tests, and starts one when it is posted.
func ServeSignInTest(c *handler.Call) error {
	word := c.Param("word")
	if _, err := c.Store.SignIn.Ticket(c.Ctx(), signinstore.SignInTestTicket, word); errors.Is(err, workshop.ErrNone) {
		return renderDeadLink(c)
	} else if err != nil {
		return err
	}
	test := c.Request().PostForm.Get("test")
	switch test {
	case "sign-in":
		c.SetCookie(c.TestCookie(word))
		return sendToProvider(c, "test", "")
	case "launch":
		c.SetCookie(c.TestCookie(word))
	case "cancel":
		c.SetCookie(c.TestCookie(""))
	}
	return c.RenderPage(http.StatusOK, "sign-in-test", "Test a sign-in", handler.View{"Word": word, "Waiting": test == "launch"})
}
