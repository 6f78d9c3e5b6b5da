package lab

import (
	"context"
	"time"
)

// Sleep waits for a duration of virtual time. It returns false if the context ends first.
func Sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-ctx.Done():
		return false
	case <-time.After(d):
		return true
	}
}
