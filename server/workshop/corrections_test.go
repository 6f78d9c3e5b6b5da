package workshop

import (
	"encoding/base64"
	"encoding/json"
	"strings"
	"testing"

	"quorumlab/grader"
	"quorumlab/lab/event"
	"quorumlab/lab/recording"
	"quorumlab/server/workshop/scoring"
)

func TestReplaceText(t *testing.T) {
	const task = "<p>Set <code>a</code> to the\nvalue &quot;x&quot;, <a href=\"/code\">not code</a>.</p>"
	for _, c := range []struct{ find, replacement, want string }{
		{`the value "x"`, "`y` & <b>", "<p>Set <code>a</code> to <code>y</code> &amp; &lt;b&gt;, <a href=\"/code\">not code</a>.</p>"},
		{"code", "$1", strings.Replace(task, "not code", "not $1", 1)},
		{"Set a", "Get", task},
		{"quot", "x", task},
		{"", "Use `b`.", task + "<p>Use <code>b</code>.</p>"},
	} {
		if got := ReplaceText(task, c.find, c.replacement); got != c.want {
			t.Errorf("replacing %q gives %s, want %s", c.find, got, c.want)
		}
	}
	if got := ReplaceText("<code>old</code>", "`old`", "`new`"); got != "<code>new</code>" {
		t.Errorf("in code: %s", got)
	}
}

func TestCorrectedSteps(t *testing.T) {
	credit := &Correction{Proposal: Proposal{Kind: GiveCredit, Step: "b"}}
	omit := &Correction{Proposal: Proposal{Kind: LeaveOut, Step: "b"}}
	lower := &Correction{Proposal: omit.Proposal, MayLower: true}
	for _, c := range []struct {
		name            string
		a, b, deduction int // a is worth 3 points, and b 2
		revealed        bool
		correction      *Correction
		want            scoring.Result
	}{
		{name: "credit completes a run", a: 3, correction: credit, want: scoring.Result{Passed: true, Points: 5, Most: 5}},
		{name: "credit tops up partial credit", b: 1, correction: credit, want: scoring.Result{Points: 2, Most: 5}},
		{name: "a deduction stays", a: 3, deduction: 1, correction: credit, want: scoring.Result{Points: 4, Most: 5}},
		{name: "it cannot take the credit", a: 3, deduction: 4, correction: credit, want: scoring.Result{Points: 2, Most: 5}},
		{name: "the solution earns nothing", revealed: true, correction: credit, want: scoring.Result{Most: 5}},
		{name: "an omission raises", a: 3, correction: omit, want: scoring.Result{Passed: true, Points: 3, Most: 3}},
		{name: "it does not lower", a: 1, b: 2, correction: omit, want: scoring.Result{Points: 3, Most: 5}},
		{name: "unless it may", a: 1, b: 2, correction: lower, want: scoring.Result{Points: 1, Most: 3}},
	} {
		verdict, err := json.Marshal(grader.Verdict{Revealed: c.revealed, Steps: []grader.StepReport{
			{ID: "a", Points: c.a, Of: 3}, {ID: "b", Points: c.b, Of: 2},
		}})
		own := scoring.Result{Points: max(c.a+c.b-c.deduction, 0), Most: 5}
		got, unprotected := correctSteps(own, string(verdict), Corrections{c.correction})
		if got != c.want || err != nil {
			t.Errorf("%s: %+v (%v), want %+v", c.name, got, err, c.want)
		}
		if unprotected.Below(got) != (c.name == "it does not lower") {
			t.Errorf("%s: without protection, the result is %+v", c.name, unprotected)
		}
	}
}

func TestDifferencesBetweenReplays(t *testing.T) {
	const second = 1_000_000
	// replay has one command, which starts after a second and takes another.
	type replay struct {
		leader, down, output string
		status               int
		end                  int64
		hangs, kills         bool
	}
	experience := func(r replay) *Experience {
		x := &Experience{EndMicros: r.end}
		for _, e := range []event.Event{
			{Type: event.Role, Role: "leader", Member: r.leader},
			{Type: event.Member, Member: "m3", State: map[bool]string{true: "down", false: "up"}[r.down == "m3"]},
			{Type: event.Output, Text: "a check script saw " + r.output},
			{T: second, Type: event.Command, Session: 1, Text: "etcdctl get a"},
			{T: second, Type: event.Output, Session: 1, Text: r.output},
			{T: second, Type: map[bool]event.Type{true: event.Fault, false: event.Role}[r.kills]},
			{T: 2 * second, Type: event.Exit, Session: 1, Code: r.status},
		} {
			if e.T <= r.end && !(r.hangs && e.Type == event.Exit) {
				x.Observe(&e)
			}
		}
		return x
	}
	seen := replay{leader: "m1", output: "10:00:01 took 1.5ms\nvalue 7\n", end: 9 * second}
	for _, c := range []struct {
		change func(*replay)
		want   string
	}{
		{func(r *replay) { r.output = "10:00:02 took 12.25ms\nvalue 7\n" }, ""},
		{func(r *replay) { r.end = second / 2 }, ""},
		{func(r *replay) { r.end, r.output = second+1, "10:00:01 took 1.5ms\nval" }, ""},
		{func(r *replay) { r.output = "10:00:01 took 1.5ms\nvalue 8\n" }, "printed `value 8` instead of `value 7`"},
		{func(r *replay) { r.output += "more\n" }, "printed `more` instead of nothing"},
		{func(r *replay) { r.leader = "m2" }, ""},
		{func(r *replay) { r.leader, r.kills = "m2", true }, "leader is m2 instead of m1"},
		{func(r *replay) { r.down = "m3" }, "m3 down instead of all members up"},
		{func(r *replay) { r.status = 1 }, "status 1 instead of 0"},
		{func(r *replay) { r.hangs = true }, "finishes in only one"},
		{func(r *replay) { r.output = strings.Repeat("x", maxExperienceBytes) }, "too much output"},
	} {
		other := seen
		c.change(&other)
		got := experience(seen).Difference(experience(other))
		if !strings.Contains(got, c.want) || (got == "") != (c.want == "") {
			t.Errorf("%.100v: the difference is %q, want %q", other, got, c.want)
		}
	}
	without := &Experience{EndMicros: 9 * second}
	if experience(seen).Difference(without) == "" || without.Difference(experience(seen)) == "" {
		t.Error("a command that runs in only one replay is no difference")
	}
}

