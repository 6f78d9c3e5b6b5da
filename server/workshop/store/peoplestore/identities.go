package peoplestore

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"slices"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
)

// IdentifiedPerson returns the person, deleted or not, whom an identity signs in as, or ErrNone.
func IdentifiedPerson(ctx context.Context, tx *sql.Tx, workshopID string, who workshop.Identity) (*workshop.Learner, error) {
	var entry string
	err := tx.QueryRow("SELECT learner FROM learner_identities WHERE issuer = ? AND subject = ? AND workshop = ?",
		who.Issuer, who.Subject, workshopID).Scan(&entry)
	if err != nil {
		return nil, sqldb.TranslateNoRows(err)
	}
	return records.LoadPerson(ctx, tx, entry)
}

func linkLearner(tx *sql.Tx, l *workshop.Learner, who workshop.Identity) error {
	_, err := tx.Exec(`INSERT INTO learner_identities (issuer, subject, workshop, learner) VALUES (?, ?, ?, ?)
		ON CONFLICT (issuer, subject, workshop) DO UPDATE SET learner = excluded.learner`,
		who.Issuer, who.Subject, l.Workshop, l.EntryID())
	return err
}

// OpenPlaces are the people on a roster who have neither joined nor an identity. They are loaded on first use.
type OpenPlaces struct {
	Workshop string
	loaded   bool
	people   []*workshop.Learner
}

// Take returns the place that is meant for a person, or nil.
func (p *OpenPlaces) Take(ctx context.Context, tx *sql.Tx, who workshop.Identity) (*workshop.Learner, error) {
	if !p.loaded {
		people, err := records.LoadPeople(ctx, tx, `workshop = ?1 AND trial = 0 AND coalesce(nullif(merged, ''), id) NOT IN
			(SELECT coalesce(nullif(merged, ''), id) FROM learners WHERE workshop = ?1
				AND (seen > 0 OR EXISTS (SELECT 1 FROM learner_identities WHERE learner = learners.id)))`, p.Workshop)
		if err != nil {
			return nil, err
		}
		p.people, p.loaded = people, true
	}
	i := who.MatchPlace(p.people)
	if i < 0 {
		return nil, nil
	}
	l := p.people[i]
	p.people = slices.Delete(p.people, i, i+1)
	return l, nil
}

// Enroll gives a new identity its place on the roster or, if that is nil, a new entry. The caller must check the capacity.
func (s *Store) Enroll(
	tx *sql.Tx, workshopID string, place *workshop.Learner, who workshop.Identity,
) (l *workshop.Learner, err error) {
	if l = place; l == nil {
		l = who.NewEntry(workshopID)
		_, err = s.admit(tx, l)
	} else if _, err = tx.Exec("UPDATE learners SET joined = ? WHERE id = ?", s.db.Micros(), l.ID); err == nil {
		err = improveName(tx, l, who)
	}
	if err != nil {
		return nil, err
	}
	return l, linkLearner(tx, l, who)
}

func improveName(tx *sql.Tx, l *workshop.Learner, who workshop.Identity) error {
	if name := who.BetterName(l); name != "" {
		return SetName(tx, l.ID, name)
	}
	return nil
}

// JoinSignedIn returns the person whom an identity signs in as, and adds them if the workshop admits them.
func (s *Store) JoinSignedIn(ctx context.Context, w *workshop.Workshop, who workshop.Identity) (l *workshop.Learner, err error) {
	err = s.db.Transact(ctx, sqldb.LockPart(w.ID, "joining"), func(tx *sql.Tx) error {
		facts, err := loadSignInFacts(ctx, tx, w, who)
		if err != nil {
			return err
		} else if err := w.AdmitSignedIn(who, facts, s.db.Now()); err != nil {
			return err
		}
		if l = facts.Person; !facts.IsNew {
			return improveName(tx, l, who)
		} else if l, err = s.Enroll(tx, w.ID, l, who); err != nil {
			return err
		}
		if err := admitSignedIn(tx, l, facts.Person != nil); err != nil {
			return err
		}
		return records.CheckCapacity(tx, w.ID)
	})
	return l, err
}

