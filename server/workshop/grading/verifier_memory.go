package grading

import (
	"math"
	"slices"

	"github.com/KimMachineGun/automemlimit/memlimit"
)

// Memory that a server has for runs, unless it is told.
const (
	ownMemory    = 512 << 20 // for the program itself, with labs compiled
	leastMemory  = verdictMemoryBytes
	assumeMemory = 2 << 30 // where the system does not say
)

// worldsMemory is what the machine or the container has, less what the program needs
// itself.
func worldsMemory() int64 {
	return max(leastMemory, lowestLimit(memlimit.FromCgroup, memlimit.FromSystem)-ownMemory)
}

// lowestLimit returns the lowest of the known limits, in bytes. A control group's limit can exceed physical memory.
func lowestLimit(providers ...memlimit.Provider) int64 {
	var known []int64
	for _, provider := range providers {
		if limit, err := provider(); err == nil {
			known = append(known, int64(min(limit, math.MaxInt64)))
		}
	}
	if len(known) == 0 {
		return assumeMemory
	}
	return slices.Min(known)
}
