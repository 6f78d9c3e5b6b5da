package class

import (
	"context"
	"database/sql"
	"fmt"
	"strings"
	"time"
)

// noteTime is how a time is written into the history of a workshop.
const noteTime = "2 Jan 2006 15:04 UTC"

// Change is a line of a workshop's history.
type Change struct {
	Made time.Time
	What string
}

// note writes down what was changed by hand.
func (s *Store) note(tx *sql.Tx, w *Workshop, who, what string) error {
	return s.noteAbout(tx, w, who, "", what)
}

// noteAbout is note for an entry that names a learner. The entry is deleted with the learner.
func (s *Store) noteAbout(tx *sql.Tx, w *Workshop, who, learner, what string) error {
	if what == "" {
		return nil
	}
	_, err := tx.Exec("INSERT INTO changes (id, workshop, made, who, learner, what) VALUES (?, ?, ?, ?, ?, ?)",
		newID(), w.ID, s.micros(), who, learner, what)
	return err
}

// Changes are what was changed by hand in a workshop, the newest first.
func (s *Store) Changes(ctx context.Context, workshop string) (all []Change, err error) {
	err = s.each(ctx, func(scan func(...any) error) error {
		one, made := Change{}, int64(0)
		err := scan(&made, &one.What)
		one.Made = timeOf(made)
		all = append(all, one)
		return err
	}, "SELECT made, what FROM changes WHERE workshop = ? ORDER BY made DESC, id LIMIT 500", workshop)
	return all, err
}

// differences says what is no longer as it was, in a line.
func (r Rules) differences(was Rules) string {
	var all []string
	say := func(changed bool, format string, args ...any) {
		if changed {
			all = append(all, fmt.Sprintf(format, args...))
		}
	}
	at := func(t time.Time) string {
		if t.IsZero() {
			return "no date"
		}
		return t.UTC().Format(noteTime)
	}
	say(r.Title != was.Title, "name: %s", r.Title)
	say(!r.Opens.Equal(was.Opens), "opens: %s", at(r.Opens))
	say(!r.Due.Equal(was.Due), "due: %s", at(r.Due))
	say(!r.Closes.Equal(was.Closes), "closes: %s", at(r.Closes))
	say(r.Late != was.Late, "late runs get %d%%", r.Late)
	say(r.Hints != was.Hints, "hints: %s", word(r.Hints))
	say(r.Solutions != was.Solutions, "solutions: %s", word(r.Solutions))
	return strings.Join(all, "; ")
}

func word(open bool) string {
	if open {
		return "open"
	}
	return "closed"
}
