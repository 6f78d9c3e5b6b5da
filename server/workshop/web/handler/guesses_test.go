package handler

import (
	"testing"
	"time"

	"quorumlab/server/workshop/store/sqldb"
)

func TestGuessingIsSlowedDown(t *testing.T) {
	slow := guessLimiter{failed: map[string][]time.Time{}}
	now := time.Unix(0, 0)
	for range MaxFailedGuesses {
		slow.fail("x", now)
	}
	if slow.may("x", now) || !slow.may("y", now) || !slow.may("x", now.Add(sqldb.FailureWindow+time.Second)) {
		t.Error("who guesses is not slowed down, or somebody else is, or for ever")
	}
}
