package realetcd_test

import (
	"hash/crc32"
	"slices"
	"strings"
	"testing"
	"time"

	"quorumlab/internal/built"
	"quorumlab/internal/realetcd"
	"quorumlab/internal/realetcd/labrun"
	"quorumlab/internal/rotation"
	"quorumlab/internal/simtest/native"
	"quorumlab/internal/testlab"
	"quorumlab/server/play"
)

const repository = realetcd.Repository("../..")

// comparedBatches are the recorded batches that the lab must agree with. Add one only after measuring its agreement.
var comparedBatches = []int{1, 2}

// timingDifferences names the fields in which a scenario may differ, because they depend on how long a real process
// takes to start or reconnect. The lab shortens both; see lab/testdata/differences.md.
var timingDifferences = map[string]string{
	"batch-1/12": "leader",          // the peer that connected first succeeds a stopped leader; either does on both sides
	"batch-1/18": "keep-alive",      // a renewal arrives as its lease expires
	"batch-1/50": "serializable5",   // one client redials as another reads
	"batch-2/06": "keep-alive",      // like batch-1/18
	"batch-2/19": "leader, revoke2", // a new member waits for an unreachable peer, which delays the repair
	"batch-2/67": "txn1",            // the write overtakes a slow removal; remove-leader-errors fixes their order
}

// server/play compares the lessons, because it runs them anyway.
func TestLabAgreesWithEtcd(t *testing.T) { compareAll(t, "scenarios,exercises") }

func TestLabAgreesOnRecipes_slow(t *testing.T) { compareAll(t, "recipes") }

func compareAll(t *testing.T, names string) {
	scripts, err := repository.Select(names)
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range scripts {
		t.Run(s.Name, func(t *testing.T) { compare(t, s) })
	}
}

// `make prove` compares all generated scenarios. Otherwise the lab's hash picks a sample, which is fixed for a commit.
func TestLabAgreesOnGeneratedScenarios_slow(t *testing.T) {
	const oneIn = 50
	for _, number := range comparedBatches {
		sample := int(crc32.ChecksumIEEE(built.Read(t, "lab.wasm")) % oneIn)
		for i, s := range realetcd.Batch(number) {
			if rotation.Round() > 0 || i%oneIn == sample {
				t.Run(s.Name, func(t *testing.T) { compare(t, s) })
			}
		}
	}
}

// compare saves the runs of the full rule if the first has etcd's usual outcome, except in `make prove`.
func compare(t *testing.T, s *realetcd.Script) {
	record, err := repository.Record(s)
	if err != nil {
		t.Fatal(err)
	}
	judge := func(begin play.Begin) []string {
		comparisons, err := record.Judge(s, func(seed uint64) (realetcd.Transcript, error) {
			return labrun.Run(begin, s, seed)
		})
		if err != nil {
			return []string{err.Error()}
		}
		return realetcd.Differences(slices.DeleteFunc(comparisons, func(c realetcd.Comparison) bool {
			fields, ok := strings.CutPrefix(c.Difference, "differs in ")
			return ok && !slices.ContainsFunc(strings.Split(fields, ", "), func(field string) bool {
				return !slices.Contains(strings.Split(timingDifferences[s.Name], ", "), field)
			})
		}))
	}
	native.Confirm(t, func(t *testing.T) []string {
		defer time.Sleep(time.Minute) // virtual: a stalled fsync outlives its simulation, but must end in the bubble
		begin := func(o *play.Options, see func([]byte)) (play.Running, error) {
			return native.Start(t, o.World, o.Seed, see)
		}
		if rotation.Round() == 0 {
			run, err := labrun.Run(begin, s, 1)
			if err == nil && len(realetcd.Differences(record.Compare(s, run))) == 0 {
				return nil
			}
		}
		return judge(begin)
	}, func() []string { return judge(play.Within(t.Context(), testlab.Module(t))) })
}
