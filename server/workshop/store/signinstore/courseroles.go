package signinstore

import (
	"context"
	"database/sql"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/sqldb"
)

// LoadEnrollments takes the rest of a query on lti_members, as m.
func LoadEnrollments(ctx context.Context, db sqldb.Querier, rest string, args ...any) ([]*workshop.Enrollment, error) {
	return sqldb.SelectAll(ctx, db, func(e *workshop.Enrollment) []any {
		return []any{
			&e.Subject, &e.Role, sqldb.TimeColumn(&e.Until), &e.Entry, &e.Listed, sqldb.TimeColumn(&e.Launched), &e.LaunchRole, &e.Test,
			&e.Sections,
		}
	}, `SELECT m.subject, m.role, m.expires, m.learner, m.listed, m.launched, m.launch_role, m.test_user, m.sections
		FROM lti_members AS m `+rest, args...)
}

// FollowStaffRole applies [workshop.StaffSeat.Follow] to any account but the owner's.
func (s *Store) FollowStaffRole(ctx context.Context, tx *sql.Tx, workshopID, account string) error {
	var name, owner string
	var before workshop.StaffSeat
	err := tx.QueryRow(`SELECT (SELECT name FROM instructors WHERE id = ?2), w.instructor, coalesce(role, ''),
		coalesce(from_lms, 0), coalesce(expires, 0)
		FROM workshops AS w LEFT JOIN staff ON staff.workshop = w.id AND staff.instructor = ?2 WHERE w.id = ?1`,
		workshopID, account).Scan(&name, &owner, &before.Role, &before.FromLMS, sqldb.TimeColumn(&before.Until))
	if err != nil || account == owner {
		return err
	}
	enrollments, err := LoadEnrollments(ctx, tx, `JOIN lti_courses AS c ON c.id = m.course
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
		if err := s.deleteEndedInvitations(tx, workshopID); err != nil {
			return err
		}
		_, err = tx.Exec(`INSERT INTO staff (workshop, instructor, role, from_lms, expires) VALUES (?1, ?2, ?3, 1, ?4)
			ON CONFLICT (workshop, instructor) DO UPDATE SET role = ?3, from_lms = 1, expires = ?4`,
			workshopID, account, seat.Role, sqldb.MicrosOf(seat.Until))
		if seat.Role != before.Role {
			what = name + " became " + seat.Role + ", following the LMS"
		}
	}
	if err != nil {
		return err
	}
	return s.records.RecordChange(tx, &workshop.Workshop{ID: workshopID}, what)
}

// followStaffRoles checks the roles that an account has from any LMS, after it has lost an identity. Otherwise they would
// outlast the person's place in the course.
func (s *Store) followStaffRoles(ctx context.Context, tx *sql.Tx, account string) error {
	workshops, err := sqldb.SelectAll(ctx, tx, func(id *string) []any { return []any{id} },
		"SELECT workshop FROM staff WHERE instructor = ? AND from_lms = 1", account)
	for _, id := range workshops {
		if err == nil {
			err = s.FollowStaffRole(ctx, tx, *id, account)
		}
	}
	return err
}
