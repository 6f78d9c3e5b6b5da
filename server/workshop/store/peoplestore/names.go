package peoplestore

import (
	"cmp"
	"context"
	"database/sql"
	"slices"
	"strings"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/personname"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
)

// Rename changes a person's name. Their roster ID, links and work stay.
func (s *Store) Rename(ctx context.Context, w *workshop.Workshop, id, name string) error {
	return s.records.ChangePerson(ctx, w, id, func(tx *sql.Tx, l *workshop.Learner) (_ string, err error) {
		name, err := freeName(ctx, tx, l, name)
		if err != nil {
			return "", err
		}
		if l.OnRoster() && !hasID(l) { // the roster has only names, so the name is the key
			if _, err := tx.Exec("UPDATE learners SET key = ? WHERE id = ?", strings.ToLower(name), l.RosterEntry); err != nil {
				return "", err
			}
		}
		return "Renamed " + l.Name + " to " + name, SetName(tx, l.ID, name)
	})
}

// ChooseName lets a learner whom the roster lists only by address enter their name, once.
func (s *Store) ChooseName(ctx context.Context, l *workshop.Learner, name string) error {
	return s.db.Transact(ctx, sqldb.LockPart(l.Workshop, "joining"), func(tx *sql.Tx) error {
		l, err := records.LoadPerson(ctx, tx, l.ID)
		if err != nil {
			return err
		} else if !l.Unnamed() {
			return workshop.Invalid("only your instructor can change your name")
		}
		return s.nameEntry(ctx, tx, l, name)
	})
}

// nameEntry stores the name that an unnamed person has entered, and tells staff about it.
func (s *Store) nameEntry(ctx context.Context, tx *sql.Tx, l *workshop.Learner, name string) (err error) {
	if l.Name, err = freeName(ctx, tx, l, name); err != nil {
		return err
	}
	if err := SetName(tx, l.ID, l.Name); err != nil {
		return err
	}
	if _, err := tx.Exec("UPDATE learners SET typed_name = name WHERE id = ?", l.ID); err != nil {
		return err
	}
	return s.records.RecordChange(tx, &workshop.Workshop{ID: l.Workshop}, l.Email+" joined as "+l.Name, l.ID)
}

func SetName(tx *sql.Tx, entry, name string) error {
	_, err := tx.Exec("UPDATE learners SET name = ?, name_key = ?, revision = revision + 1 WHERE id = ?",
		name, personname.Key(name), entry)
	return err
}

func hasID(l *workshop.Learner) bool { return l.RosterID() != "" || l.Unnamed() }

// freeName normalizes a new name for a person. Only people with roster IDs can share a name, because joining asks for
// the ID to tell them apart.
func freeName(ctx context.Context, tx *sql.Tx, l *workshop.Learner, name string) (string, error) {
	name, err := workshop.CleanName(name)
	if err != nil {
		return "", workshop.InField("name", err)
	}
	others, err := records.LoadLearners(ctx, tx, l.Workshop)
	if slices.ContainsFunc(others, func(other *workshop.Learner) bool {
		return other.ID != l.ID && other.EntryNamed(name) != "" && !(hasID(l) && hasID(other))
	}) {
		return "", workshop.InField("name", workshop.Invalid("someone else in this workshop is named %s", name))
	}
	return name, err
}

// VacateRosterEntry gives a person's place on the roster to a new, unclaimed entry, with their group, extensions and
// exam allowance. The work cannot move instead, because each run's seed is derived from the ID of its entry.
func (s *Store) VacateRosterEntry(tx *sql.Tx, l *workshop.Learner, erasedAttempts int) (*workshop.Learner, error) {
	fresh, err := s.CopyRosterEntry(tx, l, l.EntryByID(l.RosterEntry).Name, l.Extensions(), erasedAttempts)
	if err != nil {
		return nil, err
	}
	// The link in hash may have been sent to the person on the roster, and must not lead them to someone else's work.
	return fresh, sqldb.ExecAll(tx, []string{
		`UPDATE learners SET key = '', email = '', lms = '', group_name = '', until = 0, extra_minutes = 0, extra_attempts = 0,
			erased_attempts = 0, left_course = 0, test_user = 0, admitted = 0, invited = 0, hash = 'none of ' || id
			WHERE id IN ` + sqldb.PersonEntries,
		"DELETE FROM extensions WHERE learner IN " + sqldb.PersonEntries,
	}, l.ID)
}

