package web

import (
	"cmp"
	"context"
	"database/sql"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"quorumlab/server/class/sheet"
	"quorumlab/server/internal/personname"
)

// Plan returns what importing a roster would change.
func (s *Store) Plan(ctx context.Context, w *Workshop, roster *sheet.Roster) (*sheet.Plan, error) {
	plan, _, err := planImport(ctx, s.read, w, roster)
	return plan, err
}

// planImport also returns the deleted and merged people on the roster, whom an import does not add again.
func planImport(ctx context.Context, db querier, w *Workshop, roster *sheet.Roster) (*sheet.Plan, []string, error) {
	people, err := sortedByName(loadPeople(ctx, db, "workshop = ? AND trial = 0", w.ID))
	if err != nil {
		return nil, nil, err
	}
	plan, skipped := CompareRoster(people, roster)
	return plan, skipped, nil
}

// CompareRoster plans an import. people must include the deleted ones, so that it can skip and name them.
func CompareRoster(people []*Learner, roster *sheet.Roster) (*sheet.Plan, []string) {
	var present []sheet.Person
	hidden := map[string]*Learner{} // by the roster key, or else the name, of a deleted or merged entry
	for _, l := range people {
		name := l.Name
		for _, alias := range l.Aliases() {
			if hidden[cmp.Or(alias.Key, personname.Key(alias.Name))] = l; alias.ID == l.RosterEntry {
				name = alias.Name
			}
		}
		if l.Deleted.IsZero() {
			present = append(present, sheet.Person{ID: l.ID, Name: name, Key: l.Key, Email: l.Email})
		} else {
			hidden[cmp.Or(l.Key, personname.Key(l.Name))] = l
		}
		if l.RosterEntry != l.ID {
			hidden[personname.Key(l.Name)] = l
		}
	}
	plan := sheet.Compare(present, roster)
	questionConflicts(&plan)
	var skipped []string
	plan.New = slices.DeleteFunc(plan.New, func(entry sheet.Entry) bool {
		l := cmp.Or(hidden[entry.Key], hidden[personname.Key(entry.Name)])
		if l != nil && l.Deleted.IsZero() {
			skipped = append(skipped, entry.Name+" (merged)")
		} else if l != nil {
			skipped = append(skipped, entry.Name+" (deleted)")
		}
		return l != nil
	})
	return &plan, skipped
}

// questionConflicts holds back rows that have one person's ID and an absent person's email address.
func questionConflicts(plan *sheet.Plan) {
	plan.Renamed = slices.DeleteFunc(plan.Renamed, func(c sheet.Change) bool {
		i := slices.IndexFunc(plan.Absent, func(p sheet.Person) bool { return strings.EqualFold(p.Email, c.After.Email) })
		if i < 0 || strings.EqualFold(c.Before.Email, c.After.Email) {
			return false
		}
		people := []sheet.Person{c.Before, plan.Absent[i]}
		plan.Questions = append(plan.Questions, sheet.Question{Entry: c.Entry, People: people})
		return true
	})
}

// Import applies a plan. It never removes a person or a stored identifier.
func (s *Store) Import(ctx context.Context, w *Workshop, plan *sheet.Plan) error {
	return s.transactUsingReserve(ctx, lockWorkshop(w.ID), func(tx *sql.Tx) error { return s.applyImport(ctx, tx, w, plan) })
}

// ImportRoster plans and imports in one transaction, so that submitting a form twice adds nobody twice.
func (s *Store) ImportRoster(ctx context.Context, w *Workshop, roster *sheet.Roster) error {
	return s.transactUsingReserve(ctx, lockWorkshop(w.ID), func(tx *sql.Tx) error {
		plan, _, err := planImport(ctx, tx, w, roster)
		if err != nil {
			return err
		}
		return s.applyImport(ctx, tx, w, plan)
	})
}

func (s *Store) applyImport(ctx context.Context, tx *sql.Tx, w *Workshop, plan *sheet.Plan) error {
	for _, entry := range plan.New {
		lms, err := MergeColumns("", entry.LMS)
		if err != nil {
			return err
		}
		l := &Learner{Workshop: w.ID, Name: entry.Name, Key: entry.Key, Email: entry.Email, LMS: lms}
		if _, err := s.admit(tx, l); err != nil {
			return fmt.Errorf("%s: %w", entry.Name, err)
		}
	}
	for _, c := range slices.Concat(plan.Renamed, plan.Matched, plan.Unchanged) {
		l, err := loadMember(ctx, tx, w.ID, c.After.ID)
		if err != nil {
			return err
		}
		lms, err := MergeColumns(l.LMS, c.Entry.LMS)
		if err != nil {
			return err
		}
		// Other entries of a merged person stay unchanged, so that the merge can be undone.
		_, err = tx.Exec("UPDATE learners SET name = ?, name_key = ?, key = ?, email = ?, lms = ? WHERE id = ?",
			c.After.Name, personname.Key(c.After.Name), c.After.Key, c.After.Email, lms, l.RosterEntry)
		if err != nil {
			return err
		}
	}
	if err := checkCapacity(tx, w.ID); err != nil {
		return err
	}
	return s.recordChange(tx, w, fmt.Sprintf("Imported a roster: %d added, %d updated",
		len(plan.New), len(plan.Renamed)+len(plan.Matched)))
}

// MergeColumns adds imported roster columns to the stored ones, which are JSON.
func MergeColumns(stored string, imported map[string]string) (string, error) {
	columns := map[string]string{}
	if stored != "" && stored != "null" {
		if err := json.Unmarshal([]byte(stored), &columns); err != nil {
			return "", err
		}
	}
	maps.Copy(columns, imported)
	text, err := json.Marshal(columns)
	return string(text), err
}

// PreviewImport is [Store.Plan], and also names the deleted and merged people whom the import skips.
func (s *Store) PreviewImport(ctx context.Context, w *Workshop, roster *sheet.Roster) (*sheet.Plan, []string, error) {
	return planImport(ctx, s.read, w, roster)
}
