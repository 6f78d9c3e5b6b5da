package realetcd_test

import (
	"fmt"
	"strings"
	"testing"

	"quorumlab/internal/etcdversion"
	"quorumlab/internal/test/realetcd"
	"quorumlab/internal/test/simtest"
	"quorumlab/internal/test/simtest/native"
	"quorumlab/server/engine"
)

const repository = realetcd.Repository("../../..")

// comparedBatches are the recorded batches that the lab must agree with. Add one only after measuring its agreement.
var comparedBatches = []string{"batch-1", "batch-2", "operations-1", "operations-2"}

// server/engine compares the lessons on the default version, because it runs them anyway.
func TestLabAgreesWithEtcd(t *testing.T) { compareAll(t, "scenarios,exercises") }

func TestLabAgreesOnRecipes_slow(t *testing.T) { compareAll(t, "recipes") }

// `make prove` compares every lesson on the newer versions, and other runs two that print tables and restore a backup.
func TestLabAgreesOnLessonsWithNewerEtcd_slow(t *testing.T) {
	sample := []string{"health", "backup-and-restore"}
	if simtest.Round() > 0 {
		sample = []string{"lessons"}
	}
	for _, version := range etcdversion.Choices()[1:] {
		for _, name := range sample {
			compareAll(t, name+"@"+version.Series())
		}
	}
}

func compareAll(t *testing.T, names string) {
	scripts, err := repository.Select(names)
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range scripts {
		t.Run(s.Name, func(t *testing.T) { compare(t, s) })
	}
}

// `make prove` compares all generated scenarios, and other runs always the same few, with the listed ones.
func TestLabAgreesOnGeneratedScenarios_slow(t *testing.T) {
	const oneIn = 50
	for _, name := range comparedBatches {
		scripts, err := repository.Select(name)
		if err != nil {
			t.Fatal(err)
		}
		for i, s := range scripts {
			if simtest.Round() > 0 || i%oneIn == 0 || timingDifferences[s.Name] != nil {
				t.Run(s.Name, func(t *testing.T) { compare(t, s) })
			}
		}
	}
}

// In operations-2/08, a member returns while the stale original of a copied leader is campaigning. On etcd, it nearly
// always hears the leader first. The rule of agreement is too lenient to notice if the original wins half of the time.
func TestAStaleDuplicateRarelyWinsAnElection_slow(t *testing.T) {
	const runs, mostWins = 16, 4
	scripts, err := repository.Select("operations-2/08")
	if err != nil {
		t.Fatal(err)
	}
	native.Check(t, 1, func(start native.Starter, seed uint64) []string {
		begin := func(o *engine.PlayOptions, see func([]byte)) (engine.Running, error) {
			return start(o.World, o.Seed, see)
		}
		wins := 0
		for n := range uint64(runs) {
			transcript, err := realetcd.RunInLab(begin, scripts[0], (seed-1)*runs+n+1)
			if err != nil {
				return []string{err.Error()}
			}
			output := transcript.Output()
			if strings.Contains(output, "data-F=has+a+c,") && strings.Contains(output, "data-L=has+a+b+c,") {
				wins++
			}
		}
		if wins > mostWins {
			return []string{fmt.Sprintf("the duplicate serves older keys than its peers in %d of %d runs", wins, runs)}
		}
		return nil
	})
}

// compare saves the runs of the full rule if the first has etcd's usual outcome, except in `make prove`.
func compare(t *testing.T, s *realetcd.Script) {
	record, err := repository.Record(s)
	if err != nil {
		t.Fatal(err)
	}
	judge := record.JudgeQuickly
	if simtest.Round() > 0 {
		judge = record.Judge
	}
	native.Check(t, 1, func(start native.Starter, seed uint64) []string {
		begin := func(o *engine.PlayOptions, see func([]byte)) (engine.Running, error) {
			return start(o.World, o.Seed, see)
		}
		run := func(n uint64) (realetcd.Transcript, error) {
			return realetcd.RunInLab(begin, s, (seed-1)*realetcd.MostLabRuns+n)
		}
		if timingDifferences[s.Name] != nil {
			return judgeListed(record, s, run)
		}
		comparisons, err := judge(s, run)
		if err != nil {
			return []string{err.Error()}
		}
		return realetcd.Differences(comparisons)
	})
}
