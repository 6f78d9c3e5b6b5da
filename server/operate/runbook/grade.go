package runbook

import (
	"errors"
	"time"

	"quorumlab/internal/course/exercises"
	"quorumlab/server/engine"
)

// afterStuck is the virtual time that a line may take once the script has hung with an earlier seed. With the usual ten
// minutes for every seed, an endless script would outlast the grading timeout and never get a result.
const afterStuck = 2 * time.Minute

// Grade runs a script with consecutive seeds. The results are the same on every machine, because only the script's own
// failures fail a seed. Any other error, such as a deadline in real time, is returned without results.
func Grade(
	begin engine.Begin, e *exercises.Exercise, script string, first uint64, seeds int, within engine.Options,
) (results []Result, err error) {
	options := engine.PlayOptions{Host: within}
	for i := range seeds {
		options.Seed = first + uint64(i)
		result, err := run(begin, e.ForSeed(options.Seed), script, options)
		_, stuck := errors.AsType[*engine.Stuck](err)
		_, crashed := errors.AsType[*engine.Crash](err)
		if stuck {
			options.Patience = afterStuck
		} else if err != nil && !crashed && !errors.Is(err, errIncomplete) {
			return nil, err
		}
		results = append(results, result)
	}
	return results, nil
}
