package queuestore

import (
	"context"
	"slices"
	"sync"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/sqldb"
)

const (
	// sampleLife is how long one reading of the queue serves all learners, who each ask every three seconds.
	sampleLife = time.Second
	// After longestGap without a reading, the graders may have been idle, so earlier readings say nothing about speed.
	longestGap = 20 * time.Second
	// The graders' speed is that of the last speedWindow, if at least fewestResults runs left the queue in it.
	speedWindow   = 2 * time.Minute
	fewestResults = 3
)

// waitingRun is what a reading of the queue has about a run.
type waitingRun struct {
	id, learner, exercise string
	isUnfinished          bool
	isReady               bool // false while it is postponed
}

// sample counts the runs that had left the queue at a reading.
type sample struct {
	at   time.Time
	left int
}

// observedQueue derives the graders' speed from successive readings, so it also covers graders in other processes.
type observedQueue struct {
	mu      sync.Mutex
	runs    []waitingRun // in the order of grading
	samples []sample     // the oldest first
}

// Places returns the place of a person's first submitted run of each exercise that has one in the queue.
func (s *Store) Places(ctx context.Context, person *workshop.Learner) (map[string]*workshop.QueuePlace, error) {
	q := &s.observed
	q.mu.Lock()
	defer q.mu.Unlock()
	now := s.db.Now()
	if len(q.samples) == 0 || now.Sub(q.samples[len(q.samples)-1].at).Abs() >= sampleLife {
		runs, err := s.waitingRuns(ctx)
		if err != nil {
			return nil, err
		}
		q.record(now, runs)
	}
	entries := person.EntryIDs()
	perRun := q.timePerRun()
	places := map[string]*workshop.QueuePlace{}
	position := 0
	for _, run := range q.runs {
		if !run.isReady {
			continue
		}
		position++
		if !run.isUnfinished && places[run.exercise] == nil && slices.Contains(entries, run.learner) {
			places[run.exercise] = workshop.NewQueuePlace(position, time.Duration(position)*perRun)
		}
	}
	return places, nil
}

func (s *Store) waitingRuns(ctx context.Context) ([]waitingRun, error) {
	var runs []waitingRun
	err := s.db.Each(ctx, func(scan sqldb.ScanFunc) error {
		var run waitingRun
		err := scan(&run.id, &run.learner, &run.exercise, &run.isUnfinished, &run.isReady)
		runs = append(runs, run)
		return err
	}, "SELECT id, learner, exercise, unfinished <> 0, "+isReady+" FROM submissions WHERE state = 'waiting'"+gradingOrder,
		s.db.Micros())
	return runs, err
}

// record adds a reading, and forgets those that are too old to tell the graders' speed.
func (q *observedQueue) record(now time.Time, runs []waitingRun) {
	latest := sample{at: now}
	if n := len(q.samples); n > 0 && now.Sub(q.samples[n-1].at).Abs() <= longestGap {
		latest.left = q.samples[n-1].left + countMissing(q.runs, runs)
	} else {
		q.samples = nil
	}
	q.samples = slices.DeleteFunc(q.samples, func(s sample) bool { return now.Sub(s.at) > speedWindow })
	q.samples = append(q.samples, latest)
	q.runs = runs
}

func countMissing(before, after []waitingRun) int {
	remains := make(map[string]bool, len(after))
	for _, run := range after {
		remains[run.id] = true
	}
	missing := 0
	for _, run := range before {
		if !remains[run.id] {
			missing++
		}
	}
	return missing
}

// timePerRun returns the mean time between two results, or 0 if too few were seen. It requires a sample.
func (q *observedQueue) timePerRun() time.Duration {
	first := q.samples[0]
	last := q.samples[len(q.samples)-1]
	results := last.left - first.left
	if results < fewestResults {
		return 0
	}
	return last.at.Sub(first.at) / time.Duration(results)
}
