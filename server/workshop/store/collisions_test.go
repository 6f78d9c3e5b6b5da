package store_test

import (
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store"
	"quorumlab/server/workshop/store/sqldb"
)

// collision runs operations at the same moment: on two stores with PostgreSQL, and on one with SQLite.
type collision struct {
	*testing.T
	stores [2]*store.Store
	w      *workshop.Workshop
}

// race calls do on both stores, and returns how many calls succeeded. The others must be refused cleanly.
func (c *collision) race(do func(s *store.Store, i int) error) (succeeded int) {
	c.Helper()
	var errs [2]error
	var both sync.WaitGroup
	for i, s := range c.stores {
		both.Go(func() { errs[i] = do(s, i) })
	}
	both.Wait()
	for _, err := range errs {
		if err == nil {
			succeeded++
		} else if !workshop.IsInvalid(err) && !errors.Is(err, workshop.ErrNone) {
			c.Fatal(err)
		}
	}
	return succeeded
}

func (c *collision) oneWins(do func(s *store.Store, i int) error) {
	c.Helper()
	if n := c.race(do); n != 1 {
		c.Fatalf("%d calls succeeded, want 1", n)
	}
}

func (c *collision) expectRows(want int, from string, args ...any) {
	c.Helper()
	var got int
	if NoError(c.T, dbOf(c.stores[0]).Read.DB.QueryRow("SELECT count(*) FROM "+from, args...).Scan(&got)); got != want {
		c.Fatalf("%d rows in %s, want %d", got, from, want)
	}
}

func (c *collision) learner() *workshop.Learner {
	l, _, err := AddLearner(c.Context(), c.stores[0], c.w, workshop.NewID())
	NoError(c.T, err)
	return l
}

func (c *collision) join(s *store.Store, name string) error {
	_, _, err := AddLearner(c.Context(), s, c.w, name)
	return err
}

func (c *collision) hear(s *store.Store, l *workshop.Learner) error {
	_, err := s.Work.AppendInputs(c.Context(), l.ID, ExerciseA, "", "", &workshop.News{
		Run: l.ID, Begun: []byte(RecordingText(ExerciseA, 1, 0)), Inputs: []json.RawMessage{[]byte(`[1,{"type":"hint"}]`)},
	})
	return err
}

