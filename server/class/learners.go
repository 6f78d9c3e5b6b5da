package class

import (
	"errors"
	"net/http"
	"net/url"
	"time"
)

// Learners' pages.

func (c *call) joinForm() error {
	return c.show(http.StatusOK, "join", "Join a workshop", map[string]any{"Code": c.QueryParam("code"), "Inside": c.who.Learner})
}

func (c *call) join() error {
	again := func(wrong string) error {
		return c.show(http.StatusUnprocessableEntity, "join", "Join a workshop", map[string]any{"Code": c.FormValue("code"), "Name": c.FormValue("name"), "Wrong": wrong})
	}
	from := "join " + c.RealIP()
	if !c.slow.may(from, time.Now()) {
		return again("That code was wrong too often. Try again in ten minutes.")
	}
	w, err := c.Store.ByCode(c.ctx(), c.FormValue("code"))
	if errors.Is(err, ErrNone) {
		c.slow.fail(from, time.Now())
		return again("No workshop has this code. It has six letters and digits, and stands on the wall.")
	} else if err != nil {
		return err
	}
	l, word, err := c.Store.Join(c.ctx(), w, c.FormValue("name"))
	switch {
	case errors.Is(err, ErrTaken):
		return again("Somebody with this name is inside already. If it is you, use your personal link, or ask for a new one. If not, add a letter.")
	case err != nil:
		return again(err.Error() + ".")
	}
	if err := c.begin(Person{Learner: l}); err != nil {
		return err
	}
	return c.Redirect(http.StatusSeeOther, "/my/?link="+url.QueryEscape(word))
}

func (c *call) comeBack() error {
	l, err := c.Store.ByLink(c.ctx(), c.Param("word"))
	if errors.Is(err, ErrNone) {
		return c.show(http.StatusNotFound, "dead-link", "This link no longer works", nil)
	} else if err != nil {
		return err
	}
	if err := c.Store.came(c.ctx(), l); err != nil {
		return err
	}
	if err := c.begin(Person{Learner: l}); err != nil {
		return err
	}
	return c.Redirect(http.StatusSeeOther, "/my/")
}

func (c *call) leave() error {
	if err := c.end(); err != nil {
		return err
	}
	return c.Redirect(http.StatusSeeOther, "/join")
}

// room is the workshop that the learner is in.
func (c *call) room() (*Workshop, error) {
	return c.Store.oneWorkshop(c.ctx(), "WHERE id = ?", c.who.Learner.Workshop)
}

// own is that workshop, and how the learner stands in it.
func (c *call) own() (*Workshop, map[string]*Standing, error) {
	w, err := c.room()
	if err != nil {
		return nil, nil, err
	}
	all, err := c.Store.Standings(c.ctx(), w, c.who.Learner.ID)
	return w, all[c.who.Learner.ID], err
}

func (c *call) mine() error {
	w, standings, err := c.own()
	if err != nil {
		return err
	}
	cells := make([]*Standing, len(w.Tasks))
	for i, task := range w.Tasks {
		if cells[i] = standings[task]; cells[i] == nil {
			cells[i] = &Standing{}
		}
	}
	editions, err := c.Store.Editions(c.ctx(), w)
	if err != nil {
		return err
	}
	missing, err := c.missingLabs(w.ID)
	if err != nil {
		return err
	}
	link := ""
	if word := c.QueryParam("link"); word != "" {
		if l, err := c.Store.ByLink(c.ctx(), word); err == nil && l.ID == c.who.Learner.ID {
			link = c.address("/join/" + word)
		}
	}
	return c.show(http.StatusOK, "mine", w.Title, map[string]any{
		"Learner": c.who.Learner, "Workshop": w, "Cells": cells, "Editions": editions, "Link": link,
		"Due": w.DueFor(c.who.Learner), "Not": w.Open(time.Now(), c.who.Learner), "MissingLabs": missing,
	})
}

// standing answers how the learner stands, for the page of an exercise.
