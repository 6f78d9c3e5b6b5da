package signinstore

import (
	"context"
	"database/sql"
	"errors"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
)

const (
	invitationLife = 7 * 24 * time.Hour
	maxStaff       = 100 // per workshop, including invitations
)

// StaffMember is a member of a workshop's staff, or an invitation if Expires is set.
type StaffMember struct {
	ID, Name, Role string
	Expires        time.Time
	Until          time.Time // when a role from an LMS ends, unless the person launches again
}

// StaffMembers returns a workshop's owner and staff, followed by the invitations that are still valid.
func (s *Store) StaffMembers(ctx context.Context, w *workshop.Workshop) ([]*StaffMember, error) {
	return sqldb.SelectAll(ctx, s.db.Read, func(m *StaffMember) []any {
		return []any{&m.ID, &m.Name, &m.Role, sqldb.TimeColumn(&m.Expires), sqldb.TimeColumn(&m.Until)}
	},
		`SELECT id, name, 'owner', 0, 0 FROM instructors WHERE id = ?2
		UNION ALL SELECT id, name, role, 0, expires FROM staff JOIN instructors ON id = instructor
			WHERE workshop = ?1 AND `+records.Unexpired+`?3
		UNION ALL SELECT id, name, role, expires, 0 FROM invitations WHERE workshop = ?1 AND `+openInvitation("?3")+`
		ORDER BY 4, 3 DESC, 2`, w.ID, w.Instructor, s.db.Micros())
}

// InviteStaff returns the secret of a single-use link. The name is only a label: an invitation never
// gives access to an existing account.
func (s *Store) InviteStaff(ctx context.Context, w *workshop.Workshop, name, roleName string) (string, error) {
	name, err := workshop.CleanName(name)
	if err != nil {
		return "", err
	}
	if _, known := workshop.StaffRoles[roleName]; !known {
		return "", workshop.InField("role", workshop.Invalid("the role must be assistant or co-instructor"))
	}
	word, hash := workshop.NewSecret()
	return word, s.db.TransactUsingReserve(ctx, sqldb.LockWorkshop(w.ID), func(tx *sql.Tx) error {
		_, err := tx.Exec(`INSERT INTO invitations (id, hash, workshop, role, name, inviter, expires)
			VALUES (?, ?, ?, ?, ?, ?, ?)`, workshop.NewID(), hash, w.ID, roleName, name, w.Actor(), sqldb.MicrosOf(s.db.Now().Add(invitationLife)))
		if err != nil {
			return err
		}
		err = sqldb.CheckCount(tx, maxStaff, workshop.Invalid("a workshop can have at most %d staff members and invitations", maxStaff),
			`SELECT (SELECT count(*) FROM staff WHERE workshop = ?1) + count(*)
			FROM invitations WHERE workshop = ?1 AND `+openInvitation("?2"), w.ID, s.db.Micros())
		if err != nil {
			return err
		}
		return s.records.RecordChange(tx, w, "Invited "+name+" as "+roleName)
	})
}

// Invitation is an invitation to join a workshop's staff. Owner and Inviter are IDs of accounts.
type Invitation struct{ ID, Workshop, Title, Owner, Name, Role, Inviter string }

// openInvitation is the condition that an invitation has not expired, and that its author could still issue it. A role
// from an LMS expires without any write, so this has to be checked on reading.
func openInvitation(now string) string {
	return `invitations.expires > ` + now + ` AND (inviter = (SELECT instructor FROM workshops WHERE id = invitations.workshop)
		OR EXISTS (SELECT 1 FROM staff WHERE staff.workshop = invitations.workshop AND staff.instructor = inviter
			AND staff.role = 'co-instructor' AND ` + records.Unexpired + now + `))`
}

// deleteEndedInvitations must precede every change of a role, or an invitation would return with its author's role.
func (s *Store) deleteEndedInvitations(tx *sql.Tx, workshopID string) error {
	_, err := tx.Exec("DELETE FROM invitations WHERE workshop = ?1 AND NOT ("+openInvitation("?2")+")", workshopID, s.db.Micros())
	return err
}

// Invitation finds an invitation by its secret. It returns [workshop.ErrNone] once that is used or has ended.
func (s *Store) Invitation(ctx context.Context, word string) (*Invitation, error) {
	return sqldb.First(sqldb.SelectAll(ctx, s.db.Read, func(i *Invitation) []any {
		return []any{&i.ID, &i.Workshop, &i.Title, &i.Owner, &i.Name, &i.Role, &i.Inviter}
	}, `SELECT invitations.id, workshop, title, instructor, name, role, inviter FROM invitations JOIN workshops ON workshops.id = workshop
		WHERE hash = ?1 AND `+openInvitation("?2"), workshop.Hash(word), s.db.Micros()))
}

