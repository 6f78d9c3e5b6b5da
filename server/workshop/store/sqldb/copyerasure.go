package sqldb

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/personname"
)

// A copy is someone's way to roll back, so an erasure removes rows from it and leaves its schema as it is. That can be
// the schema of any release. This file therefore finds a row's dependents by the names of their columns.

// referringColumns has, for each table that an erasure follows, the name of the columns that hold its IDs. Declared
// foreign keys cascade instead.
var referringColumns = map[string]string{
	"workshops": "workshop", "learners": "learner", "works": "work", "presentations": "presentation", "lti_courses": "course",
}

// erasure is a row of pending_erasures that names a workshop, or one entry of a person in it.
type erasure struct{ id, workshop, entry, nameHash string }

// nameHash recognizes a name without storing it again.
func nameHash(name string) string { return workshop.Hash(personname.Fold(personname.FirstLast(name))) }

// eraseFromCopies applies the pending erasures to every copy. They stay pending until all have succeeded.
func (s *DB) eraseFromCopies(ctx context.Context) error {
	erasures, err := SelectAll(ctx, s.Read, func(e *erasure) []any { return []any{&e.id, &e.workshop, &e.entry, &e.nameHash} },
		"SELECT id, workshop, entry, name_hash FROM pending_erasures WHERE workshop <> ''")
	if err != nil || len(erasures) == 0 {
		return err
	}
	copies, err := s.Copies(ctx)
	for _, c := range copies {
		failure := s.eraseFromCopy(ctx, c, erasures)
		if errors.Is(failure, errUnreadableCopy) {
			failure = s.deleteCopy(c, failure.Error())
		}
		if failure != nil {
			err = errors.Join(err, fmt.Errorf("%s: %w", c.Path, failure))
		}
	}
	if err != nil {
		return err
	}
	// The rows stay, so that the database file is rewritten without these values.
	return s.TransactUsingReserve(ctx, NoLock, func(tx *sql.Tx) error {
		for _, e := range erasures {
			if _, err := tx.Exec("UPDATE pending_erasures SET workshop = '', entry = '', name_hash = '' WHERE id = ?", e.id); err != nil {
				return err
			}
		}
		return nil
	})
}

var errUnreadableCopy = errors.New("it is damaged, so erased data cannot be removed from it")

func (s *DB) eraseFromCopy(ctx context.Context, c Copy, erasures []*erasure) error {
	info, err := os.Stat(c.Path)
	if errors.Is(err, fs.ErrNotExist) { // only its log is left
		return errUnreadableCopy
	} else if err != nil {
		return err
	}
	if s.Storage.Free() < 2*info.Size()+logSpace {
		return errors.New("not enough free disk space to rewrite it")
	}
	// The deletions are checked separately, because they also read the current database, whose damage is not the copy's.
	db, version, err := OpenExisting(ctx, c.Path)
	if err == nil {
		defer db.Close()
		db.SetMaxOpenConns(1) // the pragma applies to one connection
		err = CheckIntegrity(ctx, db)
	}
	if isDamaged(err) || errors.Is(err, ErrForeign) || errors.Is(err, errIntegrity) {
		return errUnreadableCopy
	} else if err != nil {
		return err
	}
	if _, err := db.ExecContext(ctx, "PRAGMA foreign_keys = 1"); err != nil {
		return err
	}
	if err := s.deleteFromCopy(ctx, db, version, erasures); err != nil {
		return err
	}
	return rewrite(ctx, db) // even if no row was left: an attempt may have crashed just before this
}

func (s *DB) deleteFromCopy(ctx context.Context, db *sql.DB, version int64, erasures []*erasure) error {
	tx, err := db.BeginTx(ctx, nil)
	if err != nil {
		return err
	}
	defer tx.Rollback()
	for _, e := range erasures {
		if e.entry == "" {
			err = deleteWithDependents(ctx, tx, "workshops", "id = ?1", e.workshop)
		} else {
			err = s.deletePersonFromCopy(ctx, tx, version, e)
		}
		if err != nil {
			return err
		}
	}
	return tx.Commit()
}

