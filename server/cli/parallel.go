package cli

import (
	"context"
	"iter"
	"runtime"
	"sync"
	"sync/atomic"

	"github.com/spf13/cobra"
)

func jobsFlag(cmd *cobra.Command, jobs *int) {
	cmd.Flags().IntVar(jobs, "jobs", runtime.NumCPU(), "number of simulations to run in parallel")
}

// inParallel does some work for each item, on so many goroutines, and yields the results in the order of the items.
// Leaving the loop cancels the rest. If ctx ends, the sequence does, so check ctx afterward.
func inParallel[Item, Result any](
	ctx context.Context, jobs int, items []Item, work func(context.Context, Item) Result,
) iter.Seq2[Item, Result] {
	return func(yield func(Item, Result) bool) {
		var workers sync.WaitGroup
		defer workers.Wait()
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		results := make([]chan Result, len(items))
		for i := range results {
			results[i] = make(chan Result, 1)
		}
		var taken atomic.Int64
		for range min(jobs, len(items)) {
			workers.Go(func() {
				for i := taken.Add(1) - 1; i < int64(len(items)) && ctx.Err() == nil; i = taken.Add(1) - 1 {
					results[i] <- work(ctx, items[i])
				}
			})
		}
		for i, item := range items {
			select {
			case result := <-results[i]:
				if ctx.Err() != nil || !yield(item, result) {
					return
				}
			case <-ctx.Done():
				return
			}
		}
	}
}
