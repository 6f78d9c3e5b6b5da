package realetcd

import (
	"slices"
	"strings"
	"testing"
)

func TestShrink(t *testing.T) {
	for name, test := range map[string]struct {
		fails func(has func(step string) bool) bool
		want  string
	}{
		"two steps together": {func(has func(string) bool) bool { return has("b") && has("d") }, "step b,step d"},
		"either of two":      {func(has func(string) bool) bool { return has("a") || has("c") }, "step c"},
		"no step":            {func(func(string) bool) bool { return true }, ""},
	} {
		t.Run(name, func(t *testing.T) {
			script := must(Parse("a.sh", "begin\nstep a\nstep b\nstep c\nstep d\nend\n"))
			shortest := must(Shrink(script, func(candidates []*Script) (failed []bool, _ error) {
				for _, s := range candidates {
					has := func(step string) bool { return slices.Contains(s.Lines(), "step "+step) }
					failed = append(failed, test.fails(has))
				}
				return failed, nil
			}))
			want := strings.ReplaceAll("begin,"+test.want+",end", ",,", ",")
			if got := strings.Join(shortest.Lines(), ","); got != want {
				t.Errorf("got %s, want %s", got, want)
			}
		})
	}
}
