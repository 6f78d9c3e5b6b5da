package signinstore

import (
	"context"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/records"
)

// MayCreateWorkshops reports whether an account can create workshops now. The right comes from the operator, or from
// teaching a connected LMS course, and passes from a workshop's owner to its co-instructors.
//
// Owning a workshop gives no right. Otherwise, a former co-instructor could keep theirs by inviting a second account to
// a workshop that they created.
func (s *Store) MayCreateWorkshops(ctx context.Context, account string) (may bool, err error) {
	err = s.db.Read.QueryRowContext(ctx, `WITH RECURSIVE sponsors (id) AS (
			SELECT id FROM instructors WHERE id = ?1
			UNION SELECT w.instructor FROM sponsors JOIN staff ON staff.instructor = sponsors.id
			JOIN workshops AS w ON w.id = staff.workshop WHERE staff.role = 'co-instructor' AND `+records.Unexpired+`?2)
		SELECT EXISTS (SELECT 1 FROM sponsors JOIN instructors USING (id) WHERE assistant = 0)
		OR EXISTS (SELECT 1 FROM sponsors JOIN account_identities AS a ON a.instructor = sponsors.id
			JOIN lti_platforms AS p ON a.issuer = '`+workshop.LMSIssuerPrefix+`' || p.issuer
			JOIN lti_courses AS c ON c.platform = p.id AND c.disconnected = 0
			JOIN lti_members AS m ON m.course = c.id AND m.subject = a.subject
			WHERE m.role = ?3 AND m.expires NOT BETWEEN 1 AND ?2)`,
		account, s.db.Micros(), int(workshop.CourseInstructor)).Scan(&may)
	return may, err
}

// AllowWorkshops lets the account with a name create workshops, whatever its roles. It returns [workshop.ErrNone] if
// there is no such account.
func (s *Store) AllowWorkshops(ctx context.Context, name string) error {
	name, err := s.storedAccountName(ctx, name)
	if err != nil {
		return err
	} else if name == "" {
		return workshop.ErrNone
	}
	_, err = s.db.Exec(ctx, "UPDATE instructors SET assistant = 0 WHERE name = ?", name)
	return err
}
