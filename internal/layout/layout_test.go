package layout

import (
	"encoding/json"
	"reflect"
	"slices"
	"strings"
	"testing"
)

// PlannedTrials returns the trials of every failure, for the tests that simulate.
func PlannedTrials(l Layout) (trials []Trial) {
	for _, f := range l.failures() {
		trials = append(trials, f.trials()...)
	}
	return trials
}

func parse(t *testing.T, link string) Layout {
	t.Helper()
	l, err := Parse(link)
	if err != nil {
		t.Fatal(err)
	}
	return l
}

func TestErrorsNameTheValue(t *testing.T) {
	for link, want := range map[string]string{
		"":                                    "--site: a layout needs at least one site",
		"site=a":                              "--site a: expected a name and a number",
		"site=a=0":                            "--site a=0: a site must have 1 to 9 members",
		"site=a=-1":                           "--site a=-1: a site must have",
		"site=a=5&site=b=5":                   "--site b=5: the sites have 10 members",
		"site=a=1&site=a=2":                   "--site a=2: there is already a site named a",
		"site=a/b=1":                          `"a/b" is not a site name`,
		"site=off=1":                          `"off" is an action`,
		"site=a=1&rtt=a,mars=4ms":             `--rtt a,mars=4ms: there is no site "mars"`,
		"site=a=1&rtt=a=4ms":                  "--rtt a=4ms: expected DURATION or SITE,SITE=DURATION",
		"site=a=1&rtt=0.08":                   `--rtt 0.08: "0.08" needs a unit`,
		"site=a=1&rtt=-4ms":                   "--rtt -4ms: a round trip must be from",
		"site=a=1&rtt=1ms&rtt=2ms":            "--rtt 2ms: this round trip is given twice",
		"preset=tiebreaker&rtt=east,west=0ms": "--rtt east,west=0ms: a round trip must be from",
		"site=a=1&fsync=0s":                   "--fsync 0ms: the fsync time must be",
		"site=a=1&heartbeat-interval=0":       "--heartbeat-interval 0: ",
		"site=a=1&heartbeat-interval=201":     "--election-timeout 1000: etcd refuses an election timeout below 1005 ms",
		"site=a=1&election-timeout=50001":     "--election-timeout 50001: ",
		"site=a=1&seeds=0":                    "--seeds 0: ",
		"site=a=1&color=red":                  `"color" is not a setting`,
		"preset=moon":                         `there is no preset "moon"`,
		"preset=one-site&site=a=1":            "--site a=1: cannot be combined with a preset",
	} {
		if _, err := Parse(link); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", link, err, want)
		}
	}
}

func TestModuleNamesEveryInvalidField(t *testing.T) {
	line := Respond([]byte(`{"type":"test","layout":{"sites":[{"name":"a","members":1},{"name":"a"}],"roundTrips":[{"ms":0}],"seeds":0}}`))
	var got struct{ Problems Problems }
	if err := json.Unmarshal(line, &got); err != nil {
		t.Fatalf("%v: %s", err, line)
	}
	var fields []string
	for _, p := range got.Problems {
		fields = append(fields, p.Field)
	}
	if want := []string{"sites.1.name", "sites.1.members", "roundTrips.0", "seeds"}; !slices.Equal(fields, want) {
		t.Errorf("got %v, want %v", fields, want)
	}
	for _, request := range []string{`{`, `{"type":"test"}`, `{"type":"parse","link":"site=%"}`, `{"type":"test","layout":{"sites":[{"name":"a","members":1}]},"results":[[],[],[]]}`} {
		if line := Respond([]byte(request)); !strings.HasPrefix(string(line), `{"type":"error"`) {
			t.Errorf("%s: %s", request, line)
		}
	}
}

func TestLinksKeepTheLayout(t *testing.T) {
	layouts := []Layout{parse(t, "site=a=2&site=b=1&rtt=a,a=1.25ms&fsync=500us&heartbeat-interval=1s&election-timeout=5000&seeds=20")}
	for _, preset := range Presets() {
		layouts = append(layouts, preset.Layout)
	}
	for _, l := range layouts {
		if got := parse(t, l.Link()); !reflect.DeepEqual(got, l) {
			t.Errorf("%s: got %v, want %v", l.Link(), got, l)
		}
		if world := l.world(); world.Check() != nil {
			t.Errorf("%s: %v", l.Link(), world.Check())
		}
	}
	if got := parse(t, "preset=tiebreaker&rtt=west,east=9ms").Link(); !strings.HasSuffix(got, "&rtt=80ms&rtt=east,west=9ms") {
		t.Errorf("overriding one round trip of a preset gives %s", got)
	}
}

