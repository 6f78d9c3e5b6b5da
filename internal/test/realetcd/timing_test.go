package realetcd_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"quorumlab/internal/test/realetcd"
)

// timingDifferences lists the fields that may break the rule of agreement, because they depend on how long a real
// process takes to start or reconnect. The lab shortens both; see lab/testdata/differences.md. Each entry is the value
// that the lab has more often than etcd.
var timingDifferences = map[string][]string{
	// The peer that connected first succeeds a stopped leader.
	"batch-1/12": {"leader=other"},
	// A renewal arrives as its lease expires.
	"batch-1/18": {"keep-alive=open,held-1"},
	"batch-1/48": {"keep-alive=open,held-1"},
	"batch-2/06": {"keep-alive=open,held-1"},
	// One client redials as another reads.
	"batch-1/50": {"serializable5=put1"},
	// A new member waits for an unreachable peer, which delays the repair.
	"batch-2/19": {"leader=L", "revoke2=ok,expired"},
	// The write overtakes a slow removal. The scenario remove-leader-errors fixes their order.
	"batch-2/67": {"txn1=1:request-timed-out,applied-0"},
}

// leastGap is how much larger the share of a listed value must be in the lab. The smallest measured gap is twice that.
const leastGap = 0.2

// judgeListed samples a scenario of timingDifferences. Like the ordinary rule, it adds runs before it gives up.
func judgeListed(r *realetcd.Record, s *realetcd.Script, run func(uint64) (realetcd.Transcript, error)) []string {
	var runs []realetcd.Transcript
	var problems []string
	for _, size := range []int{realetcd.LabRuns, realetcd.MostLabRuns} {
		for len(runs) < size {
			transcript, err := run(uint64(len(runs) + 1))
			if err != nil {
				return []string{err.Error()}
			}
			runs = append(runs, transcript)
		}
		c := r.Compare(s, runs...)[0]
		if problems = deviations(c, timingDifferences[s.Name]); problems == nil {
			return nil
		}
		problems = append(problems, c.String())
	}
	return problems
}

// deviations says how a comparison differs in another way than the stated one.
func deviations(c realetcd.Comparison, stated []string) (problems []string) {
	etcd, lab := realetcd.Fields(c.Etcd), realetcd.Fields(c.Lab)
	var statedFields []string
	for _, outcome := range stated {
		field, _, _ := strings.Cut(outcome, "=")
		statedFields = append(statedFields, field)
		value := " " + outcome // as Fields writes it
		if share(lab[field], value)-share(etcd[field], value) < leastGap {
			problems = append(problems, "the lab no longer has "+outcome+" more often than etcd")
		}
		for other := range lab[field] {
			if other != value && etcd[field][other] == 0 && share(lab[field], other) >= leastGap {
				problems = append(problems, fmt.Sprintf("the lab has%s, which is neither etcd's nor listed", other))
			}
		}
	}
	fields, differsInFields := strings.CutPrefix(c.Difference, "differs in ")
	isUnlisted := func(field string) bool { return !slices.Contains(statedFields, field) }
	if differsInFields && slices.ContainsFunc(strings.Split(fields, ", "), isUnlisted) {
		problems = append(problems, "a field that is not listed differs")
	}
	return problems
}

func share(t realetcd.Tally, value string) float64 {
	return float64(t[value]) / float64(max(t.Runs(), 1))
}

func TestAListedDifferenceMustBeTheStatedOne(t *testing.T) {
	for _, test := range []struct {
		lab        realetcd.Tally
		difference string
		want       string
	}{
		{realetcd.Tally{"a=2 b=1": 20}, "differs in a", ""},
		{realetcd.Tally{"a=2 b=1": 9, "a=1 b=1": 11}, "", ""},
		{realetcd.Tally{"a=1 b=1": 20}, "", "no longer has a=2"},
		{realetcd.Tally{"a=3 b=1": 20}, "differs in a", "no longer has a=2"},
		{realetcd.Tally{"a=2 b=1": 10, "a=3 b=1": 10}, "differs in a", "has a=3, which is neither"},
		{realetcd.Tally{"a=2 b=2": 20}, "differs in a, b", "not listed"},
	} {
		c := realetcd.Comparison{Etcd: realetcd.Tally{"a=1 b=1": 5}, Lab: test.lab, Difference: test.difference}
		got := strings.Join(deviations(c, []string{"a=2"}), "; ")
		if !strings.Contains(got, test.want) || (got == "") != (test.want == "") {
			t.Errorf("%v: got %q, want %q", test.lab, got, test.want)
		}
	}
}
