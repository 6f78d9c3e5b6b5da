package web

import (
	"context"
	"database/sql"
	"net/http"
	"strings"
	"time"

	"github.com/labstack/echo/v4"

	"quorumlab/server/internal/live"
	"quorumlab/server/internal/workshop"
)

// watchLease is how long a learner is told that somebody is watching. The watcher's page renews it.
const watchLease = 20 * time.Second

// setWatching starts, renews or ends the lease that a staff member needs to stream a learner's run.
func (c *call) setWatching() error {
	c.markRoutine()
	var request struct{ Stop bool }
	if err := c.readJSON(&request); err != nil {
		return err
	}
	expires := c.Store.Now().Add(watchLease)
	if request.Stop {
		expires = time.Time{}
	}
	if err := c.Store.Watch(c.ctx(), c.workshop, c.Param("learner"), expires); err != nil {
		return err
	}
	return c.JSON(http.StatusOK, view{})
}

// streamWork streams the run that a learner is working on, for as long as the caller's lease lasts.
func (c *call) streamWork() error {
	l, err := c.Store.Member(c.ctx(), c.workshop.ID, c.Param("learner"))
	if err != nil {
		return err
	}
	expires, err := c.Store.WatchedUntil(c.ctx(), l, c.who.Instructor)
	if err != nil {
		return err
	}
	if !expires.After(c.Store.Now()) {
		return echo.NewHTTPError(http.StatusConflict, "The learner has not been told that you are watching.")
	}
	// Few people watch at a time, so polling the database costs less than announcing every learner's uploads.
	source := live.Source{Topic: "learner " + l.ID, Every: 300 * time.Millisecond, Load: c.workLoader(l.ID)}
	return c.stream(source, c.who.Instructor, expires.Sub(c.Store.Now()))
}

func (s *Server) workLoader(learner string) live.Loader {
	return func(ctx context.Context, previous *live.Snapshot) (*live.Snapshot, error) {
		l, err := s.Store.Learner(ctx, learner)
		if err != nil {
			return nil, err
		}
		state := view{"learner": l.ID, "name": l.Name}
		next := &live.Snapshot{State: state}
		if state["hands"], err = s.Store.Hands(ctx, l.Workshop); err != nil {
			return nil, err
		}
		if state["notes"], err = s.Store.NotesSince(ctx, l, s.Store.Now().Add(-HandLifetime)); err != nil {
			return nil, err
		}
		item, seen, err := s.Store.CurrentRun(ctx, l, next, previous)
		if err == nil && next.Run == "" {
			return next, nil
		} else if err != nil {
			return nil, err
		}
		idle := s.Store.Now().Sub(seen)
		state["running"], state["idleMinutes"] = idle < 3*time.Second, int(idle.Minutes())
		if i := s.lessonIndex(strings.TrimPrefix(item, workshop.LessonPrefix)); workshop.IsLesson(item) && i >= 0 {
			state["lesson"] = s.Lessons[i].Title
		} else if e, err := s.Store.Edition(ctx, l.Workshop, item); err == nil {
			state["concealed"] = e.Exam || len(e.Incidents) > 0
		}
		return next, nil
	}
}

// Watch tells a learner until a time that the staff member who loaded w is watching. The zero time ends that.
func (s *Store) Watch(ctx context.Context, w *workshop.Workshop, learner string, until time.Time) error {
	return s.changePerson(ctx, w, learner, func(tx *sql.Tx, l *workshop.Learner) (string, error) {
		_, err := tx.Exec(`INSERT INTO watchers (learner, instructor, expires) VALUES (?, ?, ?)
			ON CONFLICT (learner, instructor) DO UPDATE SET expires = excluded.expires`, l.ID, w.Actor(), microsOf(until))
		return "", err
	})
}

// WatchedUntil returns when a staff member's lease on a learner's run expires, or the zero time.
func (s *Store) WatchedUntil(ctx context.Context, l *workshop.Learner, instructor string) (expires time.Time, err error) {
	err = s.read.QueryRowContext(ctx, "SELECT coalesce(max(expires), 0) FROM watchers WHERE learner = ? AND instructor = ?",
		l.ID, instructor).Scan(timeColumn{&expires})
	return expires, err
}

// CurrentRun reads the run that a person had open last into next, and returns its item and when it was last updated.
// If they have no run, next stays unchanged.
func (s *Store) CurrentRun(
	ctx context.Context, l *workshop.Learner, next, previous *live.Snapshot,
) (item string, seen time.Time, err error) {
	var count int
	err = s.read.QueryRowContext(ctx, "SELECT id, exercise, begun, ticks, inputs, seen FROM works WHERE learner IN "+
		personEntries+" AND superseded = 0 ORDER BY seen DESC, id LIMIT 1", l.ID).
		Scan(&next.Run, &item, (*[]byte)(&next.Begun), &next.Tick, &count, timeColumn{&seen})
	if err != nil {
		return "", seen, workshop.IgnoreNone(translateNoRows(err))
	}
	return item, seen, s.extendInputs(ctx, next, previous, count,
		"SELECT texts FROM inputs WHERE work = ? AND place >= ? ORDER BY place", next.Run)
}
