package grading

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"quorumlab/internal/course/exercises"
	"quorumlab/lab/recording"
	"quorumlab/server/verify/verdict"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/metrics"
	"quorumlab/server/workshop/store/queuestore"
	"quorumlab/server/workshop/store/sqldb"
)

var errLabMissing = errors.New("the lab is missing or needs a newer grader; see `quorumlab class add-lab --help`")

// ClientPrefix starts the client names that a [Judge] and a [JudgeScript] get.
const ClientPrefix = "class "

// attemptRun makes one attempt at a run, and stores the result or postpones the run. After an error, it has done neither.
func (j *Judging) attemptRun(ctx context.Context, run *queuestore.QueuedRun) error {
	attempt, cancel := context.WithTimeout(ctx, j.Timeout)
	defer cancel()
	result := run.Submission
	answer, err := j.ask(attempt, run)
	rejection, rejected := errors.AsType[*verdict.Error](err)
	switch {
	case ctx.Err() != nil:
		return ctx.Err()
	case err == nil:
		err = applyVerdict(&result, answer)
	case attempt.Err() != nil:
		err = fmt.Errorf("grading took longer than %s", j.Timeout)
	case errors.Is(err, sqldb.ErrUnavailable):
		return err
	case errors.Is(err, workshop.ErrUnsupported), errors.Is(err, errLabMissing), rejected && rejection.Code == verdict.CodeBusy:
		return j.postpone(ctx, run, err)
	case rejected && rejection.Definite:
		result.State, result.Verdict, err = workshop.StateRefused, rejection.Message, nil
	}
	if err != nil {
		run.Failures++
		return j.postpone(ctx, run, err)
	}
	recorded, err := j.store.Queue.RecordResult(ctx, &result)
	if recorded && err == nil {
		j.log.Info("judged", "submission", run.ID, "exercise", run.Exercise,
			"state", result.State, "passed", result.Passed, "points", result.Points)
	}
	return err
}

func (j *Judging) postpone(ctx context.Context, run *queuestore.QueuedRun, why error) error {
	switch err := j.store.Queue.PostponeRun(ctx, run, why); {
	case err != nil:
		return err
	case run.State == workshop.StateFailed:
		j.log.Error("grading failed", "submission", run.ID, "why", why.Error())
	case !errors.Is(why, errLabMissing):
		j.log.Info("grading of a run is postponed", "submission", run.ID, "why", why.Error())
	case run.Postponed == 0:
		j.log.Error("lab is missing", "lab", run.Lab, "submission", run.ID)
	}
	return nil
}

// ask replays a recording or runs a script.
func (j *Judging) ask(ctx context.Context, run *queuestore.QueuedRun) (any, error) {
	defer metrics.Since(metrics.WorkshopReplays, time.Now())
	l, err := j.store.Records.Person(ctx, run.Learner)
	if err != nil {
		return nil, err
	}
	e, err := j.store.Records.CorrectedEdition(ctx, l.Workshop, run.Exercise)
	if err != nil {
		return nil, err
	}
	text, err := j.store.Queue.SubmissionText(ctx, run.ID)
	if err != nil {
		return nil, err
	}
	client := ClientPrefix + run.Learner
	if script, ok := bytes.CutPrefix(text, []byte(workshop.ScriptMark)); ok {
		return j.tryScript(ctx, client, e.At(run.Sent), run, script)
	}
	answer, err := j.judge(ctx, client, e, func() (*recording.Recording, error) {
		rec, err := recording.Parse(text)
		if err != nil { // the server that stored it could parse it
			return nil, fmt.Errorf("%w: %w", workshop.ErrUnsupported, err)
		}
		return rec, nil
	})
	if rejection, ok := errors.AsType[*verdict.Error](err); ok && rejection.Code == verdict.CodeWrongLab {
		// Only a lab that the workshop never used is the learner's fault.
		run.Lab = workshop.LabOf(text)
		if used, err := j.store.Labs.UsesLab(ctx, run.Learner, run.Lab); err != nil {
			return nil, err
		} else if used {
			return nil, errLabMissing
		}
	}
	return answer, err
}

// tryScript runs a runbook against one version of its exercise, always with the same seeds.
func (j *Judging) tryScript(
	ctx context.Context, client string, e *workshop.Edition, run *queuestore.QueuedRun, script []byte,
) (any, error) {
	_, first := exercises.Personal(run.Exercise, run.ID, 1) // the learner cannot know it in advance
	pinned := *e
	pinned.ScriptLab = run.Lab
	return j.tries(ctx, client, &pinned, string(script), first)
}

// applyVerdict stores the whole verdict in a submission, and copies the fields that tables show.
func applyVerdict(s *workshop.Submission, answer any) error {
	text, err := json.Marshal(answer)
	if err != nil {
		return err
	}
	var shown struct {
		Passed   bool
		Points   int
		Of       int
		Revealed bool
		Debrief  []struct{}
	}
	if err := json.Unmarshal(text, &shown); err != nil {
		return err
	}
	s.State, s.Verdict = workshop.StateJudged, string(text)
	s.Passed, s.Points, s.Most = shown.Passed, shown.Points, shown.Of
	s.Debriefed = len(shown.Debrief) > 0
	if shown.Revealed { // who has watched the solution gets no credit
		s.Passed, s.Points = false, 0
	}
	return nil
}
