package sitespec

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"

	"quorumlab/lab/recording"
)

func TestApply(t *testing.T) {
	stacked := recording.World{Topology: recording.Stacked}
	for _, c := range []struct {
		world             recording.World
		sites, rtts, want string
	}{
		{want: "0 [] []"},
		{
			sites: "east=2 west=2 cloud=1", rtts: "80ms east,west=4ms",
			want: "5 [{east [m1 m2]} {west [m3 m4]} {cloud [m5]}] [{[] 80000} {[east west] 4000}]",
		},
		{
			sites: "Zürich=1,germanywestcentral=1 US_East.(1)=1", rtts: "80ms ZURICH,us_east_1=4,5ms",
			want: "3 [{zurich [m1]} {germanywestcentral [m2]} {us-east-1 [m3]}] [{[] 80000} {[zurich us-east-1] 4500}]",
		},
		{sites: "a=2 b=m1", want: "3 [{a [m2 m3]} {b [m1]}] []"},
		{world: recording.World{Members: 3}, sites: "a=3 b=m4,m5", want: "3 [{a [m1 m2 m3]} {b [m4 m5]}] []"},
		{world: stacked, sites: "a=2 b=controlplane-1,lb", want: "0 [{a [controlplane-2 controlplane-3]} {b [controlplane-1 lb]}] []"},

		{sites: "east", want: `site "east": expected one site as NAME=COUNT`},
		{sites: "a=m1,b=m2,m3", want: `site "a=m1,b=m2,m3": expected one site`},
		{sites: "1a=1", want: "not a site name"},
		{sites: "東京=1", want: `"東京" is not a site name`},
		{sites: strings.Repeat("a", 33) + "=1", want: "up to 31 more"},
		{sites: "East=1 east=1", want: "declared twice"},
		{sites: "a=0", want: "from 1 to 9"},
		{sites: "a=1.5", want: "from 1 to 9"},
		{sites: "a=5 b=5", want: `site "b=5": a cluster has at most 9 members`},
		{sites: "a=1 a=1", want: "declared twice"},
		{sites: "a=m1 b=m1", want: "m1 is already in site a"},
		{world: stacked, sites: "a=m1", want: "the machines are controlplane-1"},
		{world: stacked, sites: "a=4", want: "more members than the cluster's 3"},
		{rtts: "4ms", want: "needs sites"},
		{sites: "a=1", rtts: "a,north=4ms", want: `rtt "a,north=4ms": there is no site "north"`},
		{sites: "a=1", rtts: "a=4ms", want: "SITE,SITE=DURATION"},
		{sites: "a=1 b=1", rtts: "a b=4ms", want: "quote it"},
		{sites: "a=1", rtts: "fast", want: "not a duration"},
		{sites: "a=1", rtts: "-1ms", want: "from 0.1ms to 20s"},
		{sites: "a=1 b=1", rtts: "a,b=1ms b,a=2ms", want: "declared twice"},
		{sites: "dc=3", rtts: "20ms", want: `rtt "20ms": this applies between sites, and there is only one`},
		{sites: "dc=3", rtts: "dc,dc=20ms", want: "[{[dc dc] 20000}]"},
		{sites: "a=1 b=1", rtts: "b,a=4ms 20ms", want: `rtt "20ms": this applies to no pair`},
		{sites: "a=1 b=1", rtts: "80", want: `"80" needs a unit; write 80ms or 80s`},
	} {
		err := Apply(&c.world, strings.Fields(c.sites), strings.Fields(c.rtts))
		got := fmt.Sprint(c.world.Members, c.world.Sites, c.world.RoundTrips)
		if err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, c.want) {
			t.Errorf("%s / %s: got %s, want %s", c.sites, c.rtts, got, c.want)
		}
		if err := c.world.Check(); err != nil {
			t.Errorf("%s / %s: %v", c.sites, c.rtts, err)
		}
	}
}

// static/test/sites.test.ts reads the same file.
func TestTimesAsPeopleTypeThem(t *testing.T) {
	var times map[string]*float64 // in milliseconds; null if the text must be refused
	data, err := os.ReadFile("testdata/times.json")
	if err = errors.Join(err, json.Unmarshal(data, &times)); err != nil {
		t.Fatal(err)
	}
	for text, want := range times {
		got, err := ParseDuration(text)
		if (err != nil) != (want == nil) || err == nil && float64(got.Microseconds())/1000 != *want {
			t.Errorf("%q: got %v, %v", text, got, err)
		}
	}
}

func TestOnlyWholeMillisecondsNeedNoUnit(t *testing.T) {
	if d, err := ParseMillis("1200"); err != nil || d.Milliseconds() != 1200 {
		t.Errorf("1200: got %v, %v", d, err)
	}
	if d, err := ParseMillis("1.200"); err == nil {
		t.Errorf("1.200: got %v", d)
	}
}
