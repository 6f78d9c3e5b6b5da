package cli

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

func TestInParallelKeepsTheOrderAndStops(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		wait := func(ctx context.Context, seconds int) int {
			select {
			case <-time.After(time.Duration(seconds) * time.Second):
			case <-ctx.Done():
			}
			return -seconds
		}
		start := time.Now()
		var got []int
		for item, result := range inParallel(t.Context(), 2, []int{3, 1, 2, 100, 100}, wait) {
			if got = append(got, result); item == 2 {
				break
			}
		}
		if took := time.Since(start); !slices.Equal(got, []int{-3, -1, -2}) || took != 3*time.Second {
			t.Errorf("got %v after %v", got, took)
		}
	})
}