func TestTypedValuesAreKept(t *testing.T) {
	for typed, want := range map[string]string{
		"site=dc=3&rtt=20ms":       "site=dc=3&rtt=dc,dc=20ms",
		"preset=one-site&rtt=20ms": "site=main=3&rtt=main,main=20ms",
		"site=Frankfurt=2,São Paulo=1&rtt=são paulo,FRANKFURT=23.4 ms": "site=frankfurt=2&site=sao-paulo=1&rtt=23.4ms",
		"site=germanywestcentral=1&fsync=2 ms&election-timeout=2 s": "site=germanywestcentral=1&fsync=2ms&" +
			"heartbeat-interval=100&election-timeout=2000",
	} {
		if got := parse(t, typed).Link(); got != want {
			t.Errorf("%s: got %s, want %s", typed, got, want)
		}
	}
	form := `{"type":"test","layout":{"sites":[{"name":"Dublin","members":3}],` +
		`"roundTrips":[{"between":["Dublin","Dublin"],"ms":4}]}}`
	if got := string(Respond([]byte(form))); !strings.Contains(got, "--site dublin=3 --rtt dublin,dublin=4ms") {
		t.Errorf("the page's form gives %.300s", got)
	}
}

func TestANewSiteIsNoCloserThanTheMembersOfTheOnlyOne(t *testing.T) {
	if got := smallestChange(parse(t, "site=dc=3&rtt=20ms"), SiteLoss).to.roundTrip(0, 1); got != 20 {
		t.Errorf("the new site is %v ms away", got)
	}
}

func TestSmallestChange(t *testing.T) {
	for _, test := range []struct {
		link string
		kind Kind
		want string
	}{
		{"site=a=2", MemberLoss, "add 1 member in a"},
		{"site=a=1&site=b=1", SiteLoss, "add 1 member in a new site (site-3)"},
		{"site=a=3", SiteLoss, "move 2 members from a to 2 new sites (site-2 and site-3)"},
		{"site=a=1&site=b=1&site=c=1", Maintenance, "add 2 members in 2 new sites (site-4 and site-5)"},
		{"site=a=2&site=site-3=2", SiteLoss, "add 1 member in a new site (site-4)"},
		{"site=a=3&site=b=2", SiteLoss, "move 1 member from a to a new site (site-3)"},
		{"site=a=3&site=b=1&site=c=1&rtt=a,c=2ms", SiteLoss, "move 1 member from a to c"},
		{"site=a=2&site=b=2&site=c=1", Maintenance, "add 2 members in a new site (site-4)"},
		{"site=a=3&site=b=3&site=c=2", Maintenance, "add 1 member in c"},
	} {
		if got := smallestChange(parse(t, test.link), test.kind).steps(); got != test.want {
			t.Errorf("%s, %s: got %q, want %q", test.link, test.kind, got, test.want)
		}
	}
}

func TestEveryLayoutHasAChangeThatKeepsAQuorum(t *testing.T) {
	var visit func(sizes []int, total int)
	visit = func(sizes []int, total int) {
		for n := 1; total+n <= 9 && (sizes == nil || n <= sizes[len(sizes)-1]); n++ {
			visit(append(slices.Clone(sizes), n), total+n)
		}
		if sizes == nil {
			return
		}
		l := Default().resized(sizes).complete()
		i := slices.IndexFunc(l.failures(), func(f failure) bool { return !f.keepsQuorum() })
		if i < 0 {
			return
		}
		c := smallestChange(l, l.failures()[i].kind)
		if err := c.to.Check(); err != nil || !c.check().keepsQuorum() || c.steps() == "" {
			t.Errorf("%s becomes %s: %v", l.shape(), c.to.shape(), err)
		}
	}
	visit(nil, 0)
}

