package simtest

import (
	"os"
	"strconv"
)

// This file chooses the seeds and samples of tests. In `make test-all` they are fixed, so that a failure comes
// from the commit. `make prove` runs the same tests with PROVE set to a number, which selects others each time.

// Round returns the number in $PROVE, or 0 outside `make prove`. Any other non-empty value counts as 1.
func Round() int {
	text := os.Getenv("PROVE")
	if text == "" {
		return 0
	}
	round, _ := strconv.Atoi(text)
	return max(round, 1)
}

// Seeds returns a half-open range of seeds: from and to outside `make prove`, and otherwise perRound seeds that no
// other round has.
func Seeds(from, to, perRound int) (int, int) {
	if round := Round(); round > 0 {
		return round * perRound, (round + 1) * perRound
	}
	return from, to
}

// Pick returns one of the choices. Consecutive values of i, and consecutive rounds, go through all of them.
func Pick[T any](choices []T, i int) T { return choices[(i+Round())%len(choices)] }