func TestAProgramMustReceiveTheSameBytesInAnyPieces(t *testing.T) {
	received := func(pieces ...string) *Experience {
		x := &Experience{}
		for _, piece := range pieces {
			x.Observe(&event.Event{Type: event.Answer, ID: 1, Body: base64.StdEncoding.EncodeToString([]byte(piece))})
		}
		return x
	}
	if difference := received("ab", "c").Difference(received("a", "bc")); difference != "" {
		t.Error(difference)
	}
	if received("abc").Difference(received("abd")) == "" {
		t.Error("other responses are no difference")
	}
}

func TestARebasedRunKeepsItsLabAndHasTimeForNewChecks(t *testing.T) {
	spec := &grader.Spec{
		ID: "a", Title: "A", World: recording.World{Members: 3}, Sealed: true,
		Steps: []grader.Step{{ID: "one", Title: "One", Until: "leader", HoldMicros: 60_000_000}},
	}
	variant, err := Variant{}.withSpec(spec)
	if err != nil {
		t.Fatal(err)
	}
	own := recording.Recording{Lab: "old", Seed: 7, Ticks: 701, Inputs: []recording.Input{
		{Data: []byte(`{"type":"exercise"}`)}, {Tick: 500, Data: []byte(`{"type":"finish"}`)},
	}}
	rec, err := RebaseRun(own, &variant)
	if err != nil {
		t.Fatal(err)
	}
	if rec.Lab != "old" || rec.Seed != 7 || rec.Ticks <= 6500 || !strings.Contains(string(rec.Inputs[0].Data), string(variant.Spec)) {
		t.Errorf("got %+v", rec)
	}
	if strings.Contains(string(own.Inputs[0].Data), "spec") {
		t.Error("the learner's own recording was changed")
	}
}

func TestAResolutionThatANewCheckAcceptsIsNoDifference(t *testing.T) {
	command := func(text string, at, exit int64, output string) *ExperiencedCommand {
		return &ExperiencedCommand{Session: 1, Text: text, AtMicros: at * 1e6, ExitMicros: exit * 1e6, Output: []byte(output)}
	}
	for line, same := range map[string]bool{"lab resolve disk-full": true, "lab resolve x; lab kill m1": false, "sleep 2": false} {
		before := &Experience{EndMicros: 90e6, Commands: []*ExperiencedCommand{
			command(line, 10, 12, "not repaired\n"), command("lab escalate", 20, 21, ""),
		}}
		after := &Experience{EndMicros: 60e6, Commands: []*ExperiencedCommand{command(line, 10, 0, "verifying\n")}}
		after.EndAtResolution()
		if got := before.Difference(after); (got == "") != same {
			t.Errorf("%s: the difference is %q", line, got)
		}
	}
}

func TestStatisticsUseTheReplayWhereABrowserReportsNoSteps(t *testing.T) {
	steps := []string{"One", "Two"}
	book := &Gradebook{Editions: []*Edition{
		{ID: "incident", Steps: steps, Incidents: []string{"a"}}, {ID: "program", Steps: steps},
	}}
	row := &Row{Learner: &Learner{ID: "ana"}}
	for range book.Editions {
		row.Cells = append(row.Cells, &Standing{Tries: 1, Best: "run", FirstUnmet: 0})
	}
	book.Rows = append(book.Rows, row)
	works := map[string]map[string]*Work{"ana": {"incident": {Passed: 1}}}
	for i, o := range book.Outcomes(works, nil) {
		if o.Steps[0].People != 1 {
			t.Errorf("%s: got %+v, want one learner at the first step", book.Editions[i].ID, o.Steps)
		}
	}
}
