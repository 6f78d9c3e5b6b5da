package crowd

import (
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"sync/atomic"
	"time"
)

const pollInterval = 100 * time.Millisecond

// Await polls a condition until it is true, it fails or ctx ends.
func Await(ctx context.Context, condition func() (bool, error)) error {
	for {
		if done, err := condition(); done || err != nil {
			return err
		}
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-time.After(pollInterval):
		}
	}
}

// IsOutage reports whether a request failed because a server or the database was unavailable.
func IsOutage(err error) bool {
	if refused, ok := errors.AsType[*Refused](err); ok {
		return refused.Status >= http.StatusBadGateway && refused.Status <= http.StatusGatewayTimeout
	}
	_, network := errors.AsType[net.Error](err)
	return network || errors.Is(err, io.ErrUnexpectedEOF)
}

// Retry repeats a request during outages, as a browser's outbox does, and counts the repetitions.
func Retry(ctx context.Context, retries *atomic.Int64, request func() error) error {
	return Await(ctx, func() (bool, error) {
		if err := request(); !IsOutage(err) {
			return true, err
		}
		retries.Add(1)
		return false, nil
	})
}
