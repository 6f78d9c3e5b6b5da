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

// rosterUpdate applies changes to the enrollments of a course, in one transaction.
type rosterUpdate struct {
	*ltistoreT
	ctx    context.Context
	tx     *sql.Tx
	course *Course
	places openPlaces

	added, returned, left int
}

func (s *ltistoreT) updateRoster(ctx context.Context, tx *sql.Tx, c *Course) *rosterUpdate {
	return &rosterUpdate{ltistoreT: s, ctx: ctx, tx: tx, course: c, places: openPlaces{workshop: c.Workshop}}
}

// loadEnrollments takes the rest of a query on lti_members, as m.
func loadEnrollments(ctx context.Context, db querier, rest string, args ...any) ([]*workshop.Enrollment, error) {
	return selectAll(ctx, db, func(e *workshop.Enrollment) []any {
		return []any{
			&e.Subject, &e.Role, timeColumn(&e.Until), &e.Entry, &e.Listed, timeColumn(&e.Launched), &e.LaunchRole, &e.Test,
			&e.Sections,
		}
	}, `SELECT m.subject, m.role, m.expires, m.learner, m.listed, m.launched, m.launch_role, m.test_user, m.sections
		FROM lti_members AS m `+rest, args...)
}

func (u *rosterUpdate) loadFacts() (f workshop.CourseFacts, err error) {
	ctx, tx, c := u.ctx, u.tx, u.course
	if f.Workshop, err = loadWorkshop(ctx, tx, c.Workshop); err != nil {
		return f, err
	}
	if f.Enrollments, err = loadEnrollments(ctx, tx, "WHERE course = ?", c.ID); err != nil {
		return f, err
	}
	people, err := loadPeople(ctx, tx, "workshop = ? AND trial = 0", c.Workshop)
	if err != nil {
		return f, err
	}
	owners := map[string]*workshop.Learner{}
	for _, l := range people {
		for _, entry := range l.EntryIDs() {
			owners[entry] = l
		}
	}
	f.People = map[string]*workshop.Learner{}
	err = eachRow(ctx, tx, func(scan scanFunc) error {
		var subject, entry string
		err := scan(&subject, &entry)
		if owner := owners[entry]; owner != nil {
			f.People[subject] = new(*owner)
			f.People[subject].Entry = entry
		}
		return err
	}, "SELECT subject, learner FROM learner_identities WHERE issuer = ?2 AND learner IN "+workshopEntries,
		c.Workshop, workshop.LMSIssuerPrefix+c.Platform.Issuer)
	if err != nil {
		return f, err
	}
	err = tx.QueryRow("SELECT term_began, new_term, ("+examWork+") > 0 FROM lti_courses WHERE id = ?2", c.Workshop, c.ID).
		Scan(timeColumn(&f.TermBegan), &f.NewTerm, &f.ExamTaken)
	return f, err
}

// SyncRoster makes the workshop follow a course's complete roster, which was requested at a time.
func (s *ltistoreT) SyncRoster(ctx context.Context, c *Course, members []lti.Member, requested time.Time) error {
	var roster []workshop.CourseMember
	for _, m := range members {
		roster = append(roster, CourseMember(c.Platform, m))
	}
	err := s.changeCourse(ctx, c, func(tx *sql.Tx) error {
		u := s.updateRoster(ctx, tx, c)
		facts, err := u.loadFacts()
		if err != nil {
			return err
		}
		plan, err := facts.Plan(roster, requested, s.db.Now())
		if err != nil {
			return err
		}
		for _, change := range plan.Changes {
			if _, err := u.apply(change); err != nil {
				return err
			}
		}
		if _, err := tx.Exec("UPDATE lti_courses SET new_term = ? WHERE id = ?", bit(plan.NewTerm), c.ID); err != nil {
			return err
		}
		if plan.NewTerm && !facts.NewTerm {
			err = s.records.recordChange(tx, facts.Workshop, "A new class in "+c.Title+" is waiting for its workshop")
		}
		return cmp.Or(err, u.finish())
	})
	if err != nil {
		return err
	}
	return s.followSections(ctx, c)
}

