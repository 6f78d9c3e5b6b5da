package verify

import (
	"context"
	"errors"
	"time"

	"quorumlab/lab/recording"
	"quorumlab/server/engine"
	"quorumlab/server/verify/verdict"
)

// retryAfter is what a caller is told to wait who had no turn.
const retryAfter = 30 * time.Second

// ErrBusy is the answer to somebody who has waited long enough.
var ErrBusy = &verdict.Error{
	Code:       verdict.CodeBusy,
	Message:    "The server is busy grading other recordings. Send yours again in 30 seconds.",
	RetryAfter: retryAfter,
}

// Queued is a judge for many callers, who take turns.
type Queued struct {
	judge *Judge
	queue *Queue
}

// Queue lets callers take turns at a judge.
func (j *Judge) Queue(queue *Queue) *Queued { return &Queued{judge: j, queue: queue} }

// Judge is [Judge.Judge] for a client, when its turn has come: only then is the
// recording decoded. The error may be of decoding, too.
func (q *Queued) Judge(ctx context.Context, client string, decode func() (*recording.Recording, error)) (*engine.Verdict, error) {
	return q.JudgeBy(ctx, client, q.judge.known, decode)
}

// JudgeBy is Judge for a recording that is about other exercises than this judge knows.
func (q *Queued) JudgeBy(ctx context.Context, client string, known Known, decode func() (*recording.Recording, error)) (*engine.Verdict, error) {
	turn, err := q.take(ctx, client)
	if err != nil {
		return nil, err
	}
	defer turn.Done()
	rec, err := decode()
	if err != nil {
		return nil, err
	}
	one := *q.judge
	one.known = known
	return one.judge(ctx, rec, turn)
}

func (q *Queued) take(ctx context.Context, client string) (*Turn, error) {
	waiting, enough := context.WithTimeoutCause(ctx, q.judge.limits.Patience, ErrBusy)
	defer enough()
	turn, err := q.queue.Take(waiting, client)
	if errors.Is(err, ErrFull) {
		return nil, ErrBusy
	}
	return turn, err
}
