package procedures

import (
	"os"
	"slices"
	"strings"
	"testing"

	"quorumlab/internal/test/realetcd"
	"quorumlab/internal/test/simtest/native"
)

func find(t *testing.T, cases []*Case, name string) *Case {
	t.Helper()
	i := slices.IndexFunc(cases, func(c *Case) bool { return c.Name() == name })
	if i < 0 {
		t.Fatalf("there is no case %s", name)
	}
	return cases[i]
}

func TestRecordsAreCurrentAndSafe(t *testing.T) {
	const record = "run `make real-etcd ONLY=procedures`"
	cases, records := load(t)
	outdated := map[string]int{}
	for _, c := range cases {
		for _, version := range c.Versions() {
			outcome := records[c.Key(version)]
			if outcome == "" {
				outdated[c.ID]++
			} else if problem := c.Problem(outcome); problem != "" {
				t.Errorf("%s on etcd %s: %s: %s", c.Name(), version, problem, outcome)
			}
		}
	}
	if len(outdated) > 0 {
		t.Errorf("these cases have changed: %v; %s", outdated, record)
	}
	if list, err := os.ReadFile("../../../../" + VerifiedFile); err != nil || string(list) != records.Verified(cases) {
		t.Errorf("%s is outdated: %s", VerifiedFile, record)
	}
}

func TestEveryStepHasStoppedOnEachRelease(t *testing.T) {
	cases, records := load(t)
	stopped := map[[3]string]bool{}
	for _, c := range cases {
		for _, version := range c.Versions() {
			stopped[[3]string{c.ID, version, records[c.Key(version)].field("stopped")}] = true
		}
	}
	for _, c := range cases {
		for _, version := range c.Versions() {
			for _, block := range c.steps {
				if c.Condition == "healthy" && !stopped[[3]string{c.ID, version, stepName(block)}] {
					t.Errorf("no run of %s on etcd %s stopped at %s", c.ID, version, stepName(block))
				}
			}
		}
	}
}

func TestReleasesAreThoseThatAreBuilt(t *testing.T) {
	for i, release := range Releases() {
		file := "../../conformance/releases/" + release[:strings.LastIndex(release, ".")] + "/go.mod"
		if i == 1 {
			file = "../../conformance/go.mod"
		}
		text, err := os.ReadFile(file)
		if err != nil || !slices.Contains(strings.Fields(string(text)), "v"+release) {
			t.Errorf("%s does not require etcd %s: %v", file, release, err)
		}
	}
}

func TestAnUnsafeRecordRemovesTheTestedLine(t *testing.T) {
	cases, records := load(t)
	before := records.Verified(cases)
	records[find(t, cases, "back-up/large").Key(Releases()[2])] = "stopped=no check=passed data=wrong"
	if !strings.Contains(before, "back-up") || strings.Contains(records.Verified(cases), "back-up") {
		t.Errorf("before:\n%safter:\n%s", before, records.Verified(cases))
	}
}

func TestOnlyTwoEndsAreAccepted(t *testing.T) {
	const stop = "STOP: the step swap of run did not finish.\nRESULT stopped=swap "
	cases, _ := load(t)
	for _, test := range []struct{ condition, output, want string }{
		{"isolated", "RESULT stopped=no check=passed data=right", ""},
		{"isolated", stop + "check=failed back=right", ""},
		{"isolated", stop + "check=failed repaired=first back=right", ""},
		{"isolated", "", "no result"},
		{"isolated", "RESULT stopped=no check=passed data=wrong data=right", "not right"},
		{"isolated", "RESULT stopped=no check=passed harness=failed data=right", "could not set up"},
		{"isolated", "RESULT stopped=swap check=failed back=right", "without saying STOP"},
		{"isolated", stop + "check=passed data=wrong back=right", "not right"},
		{"isolated", stop + "check=failed back=wrong", "did not bring back"},
		{"isolated", stop + "check=failed continued=start back=right", "later step"},
		{"isolated", stop + "check=failed meanwhile=wrong back=right", "outage"},
		{"full-disk", stop + "check=failed repaired=first back=right", "first time"},
		{"full-disk", "RESULT stopped=no check=passed data=right", "must stop"},
		{"healthy", stop + "check=failed back=right", "must finish"},
		{"undo-and-redo", "RESULT stopped=no check=passed back=wrong data=right", "did not bring back"},
		{"repeat-each-step", "RESULT stopped=no check=passed data=right", "did not run"},
		{"check-member-down", "RESULT stopped=no check=passed data=right", "final check must"},
	} {
		got := find(t, cases, "restore-three-members/"+test.condition).Problem(OutcomeOf(realetcd.Transcript{{Output: test.output}}))
		if !strings.Contains(got, test.want) || (got == "") != (test.want == "") {
			t.Errorf("%s, %q: got %q, want %q", test.condition, test.output, got, test.want)
		}
	}
}

// Each row takes safeguards out of a page. The harness must notice what then happens to the cluster.
func TestUnsafeProceduresAreFound_slow(t *testing.T) {
	cases, _ := load(t)
	for _, test := range []struct {
		name  string
		edits []string
		want  string
	}{
		{"restore-one-member/restored-since", []string{"highest=$current", ":"}, "not right"},
		{"restore-three-members/isolated", []string{"start_etcd $host; else", ":; else"}, "did not bring back"},
		{"restore-one-member/older-tool", []string{"step prepare $PREPARE_AFTER", "step prepare any"}, "later step"},
		{"replace-member/check-member-differs", []string{"${first:=$hash}", "$hash"}, "not right"},
		{"recover-without-quorum/corrupt-survivor", []string{"diff $WORK/hash -", "cat"}, "not right"},
		{"replace-member/duplicate-address", []string{"check_address $host", ":"}, "must stop"},
		{"upgrade-etcd/new-run-halfway", []string{"/root/*/changed", "/none"}, "own checks failed"},
		{"rotate-certificates/damaged-after-check", []string{"retry serves", ": serves", "if ! serves $host", "if false",
			"start_etcd $1", "[ $1 = etcd-3 ] || start_etcd $1"}, "outage"},
	} {
		t.Run(test.name, func(t *testing.T) {
			c := *find(t, cases, test.name)
			c.Procedure = new(*c.Procedure)
			for _, blocks := range []*[]string{&c.setup, &c.steps, &c.rollback} {
				*blocks = slices.Clone(*blocks)
				for i, block := range *blocks {
					(*blocks)[i] = strings.NewReplacer(test.edits...).Replace(block)
				}
			}
			native.Check(t, 1, func(start native.Starter, seed uint64) []string {
				if outcome, _ := runInLab(&c, start, seed); !strings.Contains(c.Problem(outcome), test.want) {
					return []string{"want the problem " + test.want + ", got " + c.Problem(outcome) + ": " + string(outcome)}
				}
				return nil
			})
		})
	}
}
