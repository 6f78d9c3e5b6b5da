package layouts

import (
	"bytes"
	"cmp"
	"fmt"
	"math"
	"os"
	"slices"
	"testing"

	"quorumlab/internal/test/realetcd"
	"quorumlab/internal/test/simtest"
	"quorumlab/internal/test/simtest/native"
	"quorumlab/server/engine"
)

const repository = realetcd.Repository("../../../..")

func load(t *testing.T, l Layout) *Record {
	t.Helper()
	r, err := l.Load(repository)
	if err == nil {
		err = r.Check()
	}
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// differences lists the rows in which different sites can write, and the latencies that differ by more than both 25%
// and cpuTime.
func differences(r *Record) (found []string) {
	const cpuTime = 5 // milliseconds: the most that a write should cost on the recording machine, and none in the lab
	c, err := r.Compare()
	if err != nil {
		return []string{err.Error()}
	}
	for _, row := range c.Rows {
		if !row.Agrees() {
			found = append(found, fmt.Sprintf("%s:\n  etcd %s\n  lab  %s", row.Etcd.Failure, Writers(row.Etcd), Writers(row.Lab)))
		}
	}
	for _, f := range c.Latencies {
		if f.Error() > 0.25 && math.Abs(f.Etcd-f.Lab) > cpuTime {
			found = append(found, f.String())
		}
	}
	return found
}

func TestRecordedLayoutsAgree(t *testing.T) {
	modules, err := os.ReadFile("../../conformance/go.mod")
	if err != nil {
		t.Fatal(err)
	}
	for _, l := range All() {
		r := load(t, l)
		if !bytes.Contains(modules, []byte("go.etcd.io/etcd/server/v3 v"+r.Etcd+"\n")) {
			t.Errorf("%s was recorded on etcd %s: run `make real-etcd ONLY=%[1]s`", l.Name, r.Etcd)
		}
		for _, difference := range differences(r) {
			t.Errorf("%s: %s", l.Name, difference)
		}
	}
}

func TestReportsStateTheRecordedError(t *testing.T) {
	stated, readErr := os.ReadFile(string(repository) + "/" + AccuracyFile)
	want, err := Accuracy(repository)
	if err = cmp.Or(readErr, err); err != nil {
		t.Fatal(err)
	}
	if string(stated) != want {
		t.Errorf("%s is outdated: run `make real-etcd ONLY=layouts`. The records give\n%s", AccuracyFile, want)
	}
}

// The records have the measurements of an earlier build. This repeats each distinct trial in the present one.
func TestLabAgreesOnLayouts_slow(t *testing.T) {
	for _, l := range All() {
		t.Run(l.Name, func(t *testing.T) {
			native.Check(t, uint64(simtest.Round()+1), func(start native.Starter, seed uint64) []string {
				begin := func(o *engine.PlayOptions, see func([]byte)) (engine.Running, error) {
					return start(o.World, o.Seed, see)
				}
				return rerun(load(t, l), begin, seed)
			})
		})
	}
}

// rerun replaces the lab's side of a record, and returns the differences. With one run per case, it can compare only
// the median of all pauses.
func rerun(r *Record, begin engine.Begin, seed uint64) []string {
	for i := range r.Runs {
		run := &r.Runs[i]
		run.Lab = nil
		if !slices.ContainsFunc(r.Runs[:i], func(earlier Run) bool { return slices.Equal(earlier.Lines, run.Lines) }) {
			var err error
			run.Trial.Seed = (seed-1)*uint64(len(r.Runs)) + uint64(i+1)
			if run.Lab, err = realetcd.MeasureInLab(begin, run.Trial); err != nil {
				return []string{err.Error()}
			}
		}
	}
	found := differences(r)
	if c, err := r.Compare(); err == nil {
		var etcd, lab []float64
		for _, f := range c.Pauses {
			etcd, lab = append(etcd, f.Etcd), append(lab, f.Lab)
		}
		if all := (Figure{"all pauses", median(etcd), median(lab)}); all.Error() > 0.25 {
			found = append(found, all.String())
		}
	}
	return found
}

func TestSelect(t *testing.T) {
	selected, others := Select("elections,regions,layouts/tiebreaker")
	if len(selected) != 2 || !slices.Equal(others, []string{"elections"}) {
		t.Errorf("got %d layouts and %q", len(selected), others)
	}
}