var collisions = map[string]func(c *collision){
	"the same name joins": func(c *collision) {
		c.oneWins(func(s *store.Store, i int) error { return c.join(s, []string{"Émile", "éMILE"}[i]) })
	},
	"the same input arrives": func(c *collision) {
		l := c.learner()
		c.race(func(s *store.Store, _ int) error { return c.hear(s, l) })
		c.expectRows(1, "inputs WHERE work = ?", l.ID)
	},
	"the same run is submitted": func(c *collision) {
		l := c.learner()
		c.race(func(s *store.Store, _ int) error {
			_, err := AddSubmission(c.Context(), s, l.ID, ExerciseA, []byte(RecordingText(ExerciseA, 1, 1)))
			return err
		})
		c.expectRows(1, "submissions WHERE learner = ?", l.ID)
	},
	"two people are merged into each other": func(c *collision) {
		ids := []string{c.learner().ID, c.learner().ID}
		c.oneWins(func(s *store.Store, i int) error { return s.People.Merge(c.Context(), c.w, ids[i], ids[1-i]) })
	},
	"a learner is erased while typing": func(c *collision) {
		l := c.learner()
		c.race(func(s *store.Store, i int) error {
			if i == 0 {
				return s.Erasure.ErasePerson(c.Context(), &workshop.Workshop{ID: c.w.ID}, l.ID, "Erased a person")
			}
			return c.hear(s, l)
		})
		c.expectRows(0, "works WHERE learner = ?", l.ID)
		c.expectRows(0, "inputs WHERE work = ?", l.ID)
	},
	"a workshop expires during a join": func(c *collision) {
		NoError(c.T, c.stores[0].Workshops.Archive(c.Context(), c.w, true))
		c.race(func(s *store.Store, i int) error {
			if i == 0 {
				return c.join(s, "Late")
			}
			_, err := s.Erasure.Expire(c.Context(), s.Now().Add(time.Hour))
			return err
		})
		c.expectRows(0, "learners WHERE workshop = ?", c.w.ID)
	},
	"the last place is taken": func(c *collision) {
		_, err := dbOf(c.stores[0]).Exec(c.Context(), `
			WITH RECURSIVE n (i) AS (SELECT 2 UNION ALL SELECT i + 1 FROM n WHERE i < ?2)
			INSERT INTO learners (id, hash, workshop, name, key, email, lms, merged, until, trial, joined, seen)
			SELECT id || i, id || i, id, '', '', '', '', '', 0, 0, 0, 0 FROM n, workshops WHERE id = ?1`, c.w.ID, workshop.MaxLearners)
		NoError(c.T, err)
		c.oneWins(func(s *store.Store, _ int) error { return c.join(s, workshop.NewID()) })
	},
	"a merged person starts the exam with both entries": func(c *collision) {
		ids := []string{c.learner().ID, c.learner().ID}
		NoError(c.T, c.stores[0].People.Merge(c.Context(), c.w, ids[1], ids[0]))
		NoError(c.T, c.stores[0].People.Admit(c.Context(), c.w, ids))
		c.race(func(s *store.Store, i int) error {
			l, err := s.Records.Learner(c.Context(), ids[i])
			if err != nil {
				return err
			}
			return s.Exams.StartExam(c.Context(), l, 60)
		})
		c.expectRows(1, "exam_attempts WHERE learner IN "+sqldb.PersonEntries, ids[0])
	},
	"two learners open an incident": func(c *collision) {
		people := []*workshop.Learner{c.learner(), c.learner()}
		c.race(func(s *store.Store, i int) error { return s.Work.TakeSeat(c.Context(), people[i]) })
		c.expectRows(1, "learners WHERE workshop = ? AND seat = 2", c.w.ID)
	},
	"two presentations start": func(c *collision) {
		c.race(func(s *store.Store, _ int) error {
			_, err := s.Live.StartPresentation(c.Context(), c.w, "Talk", "")
			return err
		})
		c.expectRows(1, "presentations WHERE workshop = ? AND ended = 0", c.w.ID)
	},
	"a setup link is replaced": func(c *collision) {
		c.race(func(s *store.Store, _ int) error {
			_, err := s.SignIn.SetupLink(c.Context(), c.w.ID)
			return err
		})
		c.expectRows(1, "links WHERE subject = ?", c.w.ID)
	},
}

func TestCollisions(t *testing.T) {
	for name, test := range collisions {
		t.Run(name, func(t *testing.T) {
			dir, rounds := t.TempDir(), 1
			s := OpenStore(t, dir)

			c := &collision{T: t, stores: [2]*store.Store{s, s}}
			if OnPostgres {
				c.stores[1], rounds = OpenStore(t, dir), 15
			}
			for range rounds {
				var err error
				c.w, err = AddWorkshop(t.Context(), s, "owner", workshop.Rules{Title: "W"}, "", []*workshop.Edition{{ID: ExerciseA}, {ID: ExamTask, Exam: true}})
				NoError(t, err)
				Execute(t, s, "UPDATE workshops SET exam_undated = 0")
				test(c)
			}
		})
	}
}

func TestDeadlocksAreRetried(t *testing.T) {
	PostgresOnly(t)
	dir := t.TempDir()
	c := &collision{T: t, stores: [2]*store.Store{OpenStore(t, dir), OpenStore(t, dir)}}
	var locked sync.WaitGroup
	var attempts [2]int
	locked.Add(2)
	succeeded := c.race(func(s *store.Store, i int) error {
		return dbOf(s).TransactUsingReserve(t.Context(), sqldb.LockName(fmt.Sprint(i)), func(tx *sql.Tx) error {
			if attempts[i]++; attempts[i] == 1 {
				locked.Done()
				locked.Wait()
			}
			return sqldb.LockName(fmt.Sprint(1 - i)).Take(tx)
		})
	})
	if succeeded != 2 || attempts[0]+attempts[1] < 3 {
		t.Errorf("%d succeeded after %v attempts", succeeded, attempts)
	}
}
