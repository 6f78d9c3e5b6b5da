package content

import (
	"fmt"
	"strings"
	"testing"
)

func TestSitesInFrontMatter(t *testing.T) {
	for fields, want := range map[string]string{
		"sites: [east=2, west=2, cloud=1]\nrtt: 80ms":              "5 east=2;west=2;cloud=1 80ms",
		"members: 3\nsites: [a=3, 'b=m4,m5']\nrtt: ['a,b=4ms']":    "3 a=3;b=m4,m5 a,b=4ms",
		"topology: stacked\nsites: [a=1, b=1, 'c=controlplane-3']": "3 a=1;b=1;c=controlplane-3",
		"members: 3\nsites:\n  - a=2\n  - b=2":                     `x.md:9: site "b=2": the sites need more members`,
		"sites: [a=1]\nrtt: ['a,b=4ms']":                           `x.md:7: rtt "a,b=4ms": there is no site "b"`,
		"sites: {east: 2}":                                         `x.md:6: site "east": expected one site as NAME=COUNT`,
	} {
		text := "---\ntitle: T\norder: 1\nminutes: 5\nsummary: S\n" + fields + "\n---\n"
		lesson, err := Read("x", "x.md", []byte(text), false)
		got := fmt.Sprint(err)
		if err == nil {
			got = fmt.Sprintln(lesson.Members, lesson.Sites, lesson.RoundTrips)
		}
		if !strings.Contains(got, want) {
			t.Errorf("%q: got %s, want %s", fields, got, want)
		}
	}
}
