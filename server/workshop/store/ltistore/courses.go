package ltistore

import (
	"context"
	"database/sql"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/lti"
	"quorumlab/server/workshop/store/signinstore"
	"quorumlab/server/workshop/store/sqldb"
)

// Course is an LMS course that is connected to a workshop. A workshop can have several.
type Course struct {
	ID, Workshop, Title string
	Platform            *lti.Platform
	Disconnected        bool
	TermBegan           time.Time // when staff chose the workshop; zero if they did so in an earlier release
	NewTerm             bool      // see [workshop.RosterPlan]
	MakesGroups         bool      // from its sections

	RosterURL, LineItemsURL, LineItemsScope string // from the latest launch; empty if the LMS does not offer the service

	Launched, SyncAt, Synced time.Time
	SyncProblem              string // of reading the roster or the columns
	Revision                 int64  // of the workshop, when the scores were calculated

	Failures int // in a row, of sending during an outage
	RetryAt  time.Time
	Problem  string

	lease  int64
	resend int
}

// CourseMember interprets what a platform says about a person.
func CourseMember(p *lti.Platform, m lti.Member) workshop.CourseMember {
	who := workshop.Identity{
		Issuer: workshop.LMSIssuerPrefix + p.Issuer, Subject: m.Subject, Source: p.Name,
		Name: m.Name, Email: m.Email, StudentID: m.StudentID,
	}
	return workshop.CourseMember{Identity: who, CourseRoles: workshop.ReadRoles(m.Roles), Sections: m.Sections}
}

func (s *Store) courses(ctx context.Context, where string, args ...any) ([]*Course, error) {
	all, err := sqldb.SelectAll(ctx, s.db.Read, func(c *Course) []any {
		c.Platform = &lti.Platform{}
		return []any{
			&c.ID, &c.Workshop, &c.Title, &c.Platform.ID, &c.RosterURL, &c.LineItemsURL, &c.LineItemsScope,
			sqldb.TimeColumn(&c.Launched), sqldb.TimeColumn(&c.SyncAt), sqldb.TimeColumn(&c.Synced), &c.SyncProblem, &c.Revision,
			&c.Failures, sqldb.TimeColumn(&c.RetryAt), &c.Problem, &c.lease, &c.resend, &c.Disconnected,
			sqldb.TimeColumn(&c.TermBegan), &c.NewTerm, &c.MakesGroups,
		}
	}, `SELECT id, workshop, title, platform, roster_url, line_items_url, line_items_scope, launched, sync_at, synced,
		sync_problem, revision, failures, retry_at, problem, leased_until, resend, disconnected,
		term_began, new_term, makes_groups
		FROM lti_courses WHERE `+where+" ORDER BY title, id", args...)
	for _, c := range all {
		if err == nil {
			c.Platform, err = s.Platform(ctx, c.Platform.ID)
		}
	}
	return all, err
}

// Course finds a course, which may be disconnected, by what identifies it in a launch. It returns nil if there is none.
func (s *Store) Course(ctx context.Context, p *lti.Platform, deployment, contextID string) (*Course, error) {
	c, err := sqldb.First(s.courses(ctx, "platform = ? AND deployment = ? AND context = ?", p.ID, deployment, contextID))
	return c, workshop.IgnoreNone(err)
}

// Connected is false for nil.
func (c *Course) Connected() bool { return c != nil && !c.Disconnected }

// NeedsWorkshop reports whether an instructor has to choose the course's workshop. It is true for nil.
func (c *Course) NeedsWorkshop() bool { return !c.Connected() || c.NewTerm }

// Courses returns the connected courses of a workshop.
func (s *Store) Courses(ctx context.Context, workshopID string) ([]*Course, error) {
	return s.courses(ctx, "workshop = ? AND disconnected = 0", workshopID)
}

func courseTitle(l *lti.Launch) string { return workshop.FitName(l.CourseTitle(), workshop.MaxName) }

