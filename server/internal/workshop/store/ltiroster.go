package store

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"time"

	"quorumlab/server/internal/lti"
	"quorumlab/server/internal/workshop"
)

// rosterUpdate applies what an LMS says about the members of a course, in one transaction.
type rosterUpdate struct {
	*Store
	ctx    context.Context
	tx     *sql.Tx
	course *Course
	places openPlaces

	added, restored, dropped int
}

func (s *Store) updateRoster(ctx context.Context, tx *sql.Tx, c *Course) *rosterUpdate {
	return &rosterUpdate{Store: s, ctx: ctx, tx: tx, course: c, places: openPlaces{workshop: c.Workshop}}
}

// SyncRoster makes the workshop follow a course's complete roster, which was requested at a time. Whoever has launched
// since then keeps the role of that launch.
func (s *Store) SyncRoster(ctx context.Context, c *Course, members []lti.Member, requested time.Time) error {
	return s.changeCourse(ctx, c, func(tx *sql.Tx) error {
		type known struct {
			lti.Member
			launched time.Time
		}
		before, err := selectAll(ctx, tx, func(k *known) []any {
			return []any{&k.Subject, &k.Role, timeColumn{&k.launched}, &k.Name, &k.Email}
		}, `SELECT subject, role, launched, coalesce(name, ''), coalesce(email, '')
			FROM lti_members LEFT JOIN learners ON id = learner WHERE course = ?`, c.ID)
		if err != nil {
			return err
		}
		changes := map[string]lti.Member{}
		for _, m := range members {
			if m.Role > changes[m.Subject].Role {
				changes[m.Subject] = m
			}
		}
		for _, k := range before {
			m, listed := changes[k.Subject]
			described := m.Role != lti.Learner || cmp.Or(m.Name, k.Name) == k.Name && cmp.Or(m.Email, k.Email) == k.Email
			if !k.launched.Before(requested) || listed && m.Role == k.Role && described {
				delete(changes, k.Subject)
			} else if !listed {
				changes[k.Subject] = lti.Member{Subject: k.Subject}
			}
		}
		u := s.updateRoster(ctx, tx, c)
		for _, m := range changes {
			if _, err := u.apply(m); err != nil {
				return err
			}
		}
		return u.finish()
	})
}

// apply stores a member's role, which is [lti.NoRole] if they have left. It returns their learner if they are one.
func (u *rosterUpdate) apply(m lti.Member) (l *workshop.Learner, err error) {
	who, entry, previous := Identity(u.course.Platform, m), "", ""
	err = u.tx.QueryRow("SELECT learner FROM lti_members WHERE course = ? AND subject = ?", u.course.ID, m.Subject).
		Scan(&previous)
	if err != nil && !errors.Is(err, sql.ErrNoRows) {
		return nil, err
	}
	if m.Role == lti.Learner {
		if l, err = u.admitLearner(who); err != nil {
			return nil, err
		}
		entry = l.EntryID()
	}
	if m.Role == lti.NoRole {
		_, err = u.tx.Exec("DELETE FROM lti_members WHERE course = ? AND subject = ?", u.course.ID, m.Subject)
	} else {
		_, err = u.tx.Exec(`INSERT INTO lti_members (course, subject, role, learner, launched, stale) VALUES (?1, ?2, ?3, ?4, 0, ?5)
			ON CONFLICT (course, subject) DO UPDATE SET role = ?3, learner = ?4, stale = (lti_members.stale + 1) * ?5`,
			u.course.ID, m.Subject, int(m.Role), entry, bit(l != nil))
	}
	// A learner's scores pause while they are away, and are all checked and sent when they return.
	if err == nil && (previous == "") != (l == nil) {
		_, err = u.tx.Exec("UPDATE lti_scores SET state = 'held' WHERE course = ? AND subject = ? AND (state <> 'sent' OR ? = 1)",
			u.course.ID, m.Subject, bit(l != nil))
	}
	if err == nil && previous != "" && l == nil {
		err = u.drop(previous)
	}
	if err != nil {
		return nil, err
	}
	var account string
	if err := u.tx.QueryRow(accountOfIdentity, who.Issuer, who.Subject).Scan(&account); err != nil {
		return l, workshop.IgnoreNone(translateNoRows(err))
	}
	return l, u.followStaffRole(u.tx, u.course.Workshop, account)
}

