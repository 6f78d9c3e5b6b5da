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
			for _, step := range c.steps {
				needsKubernetes := !slices.ContainsFunc(c.callsOf(step), func(one call) bool { return !one.isForKubernetes() })
				if c.Condition == "healthy" && !needsKubernetes && !stopped[[3]string{c.ID, version, step}] {
					t.Errorf("no run of %s on etcd %s stopped at %s", c.ID, version, step)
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
	records[find(t, cases, "back-up/large").Key(Releases()[2])] = "stopped=no data=wrong"
	if !strings.Contains(before, "back-up") || strings.Contains(records.Verified(cases), "back-up") {
		t.Errorf("before:\n%safter:\n%s", before, records.Verified(cases))
	}
}

func TestOnlyTwoEndsAreAccepted(t *testing.T) {
	const finished, stop = "RESULT stopped=no data=right writes=right ", "RESULT stopped=swap "
	cases, _ := load(t)
	for _, test := range []struct{ condition, output, want string }{
		{"isolated", finished, ""},
		{"isolated", stop + "back=right", ""},
		{"isolated", stop + "back=right repaired=first", ""},
		{"isolated", "", "no result"},
		{"isolated", finished + "data=wrong", "not right"},
		{"isolated", "RESULT stopped=no writes=right", "not right"},
		{"isolated", finished + "writes=wrong", "acknowledged writes"},
		{"isolated", finished + "harness=failed", "could not set up"},
		{"isolated", "RESULT stopped=silently back=right", "without saying STOP"},
		{"isolated", stop + "back=wrong", "did not bring back"},
		{"isolated", stop + "back=right meanwhile=wrong", "outage"},
		{"older-tool", stop + "back=right repaired=first", "first time"},
		{"full-disk", "RESULT stopped=plan back=right", ""},
		{"full-disk", "RESULT stopped=plan back=right reason=wrong", "another reason"},
		{"full-disk", stop + "back=right", "plan must refuse"},
		{"snapshot-changes", finished, "must stop"},
		{"healthy", stop + "back=right", "must finish"},
		{"undo-and-redo", finished + "back=wrong", "did not bring back"},
		{"kill-swap", finished, "did not run"},
		{"check-member-down", finished, "final check must"},
	} {
		got := find(t, cases, "restore-three-members/"+test.condition).Problem(OutcomeOf(realetcd.Transcript{{Output: test.output}}))
		if !strings.Contains(got, test.want) || (got == "") != (test.want == "") {
			t.Errorf("%s, %q: got %q, want %q", test.condition, test.output, got, test.want)
		}
	}
}

// Each row takes a safeguard out of the script. The harness must notice what then happens to the cluster.
func TestUnsafeScriptsAreFound_slow(t *testing.T) {
	cases, _ := load(t)
	for _, test := range []struct{ name, old, new, want string }{
		{"recover-without-quorum/crashed-survivor", `if has "$host" log; then$`, `if false; then`, "not right"},
		{"restore-three-members/snapshot-has-other-users", `^has_root_role() {`, `& return;`, "must refuse"},
		{"replace-member/separate-wal", `! has "$1" separate-wal ||`, `true ||`, "must finish"},
		{"replace-member/majority-started-empty", `-z $discarded ]]`, `-z "" ]]`, "not right"},
		{"rotate-certificates/no-client-auth", `^    check_gateway .*`, ``, "must refuse"},
		{"upgrade-etcd/removed-flag", `^    check_new_binary .*`, ``, "must refuse"},
		{"restore-one-member/restored-since", `highest + BUMP`, `${FACT["run data-revision"]} + BUMP`, "not right"},
		{"restore-one-member/healthy", `after revision $revision,`, `after revision $((revision + 1)),`, "acknowledged writes"},
		{"restore-three-members/fail-start-get", `^      reinstate "$host"`, `:`, "did not bring back"},
		{"restore-three-members/second-operator", `flock -w 2 9`, `true`, "own checks failed"},
		{"replace-member/check-member-differs", `-z $DIFFERING ]] || fail`, `-z "" ]] || fail`, "not right"},
		{"recover-without-quorum/corrupt-survivor@external:5", `$own != "$newest"`, `-n ""`, "must refuse"},
	} {
		t.Run(test.name, func(t *testing.T) {
			c := *find(t, cases, test.name)
			c.Procedure = new(*c.Procedure)
			c.fixture += "cp etcd-recover.sh safe.sh\nsed -i 's#" + test.old + "#" + test.new + "#' etcd-recover.sh\n" +
				"cmp etcd-recover.sh safe.sh && echo RESULT unchanged\n"
			native.Check(t, 1, func(start native.Starter, seed uint64) []string {
				outcome, output := runInLab(&c, start, seed)
				if outcome == "unchanged" || !strings.Contains(c.Problem(outcome), test.want) {
					return []string{"want the problem " + test.want + ", got " + c.Problem(outcome) + ": " + string(outcome), output}
				}
				return nil
			})
		})
	}
}
