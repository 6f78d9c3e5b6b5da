package handler

import (
	"context"
	"slices"
	"sync"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/sqldb"
)

// guessLimiter slows down who guesses names, passwords and codes.
type guessLimiter struct {
	mu     sync.Mutex
	failed map[string][]time.Time
}

const (
	MaxFailedGuesses = 300 // a whole room may come from one address
	mostClients      = 100_000
)

func (a *guessLimiter) recent(from string, now time.Time) []time.Time {
	return slices.DeleteFunc(a.failed[from], func(t time.Time) bool { return now.Sub(t) > sqldb.FailureWindow })
}

func (a *guessLimiter) may(from string, now time.Time) bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	return len(a.recent(from, now)) < MaxFailedGuesses
}

func (a *guessLimiter) fail(from string, now time.Time) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if len(a.failed) >= mostClients {
		clear(a.failed)
	}
	a.failed[from] = append(a.recent(from, now), now)
}

var ErrAttempts = workshop.Invalid("too many failed attempts. Try again in ten minutes")

// CheckAttempts returns ErrAttempts if a client has guessed too often, on this server or all of them together.
func (c *Call) CheckAttempts(client string) error {
	if !c.guesses.may(client, time.Now()) {
		return ErrAttempts
	}
	failed, err := c.Store.SignIn.SharedFailures(c.Ctx(), client)
	if failed >= MaxFailedGuesses {
		return ErrAttempts
	}
	return err
}

// FailAttempt counts a wrong guess, even if the client has disconnected.
func (c *Call) FailAttempt(client string) {
	c.guesses.fail(client, time.Now())
	if err := c.Store.SignIn.ShareFailure(context.WithoutCancel(c.Ctx()), client); err != nil {
		c.Log.Warn("a failed attempt counts only on this server", "error", err.Error())
	}
}