// apply stores a change. It returns the person's learner if they are one.
func (u *rosterUpdate) apply(change workshop.EnrollmentChange) (l *workshop.Learner, err error) {
	who, e, previous := change.Who, change.After, change.Before.Entry
	who.Issuer, e.Entry = workshop.LMSIssuerPrefix+u.course.Platform.Issuer, ""
	if e.Role == workshop.CourseLearner {
		if l, err = u.admitLearner(who, e.Test); err != nil {
			return nil, err
		}
		e.Entry = l.EntryID()
	}
	if e.Obsolete() {
		_, err = u.tx.Exec("DELETE FROM lti_members WHERE course = ? AND subject = ?", u.course.ID, e.Subject)
	} else {
		_, err = u.tx.Exec(`INSERT INTO lti_members
			(course, subject, role, learner, stale, expires, listed, launched, launch_role, test_user, sections)
			VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11) ON CONFLICT (course, subject) DO UPDATE SET
			role = ?3, learner = ?4, stale = (lti_members.stale + 1) * ?5, expires = ?6, listed = ?7, launched = ?8,
			launch_role = ?9, test_user = ?10, sections = ?11`,
			u.course.ID, e.Subject, int(e.Role), e.Entry, bit(l != nil), microsOf(e.Until), int(e.Listed),
			microsOf(e.Launched), int(e.LaunchRole), bit(e.Test), e.Sections)
	}
	// A learner's scores pause while they are away, and are all checked and sent when they return.
	if err == nil && (previous == "") != (l == nil) {
		_, err = u.tx.Exec("UPDATE lti_scores SET state = 'held' WHERE course = ? AND subject = ? AND (state <> 'sent' OR ? = 1)",
			u.course.ID, e.Subject, bit(l != nil))
	}
	if err == nil && previous != "" && l == nil {
		err = u.depart(previous, e.Role)
	}
	if err != nil {
		return nil, err
	}
	var account string
	if err := u.tx.QueryRow(accountOfIdentity, who.Issuer, who.Subject).Scan(&account); err != nil {
		return l, workshop.IgnoreNone(translateNoRows(err))
	}
	return l, u.signIn.followStaffRole(u.ctx, u.tx, u.course.Workshop, account)
}

// admitLearner adds or updates a learner, and undoes their departure. A person whom staff have deleted stays deleted.
func (u *rosterUpdate) admitLearner(who workshop.Identity, test bool) (*workshop.Learner, error) {
	l, err := identifiedPerson(u.ctx, u.tx, u.course.Workshop, who)
	if errors.Is(err, workshop.ErrNone) {
		u.added++
		if l, err = u.places.take(u.ctx, u.tx, who); err == nil {
			l, err = u.people.enroll(u.tx, u.course.Workshop, l, who)
		}
	}
	if err != nil {
		return nil, err
	}
	profile := l.Profile(who)
	if profile.Name != "" {
		err = setName(u.tx, l.EntryID(), profile.Name)
	}
	if err == nil && (profile.Email != "" || test != l.Test) {
		_, err = u.tx.Exec("UPDATE learners SET email = coalesce(nullif(?, ''), email), test_user = ? WHERE id = ?",
			profile.Email, bit(test), l.EntryID())
	}
	if err != nil || l.Left.IsZero() && l.Deleted.IsZero() {
		return l, err
	}
	_, err = u.tx.Exec("UPDATE learners SET left_course = 0, deleted = CASE WHEN deleted = dropped THEN 0 ELSE deleted END "+
		"WHERE id IN "+personEntries, l.ID)
	if err == nil {
		l, err = loadPerson(u.ctx, u.tx, l.EntryID())
	}
	u.returned += bit(err == nil && l.Access() == nil)
	return l, err
}

