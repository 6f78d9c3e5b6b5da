package class

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"strings"
	"time"
)

// Learner is somebody who is in a workshop.
type Learner struct {
	ID, Workshop, Name string
	Key, Email, LMS    string    // of a class list
	Until              time.Time // their own date, in place of the workshop's
	Trial              bool      // an instructor who tries it out
	Merged             string    // who this is now
	Joined, Seen       time.Time
}

// Errors of who wants to join.
var (
	ErrFull  = fmt.Errorf("%d people are inside, and there is no room for more", maxLearners)
	ErrTaken = errors.New("somebody with this name is inside already")
)

// Join lets somebody into a workshop, and gives the word of their personal link.
func (s *Store) Join(ctx context.Context, w *Workshop, name string) (l *Learner, word string, err error) {
	if err := w.Open(s.now(), nil); err != nil {
		return nil, "", err
	}
	if name, err = cleanName(name); err != nil {
		return nil, "", err
	}
	err = s.change(ctx, func(tx *sql.Tx) (err error) {
		// Whoever is on the class list and has not come yet takes their place; people of one
		// name need their links.
		l, err = scanLearner(tx.QueryRow(learnerColumns+`WHERE workshop = ? AND seen = 0 AND merged = '' AND lower(name) = lower(?)
			AND (SELECT count(*) FROM learners AS same WHERE same.workshop = learners.workshop AND same.trial = 0 AND same.merged = '' AND lower(same.name) = lower(learners.name)) = 1`, w.ID, name).Scan)
		if err == nil {
			var hash string
			word, hash = secret()
			_, err = tx.Exec("UPDATE learners SET hash = ?, joined = ?, seen = ? WHERE id = ?", hash, s.micros(), s.micros(), l.ID)
			return err
		}
		l = &Learner{Workshop: w.ID, Name: name, Seen: s.now()}
		word, err = s.admit(tx, l)
		return err
	})
	return l, word, err
}

// Try gives the learner that an instructor is while trying a workshop out: one each.
func (s *Store) Try(ctx context.Context, w *Workshop) (l *Learner, err error) {
	err = s.change(ctx, func(tx *sql.Tx) (err error) {
		if l, err = scanLearner(tx.QueryRow(learnerColumns+"WHERE workshop = ? AND trial = 1", w.ID).Scan); !errors.Is(err, ErrNone) {
			return err
		}
		l = &Learner{Workshop: w.ID, Name: "Trial", Trial: true, Seen: s.now()}
		_, err = s.admit(tx, l)
		return err
	})
	return l, err
}

// admit puts a learner into the table, if there is room and nobody has the name; a class
// list tells people of one name apart.
func (s *Store) admit(tx *sql.Tx, l *Learner) (word string, err error) {
	if l.Name, err = cleanName(l.Name); err != nil {
		return "", err
	}
	inside, same := 0, 0
	err = tx.QueryRow("SELECT count(*), coalesce(sum(CASE WHEN lower(name) = lower(?) THEN 1 ELSE 0 END), 0) FROM learners WHERE workshop = ? AND trial = 0 AND merged = ''", l.Name, l.Workshop).Scan(&inside, &same)
	switch {
	case err != nil:
		return "", err
	case l.Trial:
	case same > 0 && l.Key == "":
		return "", ErrTaken
	case inside >= maxLearners:
		return "", ErrFull
	}
	word, hash := secret()
	l.ID, l.Joined = newID(), s.now()
	_, err = tx.Exec("INSERT INTO learners (id, workshop, name, hash, key, email, lms, until, trial, merged, joined, seen) VALUES (?, ?, ?, ?, ?, ?, ?, 0, ?, '', ?, ?)",
		l.ID, l.Workshop, l.Name, hash, l.Key, l.Email, l.LMS, bit(l.Trial), microsOf(l.Joined), microsOf(l.Seen))
	return word, err
}

const learnerColumns = "SELECT id, workshop, name, key, email, lms, until, trial, merged, joined, seen FROM learners "

