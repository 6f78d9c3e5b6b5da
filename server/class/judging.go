package class

import (
	"context"
	"log/slog"

	"quorumlab/server/internal/workshop/grading"
)

// Judging grades submissions in the background: several at a time, but only one of each learner. On PostgreSQL, it
// shares the work with other processes.
//
// Its field Workers is how many runs are graded at a time, and Timeout limits each attempt. Set them before grading
// starts.
type Judging grading.Judging

func (j *Judging) internal() *grading.Judging { return (*grading.Judging)(j) }

// NewJudging returns a grader that does nothing until [Judging.Run] is called.
func NewJudging(store *Store, judge Judge, tries JudgeScript, log *slog.Logger) *Judging {
	return (*Judging)(grading.NewJudging(store.internal(), judge, tries, log))
}

// Run calls Collect and Grade, and returns when both have.
func (j *Judging) Run(ctx context.Context) { j.internal().Run(ctx) }

// Collect submits saved runs as they become due for grading, until ctx ends.
func (j *Judging) Collect(ctx context.Context) { j.internal().Collect(ctx) }

// Grade grades submissions until ctx ends. Interrupted runs stay in the queue.
func (j *Judging) Grade(ctx context.Context) { j.internal().Grade(ctx) }

// Wake tells an idle worker that a run was submitted.
func (j *Judging) Wake() { j.internal().Wake() }
