package web

import (
	"context"
	"database/sql"
	"fmt"
	"strings"
	"time"
)

// Change is an entry in a workshop's history.
type Change struct {
	Made    time.Time
	What    string
	By      string // the staff member's name, if any
	Learner string // the ID of the person that it is about, if any
}

// recordChange adds an entry to the history, unless what is empty. The entry is erased with any of the at
// most two learners that it is about.
func (s *Store) recordChange(tx *sql.Tx, w *Workshop, what string, about ...string) error {
	if what == "" {
		return nil
	}
	if err := requireRow(tx, "workshops", w.ID); err != nil {
		return err
	}
	about = append(about, "", "")
	_, err := tx.Exec("INSERT INTO changes (id, workshop, made, who, learner, other, what) VALUES (?, ?, ?, ?, ?, ?, ?)",
		NewID(), w.ID, s.micros(), w.Actor(), about[0], about[1], what)
	if err == nil {
		_, err = tx.Exec("UPDATE workshops SET revision = revision + 1 WHERE id = ?", w.ID)
	}
	return err
}

// Changes returns a workshop's history, the newest entry first.
func (s *Store) Changes(ctx context.Context, workshopID string) (all []Change, err error) {
	err = s.each(ctx, func(scan scanFunc) error {
		var one Change
		err := scan(timeColumn{&one.Made}, &one.What, &one.By, &one.Learner)
		all = append(all, one)
		return err
	}, `SELECT made, what, coalesce(name, ''), CASE WHEN length(learner) > 1 THEN learner ELSE '' END
		FROM changes LEFT JOIN instructors ON instructors.id = who WHERE workshop = ? ORDER BY made DESC, changes.id`,
		workshopID)
	return all, err
}

// Differences describes the changed settings, with their previous values.
func (r Rules) Differences(was Rules) string {
	var all []string
	compare := func(label string, now, before any) {
		if now != before {
			all = append(all, fmt.Sprintf("%s from %v to %v", label, before, now))
		}
	}
	compare("name", r.Title, was.Title)
	compare("opening date", FormatDate(r.Opens), FormatDate(was.Opens))
	compare("due date", FormatDate(r.Due), FormatDate(was.Due))
	compare("closing date", FormatDate(r.Closes), FormatDate(was.Closes))
	compare("hints", onOff(r.Hints), onOff(was.Hints))
	compare("solutions", onOff(r.Solutions), onOff(was.Solutions))
	compare("partial credit", onOff(r.PartialCredit), onOff(was.PartialCredit))
	for i, n := range r.Numbers() {
		compare(n.label, *n.Value, *was.Numbers()[i].Value)
	}
	if len(all) == 0 {
		return ""
	}
	return "Changed " + strings.Join(all, "; ")
}

func onOff(on bool) string {
	if on {
		return "on"
	}
	return "off"
}
