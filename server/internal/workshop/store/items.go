package store

import (
	"cmp"
	"context"
	"database/sql"
	"slices"
	"strings"

	"quorumlab/server/internal/workshop"
)

func loadItems(ctx context.Context, db querier, w *workshop.Workshop) (err error) {
	w.Sections, err = selectAll(ctx, db, func(s *workshop.Section) []any {
		return []any{&s.ID, &s.Title, timeColumn(&s.Opens), timeColumn(&s.Due), timeColumn(&s.Closes), &s.Weight}
	}, "SELECT id, title, opens, due, closes, weight FROM sections WHERE workshop = ? ORDER BY place, id", w.ID)
	if err != nil {
		return err
	}
	w.Items, err = selectAll(ctx, db, func(it *workshop.Item) []any {
		return []any{&it.Kind, &it.ID, &it.Section, &it.Lab, new(int), &it.Worth}
	}, `SELECT kind, exercise, section, lab, place, worth FROM tasks WHERE workshop = ?1 AND removed = 0
		UNION ALL SELECT 'lesson', lesson, section, '', place, 0 FROM readings WHERE workshop = ?1 AND removed = 0
		ORDER BY 5, 2`, w.ID)
	slices.SortStableFunc(w.Items, func(a, b *workshop.Item) int { return w.SectionIndex(a.Section) - w.SectionIndex(b.Section) })
	for _, it := range w.Items {
		it.Lab = cmp.Or(it.Lab, w.Lab)
		if it.Kind == workshop.LessonItem {
			w.Lessons = append(w.Lessons, it.ID)
		} else {
			w.Tasks = append(w.Tasks, it.ID)
		}
	}
	return err
}

const itemPlaces = `(SELECT place FROM tasks WHERE workshop = ?1 AND removed = 0
	UNION ALL SELECT place FROM readings WHERE workshop = ?1 AND removed = 0) AS items`

var errNoItems = workshop.Invalid("choose at least one lesson or exercise")

// insertItems appends items. A removed exercise returns in the version that its runs were made for.
func insertItems(tx *sql.Tx, workshopID string, items []*workshop.Item) error {
	var place int
	if err := tx.QueryRow("SELECT coalesce(max(place) + 1, 0) FROM "+itemPlaces, workshopID).Scan(&place); err != nil {
		return err
	}
	for i, it := range items {
		if err := insertItem(tx, workshopID, it, place+i); err != nil {
			return err
		}
	}
	return checkCount(tx, workshop.MaxItems,
		workshop.Invalid("a workshop can have at most %d lessons and exercises", workshop.MaxItems),
		"SELECT count(*) FROM "+itemPlaces, workshopID)
}

func insertItem(tx *sql.Tx, workshopID string, it *workshop.Item, place int) error {
	const restore = " DO UPDATE SET removed = 0, place = excluded.place, section = excluded.section"
	if it.Kind == workshop.LessonItem {
		_, err := tx.Exec(`INSERT INTO readings (workshop, lesson, place, section) VALUES (?, ?, ?, ?)
			ON CONFLICT (workshop, lesson)`+restore, workshopID, it.ID, place, it.Section)
		return err
	}
	edition, err := pack(it.Edition)
	if err != nil {
		return err
	}
	var conceals []string
	if it.Edition != nil && it.Edition.Pool != nil {
		conceals = it.Edition.Pool.Conceals
	}
	_, err = tx.Exec(`INSERT INTO tasks (workshop, exercise, place, section, kind, lab, edition, worth, conceals)
		VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (workshop, exercise)`+restore,
		workshopID, it.ID, place, it.Section, it.Kind, it.Lab, edition, it.Worth, strings.Join(conceals, " "))
	if err == nil && it.Lab != "" {
		_, err = tx.Exec("INSERT INTO run_labs (workshop, lab) VALUES (?, ?) ON CONFLICT DO NOTHING", workshopID, it.Lab)
	}
	return err
}

// updateItem sets columns of the item's row.
func updateItem(tx *sql.Tx, workshopID string, it *workshop.Item, assignments string, args ...any) error {
	table, column := "tasks", "exercise"
	if it.Kind == workshop.LessonItem {
		table, column = "readings", "lesson"
	}
	_, err := tx.Exec("UPDATE "+table+" SET "+assignments+" WHERE workshop = ? AND "+column+" = ?",
		append(args, workshopID, it.ID)...)
	return err
}

// AddItems appends items to a workshop. titles describes them in the history.
func (s *workshopstoreT) AddItems(ctx context.Context, w *workshop.Workshop, items []*workshop.Item, titles string) error {
	if len(items) == 0 {
		return errNoItems
	}
	return s.changeWorkshop(ctx, w, func(tx *sql.Tx) (string, error) {
		return "Added " + titles, insertItems(tx, w.ID, items)
	})
}

// RemoveUnit takes an item or the exam out of the workshop and the gradebook. Its work stays stored.
func (s *workshopstoreT) RemoveUnit(ctx context.Context, w *workshop.Workshop, unit, title string) error {
	return s.changeWorkshop(ctx, w, func(tx *sql.Tx) (what string, err error) {
		for _, it := range w.Items {
			if err == nil && it.Unit() == unit {
				err = updateItem(tx, w.ID, it, "removed = 1")
			}
		}
		return "Removed " + title, err
	})
}

// ArrangeItems stores the order and the sections of items.
func (s *workshopstoreT) ArrangeItems(ctx context.Context, w *workshop.Workshop, items []*workshop.Item, what string) error {
	return s.changeWorkshop(ctx, w, func(tx *sql.Tx) (string, error) { return what, placeItems(tx, w.ID, items) })
}

func placeItems(tx *sql.Tx, workshopID string, items []*workshop.Item) (err error) {
	for place, it := range items {
		if err == nil {
			err = updateItem(tx, workshopID, it, "place = ?, section = ?", place, it.Section)
		}
	}
	return err
}

// CheckLesson returns ErrNone unless a workshop has a lesson, or had it before staff removed it.
func (s *workshopstoreT) CheckLesson(ctx context.Context, workshopID, lesson string) error {
	row := s.db.read.QueryRowContext(ctx, "SELECT 1 FROM readings WHERE workshop = ? AND lesson = ?", workshopID, lesson)
	return translateNoRows(row.Scan(new(int)))
}
