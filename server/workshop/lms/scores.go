package lms

import (
	"context"
	"fmt"
	"slices"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/lti"
	"quorumlab/server/workshop/store/ltistore"
)

const (
	// An outage, or a score on which the LMS crashes, is retried for as long as that lasts, with a pause that doubles.
	firstOutagePause = 5 * time.Second
	maxOutagePause   = 10 * time.Minute
	// A rejected score is tried MaxRejections times, with a pause that quadruples.
	MaxRejections       = 5
	firstRejectionPause = time.Minute
)

// sendScores sends the due scores until the LMS is unavailable or the turn's time is up.
func (s *Syncer) sendScores(ctx context.Context, c *ltistore.Course, w *workshop.Workshop) error {
	due, err := s.Store.LTI.DueScores(ctx, c)
	if err != nil {
		return err
	}
	columns, err := s.Store.LTI.GradeColumns(ctx, c)
	if err != nil {
		return err
	}
	start := time.Now()
	for _, o := range due {
		now, i := s.Store.Now(), slices.IndexFunc(columns, func(g *ltistore.GradeColumn) bool { return g.ID == o.Column })
		if i < 0 || now.Unix() <= o.Attempted.Unix() || time.Since(start) > sendTime {
			continue
		}
		if err := s.Store.LTI.BeginSending(ctx, c, w, o, now); err != nil {
			return err
		}
		score := lti.Score{Points: o.Points, Maximum: float64(o.Maximum), Submitted: o.Submitted}
		failure := s.Tool.SendScore(ctx, c.Platform, columns[i].URL, o.Subject, score, now)
		if ctx.Err() != nil {
			return ctx.Err()
		} else if failure != nil && !lti.IsRejection(failure) && !lti.IsCrash(failure) {
			s.Log.Warn("grades are waiting for an LMS", "platform", c.Platform.ID, "workshop", w.ID, "error", failure.Error())
			return s.Store.LTI.RecordOutage(ctx, c, fmt.Sprintf("%.500s", failure), s.Store.Now().Add(outagePause(c.Failures)))
		}
		if err := s.recordResponse(ctx, c, o, failure); err != nil {
			return err
		}
	}
	return nil
}

func outagePause(failures int) time.Duration {
	return min(firstOutagePause<<min(failures, 10), maxOutagePause)
}

// recordResponse stores the LMS's response to one score. Any response ends an outage.
func (s *Syncer) recordResponse(ctx context.Context, c *ltistore.Course, o *ltistore.OutgoingScore, failure error) error {
	if c.Problem != "" {
		if err := s.Store.LTI.RecordOutage(ctx, c, "", time.Time{}); err != nil {
			return err
		}
		c.Problem, c.Failures = "", 0
	}
	o.State, o.Problem = workshop.DeliverySent, ""
	if failure != nil {
		s.Log.Warn("an LMS rejected a grade", "platform", c.Platform.ID, "learner", o.Learner, "error", failure.Error())
		o.State, o.Problem = workshop.DeliveryWaiting, failure.Error()
		wait := outagePause(o.Failures)
		if !lti.IsCrash(failure) {
			wait = firstRejectionPause << (2 * min(o.Failures, MaxRejections))
		}
		o.RetryAt = s.Store.Now().Add(wait)
		o.Failures++
		if o.Failures >= MaxRejections && !lti.IsCrash(failure) {
			o.State = workshop.DeliveryFailed
		}
	}
	return s.Store.LTI.RecordDelivery(ctx, o)
}