// Account is a staff account.
type Account struct {
	ID, Name string
	Display  string // the name that learners see, or "" for Name
	password string // the hash, for an account that is not stored yet
}

// Account returns a staff account, or [workshop.ErrNone].
func (s *Store) Account(ctx context.Context, id string) (*Account, error) {
	return sqldb.First(sqldb.SelectAll(ctx, s.db.Read, func(a *Account) []any { return []any{&a.ID, &a.Name, &a.Display} },
		"SELECT id, name, display_name FROM instructors WHERE id = ?", id))
}

// AccountFor returns the account with these credentials, or else a new one for AcceptInvitation to store.
func (s *Store) AccountFor(ctx context.Context, name, password string) (*Account, error) {
	name, err := workshop.CleanName(name)
	if err != nil {
		return nil, err
	}
	if id, err := s.SignIn(ctx, name, password); !errors.Is(err, workshop.ErrNone) {
		return &Account{ID: id, Name: name}, err
	}
	hashed, err := hashPassword(password)
	return &Account{ID: workshop.NewID(), Name: name, password: hashed}, err
}

// ErrAccountExists means that a name is taken and the password did not match, so it counts as a wrong guess.
var ErrAccountExists = workshop.InField("name",
	workshop.Invalid("an account with this name exists. Enter its password, or choose another name"))

// AcceptInvitation uses up an invitation, stores the account if it is new, and adds it to the staff.
func (s *Store) AcceptInvitation(ctx context.Context, i *Invitation, a *Account) error {
	if a.ID == i.Owner {
		return workshop.Invalid("you own this workshop. Send the link to the person that you invited")
	}
	if a.ID == i.Inviter { // it would turn a role that the LMS can end into a lasting one
		return workshop.Invalid("you cannot accept your own invitation. Send the link to the person that you invited")
	}
	return s.db.TransactUsingReserve(ctx, sqldb.LockAccounts.And(sqldb.LockWorkshop(i.Workshop)), func(tx *sql.Tx) error {
		if err := s.deleteEndedInvitations(tx, i.Workshop); err != nil {
			return err
		}
		if err := tx.QueryRow("DELETE FROM invitations WHERE id = ? RETURNING id", i.ID).Scan(new(string)); err != nil {
			return sqldb.TranslateNoRows(err)
		}
		if a.password != "" {
			if err := checkAccountName(ctx, tx, a.Name, s.db.Micros()); err != nil {
				return err
			}
			_, err := tx.Exec("INSERT INTO instructors (id, name, password, created, assistant) VALUES (?, ?, ?, ?, 1)",
				a.ID, a.Name, a.password, s.db.Micros())
			if err != nil {
				return err
			}
		}
		_, err := tx.Exec(`INSERT INTO staff (workshop, instructor, role) VALUES (?, ?, ?)
			ON CONFLICT (workshop, instructor) DO UPDATE SET role = excluded.role, from_lms = 0, expires = 0`,
			i.Workshop, a.ID, i.Role)
		if err != nil {
			return err
		}
		return s.records.RecordChange(tx, &workshop.Workshop{ID: i.Workshop, StaffID: a.ID}, a.Name+" joined as "+i.Role)
	})
}

// RemoveStaff revokes an invitation, or a member along with their preview, invitations and API tokens.
func (s *Store) RemoveStaff(ctx context.Context, w *workshop.Workshop, m *StaffMember) error {
	return s.db.TransactUsingReserve(ctx, sqldb.LockWorkshop(w.ID), func(tx *sql.Tx) error {
		if err := removeStaff(tx, w.ID, m.ID); err != nil {
			return err
		}
		return s.records.RecordChange(tx, w, "Removed "+m.Name+" from the staff")
	})
}

func removeStaff(tx *sql.Tx, workshopID, id string) error {
	return sqldb.ExecAll(tx, []string{
		"DELETE FROM staff WHERE workshop = ?1 AND instructor = ?2",
		"DELETE FROM invitations WHERE workshop = ?1 AND (id = ?2 OR inviter = ?2)",
		"DELETE FROM api_tokens WHERE workshop = ?1 AND creator = ?2",
		"DELETE FROM memberships WHERE learner IN (SELECT id FROM learners WHERE workshop = ?1 AND trial = 1 AND key = ?2)",
	}, workshopID, id)
}
