//go:build !linux

package runner

import (
	"context"
	"fmt"

	"quorumlab/internal/test/realetcd"
)

// Init does nothing on this system.
func Init() {}

// Run returns [ErrUnavailable].
func Run(context.Context, *realetcd.Script, Options) (*Result, error) {
	return nil, fmt.Errorf("%w: the runner needs Linux", ErrUnavailable)
}
