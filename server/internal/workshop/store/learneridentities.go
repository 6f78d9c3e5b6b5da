package store

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"slices"
	"strings"

	"quorumlab/server/internal/workshop"
)

// identifiedPerson returns the person, deleted or not, whom an identity signs in as, or ErrNone.
func identifiedPerson(ctx context.Context, tx *sql.Tx, workshopID string, who workshop.Identity) (*workshop.Learner, error) {
	var entry string
	err := tx.QueryRow("SELECT learner FROM learner_identities WHERE issuer = ? AND subject = ? AND workshop = ?",
		who.Issuer, who.Subject, workshopID).Scan(&entry)
	if err != nil {
		return nil, translateNoRows(err)
	}
	return loadPerson(ctx, tx, entry)
}

func linkLearner(tx *sql.Tx, l *workshop.Learner, who workshop.Identity) error {
	_, err := tx.Exec(`INSERT INTO learner_identities (issuer, subject, workshop, learner) VALUES (?, ?, ?, ?)
		ON CONFLICT (issuer, subject, workshop) DO UPDATE SET learner = excluded.learner`,
		who.Issuer, who.Subject, l.Workshop, l.EntryID())
	return err
}

// openPlaces are the people on a roster who have neither joined nor an identity. They are loaded on first use.
type openPlaces struct {
	workshop string
	loaded   bool
	people   []*workshop.Learner
}

