package cluster

import "testing"

func TestCountMissing(t *testing.T) {
	acked := orders{}.add(1).add(2).add(3).add(7).add(8)
	if got := acked.String(); got != "1-3 7-8" {
		t.Fatalf("got %q", got)
	}
	for stored, want := range map[string]int{
		"1-3 7-8":         0,
		"1-8":             0, // writes that timed out were applied
		"1-2 8-8":         2, // a restore
		"":                5,
		"1-3 1-3 x 9-7 7": 2,
	} {
		if got := acked.countMissing(parseOrders(stored)); got != want {
			t.Errorf("%q: got %d missing, want %d", stored, got, want)
		}
	}
}
