package web

import (
	"net/http"

	"quorumlab/server/internal/workshop"
)

func (c *call) partsOf(w *workshop.Workshop) (workshop.Parts, error) {
	items, err := c.describeItems(w)
	most := map[string]int{}
	for _, it := range items {
		most[it.Key()] = it.Points
	}
	return w.Parts(func(key string) int { return most[key] }), err
}

func (c *call) showWeights() error {
	parts, err := c.partsOf(c.workshop)
	if err != nil {
		return err
	}
	return c.renderInWorkshop(http.StatusOK, "weights", view{"Parts": parts})
}

func (c *call) saveWeights() error {
	parts, err := c.partsOf(c.workshop)
	for i, p := range parts {
		if err == nil {
			err = readNumbers(c.Request().Form, workshop.NewNumberSetting("weight:"+p.ID, "a weight", &parts[i].Weight, 100))
		}
	}
	if err != nil {
		return err
	}
	return c.saved(c.Store.Workshops.SetWeights(c.ctx(), c.workshop, parts), "/weights")
}
