package engine

import (
	"regexp"
	"strconv"
)

var (
	// outOfMemory matches the last words of Go's runtime, and V8's error for an allocation outside the lab.
	outOfMemory = regexp.MustCompile(`(?m)^(fatal error|runtime): .*(out of memory|cannot allocate memory)|allocation failed`)
	wantedBlock = regexp.MustCompile(`cannot allocate (\d+)-byte block`)
)

// growthSlack is more than Go's runtime adds to a block for alignment and bookkeeping.
const growthSlack = 16 << 20

// starved reports whether a lab crashed for lack of memory although it was within its limit, which is the machine's
// fault. V8 does not say why memory could not grow.
func starved(got reply, limit uint64) bool {
	if !outOfMemory.MatchString(got.Crash) {
		return false
	}
	var wanted uint64
	if block := wantedBlock.FindStringSubmatch(got.Crash); block != nil {
		wanted, _ = strconv.ParseUint(block[1], 10, 32) // too large a number gives the maximum
	}
	return uint64(got.MemoryBytes)+wanted+growthSlack <= limit
}
