package signinstore

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"slices"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
)

// replacedLife is how long a replaced cookie keeps its rights, in case the new one did not arrive.
const replacedLife = 24 * time.Hour

// MaxSessions is how many sessions one person can have. The oldest ones end.
const MaxSessions = 100

// Session is a browser's identity: at most one staff account, and one learner in each of several workshops.
type Session struct {
	hash, instructor string
	Device           string // stays the same when the cookie is replaced

	staffExpires time.Time
	Entries      []string // learner entries, the one that joined last first
}

// WithoutStaff returns the session without its staff account, to be renewed.
func (s Session) WithoutStaff() Session {
	s.instructor = ""
	return s
}

// loadSession returns an empty session for an unknown or expired cookie.
func (s *Store) loadSession(ctx context.Context, cookie string) (found Session, err error) {
	if cookie == "" {
		return found, nil
	}
	err = s.db.Each(ctx, func(scan sqldb.ScanFunc) error {
		var entry sql.NullString
		err := scan(&found.hash, &found.Device, &found.instructor, sqldb.TimeColumn(&found.staffExpires), &entry)
		if entry.Valid {
			found.Entries = append(found.Entries, entry.String)
		}
		return err
	}, `SELECT hash, device, instructor, staff_expires, m.learner
		FROM sessions LEFT JOIN memberships AS m ON m.session = hash WHERE hash = ? AND expires > ?
		ORDER BY m.learner = sessions.learner DESC, m.learner`, workshop.Hash(cookie), s.db.Micros())
	if !found.staffExpires.After(s.db.Now()) {
		found.instructor = ""
	}
	return found, err
}

// Identify returns who a session acts as. If wanted is not empty, the learner is that person or nil,
// so that one person's queued work is never stored for the next user of the browser.
func (s *Store) Identify(ctx context.Context, of Session, wanted string) (workshop.Person, error) {
	who := workshop.Person{Instructor: of.instructor}
	for _, entry := range of.Entries {
		l, err := s.records.Learner(ctx, entry)
		if err != nil && !errors.Is(err, workshop.ErrNone) {
			return who, err
		}
		if l != nil && (wanted == "" || slices.Contains(l.EntryIDs(), wanted)) {
			who.Learner = l
			break
		}
	}
	return who, nil
}

// RenewSession adds an identity to a session under a new cookie. The old cookie gains nothing, which
// prevents session fixation.
func (s *Store) RenewSession(ctx context.Context, old Session, who workshop.Person) (string, time.Duration, error) {
	cookie, hash := workshop.NewSecret()
	life, staffExpires, write := StaffSessionLife, old.staffExpires, s.db.Transact
	if who.Instructor != "" {
		staffExpires, write = s.db.Now().Add(StaffSessionLife), s.db.TransactUsingReserve
	}
	staffID, current := cmp.Or(who.Instructor, old.instructor), cmp.Or(old.Entries...)
	if who.Learner != nil {
		current = who.Learner.EntryID()
	}
	if current != "" {
		life = learnerSessionLife
	}
	lock := sqldb.LockLearner(append([]string{current}, old.Entries...)...)
	if staffID != "" {
		lock = sqldb.LockAccounts.And(lock)
	}
	return cookie, life, write(ctx, lock, func(tx *sql.Tx) error {
		_, err := tx.Exec(`INSERT INTO sessions (hash, device, instructor, learner, expires, staff_expires)
			VALUES (?, ?, ?, ?, ?, ?)`,
			hash, cmp.Or(old.Device, hash), staffID, current, sqldb.MicrosOf(s.db.Now().Add(life)), sqldb.MicrosOf(staffExpires))
		if err != nil {
			return err
		}
		_, err = tx.Exec("INSERT INTO memberships (session, learner) SELECT ?, learner FROM memberships WHERE session = ?",
			hash, old.hash)
		if err != nil {
			return err
		}
		_, err = tx.Exec("UPDATE sessions SET expires = ?1 WHERE hash = ?2 AND expires > ?1",
			sqldb.MicrosOf(s.db.Now().Add(replacedLife)), old.hash)
		if err != nil {
			return err
		}
		_, err = tx.Exec(`DELETE FROM sessions WHERE expires < ?1 OR instructor = ?2 AND learner = ?3 AND hash NOT IN
			(SELECT hash FROM sessions WHERE instructor = ?2 AND learner = ?3 ORDER BY expires DESC LIMIT ?4)`,
			s.db.Micros(), staffID, current, MaxSessions)
		if err != nil || who.Learner == nil {
			return err
		}
		return s.addMembership(tx, hash, who.Learner)
	})
}

