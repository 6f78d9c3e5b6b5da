package simtest

import "testing"

func TestRoundsDiffer(t *testing.T) {
	for _, test := range []struct {
		prove    string
		from, to int
		pick     string
	}{{"", 3, 5, "b"}, {"yes", 10, 20, "c"}, {"1", 10, 20, "c"}, {"2", 20, 30, "a"}} {
		t.Setenv("PROVE", test.prove)
		from, to := Seeds(3, 5, 10)
		if pick := Pick([]string{"a", "b", "c"}, 1); from != test.from || to != test.to || pick != test.pick {
			t.Errorf("%+v: got %d to %d, and %s", test, from, to, pick)
		}
	}
}
