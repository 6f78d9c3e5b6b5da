// Package workshopstore creates workshops, and changes their content, dates and settings.
package workshopstore

import (
	"context"
	"database/sql"
	"slices"
	"strings"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
)

const itemPlaces = `(SELECT place FROM tasks WHERE workshop = ?1 AND removed = 0
	UNION ALL SELECT place FROM readings WHERE workshop = ?1 AND removed = 0) AS items`

var errNoItems = workshop.Invalid("choose at least one lesson or exercise")

// InsertItems appends items. A removed exercise returns in the version that its runs were made for. An exam is
// always added as a draft, so no way of adding one can open it.
func InsertItems(tx *sql.Tx, workshopID string, items []*workshop.Item) error {
	if slices.ContainsFunc(items, func(it *workshop.Item) bool { return it.Kind == workshop.ExamItem }) {
		if _, err := tx.Exec("UPDATE workshops SET exam_undated = 1 WHERE id = ?", workshopID); err != nil {
			return err
		}
	}
	items = slices.DeleteFunc(slices.Clone(items), func(it *workshop.Item) bool { return *it == *workshop.EmptyExam() })
	var place int
	if err := tx.QueryRow("SELECT coalesce(max(place) + 1, 0) FROM "+itemPlaces, workshopID).Scan(&place); err != nil {
		return err
	}
	for i, it := range items {
		if err := insertItem(tx, workshopID, it, place+i); err != nil {
			return err
		}
	}
	return sqldb.CheckCount(tx, workshop.MaxItems,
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
	edition, err := records.Pack(it.Edition)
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

// UpdateItem sets columns of the item's row.
func UpdateItem(tx *sql.Tx, workshopID string, it *workshop.Item, assignments string, args ...any) error {
	table, column := "tasks", "exercise"
	if it.Kind == workshop.LessonItem {
		table, column = "readings", "lesson"
	}
	_, err := tx.Exec("UPDATE "+table+" SET "+assignments+" WHERE workshop = ? AND "+column+" = ?",
		append(args, workshopID, it.ID)...)
	return err
}

// AddItems appends items to a workshop, and any new sections that they belong to. titles describes them in the history.
func (s *Store) AddItems(
	ctx context.Context, w *workshop.Workshop, items []*workshop.Item, titles string, sections ...*workshop.Section,
) error {
	if len(items) == 0 {
		return errNoItems
	}
	return s.ChangeWorkshop(ctx, w, func(tx *sql.Tx) (string, error) {
		if len(sections) > 0 {
			if err := WriteSections(tx, w.ID, slices.Concat(w.Sections, sections)); err != nil {
				return "", err
			}
		}
		return "Added " + titles, InsertItems(tx, w.ID, items)
	})
}

// RemoveUnit takes an item or the exam out of the workshop and the gradebook. Its work stays stored.
func (s *Store) RemoveUnit(ctx context.Context, w *workshop.Workshop, unit, title string) error {
	return s.ChangeWorkshop(ctx, w, func(tx *sql.Tx) (what string, err error) {
		if unit == workshop.ExamUnit {
			_, err = tx.Exec("UPDATE workshops SET exam_undated = 0 WHERE id = ?", w.ID)
		}
		for _, it := range w.Items {
			if err == nil && it.Unit() == unit {
				err = UpdateItem(tx, w.ID, it, "removed = 1")
			}
		}
		return "Removed " + title, err
	})
}

// ArrangeItems stores the order and the sections of items.
func (s *Store) ArrangeItems(ctx context.Context, w *workshop.Workshop, items []*workshop.Item, what string) error {
	return s.ChangeWorkshop(ctx, w, func(tx *sql.Tx) (string, error) { return what, placeItems(tx, w.ID, items) })
}

func placeItems(tx *sql.Tx, workshopID string, items []*workshop.Item) (err error) {
	for place, it := range items {
		if err == nil {
			err = UpdateItem(tx, workshopID, it, "place = ?, section = ?", place, it.Section)
		}
	}
	return err
}

// CheckLesson returns ErrNone unless a workshop has a lesson, or had it before staff removed it.
func (s *Store) CheckLesson(ctx context.Context, workshopID, lesson string) error {
	row := s.db.Read.QueryRowContext(ctx, "SELECT 1 FROM readings WHERE workshop = ? AND lesson = ?", workshopID, lesson)
	return sqldb.TranslateNoRows(row.Scan(new(int)))
}