// addMembership replaces the session's learner in one workshop. It also claims a roster entry, so that
// nobody can join under its name afterwards.
func (s *Store) addMembership(tx *sql.Tx, hash string, l *workshop.Learner) error {
	err := sqldb.ExecAll(tx, []string{
		`DELETE FROM memberships WHERE session = ?1 AND (SELECT workshop FROM learners WHERE id = learner) =
			(SELECT workshop FROM learners WHERE id = ?2)`,
		"INSERT INTO memberships (session, learner) SELECT hash, ?2 FROM sessions WHERE hash = ?1",
		"UPDATE sessions SET learner = ?2 WHERE hash = ?1",
		"INSERT INTO learner_devices (learner, device) SELECT ?2, device FROM sessions WHERE hash = ?1 ON CONFLICT DO NOTHING",
	}, hash, l.EntryID())
	if err != nil {
		return err
	}
	return records.MarkSeen(tx, l.EntryID(), s.db.Micros())
}

// Become adds a learner to a staff member's session.
func (s *Store) Become(ctx context.Context, cookie string, l *workshop.Learner) error {
	return s.db.TransactUsingReserve(ctx, sqldb.LockLearner(l.EntryID()),
		func(tx *sql.Tx) error { return s.addMembership(tx, workshop.Hash(cookie), l) })
}

// End signs a browser out of its staff account and all workshops.
func (s *Store) End(ctx context.Context, cookie string) error {
	_, err := s.db.Exec(ctx, "DELETE FROM sessions WHERE device IN (SELECT device FROM sessions WHERE hash = ?)",
		workshop.Hash(cookie))
	return err
}

// Leave signs a browser out of one workshop.
func (s *Store) Leave(ctx context.Context, of Session, l *workshop.Learner) error {
	_, err := s.db.Exec(ctx, "DELETE FROM memberships WHERE learner IN "+sqldb.PersonEntries+
		" AND session IN (SELECT hash FROM sessions WHERE device = ?2)", l.ID, of.Device)
	return err
}

// Membership is a workshop that a session has joined.
type Membership struct {
	Entry, Name, Workshop, Title string
	Ended                        bool // the person has left its LMS course
}

// Memberships returns the workshops that a session has joined, sorted by title.
func (s *Store) Memberships(ctx context.Context, of Session) ([]*Membership, error) {
	return sqldb.SelectAll(ctx, s.db.Read, func(m *Membership) []any {
		return []any{&m.Entry, &m.Name, &m.Workshop, &m.Title, &m.Ended}
	},
		`SELECT l.id, coalesce(main.name, l.name), w.id, w.title,
		l.left_course > 0 AND l.readmitted = 0 AND coalesce(main.left_course, 1) > 0 FROM memberships
		JOIN learners AS l ON l.id = learner LEFT JOIN learners AS main ON main.id = l.merged
		JOIN workshops AS w ON w.id = l.workshop WHERE session = ? AND l.deleted = 0 ORDER BY w.title`, of.hash)
}

// AdmitRequest loads a request's session, or fails quickly if the database cannot take the request.
func (s *Store) AdmitRequest(ctx context.Context, cookie string) (found Session, err error) {
	if !s.db.Shared() {
		return s.loadSession(ctx, cookie)
	} else if err := s.db.Available(); err != nil {
		return found, err
	}
	err = s.db.PG.Admit(ctx, func(ctx context.Context) error {
		found, err = s.loadSession(ctx, cookie)
		return err
	})
	return found, err
}
