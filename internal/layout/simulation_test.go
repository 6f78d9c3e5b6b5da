package layout_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"quorumlab/internal/layout"
	"quorumlab/internal/test/realetcd"
	"quorumlab/internal/test/simtest"
	"quorumlab/internal/test/simtest/native"
	"quorumlab/server/engine"
)

// player runs a trial in the simulation.
type player func(layout.Trial) []layout.Measurement

// simulate runs a check with the rule for native runs.
func simulate(t *testing.T, seed uint64, check func(run player, seed uint64) (problems []string)) {
	t.Helper()
	native.Check(t, seed, func(start native.Starter, seed uint64) (problems []string) {
		begin := func(o *engine.PlayOptions, see func([]byte)) (engine.Running, error) {
			return start(o.World, o.Seed, see)
		}
		run := func(trial layout.Trial) []layout.Measurement {
			measured, err := realetcd.MeasureInLab(begin, trial)
			if err != nil {
				problems = append(problems, err.Error())
			}
			return measured
		}
		found := check(run, seed)
		return append(problems, found...)
	})
}

func (p player) all(trials []layout.Trial) (results [][]layout.Measurement, _ error) {
	for _, trial := range trials {
		results = append(results, p(trial))
	}
	return results, nil
}

// randomLayout has 1 to 9 members in up to 5 sites, with timeouts that meet the tuning guide.
func randomLayout(random *rand.Rand) layout.Layout {
	l := layout.Default()
	l.Seeds, l.FsyncMs = 1, float64(1+random.IntN(10))
	members := 1 + random.IntN(9)
	for i := range min(members, 1+random.IntN(5)) {
		name := fmt.Sprint("s", i)
		for _, other := range l.Sites {
			l.RoundTrips = append(l.RoundTrips, layout.RoundTrip{Between: []string{other.Name, name}, Ms: float64(1 + random.IntN(100))})
		}
		l.Sites = append(l.Sites, layout.Site{Name: name, Members: 1})
	}
	for range members - len(l.Sites) {
		l.Sites[random.IntN(len(l.Sites))].Members++
	}
	return l
}

// The cluster is writable after a site loss exactly if a majority remains, and then from every site that has a member.
func TestSiteLossesFollowQuorumArithmetic(t *testing.T) {
	from, to := simtest.Seeds(0, 20, 200)
	for seed := from; seed < to; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			l := randomLayout(rand.New(rand.NewPCG(uint64(seed), 0)))
			simulate(t, uint64(seed+1), func(run player, seed uint64) (problems []string) {
				rows, err := siteLosses(l, rand.New(rand.NewPCG(seed, 1)), run)
				if err != nil {
					return []string{err.Error()}
				}
				for _, row := range rows {
					if want := survivors(l, row); row.Writable != (want != nil) || !slices.Equal(row.WritableFrom, want) {
						problems = append(problems, fmt.Sprintf("%s: %s: writable from %v, want %v; seed %d, %q",
							l.Command(), row.Failure, row.WritableFrom, want, row.Run.Seed, row.Run.Lines))
					}
				}
				return problems
			})
		})
	}
}

// siteLosses runs one of the planned trials for the loss of each site, and one for a loss during maintenance.
func siteLosses(l layout.Layout, random *rand.Rand, run player) (rows []layout.Row, _ error) {
	planned := layout.PlannedTrials(l)
	random.Shuffle(len(planned), func(i, j int) { planned[i], planned[j] = planned[j], planned[i] })
	seen := map[string]bool{}
	for _, trial := range planned {
		key := trial.Failure
		if strings.Contains(key, "maintenance") {
			key = "maintenance"
		}
		if !strings.HasPrefix(trial.Failure, "site ") || seen[key] {
			continue
		}
		seen[key], trial.Seed = true, uint64(random.Uint32())
		row, err := layout.Summarize(l, trial.Failure, []layout.Trial{trial}, [][]layout.Measurement{run(trial)})
		if err != nil {
			return nil, err
		}
		rows = append(rows, row)
	}
	return rows, nil
}

// survivors returns the sites that still have a member, or nil if those members are not a majority.
func survivors(l layout.Layout, row layout.Row) (sites []string) {
	all, running := 0, 0
	for _, site := range l.Sites {
		for range site.Members {
			if all++; site.Name != row.Sites[0] && fmt.Sprint("m", all) != row.Member {
				running, sites = running+1, append(sites, site.Name)
			}
		}
	}
	if 2*running <= all {
		return nil
	}
	return slices.Compact(sites)
}

func TestReports_slow(t *testing.T) {
	for link, want := range map[string]map[string]string{ // by row, or by kind of advice
		"site=a=1": {
			"none": "Writes succeed from a.", "member m1": "Writes stop: no member is left.",
			"change": "add 2 members in a. With 3 members, the simulated cluster survived",
		},
		"site=a=2&site=b=1&rtt=40ms": {
			"member m3": "if m3 was the leader", "site a": "that leaves 1 of 3 members, and a quorum is 2",
			"link a,b": "Writes continue from a. They pause for", "stops": "Losing site a stops writes",
			"change": "It needs no more members, and a write then takes 41 ms to 81 ms instead of 1.6 ms to 81 ms.", "leader": "move-leader",
		},
		"site=a=1&site=b=1&site=c=1": {
			"link a,b": "from c without a pause. Whether a and b can write depends on where the leader is.",
			"stops":    "Losing site a during maintenance of m2 in b stops writes",
			"links":    "between a and b", "change": "With 1+1+1+1+1 members and 10 ms to a new site, the simulated cluster survived " +
				"the worst such loss. It needs 5 members instead of 3, and a write still takes 11 ms to 21 ms.",
		},
		"site=a=1&site=b=1&rtt=5s": {
			"stops": "even without a failure", "timeouts": "Set --heartbeat-interval=5000 --election-timeout=50000",
		},
	} {
		t.Run(link, func(t *testing.T) {
			l, err := layout.Parse(link + "&seeds=1")
			if err != nil {
				t.Fatal(err)
			}
			simulate(t, 1, func(run player, seed uint64) (problems []string) {
				varied := player(func(trial layout.Trial) []layout.Measurement {
					trial.Seed += seed - 1
					return run(trial)
				})
				report, err := layout.Run(l, varied.all)
				if err != nil {
					return []string{err.Error()}
				}
				got := map[string]string{}
				for _, row := range append(report.Rows, *report.Healthy) {
					got[row.Failure] = row.Summary
				}
				for _, advice := range report.Advice {
					got[advice.Kind] = advice.Text
				}
				for key, text := range want {
					if !strings.Contains(got[key], text) {
						problems = append(problems, fmt.Sprintf("%s: got %q, want %q", key, got[key], text))
					}
				}
				return problems
			})
		})
	}
}