// depart follows the end of an enrollment as a learner. role is the one that the person has now.
func (u *rosterUpdate) depart(entry string, role workshop.CourseRole) error {
	l, err := loadPerson(u.ctx, u.tx, entry)
	if err != nil {
		return workshop.IgnoreNone(err)
	}
	facts := workshop.DepartureFacts{Role: role}
	err = u.tx.QueryRow(`SELECT EXISTS (SELECT 1 FROM lti_members AS m JOIN lti_courses AS c ON c.id = m.course
			WHERE c.disconnected = 0 AND m.learner IN `+personEntries+`),
		EXISTS (SELECT 1 FROM marks WHERE learner IN `+personEntries+")", l.ID).Scan(&facts.InAnother, &facts.Graded)
	set := map[workshop.Departure]string{
		workshop.Leaves: "left_course = ?2, readmitted = 0", workshop.Hides: "deleted = ?2, dropped = ?2",
	}[l.Departure(facts)]
	if err != nil || set == "" {
		return err
	}
	u.left++
	_, err = u.tx.Exec("UPDATE learners SET "+set+" WHERE id IN "+personEntries, l.ID, u.db.micros())
	return err
}

// finish checks the capacity, and summarizes the update in the history.
func (u *rosterUpdate) finish() error {
	if err := checkCapacity(u.tx, u.course.Workshop); err != nil || u.added+u.returned+u.left == 0 {
		return err
	}
	return u.records.recordChange(u.tx, &workshop.Workshop{ID: u.course.Workshop}, fmt.Sprintf(
		"Followed the roster of %s: %d added, %d returned, %d left", u.course.Title, u.added, u.returned, u.left))
}

// followStaffRole applies [workshop.StaffSeat.Follow] to any account but the owner's.
func (s *signinstoreT) followStaffRole(ctx context.Context, tx *sql.Tx, workshopID, account string) error {
	var name, owner string
	var before workshop.StaffSeat
	err := tx.QueryRow(`SELECT (SELECT name FROM instructors WHERE id = ?2), w.instructor, coalesce(role, ''),
		coalesce(from_lms, 0), coalesce(expires, 0)
		FROM workshops AS w LEFT JOIN staff ON staff.workshop = w.id AND staff.instructor = ?2 WHERE w.id = ?1`,
		workshopID, account).Scan(&name, &owner, &before.Role, &before.FromLMS, timeColumn(&before.Until))
	if err != nil || account == owner {
		return err
	}
	enrollments, err := loadEnrollments(ctx, tx, `JOIN lti_courses AS c ON c.id = m.course
		JOIN lti_platforms AS p ON p.id = c.platform
		JOIN account_identities AS a ON a.issuer = '`+workshop.LMSIssuerPrefix+`' || p.issuer AND a.subject = m.subject
		WHERE c.workshop = ? AND c.disconnected = 0 AND a.instructor = ?`, workshopID, account)
	seat, what := before.Follow(enrollments, s.db.Now()), ""
	switch {
	case err != nil || seat == before:
		return err
	case seat.Role == "":
		what, err = name+" left the staff, following the LMS", removeStaff(tx, workshopID, account)
	default:
		_, err = tx.Exec(`INSERT INTO staff (workshop, instructor, role, from_lms, expires) VALUES (?1, ?2, ?3, 1, ?4)
			ON CONFLICT (workshop, instructor) DO UPDATE SET role = ?3, from_lms = 1, expires = ?4`,
			workshopID, account, seat.Role, microsOf(seat.Until))
		if seat.Role != before.Role {
			what = name + " became " + seat.Role + ", following the LMS"
		}
	}
	if err != nil {
		return err
	}
	return s.records.recordChange(tx, &workshop.Workshop{ID: workshopID}, what)
}

// followStaffRoles checks the roles that an account has from any LMS, after it has lost an identity. Otherwise they would
// outlast the person's place in the course.
func (s *signinstoreT) followStaffRoles(ctx context.Context, tx *sql.Tx, account string) error {
	workshops, err := selectAll(ctx, tx, func(id *string) []any { return []any{id} },
		"SELECT workshop FROM staff WHERE instructor = ? AND from_lms = 1", account)
	for _, id := range workshops {
		if err == nil {
			err = s.followStaffRole(ctx, tx, *id, account)
		}
	}
	return err
}