func scanLearner(scan func(...any) error) (*Learner, error) {
	l, until, joined, seen := &Learner{}, int64(0), int64(0), int64(0)
	err := scan(&l.ID, &l.Workshop, &l.Name, &l.Key, &l.Email, &l.LMS, &until, &l.Trial, &l.Merged, &joined, &seen)
	l.Until, l.Joined, l.Seen = timeOf(until), timeOf(joined), timeOf(seen)
	return l, none(err)
}

// Learner finds somebody by their id, or by one they had before they were merged.
func (s *Store) Learner(ctx context.Context, id string) (*Learner, error) {
	return s.current(ctx, "WHERE id = ?", id)
}

// ByLink finds whose personal link it is.
func (s *Store) ByLink(ctx context.Context, word string) (*Learner, error) {
	return s.current(ctx, "WHERE hash = ?", hashOf(strings.ToLower(strings.TrimSpace(word))))
}

// came notes that somebody of a class list is here: nobody else can take their place by name.
func (s *Store) came(ctx context.Context, l *Learner) error {
	if !l.Seen.IsZero() {
		return nil
	}
	_, err := s.exec(ctx, "UPDATE learners SET seen = ? WHERE id = ?", s.micros(), l.ID)
	return err
}

// markSeen records a learner's activity. It returns ErrNone if they were deleted during the
// request, so that the transaction stores nothing about them.
func markSeen(tx *sql.Tx, learner string, now int64) error {
	return none(tx.QueryRow("UPDATE learners SET seen = ? WHERE id = ? RETURNING id", now, learner).Scan(&learner))
}

// current finds one learner, and who that is now.
func (s *Store) current(ctx context.Context, where string, arg any) (*Learner, error) {
	l, err := scanLearner(s.read.QueryRowContext(ctx, learnerColumns+where, arg).Scan)
	if err == nil && l.Merged != "" {
		return scanLearner(s.read.QueryRowContext(ctx, learnerColumns+"WHERE id = ?", l.Merged).Scan)
	}
	return l, err
}

// Learners are the people in a workshop, by name.
func (s *Store) Learners(ctx context.Context, workshop string) (all []*Learner, err error) {
	err = s.each(ctx, func(scan func(...any) error) error {
		l, err := scanLearner(scan)
		all = append(all, l)
		return err
	}, learnerColumns+"WHERE workshop = ? AND trial = 0 AND merged = '' ORDER BY lower(name)", workshop)
	return all, err
}

// ids are the ids that somebody has had: their own, and those merged into it.
func (s *Store) ids(ctx context.Context, learner string) ([]string, error) {
	return s.words(ctx, "SELECT id FROM learners WHERE id = ? OR merged = ? ORDER BY CASE WHEN id = ? THEN 0 ELSE 1 END", learner, learner, learner)
}

// NewLink gives somebody another personal link. Those before no longer work, and whoever came
// in by one is out.
func (s *Store) NewLink(ctx context.Context, workshop, learner string) (word string, err error) {
	word, hash := secret()
	return word, s.change(ctx, func(tx *sql.Tx) error {
		done, err := tx.Exec("UPDATE learners SET hash = ? WHERE id = ? AND workshop = ?", hash, learner, workshop)
		if err != nil {
			return err
		}
		if n, err := done.RowsAffected(); err != nil || n == 0 {
			return errors.Join(ErrNone, err)
		}
		if _, err := tx.Exec("UPDATE learners SET hash = 'none of ' || id WHERE merged = ?", learner); err != nil {
			return err
		}
		_, err = tx.Exec("DELETE FROM sessions WHERE learner = ? AND instructor = ''", learner)
		return err
	})
}

