package grading

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"quorumlab/lab/recording"
	"quorumlab/server/verify/verdict"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/metrics"
	"quorumlab/server/workshop/store/correctionstore"
	"quorumlab/server/workshop/store/queuestore"
	"quorumlab/server/workshop/store/sqldb"
)

// RegradePrefix starts the client names of a regrade's replays. Unlike ClientPrefix, it guarantees no turn. The result of a
// [Judge] must then have the field "experience", with a [workshop.Experience].
const RegradePrefix = "regrade "

const regradePause = time.Second

// DrainRegrades regrades runs until none is ready, or a submission is waiting.
func (j *Judging) DrainRegrades(ctx context.Context) error {
	for j.store.Ready(ctx) == nil {
		if _, err := j.store.Queue.NextReady(ctx, nil); !errors.Is(err, workshop.ErrNone) {
			return err
		}
		claim, err := j.store.Corrections.Claim(ctx)
		if err != nil {
			return workshop.IgnoreNone(err)
		}
		if err := j.attemptRegrade(ctx, claim); err != nil {
			return err
		}
	}
	return nil
}

// attemptRegrade stores a result, or postpones the regrade. One that keeps failing is listed for review.
func (j *Judging) attemptRegrade(ctx context.Context, claim *correctionstore.Claim) error {
	corrections := j.store.Corrections
	if claim.Attempts > queuestore.MaxFailures {
		return corrections.Complete(ctx, claim, withoutResult(errors.New("graders stopped repeatedly while replaying it")))
	}
	result, err := j.regradeWithLease(ctx, claim)
	rejection, rejected := errors.AsType[*verdict.Error](err)
	switch {
	case ctx.Err() != nil: // let the next server continue immediately
		release, cancel := context.WithTimeout(context.WithoutCancel(ctx), storeTimeout)
		defer cancel()
		claim.Attempts--
		return errors.Join(ctx.Err(), corrections.Postpone(release, claim, 0))
	case err == nil:
		j.log.Info("regraded", "submission", claim.Run.ID, "correction", claim.Correction, "state", result.State)
		return corrections.Complete(ctx, claim, result)
	case errors.Is(err, sqldb.ErrUnavailable), rejected && rejection.Code == verdict.CodeBusy:
		claim.Attempts--
	case rejected && rejection.Definite, claim.Attempts == queuestore.MaxFailures:
		j.log.Warn("cannot regrade a run", "submission", claim.Run.ID, "why", err.Error())
		return corrections.Complete(ctx, claim, withoutResult(err))
	}
	return corrections.Postpone(ctx, claim, queuestore.FirstBackoff<<claim.Attempts)
}

func withoutResult(err error) workshop.Regrade {
	why := err.Error()
	if rejection, ok := errors.AsType[*verdict.Error](err); ok && rejection.Code == verdict.CodeNoExercise {
		why = "its lab is from an earlier release, and does not support the new checks"
	}
	return workshop.Regrade{State: workshop.RegradeReview, Why: fmt.Sprintf("The run could not be regraded: %.300s", why)}
}

// regradeWithLease extends the claim for as long as the regrade takes.
func (j *Judging) regradeWithLease(ctx context.Context, claim *correctionstore.Claim) (workshop.Regrade, error) {
	var extending sync.WaitGroup
	defer extending.Wait()
	ctx, stop := context.WithTimeout(ctx, 2*j.Timeout)
	defer stop()
	extending.Go(func() {
		for {
			select {
			case <-ctx.Done():
				return
			case <-time.After(correctionstore.Lease / 3):
				_ = j.store.Corrections.Postpone(ctx, claim, correctionstore.Lease) // at worst, it is regraded twice
			}
		}
	})
	return j.regrade(ctx, claim)
}

// regrade returns a run's result with the new version, unless it does not need one.
func (j *Judging) regrade(ctx context.Context, claim *correctionstore.Claim) (result workshop.Regrade, err error) {
	c, e, corrected, err := j.versionsFor(ctx, claim)
	if err != nil {
		return result, err
	}
	text, err := j.store.Queue.SubmissionText(ctx, claim.Run.ID)
	if err != nil {
		return result, err
	}
	if script, ok := bytes.CutPrefix(text, []byte(workshop.ScriptMark)); ok {
		return j.regradeScript(ctx, claim, c, e, corrected, script)
	}
	rec, err := recording.Parse(text)
	if err != nil {
		return result, err
	}
	l, err := j.store.Records.Person(ctx, claim.Run.Learner)
	if err != nil {
		return result, err
	}
	variant := corrected.VariantWithSeed(l, claim.Run.Attempt, rec.Seed)
	if variant == nil || rec.Exercise == nil {
		return withoutResult(errors.New("it does not have this learner's seed")), nil
	}
	switch _, own := e.FindVariant(rec.Exercise.SHA256); {
	case rec.Exercise.SHA256 == variant.SHA256:
		return workshop.Regrade{State: workshop.RegradeSame}, nil
	case own != nil && !c.IsDraft() && own.Applied.After(c.Applied):
		return workshop.Regrade{State: workshop.RegradeNewer}, nil
	}
	return j.compareReplays(ctx, claim, rec, variant, e, corrected)
}