func TestTimeoutAdvice(t *testing.T) {
	for flags, want := range map[string]string{
		"rtt=2ms":                             "Keep --heartbeat-interval=100 --election-timeout=1000",
		"rtt=100ms":                           "Keep --heartbeat-interval=100 --election-timeout=1000",
		"rtt=135ms":                           "=1400 on every member. After a leader fails, the others then wait 1.4 s to 2.8 s",
		"rtt=300ms&election-timeout=3000":     "Set --heartbeat-interval=300 --election-timeout=3000",
		"rtt=2ms&election-timeout=5000":       "Set --heartbeat-interval=100 --election-timeout=1000",
		"rtt=2ms&heartbeat-interval=200":      "Set --heartbeat-interval=100 --election-timeout=1000",
		"rtt=2ms&fsync=250ms":                 "Set --heartbeat-interval=100 --election-timeout=2500",
		"rtt=2ms&election-timeout=500":        "Keep --heartbeat-interval=100 --election-timeout=500",
		"rtt=5s&heartbeat-interval=1&seeds=1": "Set --heartbeat-interval=5000 --election-timeout=50000",
	} {
		a := timeoutAdvice(parse(t, "site=a=1&site=b=1&"+flags))
		if !strings.Contains(a.Text, want) {
			t.Errorf("%s: got %q, want %q", flags, a.Text, want)
		}
		if a.Layout != nil && (a.Layout.Check() != nil || timeoutAdvice(*a.Layout).Layout != nil) {
			t.Errorf("%s: the suggested timeouts are invalid, or need tuning again", flags)
		}
	}
}

func TestPauseIgnoresTrialsWithoutAnElection(t *testing.T) {
	l := parse(t, "site=a=3")
	trial := func(before, after string, waitMicros int64) []Measurement {
		return []Measurement{{OK: true, Leader: before}, {OK: true, Leader: after, WaitMicros: waitMicros}}
	}
	row, err := Summarize(l, "member m1", []Trial{{Seed: 1}, {Seed: 2}, {Seed: 3}, {Seed: 4}, {Seed: 5}}, [][]Measurement{
		trial("m1", "m2", 1900e3), trial("m2", "m2", 5e3), trial("m1", "m3", 1300e3), trial("m3", "m3", 5e3), trial("m1", "m2", 1100e3),
	})
	if err != nil {
		t.Fatal(err)
	}
	if *row.Pause != (Pause{1300, 1900}) || row.Run.Seed != 3 || len(row.Cases) != 2 || *row.Cases[1].Pause != (Pause{}) {
		t.Errorf("got %+v with a pause of %v", row, row.Pause)
	}
}

func TestEachMemberCountsOnceAsTheLeaderInALatency(t *testing.T) {
	var measurements []Measurement
	for leader, micros := range map[string]int64{"m1": 5e3, "m4": 160e3, "m5": 162e3} {
		measurements = append(measurements, Measurement{OK: true, Leader: leader, LatencyMicros: micros})
	}
	if got := parse(t, "site=a=3&site=b=2").healthy().latency(measurements); *got != (Spread{5, 5, 162}) {
		t.Errorf("got %v", got)
	}
}

// Site b is too far away to lead, or to help elect a leader in time.
func TestShortTimeoutsHideNeitherACaseNorALostQuorum(t *testing.T) {
	report, err := Run(parse(t, "site=a=2&site=b=1&rtt=1500ms&seeds=1"), func(trials []Trial) (results [][]Measurement, _ error) {
		for _, trial := range trials {
			sites := len(trial.World.Sites)
			result := slices.Repeat([]Measurement{{OK: true, Leader: "m1"}}, sites)
			if trial.Failure != "none" {
				result = append(result, slices.Repeat([]Measurement{{OK: trial.Failure == "site b", Leader: "m1"}}, sites)...)
			}
			results = append(results, result)
		}
		return results, nil
	})
	if err != nil {
		t.Fatal(err)
	}
	text, _ := json.Marshal(report)
	for _, want := range []string{
		"Losing member m1 stops writes: a quorum is running", "Losing site a stops writes: that leaves 1 of 3",
		"To survive the loss of any site", "could not move the leader to b,", "The leader could not be moved to b for",
	} {
		if !strings.Contains(string(text), want) {
			t.Errorf("the report lacks %q: %+v", want, report.Advice)
		}
	}
}

func TestManySitesGetFewLeaders(t *testing.T) {
	l := parse(t, "site=a=1&site=b=1&site=c=1&site=d=1&site=e=1&site=f=1&rtt=a,e=1ms&rtt=a,d=90ms")
	if got := (failure{l, LinkLoss, []int{0, 1}, -1}).leaders(); !slices.Equal(got, []int{0, 1, 3, 4}) {
		t.Errorf("got %v, want both ends, the remote d and the central e", got)
	}
}

// Run tests a layout. It calls run for each batch of trials, and expects their measurements in the same order.
func Run(l Layout, run func([]Trial) ([][]Measurement, error)) (*Report, error) {
	var results [][]Measurement
	for {
		p, err := Test(l, results)
		if err != nil {
			return nil, err
		}
		if len(p.Trials) == 0 {
			return p.Report, nil
		}
		batch, err := run(p.Trials)
		if err != nil {
			return nil, err
		}
		results = append(results, batch...)
	}
}