// Extend gives somebody a date of their own; the zero time takes it back.
func (s *Store) Extend(ctx context.Context, w *Workshop, learner string, until time.Time) error {
	return s.change(ctx, func(tx *sql.Tx) error {
		l, err := member(tx, w, learner)
		if err != nil {
			return err
		}
		if _, err := tx.Exec("UPDATE learners SET until = ? WHERE id = ?", microsOf(until), learner); err != nil {
			return err
		}
		what := l.Name + " has no date of their own any more"
		if !until.IsZero() {
			what = l.Name + " has until " + until.UTC().Format(noteTime)
		}
		return s.noteAbout(tx, w, w.Instructor, learner, what)
	})
}

// member finds a learner of a workshop.
func member(tx *sql.Tx, w *Workshop, id string) (*Learner, error) {
	return scanLearner(tx.QueryRow(learnerColumns+"WHERE id = ? AND workshop = ?", id, w.ID).Scan)
}

// Merge makes one of two entries that are one person. What both have done counts, and both
// personal links work.
func (s *Store) Merge(ctx context.Context, w *Workshop, from, into string) error {
	if from == into {
		return errors.New("choose two different people")
	}
	return s.change(ctx, func(tx *sql.Tx) error {
		one, err := member(tx, w, from)
		if err != nil {
			return err
		}
		other, err := member(tx, w, into)
		if err != nil {
			return err
		}
		if one.Merged != "" || other.Merged != "" || one.Trial || other.Trial {
			return ErrNone
		}
		for _, statement := range []string{
			"DELETE FROM submissions WHERE learner = ?2 AND (exercise, sha256) IN (SELECT exercise, sha256 FROM submissions WHERE learner = ?1)",
			"UPDATE submissions SET learner = ?1 WHERE learner = ?2",
			"UPDATE works SET learner = ?1 WHERE learner = ?2",
			"UPDATE marks SET learner = ?1 WHERE learner = ?2",
			"UPDATE sessions SET learner = ?1 WHERE learner = ?2",
			"UPDATE learners SET merged = ?1 WHERE id = ?2 OR merged = ?2",
			"UPDATE learners SET key = (SELECT key FROM learners AS old WHERE old.id = ?2), email = (SELECT email FROM learners AS old WHERE old.id = ?2), lms = (SELECT lms FROM learners AS old WHERE old.id = ?2) WHERE id = ?1 AND key = ''",
		} {
			if _, err := tx.Exec(statement, into, from); err != nil {
				return err
			}
		}
		return s.noteAbout(tx, w, w.Instructor, into, one.Name+" and "+other.Name+" are one person: "+other.Name)
	})
}

// Delete takes somebody out of a workshop, with all that they did.
func (s *Store) Delete(ctx context.Context, workshop, learner string) error {
	err := s.change(ctx, func(tx *sql.Tx) error {
		// An entry marked '?' predates the learner column and may name this person.
		_, err := tx.Exec(`DELETE FROM changes WHERE workshop = ?1
			AND (learner = '?' OR learner IN (SELECT id FROM learners WHERE id = ?2 OR merged = ?2))`, workshop, learner)
		if err != nil {
			return err
		}
		done, err := tx.Exec("DELETE FROM learners WHERE (id = ? OR merged = ?) AND workshop = ?", learner, learner, workshop)
		if err != nil {
			return err
		}
		if n, err := done.RowsAffected(); err != nil || n == 0 {
			return errors.Join(ErrNone, err)
		}
		if err := forget(tx, learner); err != nil {
			return err
		}
		return requestErasure(tx)
	})
	if err == nil {
		_ = s.Erase(context.WithoutCancel(ctx)) // stays pending on failure
	}
	return err
}

// forget deletes what somebody did.
func forget(tx *sql.Tx, learner string) error {
	if _, err := tx.Exec("DELETE FROM inputs WHERE work IN (SELECT id FROM works WHERE learner = ?)", learner); err != nil {
		return err
	}
	for _, table := range []string{"works", "submissions", "marks"} {
		if _, err := tx.Exec("DELETE FROM "+table+" WHERE learner = ?", learner); err != nil {
			return err
		}
	}
	_, err := tx.Exec("DELETE FROM sessions WHERE learner = ? AND instructor = ''", learner)
	return err
}
