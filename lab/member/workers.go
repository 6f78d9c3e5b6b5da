package member

import "context"

// workerPool runs jobs concurrently on reused goroutines. A new goroutine for every heartbeat would spend much of its
// time growing its stack. The channel must be unbuffered.
type workerPool chan func()

// run starts a job and never blocks. Idle goroutines exit when ctx is done.
func (p workerPool) run(ctx context.Context, job func()) {
	select {
	case p <- job:
	default:
		go p.work(ctx.Done(), job)
	}
}

func (p workerPool) work(done <-chan struct{}, job func()) {
	for {
		job()
		select {
		case job = <-p:
		case <-done:
			return
		}
	}
}
