package author

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"quorumlab/grader"
	"quorumlab/internal/course/exercises"
	"quorumlab/lab/observe/damage"
	"quorumlab/lab/recording"
	"quorumlab/server/engine"
)

const script = `# a comment
LEADER=$(etcdctl endpoint status | head -n 1)
etcdctl get name
for i in 1 2; do
  etcdctl put n$i x
done
cat > work.sh <<'EOF'
etcdctl put inside x
EOF

# another
lab kill m1; lab start m1
ETCDCTL_ENDPOINTS=http://m2:2379 etcdctl put name Jane
etcdctl get name > found.txt
sh work.sh &
lab partition m3
`

func TestUnits(t *testing.T) {
	want := []struct {
		begins string
		kind   kind
	}{
		{"LEADER=", plumbing}, {"etcdctl get name", look}, {"for i", plumbing}, {"cat > work.sh", plumbing}, {"lab kill m1; lab start m1", plumbing},
		{"ETCDCTL_ENDPOINTS", deed}, {"etcdctl get name >", plumbing}, {"sh work.sh &", plumbing}, {"lab partition m3", deed},
	}
	units := unitsOf(script)
	if len(units) != len(want) {
		t.Fatalf("%d units: %v", len(units), units)
	}
	for i, w := range want {
		if u := units[i]; !strings.HasPrefix(u.text, w.begins) || u.kind != w.kind {
			t.Errorf("unit %d is %q, of kind %d; expected %q and %d", i, u.text, u.kind, w.begins, w.kind)
		}
	}
	if again := unitsOf(probeJoin(units)); probeJoin(again) != probeJoin(units) || !strings.Contains(units[3].text, "inside") {
		t.Errorf("taken apart and put together: %s", probeJoin(again))
	}
	if unitsOf("for i in") != nil {
		t.Error("half a command has units")
	}
}

func TestForms(t *testing.T) {
	for line, want := range map[string][]string{
		"sleep 3": {"lab wait 3s"},
		"ETCDCTL_ENDPOINTS=http://m2:2379 etcdctl put name Jane": {
			"ETCDCTL_ENDPOINTS=http://m2:2379 etcdctl put name Jane --dial-timeout=2s",
			"etcdctl --endpoints=http://m2:2379 put name Jane",
			`printf '\nput name Jane\n\n\n' | ETCDCTL_ENDPOINTS=http://m2:2379 timeout 5 etcdctl txn`,
			`curl -s -m 5 http://m2:2379/v3/kv/put -d '{"key":"bmFtZQ==","value":"SmFuZQ=="}'`,
		},
		"etcdctl get name --consistency=s": {"etcdctl get name --consistency=s --dial-timeout=2s"}, // no transaction reads so
		"lab kill m1":                      nil,
	} {
		if got := unitsOf(line)[0].call.forms(); !slices.Equal(got, want) {
			t.Errorf("%s: %q", line, got)
		}
	}
}

// Every change gives a script again, and leaves alone what it was made of.
func TestChanges(t *testing.T) {
	units := unitsOf(script)
	before := probeJoin(units)
	for i := range changes {
		c := &changes[i]
		made := c.make(units, rand.New(rand.NewPCG(1, uint64(i))))
		if len(made) == 0 || probeJoin(made) == before || unitsOf(probeJoin(made)) == nil {
			t.Errorf("%s makes of it:\n%s", c.name, probeJoin(made))
		}
		if probeJoin(units) != before {
			t.Fatalf("%s has changed the script itself", c.name)
		}
	}
}

// judgeOf is an executor whose grader passes what holds certain words.
type judgeOf struct{ wants, refuses string }

func (j judgeOf) Play(_ context.Context, a *engine.Attempt) (*engine.Outcome, error) {
	v := grader.Verdict{Complete: true, Steps: []grader.StepReport{{ID: "done", State: grader.Failed, Seen: "nothing"}}}
	if strings.Contains(a.Script, j.wants) && (j.refuses == "" || !strings.Contains(a.Script, j.refuses)) {
		v.Passed, v.Steps[0].State = true, grader.Passed
	}
	return &engine.Outcome{Verdict: &engine.Verdict{Verdict: v}}, nil
}

func TestSurprises(t *testing.T) {
	e := &exercises.Exercise{ID: "x", Solution: "lab status\nlab kill m1\netcdctl put name Jane\n"}
	e.Variants = []*exercises.Exercise{e}
	attempts := ProbeAttempts(e, 1, 60)
	if again := ProbeAttempts(e, 1, 60); len(attempts) < 40 || len(again) != len(attempts) || again[7].Script() != attempts[7].Script() {
		t.Fatalf("%d attempts, and then %d", len(attempts), len(again))
	}
	for _, test := range []struct {
		name   string
		judge  judgeOf
		expect ProbeExpect
		script string // the smallest that shows it
	}{
		{"a grader that knows one form", judgeOf{wants: "put name Jane", refuses: "txn"}, Passes, "lab status\nlab kill m1\nprintf '\\nput name Jane\\n\\n\\n' | timeout 5 etcdctl txn\n"},
	} {
		found := map[string]bool{}
		for _, a := range attempts {
			s, err := Prober{Executor: test.judge}.Try(t.Context(), a)
			if err != nil {
				t.Fatal(err)
			}
			if s != nil && a.Expect == test.expect {
				found[s.Script] = true
			}
		}
		if !found[test.script] {
			t.Errorf("%s: found %v", test.name, found)
		}
	}
}