// ConnectCourse connects a launch's course to a workshop, and first creates that if it has no ID. It does nothing if
// the course has been connected in the meantime.
func (s *Store) ConnectCourse(ctx context.Context, p *lti.Platform, l *lti.Launch, w *workshop.Workshop) error {
	isNew := w.ID == ""
	if isNew {
		if err := w.Check(); err != nil {
			return err
		}
		w.ID = workshop.NewID()
	}
	return s.db.TransactUsingReserve(ctx, lockPlatforms.And(sqldb.LockAccounts).And(sqldb.LockWorkshop(w.ID)), func(tx *sql.Tx) error {
		if err := sqldb.RequireRow(tx, "lti_platforms", p.ID); err != nil {
			return err
		}
		// Another workshop must not remove the grades that the previous one has sent.
		const previous = "platform = ?1 AND deployment = ?2 AND context = ?3 AND workshop <> ?4 AND disconnected + new_term > 0"
		if err := DeleteCourses(tx, previous, p.ID, l.Deployment, l.Context.ID, w.ID); err != nil {
			return err
		}
		err := tx.QueryRow(`INSERT INTO lti_courses (id, platform, deployment, context, workshop, title, term_began)
			VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7) ON CONFLICT (platform, deployment, context)
			DO UPDATE SET disconnected = 0, new_term = 0, term_began = ?7
			WHERE lti_courses.disconnected + lti_courses.new_term > 0 RETURNING id`,
			workshop.NewID(), p.ID, l.Deployment, l.Context.ID, w.ID, courseTitle(l), s.db.Micros()).Scan(new(string))
		if err == nil && isNew {
			err = s.workshops.InsertWorkshop(tx, w)
		}
		if err != nil {
			return workshop.IgnoreNone(sqldb.TranslateNoRows(err))
		}
		return s.records.RecordChange(tx, w, "Connected the LMS course "+courseTitle(l))
	})
}

// DisconnectCourse stops following a course. Its people and staff stay in the workshop, and its grades in the LMS.
func (s *Store) DisconnectCourse(ctx context.Context, w *workshop.Workshop, c *Course) error {
	return s.db.TransactUsingReserve(ctx, sqldb.LockWorkshop(w.ID), func(tx *sql.Tx) error {
		if _, err := tx.Exec("UPDATE lti_courses SET disconnected = 1 WHERE id = ?", c.ID); err != nil {
			return err
		}
		// After a reconnection, a staff role counts only once the LMS has confirmed it. The rows stay, so that a sync
		// notices who has left.
		_, err := tx.Exec("UPDATE lti_members SET role = ?1, launch_role = ?1 WHERE course = ?2 AND learner = ''",
			int(workshop.NoCourseRole), c.ID)
		if err != nil {
			return err
		}
		return s.records.RecordChange(tx, w, "Disconnected the LMS course "+c.Title)
	})
}

// DeleteCourses deletes the courses that match a condition.
func DeleteCourses(tx *sql.Tx, where string, args ...any) error {
	var statements []string
	for _, table := range []string{"lti_scores", "lti_columns", "lti_members"} {
		statements = append(statements, "DELETE FROM "+table+" WHERE course IN (SELECT id FROM lti_courses WHERE "+where+")")
	}
	return sqldb.ExecAll(tx, append(statements, "DELETE FROM lti_courses WHERE "+where), args...)
}

// changeCourse runs a change to a course's rows. It returns ErrNone if the course was disconnected in the meantime. It
// shares its lock with joining, because it can add people.
func (s *Store) changeCourse(ctx context.Context, c *Course, do func(*sql.Tx) error) error {
	return s.db.TransactUsingReserve(ctx, sqldb.LockPart(c.Workshop, "joining"), func(tx *sql.Tx) error {
		if err := tx.QueryRow("SELECT 1 FROM lti_courses WHERE id = ? AND disconnected = 0", c.ID).Scan(new(int)); err != nil {
			return sqldb.TranslateNoRows(err)
		}
		return do(tx)
	})
}

// RecordLaunch stores what a launch says about its course, its column and its user. It returns the user's learner,
// which is nil if they have another role.
func (s *Store) RecordLaunch(ctx context.Context, c *Course, l *lti.Launch) (person *workshop.Learner, err error) {
	m := CourseMember(c.Platform, l.Member())
	err = s.changeCourse(ctx, c, func(tx *sql.Tx) (err error) {
		known, err := signinstore.LoadEnrollments(ctx, tx, "WHERE course = ? AND subject = ?", c.ID, m.Subject)
		if err != nil {
			return err
		}
		before := *append(known, &workshop.Enrollment{})[0]
		// A launch by staff, or in another role, often follows a change in the LMS. Any other only resumes a paused sync.
		_, err = tx.Exec(`UPDATE lti_courses SET title = ?2, launched = ?3,
			roster_url = coalesce(nullif(?4, ''), roster_url), line_items_url = coalesce(nullif(?5, ''), line_items_url),
			line_items_scope = coalesce(nullif(?6, ''), line_items_scope),
			sync_at = CASE WHEN sync_at = 0 OR ?7 = 1 THEN ?3 ELSE sync_at END WHERE id = ?1`,
			c.ID, courseTitle(l), s.db.Micros(), l.RosterURL(), l.Grades.LineItems, l.LineItemsScope(),
			workshop.Bit(max(m.Role, before.Role) > workshop.CourseLearner))
		if err != nil {
			return err
		} else if err := s.recordColumn(ctx, tx, c, l); err != nil {
			return err
		}
		roster, after := s.updateRoster(ctx, tx, c), before.AfterLaunch(m, s.db.Now(), !c.Synced.IsZero() && c.RosterURL != "")
		if person, err = roster.apply(workshop.EnrollmentChange{Who: m.Identity, Before: before, After: after}); err != nil {
			return err
		}
		// Whoever can launch is enrolled in a published activity, which removes the usual reasons for a rejection.
		if _, err := tx.Exec(retryScores+" AND state = 'failed' AND subject = ?2", c.ID, m.Subject); err != nil {
			return err
		}
		if roster.added > 0 {
			err := sqldb.CheckCount(tx, 0, workshop.ErrClosed, "SELECT count(*) FROM workshops WHERE id = ? AND archived > 0",
				c.Workshop)
			if err != nil {
				return err
			}
		}
		roster.added = 0 // like joining, this is not in the history
		return roster.finish()
	})
	if err != nil {
		return nil, err
	}
	return person, s.followSections(ctx, c)
}

