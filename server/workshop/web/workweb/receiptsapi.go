package workweb

import (
	"errors"
	"net/http"

	"github.com/labstack/echo/v4"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/web/handler"
)

const receiptHeader = "X-Quorumlab-Receipt"

// issueReceipt confirms an upload. Call it after the commit.
func issueReceipt(c *handler.Call, r workshop.Receipt) {
	r.Issued = c.Store.Now()
	c.Response().Header().Set(receiptHeader, r.String())
}

// CheckReceipts tells a browser which of its confirmed uploads the server no longer has.
func CheckReceipts(c *handler.Call) error {
	c.MarkRoutine()
	if c.Who.Learner == nil {
		return explainSignedOut(c)
	}
	var request struct{ Receipts []string }
	if err := c.ReadJSON(&request); err != nil {
		return err
	} else if len(request.Receipts) > workshop.MaxReceipts {
		return workshop.Invalid("send at most %d receipts", workshop.MaxReceipts)
	}
	var texts []string
	var receipts []workshop.Receipt
	for _, text := range request.Receipts {
		if r, ok := workshop.ParseReceipt(text); ok { // a newer server may have issued the others
			texts, receipts = append(texts, text), append(receipts, r)
		}
	}
	fates, err := c.Store.Work.Fates(c.Ctx(), c.Who.Learner, receipts)
	if err != nil {
		return err
	}
	byFate := map[workshop.Fate][]string{workshop.FateLost: {}, workshop.FateObsolete: {}}
	for i, fate := range fates {
		byFate[fate] = append(byFate[fate], texts[i])
	}
	return c.JSON(http.StatusOK, handler.View{"lost": byFate[workshop.FateLost], "obsolete": byFate[workshop.FateObsolete]})
}

// explainSignedOut distinguishes a lost session, which a personal link replaces, from a person who does not exist.
func explainSignedOut(c *handler.Call) error {
	if id := c.Request().Header.Get(handler.LearnerHeader); id != "" {
		if _, err := c.Store.Records.Person(c.Ctx(), id); errors.Is(err, workshop.ErrNone) {
			return c.JSON(http.StatusGone,
				handler.View{"code": "unknown-learner", "message": "The server has no record of you.", "definite": true})
		} else if err != nil {
			return err
		}
	}
	return echo.NewHTTPError(http.StatusUnauthorized, "You are not signed in to this workshop.")
}
