package workshop

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"quorumlab/server/workshop/personname"
	"quorumlab/server/workshop/sheet"
)

// CompareRoster plans an import. people must include the deleted ones, so that it can skip and name them.
func CompareRoster(people []*Learner, roster *sheet.Roster) (*sheet.Plan, []string) {
	var present []sheet.Person
	hidden := map[string]*Learner{} // by the roster key, or else the name, of a deleted or merged entry
	hide := func(entry, person *Learner) {
		if entry.Key != "" {
			hidden[entry.Key] = person
		}
		if entry.RosterID() == "" {
			for _, key := range sheet.NameKeys(entry.Name) {
				hidden[key] = person
			}
		}
	}
	for _, l := range people {
		name := l.Name
		for _, alias := range l.Aliases() {
			if hide(alias, l); alias.ID == l.RosterEntry {
				name = alias.Name
			}
		}
		if l.Deleted.IsZero() {
			present = append(present, sheet.Person{ID: l.ID, Name: name, Key: l.Key, Email: l.Email})
		} else {
			hide(l, l)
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

// MatchCourseMembers treats a row with the address of someone from an LMS course as that person. A second entry would
// get the row's group but never the person. A registrar's list can have another name and ID than the LMS: the row
// supplies the ID, and the LMS the name and address. It returns the deleted people whom it skips.
func MatchCourseMembers(plan *sheet.Plan, members []*Learner) (skipped []string) {
	memberOf := func(entry sheet.Entry) *Learner {
		same := func(l *Learner) bool { return l.Email != "" && strings.EqualFold(l.Email, entry.Email) }
		if i := slices.IndexFunc(members, same); i >= 0 {
			return members[i]
		}
		return nil
	}
	var found []sheet.Change
	for _, changes := range []*[]sheet.Change{&plan.Renamed, &plan.Matched, &plan.Unchanged} {
		*changes = slices.DeleteFunc(*changes, func(c sheet.Change) bool {
			switch l := memberOf(c.Entry); {
			case l != nil && l.ID != c.Before.ID: // one person's ID and another's address
				people := []sheet.Person{c.Before, {ID: l.ID, Name: l.Name, Key: l.Key, Email: l.Email}}
				plan.Questions = append(plan.Questions, sheet.Question{Entry: c.Entry, People: people})
			case slices.ContainsFunc(members, func(l *Learner) bool { return l.ID == c.Before.ID && l.Email != "" }):
				found = append(found, c)
			default: // an import may name someone whom the LMS keeps anonymous
				return false
			}
			return true
		})
	}
	plan.New = slices.DeleteFunc(plan.New, func(entry sheet.Entry) bool {
		l := memberOf(entry)
		if l == nil {
			return false
		}
		before := sheet.Person{ID: l.ID, Name: l.EntryByID(l.RosterEntry).Name, Key: l.Key, Email: l.Email}
		switch absent := slices.IndexFunc(plan.Absent, func(p sheet.Person) bool { return p.ID == l.ID }); {
		case !l.Deleted.IsZero():
			skipped = append(skipped, entry.Name+" (deleted)")
		case absent < 0: // another row is this person already
			plan.Questions = append(plan.Questions, sheet.Question{Entry: entry, People: []sheet.Person{before}})
		default:
			found = append(found, sheet.Change{Entry: entry, Before: before})
			plan.Absent = slices.Delete(plan.Absent, absent, absent+1)
		}
		return true
	})
	for _, c := range found {
		c.After = c.Before
		if strings.EqualFold(c.Entry.Email, c.Before.Email) && !strings.EqualFold(c.Entry.Key, c.Entry.Email) {
			c.After.Key = c.Entry.Key
		}
		if c.After == c.Before {
			plan.Unchanged = append(plan.Unchanged, c)
		} else {
			plan.Matched = append(plan.Matched, c)
		}
	}
	return skipped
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
