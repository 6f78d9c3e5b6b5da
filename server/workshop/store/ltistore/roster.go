package ltistore

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/lti"
	"quorumlab/server/workshop/store/peoplestore"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/signinstore"
	"quorumlab/server/workshop/store/sqldb"
	"quorumlab/server/workshop/store/workshopstore"
)

// rosterUpdate applies changes to the enrollments of a course, in one transaction.
type rosterUpdate struct {
	*Store
	ctx    context.Context
	tx     *sql.Tx
	course *Course
	places peoplestore.OpenPlaces

	added, returned, left int
}

func (s *Store) updateRoster(ctx context.Context, tx *sql.Tx, c *Course) *rosterUpdate {
	return &rosterUpdate{Store: s, ctx: ctx, tx: tx, course: c, places: peoplestore.OpenPlaces{Workshop: c.Workshop}}
}

func (u *rosterUpdate) loadFacts() (f workshop.CourseFacts, err error) {
	ctx, tx, c := u.ctx, u.tx, u.course
	if f.Workshop, err = records.LoadWorkshop(ctx, tx, c.Workshop); err != nil {
		return f, err
	}
	if f.Enrollments, err = signinstore.LoadEnrollments(ctx, tx, "WHERE course = ?", c.ID); err != nil {
		return f, err
	}
	people, err := records.LoadPeople(ctx, tx, "workshop = ? AND trial = 0", c.Workshop)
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
	err = sqldb.EachRow(ctx, tx, func(scan sqldb.ScanFunc) error {
		var subject, entry string
		err := scan(&subject, &entry)
		if owner := owners[entry]; owner != nil {
			f.People[subject] = new(*owner)
			f.People[subject].Entry = entry
		}
		return err
	}, "SELECT subject, learner FROM learner_identities WHERE issuer = ?2 AND learner IN "+sqldb.WorkshopEntries,
		c.Workshop, workshop.LMSIssuerPrefix+c.Platform.Issuer)
	if err != nil {
		return f, err
	}
	err = tx.QueryRow("SELECT term_began, new_term, ("+workshopstore.ExamWork+") > 0 FROM lti_courses WHERE id = ?2", c.Workshop, c.ID).
		Scan(sqldb.TimeColumn(&f.TermBegan), &f.NewTerm, &f.ExamTaken)
	return f, err
}

// SyncRoster makes the workshop follow a course's complete roster, which was requested at a time.
func (s *Store) SyncRoster(ctx context.Context, c *Course, members []lti.Member, requested time.Time) error {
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
		if _, err := tx.Exec("UPDATE lti_courses SET new_term = ? WHERE id = ?", workshop.Bit(plan.NewTerm), c.ID); err != nil {
			return err
		}
		if plan.NewTerm && !facts.NewTerm {
			err = s.records.RecordChange(tx, facts.Workshop, "A new class in "+c.Title+" is waiting for its workshop")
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
			u.course.ID, e.Subject, int(e.Role), e.Entry, workshop.Bit(l != nil), sqldb.MicrosOf(e.Until), int(e.Listed),
			sqldb.MicrosOf(e.Launched), int(e.LaunchRole), workshop.Bit(e.Test), e.Sections)
	}
	// A learner's scores pause while they are away, and are all checked and sent when they return.
	if err == nil && (previous == "") != (l == nil) {
		_, err = u.tx.Exec("UPDATE lti_scores SET state = 'held' WHERE course = ? AND subject = ? AND (state <> 'sent' OR ? = 1)",
			u.course.ID, e.Subject, workshop.Bit(l != nil))
	}
	if err == nil && previous != "" && l == nil {
		err = u.depart(previous, e.Role)
	}
	if err != nil {
		return nil, err
	}
	var account string
	if err := u.tx.QueryRow(signinstore.AccountOfIdentity, who.Issuer, who.Subject).Scan(&account); err != nil {
		return l, workshop.IgnoreNone(sqldb.TranslateNoRows(err))
	}
	return l, u.signIn.FollowStaffRole(u.ctx, u.tx, u.course.Workshop, account)
}

// admitLearner adds or updates a learner, and undoes their departure. A person whom staff have deleted stays deleted.
func (u *rosterUpdate) admitLearner(who workshop.Identity, test bool) (*workshop.Learner, error) {
	l, err := peoplestore.IdentifiedPerson(u.ctx, u.tx, u.course.Workshop, who)
	if errors.Is(err, workshop.ErrNone) {
		u.added++
		if l, err = u.places.Take(u.ctx, u.tx, who); err == nil {
			l, err = u.people.Enroll(u.tx, u.course.Workshop, l, who)
		}
	}
	if err != nil {
		return nil, err
	}
	profile := l.Profile(who)
	if profile.Name != "" {
		err = peoplestore.SetName(u.tx, l.EntryID(), profile.Name)
	}
	if err == nil && !l.Admitted {
		err = peoplestore.MarkAdmitted(u.tx, l.EntryID())
	}
	if err == nil && (profile.Email != "" || test != l.Test) {
		_, err = u.tx.Exec("UPDATE learners SET email = coalesce(nullif(?, ''), email), test_user = ? WHERE id = ?",
			profile.Email, workshop.Bit(test), l.EntryID())
		l.Test = test
	}
	if err != nil || l.Left.IsZero() && l.Deleted.IsZero() {
		return l, err
	}
	_, err = u.tx.Exec("UPDATE learners SET left_course = 0, deleted = CASE WHEN deleted = dropped THEN 0 ELSE deleted END "+
		"WHERE id IN "+sqldb.PersonEntries, l.ID)
	if err == nil {
		l, err = records.LoadPerson(u.ctx, u.tx, l.EntryID())
	}
	u.returned += workshop.Bit(err == nil && l.Access() == nil)
	return l, err
}

// depart follows the end of an enrollment as a learner. role is the one that the person has now.
func (u *rosterUpdate) depart(entry string, role workshop.CourseRole) error {
	l, err := records.LoadPerson(u.ctx, u.tx, entry)
	if err != nil {
		return workshop.IgnoreNone(err)
	}
	facts := workshop.DepartureFacts{Role: role}
	err = u.tx.QueryRow(`SELECT EXISTS (SELECT 1 FROM lti_members AS m JOIN lti_courses AS c ON c.id = m.course
			WHERE c.disconnected = 0 AND m.learner IN `+sqldb.PersonEntries+`),
		EXISTS (SELECT 1 FROM marks WHERE learner IN `+sqldb.PersonEntries+")", l.ID).Scan(&facts.InAnother, &facts.Graded)
	set := map[workshop.Departure]string{
		workshop.Leaves: "left_course = ?2, readmitted = 0", workshop.Hides: "deleted = ?2, dropped = ?2",
	}[l.Departure(facts)]
	if err != nil || set == "" {
		return err
	}
	u.left++
	_, err = u.tx.Exec("UPDATE learners SET "+set+" WHERE id IN "+sqldb.PersonEntries, l.ID, u.db.Micros())
	return err
}

// finish checks the capacity, and summarizes the update in the history.
func (u *rosterUpdate) finish() error {
	if err := records.CheckCapacity(u.tx, u.course.Workshop); err != nil || u.added+u.returned+u.left == 0 {
		return err
	}
	return u.records.RecordChange(u.tx, &workshop.Workshop{ID: u.course.Workshop}, fmt.Sprintf(
		"Followed the roster of %s: %d added, %d returned, %d left", u.course.Title, u.added, u.returned, u.left))
}
