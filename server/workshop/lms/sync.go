// Package lms keeps workshops and their LMS courses in step, in the background: it reads rosters and grade columns, and
// sends scores from the outbox. All of its state is in the database, so any number of servers can run it.
package lms

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/lti"
	"quorumlab/server/workshop/store"
	"quorumlab/server/workshop/store/ltistore"
	"quorumlab/server/workshop/store/sqldb"
)

const (
	// workers is how many courses a server works on at a time, so that one slow LMS does not delay the others.
	workers = 4
	// pause is the time between two turns on a course, and between two searches for work.
	pause = 2 * time.Second
	// A turn ends well before its lease, after which another server takes over from one that has crashed.
	leaseLife   = 2 * time.Minute
	syncTimeout = time.Minute
	sendTime    = 20 * time.Second

	syncInterval = 15 * time.Minute
	syncRetry    = time.Minute
	// activeFor is how long after the last launch a course is still read.
	activeFor = 30 * 24 * time.Hour
)

// Syncer works on the courses of one database.
type Syncer struct {
	Store *store.Store
	Tool  *lti.Tool
	Log   *slog.Logger
}

// Run works until ctx ends.
func (s *Syncer) Run(ctx context.Context) {
	var running sync.WaitGroup
	defer running.Wait()
	free := make(chan struct{}, workers)
	for ctx.Err() == nil {
		free <- struct{}{}
		c, err := s.Store.LTI.LeaseCourse(ctx, leaseLife)
		if err == nil {
			running.Go(func() {
				defer func() { <-free }()
				s.warn(ctx, s.turn(ctx, c))
			})
			continue
		}
		<-free
		s.warn(ctx, err)
		select {
		case <-ctx.Done():
		case <-time.After(pause):
		}
	}
}

func (s *Syncer) warn(ctx context.Context, err error) {
	if workshop.IgnoreNone(err) != nil && ctx.Err() == nil && !errors.Is(err, sqldb.ErrUnavailable) {
		s.Log.Warn("LMS courses are waiting", "error", err.Error())
	}
}

// Step takes one turn on a course that has work to do. It returns [workshop.ErrNone] if there is none.
func (s *Syncer) Step(ctx context.Context) error {
	c, err := s.Store.LTI.LeaseCourse(ctx, leaseLife)
	if err != nil {
		return err
	}
	return workshop.IgnoreNone(s.turn(ctx, c))
}

// turn returns ErrNone if something changed meanwhile. The next turn then starts from the new state.
func (s *Syncer) turn(ctx context.Context, c *ltistore.Course) (err error) {
	defer func() { err = errors.Join(s.Store.LTI.ReleaseCourse(context.WithoutCancel(ctx), c, pause), err) }()
	if !c.SyncAt.IsZero() && !c.SyncAt.After(s.Store.Now()) {
		if err := s.sync(ctx, c); err != nil {
			return err
		}
	}
	w, err := s.Store.Records.WorkshopByID(ctx, c.Workshop)
	if err != nil {
		return err
	}
	if err := s.Store.LTI.RefreshScores(ctx, c, w); err != nil || c.RetryAt.After(s.Store.Now()) {
		return err
	}
	return s.sendScores(ctx, c, w)
}

// sync reads the roster and the columns, and schedules the next time. An archived workshop stays as it is.
func (s *Syncer) sync(ctx context.Context, c *ltistore.Course) error {
	w, err := s.Store.Records.WorkshopByID(ctx, c.Workshop)
	if err != nil {
		return err
	} else if !w.Archived.IsZero() {
		return s.Store.LTI.ScheduleSync(ctx, c, time.Time{})
	}
	limited, cancel := context.WithTimeout(ctx, syncTimeout)
	defer cancel()
	err = errors.Join(about("roster", s.syncRoster(limited, c)), about("grade columns", s.syncColumns(limited, c, w)))
	if ctx.Err() != nil {
		return ctx.Err()
	}
	now, problem := s.Store.Now(), ""
	next := now.Add(syncInterval)
	if err != nil {
		problem = fmt.Sprintf("%.1000s", err)
		s.Log.Warn("cannot read an LMS course", "platform", c.Platform.ID, "workshop", c.Workshop, "error", problem)
		if c.SyncProblem == "" {
			next = now.Add(syncRetry)
		}
	}
	if now.Sub(c.Launched) > activeFor {
		next = time.Time{}
	}
	return s.Store.LTI.RecordSync(ctx, c, problem, next)
}

func about(what string, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%s: %w", what, err)
}

func (s *Syncer) syncRoster(ctx context.Context, c *ltistore.Course) error {
	if c.RosterURL == "" {
		return nil
	}
	requested := s.Store.Now()
	members, err := s.Tool.Members(ctx, c.Platform, c.RosterURL)
	if err != nil {
		return err
	}
	return s.Store.LTI.SyncRoster(ctx, c, members, requested)
}

// syncColumns searches the LMS for each column before it creates one.
func (s *Syncer) syncColumns(ctx context.Context, c *ltistore.Course, w *workshop.Workshop) error {
	columns, err := s.Store.LTI.GradeColumns(ctx, c)
	if err != nil || c.LineItemsScope == "" {
		return err
	}
	listed, err := s.Tool.LineItems(ctx, c.Platform, c.LineItemsURL, c.LineItemsScope)
	if err != nil {
		return err
	}
	if err := s.Store.LTI.SyncColumns(ctx, c, columns, listed); err != nil || c.LineItemsScope != lti.LineItemScope {
		return err
	}
	if columns, err = s.Store.LTI.GradeColumns(ctx, c); err != nil {
		return err
	}
	book, err := s.Store.Grades.EmptyGradebook(ctx, w)
	if err != nil {
		return err
	}
	for _, g := range columns {
		if g.URL != "" || book.MaximumOf(g.Item) == 0 {
			continue
		}
		item := lti.LineItem{Label: book.TitleOf(g.Item), Maximum: float64(book.MaximumOf(g.Item)), Item: g.Item, Link: g.Link}
		if item.URL, err = s.Tool.CreateLineItem(ctx, c.Platform, c.LineItemsURL, item); err == nil {
			err = s.Store.LTI.SyncColumns(ctx, c, nil, []lti.LineItem{item})
		}
		if err != nil {
			return err
		}
	}
	return nil
}
