package liveweb

import (
	"context"
	"net/http"
	"strings"
	"time"

	"github.com/labstack/echo/v4"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/live"
	"quorumlab/server/workshop/store/livestore"
	"quorumlab/server/workshop/web/catalog"
	"quorumlab/server/workshop/web/handler"
)

// WatchLease is how long a learner is told that somebody is watching. The watcher's page renews it.
const WatchLease = 20 * time.Second

// SetWatching starts, renews or ends the lease that a staff member needs to stream a learner's run.
func SetWatching(c *handler.Call) error {
	c.MarkRoutine()
	var request struct{ Stop bool }
	if err := c.ReadJSON(&request); err != nil {
		return err
	}
	expires := c.Store.Now().Add(WatchLease)
	if request.Stop {
		expires = time.Time{}
	}
	if err := c.Store.Live.Watch(c.Ctx(), c.Workshop, c.Param("learner"), expires); err != nil {
		return err
	}
	return c.JSON(http.StatusOK, handler.View{})
}

// StreamWork streams the run that a learner is working on, for as long as the caller's lease lasts.
func StreamWork(c *handler.Call) error {
	l, err := c.Store.Records.Member(c.Ctx(), c.Workshop.ID, c.Param("learner"))
	if err != nil {
		return err
	}
	expires, err := c.Store.Live.WatchedUntil(c.Ctx(), l, c.Who.Instructor)
	if err != nil {
		return err
	}
	if !expires.After(c.Store.Now()) {
		return echo.NewHTTPError(http.StatusConflict, "The learner has not been told that you are watching.")
	}
	// Few people watch at a time, so polling the database costs less than announcing every learner's uploads.
	source := live.Source{Topic: "learner " + l.ID, Every: 300 * time.Millisecond, Load: workLoader(c.Server, l.ID)}
	return stream(c, source, c.Who.Instructor, expires.Sub(c.Store.Now()))
}

func workLoader(s *handler.Server, learner string) live.Loader {
	return func(ctx context.Context, previous *live.Snapshot) (*live.Snapshot, error) {
		l, err := s.Store.Records.Learner(ctx, learner)
		if err != nil {
			return nil, err
		}
		state := handler.View{"learner": l.ID, "name": l.Name}
		next := &live.Snapshot{State: state}
		if state["hands"], err = s.Store.Live.Hands(ctx, l.Workshop); err != nil {
			return nil, err
		}
		if state["notes"], err = s.Store.Live.NotesSince(ctx, l, s.Store.Now().Add(-livestore.HandLifetime)); err != nil {
			return nil, err
		}
		item, seen, err := s.Store.Live.CurrentRun(ctx, l, next, previous)
		if err == nil && next.Run == "" {
			return next, nil
		} else if err != nil {
			return nil, err
		}
		idle := s.Store.Now().Sub(seen)
		state["running"], state["idleMinutes"] = idle < 3*time.Second, int(idle.Minutes())
		if i := catalog.LessonIndex(s, strings.TrimPrefix(item, workshop.LessonPrefix)); workshop.IsLesson(item) && i >= 0 {
			state["lesson"] = s.Lessons[i].Title
		} else if e, err := s.Store.Records.Edition(ctx, l.Workshop, item); err == nil {
			state["concealed"] = e.Exam || len(e.Incidents) > 0
		}
		return next, nil
	}
}
