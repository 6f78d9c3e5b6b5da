package gradeweb

import (
	"net/http"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/web/catalog"
	"quorumlab/server/workshop/web/handler"
)

func PartsOf(c *handler.Call, w *workshop.Workshop) (workshop.Parts, error) {
	items, err := catalog.DescribeItems(c, w)
	most := map[string]int{}
	for _, it := range items {
		most[it.Key()] = it.Points
	}
	return w.Parts(func(key string) int { return most[key] }), err
}

func ShowWeights(c *handler.Call) error {
	parts, err := PartsOf(c, c.Workshop)
	if err != nil {
		return err
	}
	return c.RenderInWorkshop(http.StatusOK, "weights", handler.View{"Parts": parts})
}

func SaveWeights(c *handler.Call) error {
	parts, err := PartsOf(c, c.Workshop)
	for i, p := range parts {
		if err == nil {
			err = handler.ReadNumbers(c.Request().Form, workshop.NewNumberSetting("weight:"+p.ID, "a weight", &parts[i].Weight, 100))
		}
	}
	if err != nil {
		return err
	}
	return c.Saved(c.Store.Workshops.SetWeights(c.Ctx(), c.Workshop, parts), "/weights")
}
