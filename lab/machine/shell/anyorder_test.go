package shell

import (
	"fmt"
	"testing"
)

func TestParse(t *testing.T) {
	for _, c := range []struct {
		args []string
		want string
	}{
		{[]string{"-u", "etcd", "-f"}, "map[follow: unit:etcd] []"},
		{[]string{"-fuetcd", "x"}, "map[follow: unit:etcd] [x]"},
		{[]string{"x", "--unit=etcd", "--", "-f"}, "map[unit:etcd] [x -f]"},
		{[]string{"--unit"}, "option '--unit' requires an argument"},
		{[]string{"-fu"}, "option requires an argument -- 'u'"},
		{[]string{"-z"}, "invalid option -- 'z'"},
		{[]string{"--nosuch"}, "unrecognized option '--nosuch'"},
	} {
		given, rest, err := ParseOptions(c.args, "unit,u=", "follow,f")
		got := fmt.Sprint(map[string]string(given), " ", rest)
		if err != nil {
			got = err.Error()
		}
		if got != c.want {
			t.Errorf("%q: got %s, want %s", c.args, got, c.want)
		}
	}
}