// IsNewcomer reports whether an identity has never been a learner in a workshop.
func (s *Store) IsNewcomer(ctx context.Context, workshopID string, who workshop.Identity) (is bool, err error) {
	err = s.db.Read.QueryRowContext(ctx,
		"SELECT count(*) = 0 FROM learner_identities WHERE issuer = ? AND subject = ? AND workshop = ?",
		who.Issuer, who.Subject, workshopID).Scan(&is)
	return is, err
}

// LeaseCourse returns a course that has work to do, and reserves it for this process for a time. It returns
// [workshop.ErrNone] if there is none.
func (s *Store) LeaseCourse(ctx context.Context, life time.Duration) (*Course, error) {
	if err := s.db.Available(); err != nil {
		return nil, err
	}
	now := s.db.Micros()
	due, err := s.db.SelectStrings(ctx, `SELECT c.id FROM lti_courses AS c JOIN workshops AS w ON w.id = c.workshop
		WHERE leased_until <= ?1 AND disconnected = 0 AND (c.revision <> w.revision OR resend > 0 OR sync_at BETWEEN 1 AND ?1
			OR EXISTS (SELECT 1 FROM lti_members WHERE course = c.id AND stale > 0)
			OR c.retry_at <= ?1 AND EXISTS (SELECT 1 FROM lti_scores AS s
				WHERE course = c.id AND state = 'waiting' AND s.retry_at <= ?1))
		ORDER BY leased_until LIMIT 20`, now)
	for _, id := range due {
		taken, err := s.db.Exec(ctx, "UPDATE lti_courses SET leased_until = ? WHERE id = ? AND leased_until <= ?",
			now+life.Microseconds(), id, now)
		if err != nil {
			return nil, err
		} else if taken == 1 {
			return sqldb.First(s.courses(ctx, "id = ?", id))
		}
	}
	return sqldb.First[Course](nil, err)
}

// ReleaseCourse ends a lease. No server takes the course again during a pause.
func (s *Store) ReleaseCourse(ctx context.Context, c *Course, pause time.Duration) error {
	_, err := s.db.Exec(ctx, "UPDATE lti_courses SET leased_until = ? WHERE id = ? AND leased_until = ?",
		sqldb.MicrosOf(s.db.Now().Add(pause)), c.ID, c.lease)
	return err
}

// ScheduleSync sets when the roster and the columns are read next. A zero time pauses that until the next launch.
func (s *Store) ScheduleSync(ctx context.Context, c *Course, at time.Time) error {
	_, err := s.db.Exec(ctx, "UPDATE lti_courses SET sync_at = ? WHERE id = ?", sqldb.MicrosOf(at), c.ID)
	return err
}

// RecordSync stores the outcome of reading the roster and the columns, and schedules the next one. A request that
// arrived during this one stays.
func (s *Store) RecordSync(ctx context.Context, c *Course, problem string, next time.Time) error {
	_, err := s.db.Exec(ctx, `UPDATE lti_courses SET sync_problem = ?2, synced = CASE WHEN ?2 = '' THEN ?3 ELSE synced END,
		sync_at = CASE WHEN sync_at = ?4 THEN ?5 ELSE sync_at END WHERE id = ?1`,
		c.ID, sqldb.StorableText(problem), s.db.Micros(), sqldb.MicrosOf(c.SyncAt), sqldb.MicrosOf(next))
	return err
}

// RecordOutage postpones all of a course's scores until a time. An empty problem ends the outage.
func (s *Store) RecordOutage(ctx context.Context, c *Course, problem string, retryAt time.Time) error {
	_, err := s.db.Exec(ctx, `UPDATE lti_courses SET problem = ?2, retry_at = ?3,
		failures = CASE WHEN ?2 = '' THEN 0 ELSE failures + 1 END WHERE id = ?1`, c.ID, sqldb.StorableText(problem),
		sqldb.MicrosOf(retryAt))
	return err
}
