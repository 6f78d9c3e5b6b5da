package sheet

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

// summary is a plan in short: what happens to whom.
func summary(plan Plan) string {
	var all []string
	for _, e := range plan.New {
		all = append(all, "new "+e.Name)
	}
	for i, changes := range [][]Change{plan.Renamed, plan.Matched, plan.Unchanged} {
		for _, c := range changes {
			all = append(all, fmt.Sprintf("%s %s: %s/%s", []string{"renamed", "matched", "unchanged"}[i], c.Before.ID, c.After.Name, c.After.Key))
		}
	}
	for _, q := range plan.Questions {
		all = append(all, fmt.Sprintf("question %s: %d", q.Entry.Name, len(q.People)))
	}
	for _, p := range plan.Absent {
		all = append(all, "absent "+p.ID)
	}
	return strings.Join(all, "; ")
}

func TestCompare(t *testing.T) {
	for _, test := range []struct {
		name  string
		have  []Person
		list  string
		want  string
		again string // with all changes made
	}{
		{"somebody new", nil, "Name\nAda\n", "new Ada", "unchanged 0: Ada/ada"},
		{"the same key", []Person{{ID: "a", Name: "Ada Byron", Key: "1"}}, "Name,ID\nAda Lovelace,1\n", "renamed a: Ada Lovelace/1", "unchanged a: Ada Lovelace/1"},
		{"no key yet", []Person{{ID: "a", Name: "ada lovelace"}}, "Name,ID\nAda Lovelace,1\n", "matched a: Ada Lovelace/1", "unchanged a: Ada Lovelace/1"},
		{"only a name for a key", []Person{{ID: "a", Name: "Ada", Key: "ada"}}, "Name,ID\nAda,1\n", "matched a: Ada/1", "unchanged a: Ada/1"},
		{"a list with fewer columns", []Person{{ID: "a", Name: "Ada", Key: "1"}}, "Name\nAda\n", "unchanged a: Ada/1", "unchanged a: Ada/1"},
		{"a list with more columns", []Person{{ID: "a", Name: "Ada", Key: "ada@example.org"}}, "Name,ID,Email\nAda,1,Ada@example.org\n", "unchanged a: Ada/ada@example.org", "unchanged a: Ada/ada@example.org"},
		{"last name first", []Person{{ID: "a", Name: "Ada Lovelace"}}, "Name;ID\nLovelace, Ada;1\n", "matched a: Ada Lovelace/1", "unchanged a: Ada Lovelace/1"},
		{"not on the list", []Person{{ID: "a", Name: "Ada"}, {ID: "b", Name: "Bo", Key: "bo"}}, "Name\nBo\n", "unchanged b: Bo/bo; absent a", "unchanged b: Bo/bo; absent a"},
		{"two of a name in the workshop", []Person{{ID: "a", Name: "Ada"}, {ID: "b", Name: "Ada"}}, "Name,ID\nAda,1\n", "question Ada: 2", "question Ada: 2"},
		{"two of a name on the list", []Person{{ID: "a", Name: "Ada"}}, "Name,ID\nAda,1\nAda,2\n", "question Ada: 1; question Ada: 1", "question Ada: 1; question Ada: 1"},
		{"another number", []Person{{ID: "a", Name: "Ada", Key: "2"}}, "Name,ID\nAda,1\n", "question Ada: 1", "question Ada: 1"},
		{"two of a name whose keys are known", []Person{{ID: "a", Name: "Ada", Key: "1"}}, "Name,ID\nAda,2\nAda,1\n", "new Ada; unchanged a: Ada/1", "unchanged 0: Ada/2; unchanged a: Ada/1"},
		{"the address of somebody else", []Person{{ID: "a", Name: "Ada", Key: "2", Email: "x@example.org"}}, "Name,ID,Email\nBo,1,x@example.org\n", "new Bo; absent a", "unchanged 0: Bo/1; absent a"},
		{"another column, and an address that is known", []Person{{ID: "a", Name: "Ada", Key: "2", Email: "x@example.org"}}, "Name,Email\nAda,X@example.org\n", "unchanged a: Ada/2", "unchanged a: Ada/2"},
		{"a shared address", []Person{{ID: "a", Name: "Ada", Key: "2", Email: "x@example.org"}}, "Name,ID,Email\nBo,1,x@example.org\nAda,2,x@example.org\n", "new Bo; unchanged a: Ada/2", "unchanged 0: Bo/1; unchanged a: Ada/2"},
	} {
		t.Run(test.name, func(t *testing.T) {
			roster, err := read([]byte(test.list))
			if err != nil {
				t.Fatal(err)
			}
			plan := Compare(test.have, roster)
			if got := summary(plan); got != test.want {
				t.Errorf("got %s", got)
			}
			if got := summary(Compare(imported(t, test.have, plan), roster)); got != test.again {
				t.Errorf("the second time, got %s", got)
			}
		})
	}
}

// imported is a workshop after all changes of a plan, its questions left open.
func imported(t *testing.T, have []Person, plan Plan) []Person {
	t.Helper()
	after := map[string]Person{}
	for _, p := range plan.Absent {
		after[p.ID] = p
	}
	for _, q := range plan.Questions {
		for _, p := range q.People {
			after[p.ID] = p
		}
	}
	for _, c := range slices.Concat(plan.Renamed, plan.Matched, plan.Unchanged) {
		after[c.After.ID] = c.After
	}
	var all []Person
	for _, p := range have {
		if _, ok := after[p.ID]; !ok {
			t.Fatalf("%s is lost by %+v", p.ID, plan)
		}
		all = append(all, after[p.ID])
	}
	for i, e := range plan.New {
		all = append(all, Person{ID: fmt.Sprint(i), Name: e.Name, Key: e.Key, Email: e.Email})
	}
	return all
}

func TestTheSameListAgainChangesNothing(t *testing.T) {
	random := rand.New(rand.NewPCG(5, 6))
	one := func(of ...string) string { return of[random.IntN(len(of))] }
	for range 5000 {
		var have []Person
		for i := range random.IntN(5) {
			key := one("", "", "1", "2", "ada", "x@y")
			if slices.ContainsFunc(have, func(p Person) bool { return p.Key == key }) {
				key = ""
			}
			have = append(have, Person{ID: string(rune('a' + i)), Name: one("Ada", "ada", "Bo Li", "Li, Bo", "Cy"), Key: key, Email: one("", "x@y", "z@y")})
		}
		list := "Name;ID;Email\n"
		for range 1 + random.IntN(4) {
			list += one("Ada", "Bo Li", "Li, Bo", "Cy") + ";" + one("", "1", "2", "3") + ";" + one("", "x@y", "Z@y") + "\n"
		}
		roster, err := read([]byte(list))
		if err != nil {
			t.Fatal(err)
		}
		plan := Compare(have, roster)
		again := Compare(imported(t, have, plan), roster)
		if len(again.New)+len(again.Renamed)+len(again.Matched) > 0 {
			t.Fatalf("%+v and %q: first %s, then %s", have, list, summary(plan), summary(again))
		}
	}
}