// CopyRosterEntry adds an unclaimed entry with the roster fields of another, and with what staff have granted it. A
// place in an LMS course moves to it, or the next launch would start over with unused exam attempts.
func (s *Store) CopyRosterEntry(
	tx *sql.Tx, l *workshop.Learner, name string, extensions map[string]time.Time, erasedAttempts int,
) (*workshop.Learner, error) {
	name = cmp.Or(workshop.FitName(name, workshop.MaxName), "Unnamed") // a stored name can be blank, but a new one cannot
	fresh := &workshop.Learner{Workshop: l.Workshop, Name: name, Key: l.Key, Email: l.Email, LMS: l.LMS, Group: l.Group}
	if _, err := s.admit(tx, fresh); err != nil {
		return nil, err
	}
	_, err := tx.Exec(`UPDATE learners SET until = ?, extra_minutes = ?, extra_attempts = ?, erased_attempts = ?,
		left_course = ?, test_user = ?, not_same_as = ?,
		typed_name = (SELECT CASE WHEN typed_name = name THEN name ELSE '' END FROM learners WHERE id = ?) WHERE id = ?`,
		sqldb.MicrosOf(l.Until), l.ExtraMinutes, l.ExtraAttempts, erasedAttempts, sqldb.MicrosOf(l.Left), workshop.Bit(l.Test), l.NotSameAs,
		cmp.Or(l.RosterEntry, l.ID), fresh.ID)
	for section, until := range extensions {
		if err == nil {
			_, err = tx.Exec("INSERT INTO extensions (learner, section, until) VALUES (?, ?, ?)", fresh.ID, section, sqldb.MicrosOf(until))
		}
	}
	if err != nil {
		return nil, err
	}
	return fresh, sqldb.ExecAll(tx, []string{
		"UPDATE learner_identities SET learner = ?2 WHERE " + records.IssuedByLMS + " AND learner IN " + sqldb.PersonEntries,
		"UPDATE lti_members SET learner = ?2 WHERE learner IN " + sqldb.PersonEntries,
	}, l.ID, fresh.ID)
}

// MoveWork frees a roster name that the wrong person has claimed. Their work, attempts and sessions go to the person
// into or, if that is "", to a new person with a name. It returns the ID of the person who then has the work.
func (s *Store) MoveWork(ctx context.Context, w *workshop.Workshop, id, into, name string) (owner string, err error) {
	err = s.records.ChangeByStaff(ctx, w.ID, func(tx *sql.Tx) error {
		l, err := records.LoadMember(ctx, tx, w.ID, id)
		switch {
		case err != nil:
			return err
		case !l.OnRoster() || l.Seen.IsZero() || !l.Deleted.IsZero():
			return workshop.Invalid("only work under a claimed roster name can be moved. Rename or merge this person instead")
		}
		fresh, err := s.VacateRosterEntry(tx, l, l.ErasedAttempts)
		if err != nil {
			return err
		}
		target := &workshop.Learner{ID: l.ID, Workshop: w.ID}
		if into == "" {
			target.Name, err = freeName(ctx, tx, target, name)
		} else if target, err = records.LoadMember(ctx, tx, w.ID, into); err == nil {
			_, _, err = s.linkEntries(ctx, tx, w, l.ID, target.ID)
		}
		for _, entry := range []string{l.ID, l.RosterEntry} {
			if err == nil {
				err = SetName(tx, entry, target.Name)
			}
		}
		if err != nil {
			return err
		}
		if err := records.CheckCapacity(tx, w.ID); err != nil {
			return err
		}
		if err := s.work.RegradePerson(tx, target.ID); err != nil {
			return err
		}
		owner = target.ID
		return s.records.RecordChange(tx, w, "Moved the work and exam attempts under "+l.Name+" to "+target.Name, owner, fresh.ID)
	})
	return owner, err
}

// SetDisplayName sets the name under which learners know a staff member. An empty one restores the account's name.
func (s *Store) SetDisplayName(ctx context.Context, account, name string) (err error) {
	if name != "" {
		if name, err = workshop.CleanName(name); err != nil {
			return workshop.InField("display-name", err)
		}
	}
	_, err = s.db.Exec(ctx, "UPDATE instructors SET display_name = ? WHERE id = ?", name, account)
	return err
}