// admitLearner adds, updates or restores a learner. A person whom staff have deleted stays deleted.
func (u *rosterUpdate) admitLearner(who workshop.Identity) (*workshop.Learner, error) {
	l, err := identifiedPerson(u.ctx, u.tx, u.course.Workshop, who)
	if errors.Is(err, workshop.ErrNone) {
		u.added++
		l, err = u.enroll(u.ctx, u.tx, &u.places, who)
	}
	if err != nil {
		return nil, err
	}
	entry := l.EntryByID(l.EntryID())
	if name := workshop.FitName(who.Name, workshop.MaxName); name != "" && name != entry.Name {
		if err := setName(u.tx, entry.ID, name); err != nil {
			return nil, err
		}
	}
	if email := workshop.FitName(who.Email, maxEmail); email != "" && email != entry.Email {
		if _, err := u.tx.Exec("UPDATE learners SET email = ? WHERE id = ?", email, entry.ID); err != nil {
			return nil, err
		}
	}
	if !l.Deleted.IsZero() {
		restored, err := u.changePeople("deleted = 0", "deleted = dropped", l.ID)
		if err != nil {
			return nil, err
		} else if restored {
			l.Deleted, u.restored = time.Time{}, u.restored+1
		}
	}
	return l, nil
}

// drop deletes a person who has left the course, unless they are a learner in another of the workshop's courses. Their
// work stays.
func (u *rosterUpdate) drop(entry string) error {
	l, err := loadPerson(u.ctx, u.tx, entry)
	if err != nil {
		return workshop.IgnoreNone(err)
	}
	dropped, err := u.changePeople("deleted = ?2, dropped = ?2",
		`deleted = 0 AND NOT EXISTS (SELECT 1 FROM lti_members AS m JOIN lti_courses AS c ON c.id = m.course
			WHERE c.disconnected = 0 AND m.learner IN `+personEntries+")", l.ID, u.micros())
	u.dropped += bit(dropped)
	return err
}

// changePeople updates those entries of the person in the first argument that match a condition.
func (u *rosterUpdate) changePeople(set, where string, args ...any) (changed bool, err error) {
	result, err := u.tx.Exec("UPDATE learners SET "+set+" WHERE "+where+" AND id IN "+personEntries, args...)
	if err != nil {
		return false, err
	}
	rows, err := result.RowsAffected()
	return rows > 0, err
}

// finish checks the capacity, and summarizes the update in the history.
func (u *rosterUpdate) finish() error {
	if err := checkCapacity(u.tx, u.course.Workshop); err != nil || u.added+u.restored+u.dropped == 0 {
		return err
	}
	return u.recordChange(u.tx, &workshop.Workshop{ID: u.course.Workshop}, fmt.Sprintf(
		"Followed the roster of %s: %d added, %d restored, %d deleted", u.course.Title, u.added, u.restored, u.dropped))
}

// followStaffRole gives an account the highest role that its identities have in a workshop's connected courses. It
// never changes the owner, and never lowers a role that came from an invitation.
func (s *Store) followStaffRole(tx *sql.Tx, workshopID, account string) error {
	var highest lti.Role
	var name, owner, has string
	var fromLMS bool
	err := tx.QueryRow(`SELECT (SELECT coalesce(max(m.role), 0) FROM lti_courses AS c JOIN lti_platforms AS p ON p.id = c.platform
			JOIN account_identities AS a ON a.issuer = '`+workshop.LMSIssuerPrefix+`' || p.issuer
			JOIN lti_members AS m ON m.course = c.id AND m.subject = a.subject
			WHERE c.workshop = ?1 AND c.disconnected = 0 AND a.instructor = ?2),
		(SELECT name FROM instructors WHERE id = ?2), w.instructor, coalesce(role, ''), coalesce(from_lms, 0)
		FROM workshops AS w LEFT JOIN staff ON staff.workshop = w.id AND staff.instructor = ?2 WHERE w.id = ?1`,
		workshopID, account).Scan(&highest, &name, &owner, &has, &fromLMS)
	role := map[lti.Role]string{lti.Assistant: "assistant", lti.Instructor: "co-instructor"}[highest]
	if err != nil || account == owner || role == has || !fromLMS && workshop.StaffRoles[role] < workshop.StaffRoles[has] {
		return err
	}
	w := &workshop.Workshop{ID: workshopID}
	if role == "" {
		if err := removeStaff(tx, workshopID, account); err != nil {
			return err
		}
		return s.recordChange(tx, w, name+" left the staff, following the LMS")
	}
	_, err = tx.Exec(`INSERT INTO staff (workshop, instructor, role, from_lms) VALUES (?1, ?2, ?3, 1)
		ON CONFLICT (workshop, instructor) DO UPDATE SET role = ?3, from_lms = 1`, workshopID, account, role)
	if err != nil {
		return err
	}
	return s.recordChange(tx, w, name+" became "+role+", following the LMS")
}

// followStaffRoles checks the roles that an account has from any LMS, after it has lost an identity. Otherwise they would
// outlast the person's place in the course.
func (s *Store) followStaffRoles(ctx context.Context, tx *sql.Tx, account string) error {
	workshops, err := selectAll(ctx, tx, func(id *string) []any { return []any{id} },
		"SELECT workshop FROM staff WHERE instructor = ? AND from_lms = 1", account)
	for _, id := range workshops {
		if err == nil {
			err = s.followStaffRole(tx, *id, account)
		}
	}
	return err
}
