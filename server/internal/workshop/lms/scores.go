package lms

import (
	"context"
	"fmt"
	"slices"
	"time"

	"quorumlab/server/internal/lti"
	"quorumlab/server/internal/workshop"
	"quorumlab/server/internal/workshop/store"
)

const (
	// An outage is retried for as long as it lasts, with a pause that doubles.
	firstOutagePause = 5 * time.Second
	maxOutagePause   = 10 * time.Minute
	// A rejected score is tried MaxRejections times, with a pause that quadruples.
	MaxRejections       = 5
	firstRejectionPause = time.Minute
)

// sendScores sends the due scores until the LMS is unavailable or the turn's time is up.
func (s *Syncer) sendScores(ctx context.Context, c *store.Course, w *workshop.Workshop) error {
	due, err := s.Store.DueScores(ctx, c)
	if err != nil {
		return err
	}
	columns, err := s.Store.GradeColumns(ctx, c)
	if err != nil {
		return err
	}
	start := time.Now()
	for _, o := range due {
		now, i := s.Store.Now(), slices.IndexFunc(columns, func(g *store.GradeColumn) bool { return g.ID == o.Column })
		if i < 0 || now.Unix() <= o.Attempted.Unix() || time.Since(start) > sendTime {
			continue
		}
		if err := s.Store.BeginSending(ctx, c, w, o, now); err != nil {
			return err
		}
		score := lti.Score{Points: o.Points, Maximum: float64(o.Maximum), Submitted: o.Submitted}
		failure := s.Tool.SendScore(ctx, c.Platform, columns[i].URL, o.Subject, score, now)
		if ctx.Err() != nil {
			return ctx.Err()
		} else if failure != nil && !lti.IsRejection(failure) {
			s.Log.Warn("grades are waiting for an LMS", "platform", c.Platform.ID, "workshop", w.ID, "error", failure.Error())
			wait := min(firstOutagePause<<min(c.Failures, 10), maxOutagePause)
			return s.Store.RecordOutage(ctx, c, fmt.Sprintf("%.500s", failure), s.Store.Now().Add(wait))
		}
		if err := s.recordResponse(ctx, c, o, failure); err != nil {
			return err
		}
	}
	return nil
}

// recordResponse stores that the LMS has accepted or rejected a score. Either ends an outage.
func (s *Syncer) recordResponse(ctx context.Context, c *store.Course, o *store.OutgoingScore, rejection error) error {
	if c.Problem != "" {
		if err := s.Store.RecordOutage(ctx, c, "", time.Time{}); err != nil {
			return err
		}
		c.Problem, c.Failures = "", 0
	}
	o.State, o.Problem = workshop.DeliverySent, ""
	if rejection != nil {
		s.Log.Warn("an LMS rejected a grade", "platform", c.Platform.ID, "learner", o.Learner, "error", rejection.Error())
		o.State, o.Problem = workshop.DeliveryWaiting, rejection.Error()
		o.RetryAt = s.Store.Now().Add(firstRejectionPause << (2 * o.Failures))
		if o.Failures++; o.Failures >= MaxRejections {
			o.State = workshop.DeliveryFailed
		}
	}
	return s.Store.RecordDelivery(ctx, o)
}