func loadSignInFacts(
	ctx context.Context, tx *sql.Tx, w *workshop.Workshop, who workshop.Identity,
) (f workshop.SignInFacts, err error) {
	f.Person, err = IdentifiedPerson(ctx, tx, w.ID, who)
	if f.IsNew = errors.Is(err, workshop.ErrNone); f.IsNew {
		f.Person, err = (&OpenPlaces{Workshop: w.ID}).Take(ctx, tx, who)
	}
	if err != nil {
		return f, err
	}
	err = tx.QueryRow(`SELECT EXISTS (SELECT 1 FROM learner_identities WHERE `+records.IssuedByLMS+` AND learner IN `+sqldb.PersonEntries+`),
		EXISTS (SELECT 1 FROM learners AS l JOIN learner_identities ON learner = l.id
			WHERE l.workshop = ?2 AND email <> '' AND lower(email) = ?3 AND `+records.IssuedByLMS+`),
		EXISTS (SELECT 1 FROM lti_courses WHERE workshop = ?2 AND disconnected = 0)`,
		cmp.Or(f.Person, &workshop.Learner{ID: "none"}).ID, w.ID, who.Email).Scan(&f.FromLMS, &f.AddressInLMS, &f.FollowsCourse)
	return f, err
}

// LinkLearner lets an identity sign in as a person. The caller must have proof that one person holds both.
func (s *Store) LinkLearner(ctx context.Context, w *workshop.Workshop, l *workshop.Learner, who workshop.Identity) error {
	return s.db.Transact(ctx, sqldb.LockPart(w.ID, "joining"), func(tx *sql.Tx) error {
		var fromLMS bool
		err := tx.QueryRow("SELECT count(*) > 0 FROM learner_identities WHERE "+records.IssuedByLMS+" AND learner IN "+sqldb.PersonEntries, l.ID).
			Scan(&fromLMS)
		if err := cmp.Or(err, w.AdmitSignedIn(who, workshop.SignInFacts{Person: l, FromLMS: fromLMS}, s.db.Now())); err != nil {
			return err
		}
		if known, err := IdentifiedPerson(ctx, tx, w.ID, who); err == nil && known.ID != l.ID {
			return workshop.Invalid("%s has already joined this workshop as %s. If you are both, ask your instructor to merge you",
				who.Label(), known.Name)
		} else if !errors.Is(err, workshop.ErrNone) {
			return err
		}
		err = sqldb.CheckCount(tx, 0, workshop.Invalid("%s signs in with another account. Use that one, or ask your instructor", l.Name),
			"SELECT count(*) FROM learner_identities WHERE issuer = ?2 AND learner IN "+sqldb.PersonEntries, l.ID, who.Issuer)
		if err == nil {
			err = sqldb.RequireRow(tx, "learners", l.EntryID())
		}
		if err == nil {
			err = admitSignedIn(tx, l, l.OnRoster() && who.MatchPlace([]*workshop.Learner{l}) == 0)
		}
		if err != nil {
			return err
		}
		return linkLearner(tx, l, who)
	})
}

// UnlinkLearner removes a person's single sign-on, and signs them out everywhere. LMS identities stay, because the
// course's roster would add the person again.
func (s *Store) UnlinkLearner(ctx context.Context, w *workshop.Workshop, id string) error {
	return s.records.ChangePerson(ctx, w, id, func(tx *sql.Tx, l *workshop.Learner) (string, error) {
		return "Removed the single sign-on of " + l.Name, sqldb.ExecAll(tx, []string{
			"DELETE FROM learner_identities WHERE NOT " + records.IssuedByLMS + " AND learner IN " + sqldb.PersonEntries,
			"DELETE FROM memberships WHERE learner IN " + sqldb.PersonEntries,
		}, l.ID)
	})
}

// WorkshopsJoinedBy returns the IDs of the workshops in which an identity is a learner, the newest last.
func (s *Store) WorkshopsJoinedBy(ctx context.Context, who workshop.Identity) ([]string, error) {
	return s.db.SelectStrings(ctx, `SELECT id FROM learner_identities JOIN workshops ON id = workshop
		WHERE issuer = ? AND subject = ? ORDER BY created`, who.Issuer, who.Subject)
}

// SignInMethods says which kinds of identity a person has.
type SignInMethods struct{ LMS, SingleSignOn bool }

// SignInMethodsOf looks at all of a person's entries.
func (s *Store) SignInMethodsOf(ctx context.Context, l *workshop.Learner) (methods SignInMethods, err error) {
	issuers, err := s.db.SelectStrings(ctx, "SELECT issuer FROM learner_identities WHERE learner IN "+sqldb.PersonEntries, l.ID)
	for _, issuer := range issuers {
		fromLMS := workshop.Identity{Issuer: issuer}.FromLMS()
		methods = SignInMethods{methods.LMS || fromLMS, methods.SingleSignOn || !fromLMS}
	}
	return methods, err
}
