package main

import (
	"strings"
	"testing"
)

func TestSiteFlags(t *testing.T) {
	args := strings.Fields("play --site east=3 --site west=1 --rtt east,west=4ms")
	out, _, err := quorumlab(t, "lab site; lab members | grep -c ^m\n", withLab(t, args...)...)
	if err != nil || !strings.Contains(out, "west  on     m4        4ms") || !strings.HasSuffix(out, "\n4\n") {
		t.Errorf("got %v and\n%s", err, out)
	}
	for line, want := range map[string]string{
		"play --members 3 --site east=4":              `--site "east=4": the sites need more members`,
		"play --topology stacked --site east=m1":      `there is no machine "m1"`,
		"play --exercise kill-the-leader --site a=3":  "cannot be used with --exercise",
		"up --site east=2 --rtt east,north=1ms":       `--rtt "east,north=1ms": there is no site "north"`,
		"up --exercise exact-counter --site a=3 -- a": "cannot be used with an exercise",
	} {
		if _, _, err := quorumlab(t, "", withLab(t, strings.Fields(line)...)...); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", line, err, want)
		}
	}
}
