package class

import "net/http"

func (c *call) board() error {
	board, err := c.Store.Board(c.ctx(), c.workshop)
	if err != nil {
		return err
	}
	return c.inside(http.StatusOK, "board", map[string]any{"Board": board, "Rule": StuckRule})
}

func (c *call) wall() error {
	base, alone := c.baseURL()
	return c.inside(http.StatusOK, "wall", map[string]any{"Address": base + "/join", "Link": base + "/join?code=" + c.workshop.Code, "Alone": alone})
}
