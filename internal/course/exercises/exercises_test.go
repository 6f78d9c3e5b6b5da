package exercises

import (
	"encoding/json"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

func TestAll(t *testing.T) {
	all, err := All()
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range all {
		if len(e.SHA256) != 64 || len(e.JSON) == 0 || e.Spec.ID != e.ID || len(e.Variants) == 0 {
			t.Errorf("%s: not compiled", e.ID)
		}
	}
	if e, err := Find("kill-the-leader"); err != nil || e.Title != "Kill the leader" {
		t.Errorf("Find: %v, %v", e, err)
	}
	if _, err := Find("nothing"); err == nil || err.Error() != `there is no exercise "nothing"` {
		t.Errorf("Find(nothing): %v", err)
	}
}

func TestReplace(t *testing.T) {
	all := []*Exercise{{ID: "a"}, {ID: "b", Title: "theirs"}, {ID: "c"}}
	got := ""
	for _, e := range Replace(all, []*Exercise{{ID: "b", Title: "ours"}, {ID: "d"}}) {
		got += " " + e.ID + e.Title
	}
	if got != " a c bours d" || all[1].ID != "b" {
		t.Errorf("got%s, and left %v", got, all)
	}
}

// TestSentencesAreNotJudged: what only the page shows is not part of what a
// recording names.
func TestSentencesAreNotJudged(t *testing.T) {
	one := load(t, folder(nil))
	two := load(t, folder(map[string]string{"task.md": "Other words about Jane, the key name.", "solution.sh": "other"}))
	if one.SHA256 != two.SHA256 {
		t.Error("the task's wording changes the exercise's hash")
	}
}

const good = `title: Kill it
lesson: some-lesson
minutes: 5
cluster: {members: 3, latency: 20ms}
start: etcdctl put name John
steps:
  - id: down
    title: It is down
    until: not up(first.leader)
    hold: 5s
    hint: Look.
  - id: write
    title: It is written
    until: |
      leader and
        committed("name") == "Jane"
    within: 1m
    points: 2
    hints: [One, Two]
never:
  - when: quorum_lost
    say: No.
    costs: 1
par: {commands: 3, unavailable: 2500ms}
level: 2
`

func folder(change map[string]string) fstest.MapFS {
	files := map[string]string{
		"exercise.yaml": good,
		"task.md":       "Set name to Jane.",
		"solution.sh":   "lab kill leader\n",
		"wrong/a.sh":    "# stops at: down\n",
		"wrong/b.sh":    "# stops at: write\n",
	}
	for name, text := range change {
		files[name] = text
	}
	fsys := fstest.MapFS{}
	for name, text := range files {
		if text != "-" {
			fsys["some-exercise/"+name] = &fstest.MapFile{Data: []byte(text)}
		}
	}
	return fsys
}

func load(t *testing.T, fsys fstest.MapFS) *Exercise {
	t.Helper()
	all, err := Load(Folder{FS: fsys})
	if err != nil || len(all) != 1 {
		t.Fatal(err, len(all))
	}
	return all[0]
}

func TestAnExerciseChoosesItsEtcd(t *testing.T) {
	with := func(field string) fstest.MapFS {
		return folder(map[string]string{"exercise.yaml": strings.Replace(good, "members: 3", field, 1)})
	}
	if e := load(t, with(`members: 3, etcd: "3.7"`)); !strings.Contains(string(e.JSON), `"etcd":"3.7"`) {
		t.Errorf("the version is not in %s", e.JSON)
	}
	if load(t, with(`members: 3, etcd: "3.6"`)).SHA256 != load(t, folder(nil)).SHA256 {
		t.Error("naming the default changes the hash")
	}
	for field, want := range map[string]string{
		`members: 3, etcd: "3.4"`:        "etcd: expected 3.6 or",
		`topology: kubeadm, etcd: "3.7"`: "cannot be combined with a topology",
	} {
		if _, err := Load(Folder{FS: with(field)}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", field, err, want)
		}
	}
}

func TestLoad(t *testing.T) {
	e := load(t, folder(nil))
	want := `{"id":"some-exercise","never":[{"costs":1,"say":"No.","when":"quorum_lost"}],"par":{"commands":3,"unavailableMs":2500},"start":"etcdctl put name John","steps":[` +
		`{"final":true,"hints":["Look."],"holdMicros":5000000,"id":"down","points":1,"title":"It is down","until":"not up(first.leader)"},` +
		`{"final":true,"hints":["One","Two"],"id":"write","points":2,"title":"It is written","until":"leader and committed(\"name\") == \"Jane\"","withinMicros":60000000}],` +
		`"title":"Kill it","version":3,"world":{"latencyMicros":20000,"members":3}}`
	if string(e.JSON) != want {
		t.Errorf("got  %s\nwant %s", e.JSON, want)
	}
	if e.Wrong[1].StopsAt != "write" || e.Lesson != "some-lesson" || e.Minutes != 5 || e.Level != 2 {
		t.Errorf("got %+v", e)
	}
}

func TestMistakes(t *testing.T) {
	yaml := func(old, new string) map[string]string {
		return map[string]string{"exercise.yaml": strings.Replace(good, old, new, 1)}
	}
	const at = "some-exercise/exercise.yaml:"
	for _, test := range []struct {
		name   string
		change map[string]string
		want   string
	}{
		{"unknown field", yaml("minutes:", "minuts:"), at + `3:1: unknown field minuts; valid fields are title, lesson, section, minutes, level, version, kind, incident, may_lose, vary, cluster, files, start, fault, scenario, scenario_timeout, allow, steps, any_order, never, par, explain, summary`},
		{"missing field", yaml("lesson: some-lesson\n", ""), at + "1:1: an exercise: missing required field lesson"},
		{"unknown field of a step", yaml("    hold:", "    holds:"), at + `10:5: unknown field holds; valid fields are id, title, until, check, final, holds_until, reboot, lasting, while, stays, hold, within, points, hint, hints, explain`},
		{"field twice", yaml("minutes: 5", "minutes: 5\nminutes: 6"), at + "4:1: duplicate field minutes"},
		{"empty title", yaml("title: Kill it", "title: ''"), at + "1:8: expected a string"},
		{"number", yaml("minutes: 5", "minutes: five"), at + `3:10: expected an integer of at least 1, not "five"`},
		{"time", yaml("hold: 5s", "hold: 5"), at + `10:11: "5" has no unit, so it could be seconds or milliseconds; write a duration such as 5s or 200ms`},
		{"id", yaml("id: down", "id: Down it"), at + `7:9: expected lowercase words joined by hyphens, not "Down it"`},
		{"id twice", yaml("id: write", "id: down"), at + "12:5: duplicate step ID down"},
		{"members", yaml("members: 3", "members: 12"), at + `4:20: expected an integer from 1 to 9, not "12"`},
		{"neither members nor a topology", yaml("{members: 3, latency", "{latency"), at + "4:10: a cluster must set members or topology"},
		{"no steps", map[string]string{"exercise.yaml": good[:strings.Index(good, "steps:")] + "steps: []\n"}, at + "6:8: steps: expected a list, each item beginning with -"},
		{"no mapping", map[string]string{"exercise.yaml": "- a\n"}, at + "1:1: an exercise: expected fields, such as title:"},
		{"no yaml", map[string]string{"exercise.yaml": "title: [\n"}, at + "1: this value has no closing ]"},
		{"empty yaml", map[string]string{"exercise.yaml": ""}, at + "1: expected title, lesson, minutes, cluster and steps, but the file is empty"},
		{"condition", yaml("not up(first.leader)", "not up(first.leder)"), at + "9:25: first has no leder; did you mean leader?"},
		{"condition in a block", yaml("== \"Jane\"", "== Jane"), at + `16:30: unknown name Jane; a string needs quotes: "Jane"`},
		{"condition in quotes", yaml("when: quorum_lost", `when: "quorum_lots"`), at + "21:12: unknown name quorum_lots; did you mean quorum_lost?"},
		{"member there is not", yaml("quorum_lost", "up(m4)"), at + "21:11: there is no m4 in a cluster of 3 members; set cluster.machines to allow more"},
		{"level", yaml("level: 2", "level: 5"), at + "25:8: level: expected 1 (introductory) to 4 (incident), not \"5\""},
		{"kind", yaml("level: 2", "level: 2\nkind: quiz"), at + "26:7: kind: expected one of runbook, exam, incident, program (or omit the field), not \"quiz\""},
		{"hint of an exam task", yaml("level: 2", "level: 2\nkind: exam"), at + "11:11: a mock exam task must not have hints\n" + at + "19:12: a mock exam task must not have hints"},
		{"one word", yaml("level: 2", "level: 2\nvary: {who: [Jane]}"), at + "26:13: vary: expected at least two values, such as who: [apples, pears]"},
		{"no words", yaml("John", "{{who}}\nvary: {he: [a, b]}"), at + "5: {{who}} is not defined under vary"},
		{"credit", yaml("points: 2", "points: 2\n    credit: [{when: leader, points: 2}]"), at + "1: steps[1].credit: the total of 2 must be less than the step's points (2)"},
		{"data", yaml("latency: 20ms", "data: docker"), at + "4:10: world.data: must be kubernetes or empty, not \"docker\""},
		{"boolean", yaml("costs: 1", "fatal: perhaps"), at + `23:12: expected true or false, not "perhaps"`},
		{"no task", map[string]string{"task.md": "-"}, "some-exercise/task.md: expected the task description in this file"},
		{"empty task", map[string]string{"task.md": "\n"}, "some-exercise/task.md:1: expected the task description, but the file is empty"},
		{"unnamed name", map[string]string{"task.md": "Set name to something."}, at + `14:12: grading depends on "Jane", but task.md does not mention it`},
		{"no solution", map[string]string{"solution.sh": "-"}, "some-exercise/solution.sh: expected a reference solution in this file"},
		{"wrong without a step", map[string]string{"wrong/a.sh": "lab kill m1\n"}, "some-exercise/wrong/a.sh:1: the first line must be: # stops at: STEP"},
		{"wrong with another step", map[string]string{"wrong/a.sh": "# stops at: up\n"}, "some-exercise/wrong/a.sh:1: up is not a step; the steps are down, write"},
		{"one wrong attempt", map[string]string{"wrong/a.sh": "-"}, "some-exercise/wrong: expected at least two wrong attempts, not 1\nsome-exercise/wrong: no wrong attempt stops at step down"},
	} {
		all, err := Load(Folder{FS: folder(test.change)})
		if strings.HasPrefix(test.want, "some-exercise/wrong") { // a draft loads
			err = all[0].Untested
		}
		if err == nil || !strings.HasPrefix(err.Error(), test.want) {
			t.Errorf("%s:\n got: %v\nwant: %s", test.name, err, test.want)
		}
	}
}

// TestKinds: without hints an exercise may be of any kind.
func TestKinds(t *testing.T) {
	without := strings.NewReplacer("    hint: Look.\n", "", "    hints: [One, Two]\n", "").Replace(good)
	for _, test := range []struct{ line, want string }{
		{"", Hands},
		{"kind: runbook\n", Runbook},
		{"kind: exam\n", Exam},
	} {
		if e := load(t, folder(map[string]string{"exercise.yaml": without + test.line})); e.Kind != test.want {
			t.Errorf("%q: got kind %q, want %q", test.line, e.Kind, test.want)
		}
	}
}

// TestMistakesNameTheFolder as its author knows it.
func TestMistakesNameTheFolder(t *testing.T) {
	for _, test := range []struct{ name, text, want string }{
		{"exercise.yaml", strings.Replace(good, "minutes:", "minuts:", 1), "../my/some-exercise/exercise.yaml:3:1: unknown field"},
		{"exercise.yaml", strings.Replace(good, "not up(first.leader)", "not up(leder)", 1), "../my/some-exercise/exercise.yaml:9:19: unknown name leder"},
		{"exercise.yaml", strings.Replace(good, "John", "{{who}}\nvary: {he: [a, b]}", 1), "../my/some-exercise/exercise.yaml:5: {{who}}"},
		{"task.md", "\n", "../my/some-exercise/task.md:1: expected"},
		{"solution.sh", "\n", "../my/some-exercise/solution.sh:1: expected"},
	} {
		_, err := Load(Folder{FS: folder(map[string]string{test.name: test.text}), Name: "../my"})
		if err == nil || !strings.HasPrefix(err.Error(), test.want) {
			t.Errorf("got %v, expected %s", err, test.want)
		}
	}
	all, err := Load(Folder{FS: folder(nil), Name: "../my"})
	if err != nil || all[0].Dir != "../my/some-exercise" || all[0].LessonLine != 2 {
		t.Errorf("%+v, %v", all[0], err)
	}
}

// TestVariants: each combination of words is an exercise of its own with the
// same id, and a learner always gets the same one.
func TestVariants(t *testing.T) {
	e := load(t, folder(map[string]string{
		"exercise.yaml": strings.NewReplacer("Jane", "{{who}}", "level: 2", "level: 2\nvary: {who: [Jane, Joan], key: [a, b, c]}").Replace(good),
		"task.md":       "Set name to {{who}}, not {{key}}.",
	}))
	tasks := map[string]bool{}
	for _, v := range e.Variants {
		tasks[v.Task] = true
		if v.ID != e.ID || strings.Contains(string(v.JSON), "{{") {
			t.Errorf("%s: %s", v.ID, v.JSON)
		}
	}
	if len(e.Variants) != 6 || len(tasks) != 6 || e.Variants[0] != e {
		t.Errorf("%d variants, tasks %v", len(e.Variants), tasks)
	}
	if !strings.Contains(string(e.Variants[1].JSON), "Joan") || e.Variants[1].SHA256 == e.SHA256 {
		t.Error("the second variant is not about Joan")
	}
	got := map[string]bool{}
	for _, learner := range []string{"a", "b", "c", "d", "e", "f", "g", "h"} {
		one, seed := e.Personal(learner)
		two, again := e.Personal(learner)
		if one != two || seed != again || seed == 0 {
			t.Errorf("%s does not always get the same exercise", learner)
		}
		got[one.Task] = true
	}
	if len(got) < 3 {
		t.Errorf("eight learners share %d variants", len(got))
	}
	if one, seed := e.Personal(""); one != e || seed != 1 {
		t.Error("nobody in particular gets another than the first variant")
	}
}

// TestPersonalVectors: the page derives the same (static/src/core/personal.ts).
func TestPersonalVectors(t *testing.T) {
	text, err := os.ReadFile("testdata/personal.json")
	if err != nil {
		t.Fatal(err)
	}
	var vectors []struct {
		Exercise, Learner string
		Variants, Variant int
		Seed              uint64
	}
	if err := json.Unmarshal(text, &vectors); err != nil {
		t.Fatal(err)
	}
	for _, v := range vectors {
		e := &Exercise{ID: v.Exercise}
		e.Variants = []*Exercise{e}
		for range v.Variants - 1 {
			e.Variants = append(e.Variants, &Exercise{ID: v.Exercise})
		}
		if one, seed := e.Personal(v.Learner); one != e.Variants[v.Variant] || seed != v.Seed {
			t.Errorf("%s for %q: variant %d with seed %d, expected %d with %d", v.Exercise, v.Learner, slices.Index(e.Variants, one), seed, v.Variant, v.Seed)
		}
	}
}
