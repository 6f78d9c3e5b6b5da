package procedures

import (
	"strings"
	"testing"

	"quorumlab/content"
	"quorumlab/internal/test/realetcd/labrun"
	"quorumlab/internal/test/rotation"
	"quorumlab/internal/test/simtest/native"
	"quorumlab/server/play"
)

func load(t *testing.T) ([]*Case, Records) {
	t.Helper()
	all, err := Load(content.Embedded())
	if err != nil {
		t.Fatal(err)
	}
	records, err := ReadRecords("records.txt")
	if err != nil {
		t.Fatal(err)
	}
	return Cases(all), records
}

func runInLab(c *Case, start native.Starter, seed uint64) (Outcome, string) {
	begin := func(o *play.Options, see func([]byte)) (play.Running, error) { return start(o.World, o.Seed, see) }
	run, err := labrun.Run(begin, c.Script(InLab), seed)
	if err != nil {
		return "", err.Error()
	}
	return OutcomeOf(run), run.Output()
}

// `make prove` runs every case. Other runs take each procedure through its rollback, and break a few.
func TestProceduresInLab_slow(t *testing.T) {
	const sample = " restore-stacked-nodes/mount-point repair-corruption/restored-before restore-one-member/missing-tool " +
		"restore-three-members/isolated back-up/truncated-snapshot replace-member/check-member-down "
	cases, records := load(t)
	for _, c := range cases {
		if rotation.Round() == 0 && c.Condition != "undo-and-redo" && !strings.Contains(sample, " "+c.Name()+" ") {
			continue
		}
		t.Run(c.Name(), func(t *testing.T) {
			native.Check(t, uint64(1+rotation.Round()), func(start native.Starter, seed uint64) []string {
				outcome, output := runInLab(c, start, seed)
				t.Log(outcome)
				problem := c.Problem(outcome)
				// TestRecordsAreCurrentAndSafe reports a missing record.
				if etcd := records[c.Key(Releases()[1])]; problem == "" && etcd != "" {
					problem = c.Disagreement(outcome, etcd)
				}
				if problem != "" {
					return []string{problem, output}
				}
				return nil
			})
		})
	}
}