// entriesInCopy returns the entries that an erased person has in a copy. Whoever joined again after a restore has
// another ID there, so their name counts too. An entry that the current database still has is someone else's.
func (s *DB) entriesInCopy(ctx context.Context, tx *sql.Tx, e *erasure) (ids []string, err error) {
	type entry struct{ id, name, person string }
	entries, err := SelectAll(ctx, tx, func(l *entry) []any { return []any{&l.id, &l.name, &l.person} },
		"SELECT id, name, coalesce(nullif(merged, ''), id) FROM learners WHERE workshop = ?", e.workshop)
	if err != nil {
		return nil, err
	}
	current, err := s.SelectStrings(ctx, "SELECT id FROM learners WHERE workshop = ?", e.workshop)
	if err != nil {
		return nil, err
	}
	entries = slices.DeleteFunc(entries, func(l *entry) bool { return slices.Contains(current, l.id) })
	erased := map[string]bool{}
	for _, l := range entries {
		if l.id == e.entry || nameHash(l.name) == e.nameHash {
			erased[l.person] = true
		}
	}
	for _, l := range entries {
		if erased[l.person] {
			ids = append(ids, l.id)
		}
	}
	return ids, nil
}

func (s *DB) deletePersonFromCopy(ctx context.Context, tx *sql.Tx, version int64, e *erasure) error {
	ids, err := s.entriesInCopy(ctx, tx, e)
	if err != nil || len(ids) == 0 {
		return err
	}
	list, err := json.Marshal(ids)
	if err != nil {
		return err
	}
	const erased = "(SELECT value FROM json_each(?1))"
	const ofWorkshop = "workshop IN (SELECT workshop FROM learners WHERE id IN " + erased + ")"
	// As in the current database, history that names an unknown learner goes too.
	statements := []string{"DELETE FROM changes WHERE learner = '?' AND " + ofWorkshop}
	if version == 1 { // the history has only text; these are the patterns of migration 2
		statements[0] = "DELETE FROM changes WHERE " + ofWorkshop + ` AND (what LIKE '% has until % UTC'
			OR what LIKE '% has no date of their own any more' OR what LIKE '% and % are one person: %')
			AND coalesce((SELECT max(l.id IN ` + erased + `) FROM learners AS l
				WHERE l.workshop = changes.workshop AND instr(what, l.name) > 0), true)`
	}
	// Someone whose merge with this person has since been undone must not be left without a main entry.
	if version >= 3 {
		statements = append(statements, "DELETE FROM changes WHERE other IN "+erased,
			"UPDATE learners SET merged = '', parent = '', merged_at = 0 WHERE merged IN "+erased,
			"UPDATE learners SET parent = merged WHERE parent IN "+erased)
	}
	if err := ExecAll(tx, statements, string(list)); err != nil {
		return err
	}
	return deleteWithDependents(ctx, tx, "learners", "id IN "+erased, string(list))
}

// deleteWithDependents deletes the rows of a table that match a condition, after those that refer to them.
func deleteWithDependents(ctx context.Context, tx *sql.Tx, table, where, arg string) error {
	column := referringColumns[table]
	dependents, err := SelectAll(ctx, tx, func(name *string) []any { return []any{name} },
		"SELECT t.name FROM sqlite_master AS t, pragma_table_info(t.name) AS c WHERE t.type = 'table' AND c.name = ?", column)
	if err != nil {
		return err
	}
	refers := column + " IN (SELECT id FROM " + quoteName(table) + " WHERE " + where + ")"
	for _, dependent := range dependents {
		if *dependent == "sessions" { // the browser can also be signed in as someone else
			_, err = tx.Exec("UPDATE sessions SET learner = '' WHERE "+refers, arg)
		} else {
			err = deleteWithDependents(ctx, tx, *dependent, refers, arg)
		}
		if err != nil {
			return err
		}
	}
	_, err = tx.Exec("DELETE FROM "+quoteName(table)+" WHERE "+where, arg)
	return err
}

func quoteName(name string) string { return `"` + strings.ReplaceAll(name, `"`, `""`) + `"` }
