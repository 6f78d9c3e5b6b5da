package gradestore

import (
	"context"
	"encoding/json"

	"quorumlab/grader"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/sqldb"
)

// TaskStats counts the steps of every task, and of each task in a pool, in one verified run of each person.
func (s *Store) TaskStats(ctx context.Context, w *workshop.Workshop) (all []*workshop.TaskStats, err error) {
	tasks, err := s.records.CorrectableTasks(ctx, w)
	if err != nil {
		return nil, err
	}
	runs, err := s.representativeRuns(ctx, w)
	if err != nil {
		return nil, err
	}
	for _, task := range tasks {
		stats, err := workshop.NewTaskStats(task, w.Corrections)
		if err != nil {
			return nil, err
		}
		scope := task.Proposal()
		for _, run := range runs {
			if !scope.Covers(run.Exercise, run.Attempt) {
				continue
			}
			if err := s.countRun(ctx, stats, run); err != nil {
				return nil, err
			}
		}
		all = append(all, stats)
	}
	return all, nil
}

// countRun adds a run to stats. Verdicts are large, and most runs have met every step, so it does not read theirs.
func (s *Store) countRun(ctx context.Context, stats *workshop.TaskStats, run *workshop.Submission) error {
	if run.Correction == nil && run.Passed && run.Points == run.Most {
		stats.AddFullPoints()
		return nil
	}
	text, err := s.work.CorrectedResult(ctx, run)
	if err != nil {
		return err
	}
	var verdict grader.Verdict
	if err := json.Unmarshal(text, &verdict); err != nil {
		return err
	}
	stats.Add(run.Passed, verdict.Steps)
	return nil
}

// representativeRuns returns each person's best run of each item that counts. Of equal ones it takes the latest, which
// shows what they tried at the step that they did not meet.
func (s *Store) representativeRuns(ctx context.Context, w *workshop.Workshop) (map[[2]string]*workshop.Submission, error) {
	people, err := s.records.Learners(ctx, w.ID)
	if err != nil {
		return nil, err
	}
	rules, err := s.records.LoadPolicies(ctx, w, people...)
	if err != nil {
		return nil, err
	}
	runs, err := s.records.SubmissionsWhere(ctx, s.db.Read,
		"state = 'judged' AND learner IN "+sqldb.WorkshopEntries+" ORDER BY sent, id", w.ID)
	owners, chosen := sqldb.EntriesOf(people), map[[2]string]*workshop.Submission{}
	for _, run := range runs {
		l := owners[run.Learner]
		if l == nil || !rules.Score(l, run) || !run.Score.Counts {
			continue
		}
		key := [2]string{l.ID, run.Exercise}
		if best := chosen[key]; best == nil || run.Points*best.Most >= best.Points*run.Most {
			chosen[key] = run
		}
	}
	return chosen, err
}
