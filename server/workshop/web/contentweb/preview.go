package contentweb

import (
	"net/http"
	"slices"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/web/catalog"
	"quorumlab/server/workshop/web/handler"
)

// ShowPreview shows the task and steps of an exercise or of the exam: the workshop's version if the address
// has a workshop, and otherwise the current one.
func ShowPreview(c *handler.Call) (err error) {
	var items []*workshop.Item
	if c.Workshop != nil {
		items = slices.DeleteFunc(slices.Clone(c.Workshop.Items),
			func(it *workshop.Item) bool { return it.Unit() != catalog.ItemKey(c) })
	} else if items, err = catalog.CurrentItems(c.Server, catalog.ItemKey(c), ""); err != nil {
		return err
	}
	if len(items) == 0 || workshop.IsLesson(catalog.ItemKey(c)) {
		return workshop.ErrNone
	}
	var tasks []handler.View
	for _, it := range items {
		e := it.Edition
		if e == nil {
			if e, err = c.Store.Records.EditionIn(c.Ctx(), c.Workshop, it.ID); err != nil {
				return err
			}
		}
		more, err := catalog.PreviewsOf(c.Server, e)
		if err != nil {
			return err
		}
		tasks = append(tasks, more...)
	}
	data := handler.View{"Tasks": tasks}
	if items[0].Sealed() {
		data["Back"] = "/class/w/" + c.Workshop.ID + handler.ComposePage
	}
	return c.RenderPage(http.StatusOK, "preview", "Preview", data)
}
