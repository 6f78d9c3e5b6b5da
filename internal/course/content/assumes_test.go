package content

import (
	"fmt"
	"strings"
	"testing"
)

func TestAssumes(t *testing.T) {
	for _, test := range []struct{ a, b, c, want string }{
		{"[b, c]", "[c]", "[]", ""},
		{"[b]", "[d]", "[]", `b.md:5: assumes: unknown lesson "d"`},
		{"[b]", "[b]", "[]", "b.md:5: assumes: a lesson cannot assume itself"},
		{"[b]", "[c]", "[a]", "a.md:5: assumes: the prerequisites form a cycle: a assumes b, which assumes c, which assumes a"},
		{"b", "[]", "[]", "a.md:5: assumes: expected a list of lesson IDs"},
		{"[b, b]", "[]", "[]", `a.md:5: assumes: "b" is listed twice`},
		{"[/lessons/b/]", "[]", "[]", "a.md:5: assumes: expected a lesson ID"},
	} {
		var course []*Lesson
		var reported []string
		for i, assumes := range []string{test.a, test.b, test.c} {
			id := "abc"[i : i+1]
			text := fmt.Sprintf("---\ntitle: T\norder: %d\nsummary: S\nassumes: %s\npart: Ours\n---\n", i+1, assumes)
			lesson, err := Read(id, id+".md", []byte(text), true)
			if err != nil {
				reported = append(reported, err.Error())
			}
			course = append(course, lesson)
		}
		for _, problem := range Check(course) {
			reported = append(reported, problem.Error())
		}
		got := strings.Join(reported, "\n")
		if !strings.HasPrefix(got, test.want) || (got == "") != (test.want == "") {
			t.Errorf("%+v: got %q", test, got)
		}
	}
}
