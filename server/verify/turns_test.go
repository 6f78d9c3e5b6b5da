package verify

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

// A work computes for so long and tells when it was done.
type work struct {
	client   string
	after    time.Duration // when it comes
	computes time.Duration
	done     time.Duration
	err      error
}

// run lets works compute in a queue, in virtual time.
func run(t *testing.T, limits QueueLimits, works []*work) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		begin := time.Now()
		q := NewQueue(limits, time.Now)
		var all sync.WaitGroup
		for _, w := range works {
			all.Go(func() {
				time.Sleep(w.after)
				w.err = w.compute(t.Context(), q)
				w.done = time.Since(begin)
			})
		}
		all.Wait()
		if q.running != 0 || q.begun != 0 || len(q.waiting) != 0 {
			t.Errorf("left behind: %d running, %d begun, %d waiting", q.running, q.begun, len(q.waiting))
		}
	})
}

const tick = 100 * time.Millisecond

func (w *work) compute(ctx context.Context, q *Queue) error {
	turn, err := q.Take(ctx, w.client)
	if err != nil {
		return err
	}
	for left := w.computes; left > 0; left -= tick {
		time.Sleep(tick)
		if turn.Over() {
			if err := turn.Wait(ctx); err != nil {
				return err
			}
		}
	}
	turn.Done()
	return nil
}

var limits = QueueLimits{Cores: 2, Begun: 8, Slice: 5 * time.Second, Long: 30 * time.Second}

// One client's endless work keeps nobody waiting for long.
func TestEndlessWorkOfOneClient(t *testing.T) {
	var works []*work
	for range 20 {
		works = append(works, &work{client: "loops", computes: 2 * time.Minute})
	}
	var others []*work
	for i := range 10 {
		others = append(others, &work{client: fmt.Sprint("learner ", i), after: time.Duration(20+i) * time.Second, computes: 3 * time.Second})
	}
	run(t, limits, append(works, others...))
	for _, w := range others {
		if took := w.done - w.after; w.err != nil || took > 12*time.Second {
			t.Errorf("%s waited until %v, %v", w.client, took, w.err)
		}
	}
}

// Behind one address, too, as a class is behind its school's.
func TestEndlessWorkBehindOneAddress(t *testing.T) {
	works := []*work{{client: "school", after: time.Minute, computes: 3 * time.Second}}
	for range 6 {
		works = append(works, &work{client: "school", computes: time.Hour})
	}
	run(t, limits, works)
	if took := works[0].done - works[0].after; works[0].err != nil || took > 90*time.Second {
		t.Errorf("took %v, %v", took, works[0].err)
	}
	if n := len(slices.DeleteFunc(works[1:], func(w *work) bool { return !errors.Is(w.err, ErrLong) })); n == 0 {
		t.Error("nobody was sent away")
	}
}

// Work that takes its usual time is done in one go, first come, first served.
func TestShortWorkIsNotInterrupted(t *testing.T) {
	var works []*work
	for i := range 6 {
		works = append(works, &work{client: fmt.Sprint(i), after: time.Duration(i) * time.Millisecond, computes: 4 * time.Second})
	}
	run(t, limits, works)
	for i, w := range works {
		if want := time.Duration(i/2+1) * 4 * time.Second; w.done.Round(time.Second) != want {
			t.Errorf("%d was done after %v, expected %v", i, w.done, want)
		}
	}
}

func TestNobodyWaitsForEver(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		q := NewQueue(QueueLimits{Waiting: 1}, time.Now)
		first, err := q.Take(t.Context(), "a")
		if err != nil {
			t.Fatal(err)
		}
		gone := errors.New("gone")
		ctx, leave := context.WithCancelCause(t.Context())
		second := make(chan error)
		go func() {
			_, err := q.Take(ctx, "b")
			second <- err
		}()
		synctest.Wait()
		if _, err := q.Take(t.Context(), "c"); !errors.Is(err, ErrFull) {
			t.Errorf("a third: %v", err)
		}
		leave(gone)
		if err := <-second; !errors.Is(err, gone) {
			t.Errorf("the second: %v", err)
		}
		first.Done()
		if again, err := q.Take(t.Context(), "c"); err != nil {
			t.Error(err)
		} else {
			again.Done()
		}
	})
}

func TestGuaranteedWorkFinishesDespiteABacklog(t *testing.T) {
	long := &work{client: "class long", computes: time.Minute}
	surplus := &work{client: "class surplus", after: time.Second, computes: time.Hour}
	works := []*work{long, surplus}
	for i := range 600 {
		works = append(works, &work{
			client: fmt.Sprint("class ", i), after: time.Duration(2+i) * time.Second, computes: time.Second,
		})
	}
	run(t, QueueLimits{Cores: 1, Begun: 2, Slice: limits.Slice, Long: limits.Long, Guaranteed: "class "}, works)
	if long.err != nil || long.done > 3*time.Minute {
		t.Errorf("the long work ended after %s with %v", long.done, long.err)
	}
	if !errors.Is(surplus.err, ErrFull) || works[2].done > long.done {
		t.Errorf("the surplus work ended with %v, and the first short work after %s", surplus.err, works[2].done)
	}
}
