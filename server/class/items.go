package class

import (
	"cmp"
	"context"
	"database/sql"
	"slices"
)

// Kinds of items.
const (
	lessonItem   = "lesson"
	exerciseItem = "exercise"
	examItem     = "exam" // one task of the exam
)

// lessonPrefix marks lessons where they share a namespace with exercises, because IDs can be equal.
const lessonPrefix = "lesson:"

// item is a lesson or an exercise in a workshop.
type item struct {
	Kind, ID, Section string
	lab               string
	edition           *Edition // only set on an exercise that is being added
}

func itemOf(e *Edition, lab string) *item {
	if e.Exam {
		return &item{Kind: examItem, ID: e.ID, lab: lab, edition: e}
	}
	return &item{Kind: exerciseItem, ID: e.ID, lab: lab, edition: e}
}

// Key identifies the item in the API and in stored work.
func (it *item) Key() string {
	if it.Kind == lessonItem {
		return lessonPrefix + it.ID
	}
	return it.ID
}

// examUnit is the [item.Unit] of all exam tasks. It is not a valid exercise ID.
const examUnit = "exam:"

// Unit identifies what staff add, move and remove as a whole.
func (it *item) Unit() string {
	if it.Kind == examItem {
		return examUnit
	}
	return it.Key()
}

// item returns the item with a key or unit. If there is none, the result has no Kind.
func (w *Workshop) item(key string) item {
	for _, it := range w.items {
		if it.Key() == key || it.Unit() == key {
			return *it
		}
	}
	return item{}
}

func (s *Store) loadItems(ctx context.Context, w *Workshop) (err error) {
	w.sections, err = selectAll(ctx, s.read, func(s *section) []any {
		return []any{&s.ID, &s.Title, timeColumn{&s.Opens}, timeColumn{&s.Due}, timeColumn{&s.Closes}}
	}, "SELECT id, title, opens, due, closes FROM sections WHERE workshop = ? ORDER BY place, id", w.ID)
	if err != nil {
		return err
	}
	w.items, err = selectAll(ctx, s.read, func(it *item) []any {
		return []any{&it.Kind, &it.ID, &it.Section, &it.lab, new(int)}
	}, `SELECT kind, exercise, section, lab, place FROM tasks WHERE workshop = ?1 AND removed = 0
		UNION ALL SELECT 'lesson', lesson, section, '', place FROM readings WHERE workshop = ?1 AND removed = 0
		ORDER BY 5, 2`, w.ID)
	slices.SortStableFunc(w.items, func(a, b *item) int { return w.sectionIndex(a.Section) - w.sectionIndex(b.Section) })
	for _, it := range w.items {
		it.lab = cmp.Or(it.lab, w.Lab)
		if it.Kind == lessonItem {
			w.Lessons = append(w.Lessons, it.ID)
		} else {
			w.Tasks = append(w.Tasks, it.ID)
		}
	}
	return err
}

const itemPlaces = `(SELECT place FROM tasks WHERE workshop = ?1 AND removed = 0
	UNION ALL SELECT place FROM readings WHERE workshop = ?1 AND removed = 0) AS items`

// insertItems appends items. A removed exercise returns in the version that its runs were made for.
func insertItems(tx *sql.Tx, workshop string, items []*item) error {
	if len(items) == 0 {
		return invalid("choose at least one lesson or exercise")
	}
	var place int
	if err := tx.QueryRow("SELECT coalesce(max(place) + 1, 0) FROM "+itemPlaces, workshop).Scan(&place); err != nil {
		return err
	}
	for i, it := range items {
		if err := insertItem(tx, workshop, it, place+i); err != nil {
			return err
		}
	}
	return checkCount(tx, maxItems, invalid("a workshop can have at most %d lessons and exercises", maxItems),
		"SELECT count(*) FROM "+itemPlaces, workshop)
}

func insertItem(tx *sql.Tx, workshop string, it *item, place int) error {
	const restore = " DO UPDATE SET removed = 0, place = excluded.place, section = excluded.section"
	if it.Kind == lessonItem {
		_, err := tx.Exec(`INSERT INTO readings (workshop, lesson, place, section) VALUES (?, ?, ?, ?)
			ON CONFLICT (workshop, lesson)`+restore, workshop, it.ID, place, it.Section)
		return err
	}
	edition, err := pack(it.edition)
	if err != nil {
		return err
	}
	_, err = tx.Exec(`INSERT INTO tasks (workshop, exercise, place, section, kind, lab, edition)
		VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT (workshop, exercise)`+restore,
		workshop, it.ID, place, it.Section, it.Kind, it.lab, edition)
	if err == nil && it.lab != "" {
		_, err = tx.Exec("INSERT INTO run_labs (workshop, lab) VALUES (?, ?) ON CONFLICT DO NOTHING", workshop, it.lab)
	}
	return err
}

// updateItem sets columns of the item's row.
func updateItem(tx *sql.Tx, workshop string, it *item, assignments string, args ...any) error {
	table, column := "tasks", "exercise"
	if it.Kind == lessonItem {
		table, column = "readings", "lesson"
	}
	_, err := tx.Exec("UPDATE "+table+" SET "+assignments+" WHERE workshop = ? AND "+column+" = ?",
		append(args, workshop, it.ID)...)
	return err
}

func (s *Store) addItems(ctx context.Context, w *Workshop, items []*item, titles string) error {
	return s.changeWorkshop(ctx, w, func(tx *sql.Tx) (string, error) {
		return "Added " + titles, insertItems(tx, w.ID, items)
	})
}

// removeUnit takes an item or the exam out of the workshop and the gradebook. Its work stays stored.
func (s *Store) removeUnit(ctx context.Context, w *Workshop, unit, title string) error {
	return s.changeWorkshop(ctx, w, func(tx *sql.Tx) (what string, err error) {
		for _, it := range w.items {
			if err == nil && it.Unit() == unit {
				err = updateItem(tx, w.ID, it, "removed = 1")
			}
		}
		return "Removed " + title, err
	})
}

// arrangeItems stores the order and the sections of items.
func (s *Store) arrangeItems(ctx context.Context, w *Workshop, items []*item, what string) error {
	return s.changeWorkshop(ctx, w, func(tx *sql.Tx) (_ string, err error) {
		for place, it := range items {
			if err == nil {
				err = updateItem(tx, w.ID, it, "place = ?, section = ?", place, it.Section)
			}
		}
		return what, err
	})
}

// checkLesson returns ErrNone unless a workshop has a lesson, or had it before staff removed it.
func (s *Store) checkLesson(ctx context.Context, workshop, lesson string) error {
	row := s.read.QueryRowContext(ctx, "SELECT 1 FROM readings WHERE workshop = ? AND lesson = ?", workshop, lesson)
	return none(row.Scan(new(int)))
}
