package cli

import (
	"fmt"

	"quorumlab/lab/recording"
)

// Limits of one command. For more seeds, run it again with --first.
const (
	maxSeeds = 10_000
	maxJobs  = 1024
)

// CheckSeeds validates --first, --seeds and --jobs, for the commands that run something with many seeds.
func CheckSeeds(first uint64, seeds, jobs int) error {
	switch {
	case seeds < 1 || seeds > maxSeeds:
		return fmt.Errorf("--seeds: expected 1 to %d, not %d", maxSeeds, seeds)
	case first < 1 || first > recording.MaxSeed-uint64(seeds-1):
		return fmt.Errorf("--first %d: seeds start at 1 and end at %d", first, uint64(recording.MaxSeed))
	}
	return checkJobs(jobs)
}

func checkJobs(jobs int) error {
	if jobs < 1 || jobs > maxJobs {
		return fmt.Errorf("--jobs: expected 1 to %d, not %d", maxJobs, jobs)
	}
	return nil
}