// compareReplays replays a run as a variant of corrected, and once more as it was, to compare what the learner met and saw.
func (j *Judging) compareReplays(
	ctx context.Context, claim *correctionstore.Claim, rec *recording.Recording, variant *workshop.Variant,
	e, corrected *workshop.Edition,
) (workshop.Regrade, error) {
	client := RegradePrefix + claim.Run.Learner
	rebased, err := workshop.RebaseRun(*rec, variant)
	if err != nil {
		return workshop.Regrade{}, err
	}
	result, after, err := j.replay(ctx, client, corrected, rebased)
	if err != nil {
		return result, err
	}
	if keepsFullPoints(claim, result) {
		return workshop.Regrade{State: workshop.RegradeSame}, nil
	}
	_, before, err := j.replay(ctx, client, e, rec)
	if err != nil {
		return result, err
	}
	if delay := before.PromptDelay(after); delay > 0 {
		if result, after, err = j.replay(ctx, client, corrected, workshop.DelayInputs(*rebased, delay)); err != nil {
			return result, err
		}
		if keepsFullPoints(claim, result) {
			return workshop.Regrade{State: workshop.RegradeSame}, nil
		}
	}
	if result.Points*claim.Run.Most > claim.Run.Points*result.Most {
		after.EndAtResolution()
	}
	if result.Why = before.Difference(after); result.Why != "" {
		result.State = workshop.RegradeReview
	}
	return result, nil
}

// keepsFullPoints reports whether a run has full points in both versions, so that a difference leaves nothing to decide.
func keepsFullPoints(claim *correctionstore.Claim, result workshop.Regrade) bool {
	return claim.Run.Passed && claim.Run.Points == claim.Run.Most && result.Passed && result.Points == result.Most
}

// versionsFor returns a claim's correction, its exercise with all versions that learners could get, and the new version.
func (j *Judging) versionsFor(
	ctx context.Context, claim *correctionstore.Claim,
) (c *workshop.Correction, all, corrected *workshop.Edition, err error) {
	w, err := j.store.Records.WorkshopByID(ctx, claim.Workshop)
	if err != nil {
		return nil, nil, nil, err
	}
	if c = w.Corrections.ByID(claim.Correction); c == nil {
		return nil, nil, nil, workshop.ErrNone // it was discarded, together with the claim
	}
	if all, err = j.store.Records.EditionIn(ctx, w, claim.Run.Exercise); err != nil {
		return nil, nil, nil, err
	}
	variants, err := j.store.Records.VariantsOf(ctx, c, all.ID)
	return c, all, all.WithVersion(c.TaskIndex, variants), err
}

// regradeScript needs no comparison, because a runbook must work whatever the timing.
func (j *Judging) regradeScript(
	ctx context.Context, claim *correctionstore.Claim, c *workshop.Correction, e, corrected *workshop.Edition, script []byte,
) (workshop.Regrade, error) {
	sameSpec := func(a, b workshop.Variant) bool { return a.SHA256 == b.SHA256 }
	if slices.EqualFunc(e.At(claim.Run.Sent).Variants, corrected.Variants, sameSpec) {
		return workshop.Regrade{State: workshop.RegradeSame}, nil
	}
	if !c.IsDraft() && claim.Run.Sent.After(c.Applied) {
		return workshop.Regrade{State: workshop.RegradeNewer}, nil
	}
	run := &queuestore.QueuedRun{Submission: claim.Run, Lab: claim.Lab}
	answer, err := j.tryScript(ctx, RegradePrefix+run.Learner, corrected, run, script)
	if err != nil {
		return workshop.Regrade{}, err
	}
	return regradeOf(answer)
}

// replay returns a recording's result apart from its experience, which is too large to store.
func (j *Judging) replay(
	ctx context.Context, client string, e *workshop.Edition, rec *recording.Recording,
) (result workshop.Regrade, experience *workshop.Experience, err error) {
	defer metrics.Since(metrics.WorkshopReplays, time.Now())
	answer, err := j.judge(ctx, client, e, func() (*recording.Recording, error) { return rec, nil })
	if err != nil {
		return result, nil, err
	}
	text, err := json.Marshal(answer)
	if err != nil {
		return result, nil, err
	}
	var fields map[string]json.RawMessage
	if err := json.Unmarshal(text, &fields); err != nil {
		return result, nil, err
	}
	experience = &workshop.Experience{}
	if err := json.Unmarshal(fields["experience"], experience); err != nil {
		return result, nil, fmt.Errorf("the grader did not report what the learner saw: %w", err)
	}
	delete(fields, "experience")
	result, err = regradeOf(fields)
	return result, experience, err
}

func regradeOf(answer any) (workshop.Regrade, error) {
	var run workshop.Submission
	err := applyVerdict(&run, answer)
	return workshop.Regrade{
		State: workshop.Regraded, Passed: run.Passed, Points: run.Points, Most: run.Most, Verdict: run.Verdict,
	}, err
}