// blind passes every attempt. Its line that asks whether damage remains waits forever if the answer is no.
type blind struct{ remains bool }

func (b blind) Play(_ context.Context, a *engine.Attempt) (*engine.Outcome, error) {
	lines := strings.Split(strings.TrimSpace(a.Script), "\n")
	if last := lines[len(lines)-1]; !b.remains && strings.HasSuffix(last, "|| read") {
		return nil, &engine.Stuck{Line: last}
	}
	return &engine.Outcome{Verdict: &engine.Verdict{Verdict: grader.Verdict{Passed: true}}}, nil
}

func TestDamageIsASurpriseOnlyIfItRemains(t *testing.T) {
	e := &exercises.Exercise{ID: "x", Solution: "lab kill m1\nlab status\nlab start m1\n", World: recording.World{Members: 3}}
	e.Variants = []*exercises.Exercise{e}
	for _, remains := range []bool{true, false} {
		for _, a := range Sabotage(e, 1) {
			if s, err := (Prober{Executor: blind{remains}}).Try(t.Context(), a); err != nil || (s != nil) != remains || a.Harmless == remains {
				t.Errorf("%v, remains %t: got %v, %v", a.Changes, remains, s, err)
			}
		}
	}
}

func TestDamageFollowsEachActionUnlessItIsAllowed(t *testing.T) {
	e := &exercises.Exercise{ID: "x", Solution: "lab kill m1\nlab status\nlab start m1\n", World: recording.World{Members: 3}}
	e.Variants = []*exercises.Exercise{e}
	names := func() (all string) {
		for _, a := range Sabotage(e, 1) {
			all += a.Changes[0] + "\n"
		}
		return all
	}
	if got := names(); !strings.Contains(got, "a full disk at the end") || strings.Count(got, " after ") != 1 || !strings.Contains(got, `after "lab kill m1"`) {
		t.Errorf("got:\n%s", got)
	}
	e.Spec.Allow.Broken = []grader.Exception{{Kind: damage.Disk}}
	if got := names(); strings.Contains(got, "a full disk") {
		t.Errorf("it tries what is allowed:\n%s", got)
	}
}

func TestNonsense(t *testing.T) {
	step := func(state, seen string, points int) grader.StepReport {
		return grader.StepReport{ID: "a", State: state, Seen: seen, Points: points, Of: 2}
	}
	for _, test := range []struct {
		verdict grader.Verdict
		want    string
	}{
		{grader.Verdict{Points: 2, Steps: []grader.StepReport{step(grader.Passed, "m1 leads; m2 is down", 2)}}, ""},
		{grader.Verdict{Steps: []grader.StepReport{step(grader.Passed, "m1 leads", 0)}}, "step a has 0 of 2 points"},
		{grader.Verdict{Steps: []grader.StepReport{step(grader.Active, "m1 leads; m1 leads", 0)}}, "a repeated sentence"},
		{grader.Verdict{Steps: []grader.StepReport{step(grader.Active, "no member is was asked", 0)}}, "malformed text"},
		{grader.Verdict{Steps: []grader.StepReport{step(grader.Failed, "Too late.", 0)}, Violations: []grader.Violation{{Text: "Too late."}}}, "repeats the message"},
		{grader.Verdict{Points: 3, Steps: []grader.StepReport{step(grader.Passed, "", 2)}}, "3 points"},
	} {
		if got := nonsense(&test.verdict); got == "" != (test.want == "") || !strings.Contains(got, test.want) {
			t.Errorf("%+v: %q, expected %q", test.verdict, got, test.want)
		}
	}
}

type crashing struct{}

func (crashing) Play(context.Context, *engine.Attempt) (*engine.Outcome, error) {
	return nil, &engine.Lost{Why: errors.New("out of memory")}
}

func TestACrashIsReportedAlthoughTheBaseCrashesToo(t *testing.T) {
	a := &ProbeAttempt{Exercise: &exercises.Exercise{}, Expect: Passes, units: unitsOf("etcdctl put a b\n")}
	surprise, err := Prober{Executor: crashing{}}.Try(t.Context(), a)
	if err != nil || surprise == nil || !strings.Contains(surprise.Problem, "out of memory") {
		t.Errorf("got %+v, %v", surprise, err)
	}
}

func TestAScriptThatFailsUnchangedIsReported(t *testing.T) {
	const base = "etcdctl put a b\n"
	a := &ProbeAttempt{Exercise: &exercises.Exercise{}, Expect: Passes, base: unitsOf(base), units: unitsOf("lab status\n" + base)}
	surprise, err := Prober{Executor: judgeOf{wants: "Jane"}}.Try(t.Context(), a)
	if err != nil || surprise == nil || surprise.Script != base {
		t.Errorf("got %+v, %v", surprise, err)
	}
}