// take returns the place that is meant for a person, or nil.
func (p *openPlaces) take(ctx context.Context, tx *sql.Tx, who workshop.Identity) (*workshop.Learner, error) {
	if !p.loaded {
		people, err := loadPeople(ctx, tx, `workshop = ?1 AND trial = 0 AND coalesce(nullif(merged, ''), id) NOT IN
			(SELECT coalesce(nullif(merged, ''), id) FROM learners WHERE workshop = ?1
				AND (seen > 0 OR EXISTS (SELECT 1 FROM learner_identities WHERE learner = learners.id)))`, p.workshop)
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

// enroll gives a new identity its place on the roster, or else a new entry. The caller must check the capacity.
func (s *Store) enroll(ctx context.Context, tx *sql.Tx, places *openPlaces, who workshop.Identity) (*workshop.Learner, error) {
	l, err := places.take(ctx, tx, who)
	switch {
	case err != nil:
	case l == nil:
		l = &workshop.Learner{Workshop: places.workshop, Name: who.DisplayName(), Email: workshop.FitName(who.Email, maxEmail)}
		if who.FromLMS() {
			l.Key = strings.ToLower(workshop.FitName(cmp.Or(who.StudentID, who.Email, who.Subject), maxEmail))
		}
		_, err = s.admit(tx, l)
	case l.Unnamed() && who.Name != "":
		err = setName(tx, l.ID, who.DisplayName())
	}
	if err != nil {
		return nil, err
	}
	return l, linkLearner(tx, l, who)
}

const maxEmail = 254

// The errors of someone who signs in to the workshop of an LMS course.
var (
	errUseLMS = workshop.Invalid("someone with your address belongs, or belonged, to this workshop's LMS course. " +
		"Open the workshop from your LMS course. You can then select “Link an account” to use single sign-on")
	errNotInCourse = workshop.Invalid("this workshop admits only the members of its LMS course. " +
		"If you are one, open it from your LMS course")
)

// JoinSignedIn returns the person whom an identity signs in as, and adds them if the workshop admits them.
func (s *Store) JoinSignedIn(ctx context.Context, w *workshop.Workshop, who workshop.Identity) (l *workshop.Learner, err error) {
	err = s.transact(ctx, lockPart(w.ID, "joining"), func(tx *sql.Tx) (err error) {
		if l, err = identifiedPerson(ctx, tx, w.ID, who); errors.Is(err, workshop.ErrNone) {
			l, err = s.admitSignedIn(ctx, tx, w, who)
		} else if err == nil {
			err = checkDomain(tx, w, l, who)
		}
		return err
	})
	if err == nil && !l.Deleted.IsZero() {
		return nil, workshop.ErrDeleted
	}
	return l, err
}

func (s *Store) admitSignedIn(
	ctx context.Context, tx *sql.Tx, w *workshop.Workshop, who workshop.Identity,
) (*workshop.Learner, error) {
	// An address does not make this the person from the LMS, but a second entry for them would send no grades.
	err := checkCount(tx, 0, errUseLMS, `SELECT count(*) FROM learners AS l JOIN learner_identities ON learner = l.id
		WHERE l.workshop = ? AND email <> '' AND lower(email) = ? AND `+issuedByLMS, w.ID, who.Email)
	if err := cmp.Or(err, w.CheckDomain(who)); err != nil {
		return nil, err
	}
	l, err := s.enroll(ctx, tx, &openPlaces{workshop: w.ID}, who)
	if err != nil {
		return nil, err
	} else if w.RosterOnly && !l.OnRoster() {
		err := checkCount(tx, 0, errNotInCourse, "SELECT count(*) FROM lti_courses WHERE workshop = ? AND disconnected = 0", w.ID)
		return nil, cmp.Or(err, workshop.Invalid("only people on the roster can join this workshop, and %s is not on it. "+
			"Use your personal link, or ask your instructor", who.Label()))
	}
	return l, cmp.Or(w.Open(s.now(), l), checkCapacity(tx, w.ID))
}

// checkDomain exempts a person whom an LMS course has admitted.
func checkDomain(tx *sql.Tx, w *workshop.Workshop, l *workshop.Learner, who workshop.Identity) error {
	var fromLMS bool
	err := tx.QueryRow("SELECT count(*) > 0 FROM learner_identities WHERE "+issuedByLMS+" AND learner IN "+personEntries, l.ID).
		Scan(&fromLMS)
	if err != nil || fromLMS {
		return err
	}
	return w.CheckDomain(who)
}

// LinkLearner lets an identity sign in as a person. The caller must have proof that one person holds both.
func (s *Store) LinkLearner(ctx context.Context, w *workshop.Workshop, l *workshop.Learner, who workshop.Identity) error {
	return s.transact(ctx, lockPart(w.ID, "joining"), func(tx *sql.Tx) error {
		if err := checkDomain(tx, w, l, who); err != nil {
			return err
		}
		if known, err := identifiedPerson(ctx, tx, w.ID, who); err == nil && known.ID != l.ID {
			return workshop.Invalid("%s has already joined this workshop as %s. If you are both, ask your instructor to merge you",
				who.Label(), known.Name)
		} else if !errors.Is(err, workshop.ErrNone) {
			return err
		}
		err := checkCount(tx, 0, workshop.Invalid("%s signs in with another account. Use that one, or ask your instructor", l.Name),
			"SELECT count(*) FROM learner_identities WHERE issuer = ?2 AND learner IN "+personEntries, l.ID, who.Issuer)
		if err == nil {
			err = requireRow(tx, "learners", l.EntryID())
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
	return s.changePerson(ctx, w, id, func(tx *sql.Tx, l *workshop.Learner) (string, error) {
		return "Removed the single sign-on of " + l.Name, execAll(tx, []string{
			"DELETE FROM learner_identities WHERE NOT " + issuedByLMS + " AND learner IN " + personEntries,
			"DELETE FROM memberships WHERE learner IN " + personEntries,
		}, l.ID)
	})
}

const issuedByLMS = "issuer LIKE '" + workshop.LMSIssuerPrefix + "%'"

// WorkshopsJoinedBy returns the IDs of the workshops in which an identity is a learner, the newest last.
func (s *Store) WorkshopsJoinedBy(ctx context.Context, who workshop.Identity) ([]string, error) {
	return s.selectStrings(ctx, `SELECT id FROM learner_identities JOIN workshops ON id = workshop
		WHERE issuer = ? AND subject = ? ORDER BY created`, who.Issuer, who.Subject)
}

// SignInMethods says which kinds of identity a person has.
type SignInMethods struct{ LMS, SingleSignOn bool }

// SignInMethodsOf looks at all of a person's entries.
func (s *Store) SignInMethodsOf(ctx context.Context, l *workshop.Learner) (methods SignInMethods, err error) {
	issuers, err := s.selectStrings(ctx, "SELECT issuer FROM learner_identities WHERE learner IN "+personEntries, l.ID)
	for _, issuer := range issuers {
		fromLMS := workshop.Identity{Issuer: issuer}.FromLMS()
		methods = SignInMethods{methods.LMS || fromLMS, methods.SingleSignOn || !fromLMS}
	}
	return methods, err
}
