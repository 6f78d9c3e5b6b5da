package layout

import (
	"cmp"
	"fmt"
	"slices"
)

// sample is a trial with its measurements, which are indexed by site.
type sample struct {
	Trial
	before, after []Measurement
}

// writers counts the sites that could write after the failure.
func (s sample) writers() (sites int) {
	for _, m := range s.after {
		if m.OK {
			sites++
		}
	}
	return sites
}

func (s sample) elected() bool {
	return s.after[0].Leader != "" && (s.after[0].Leader != s.before[0].Leader || s.after[0].Term != s.before[0].Term)
}

// pause returns the time until the last site that resumed had a write acknowledged. Without an election, that time is
// only a write's latency, and the pause is 0.
func (s sample) pause() (ms float64) {
	for _, m := range s.after {
		if m.OK && s.elected() {
			ms = max(ms, millis(m.WaitMicros))
		}
	}
	return ms
}

// Summarize returns the row of a failure, or of "none", from some of its trials. results[i] belongs to trials[i].
func Summarize(l Layout, name string, trials []Trial, results [][]Measurement) (Row, error) {
	if err := l.Check(); err != nil {
		return Row{}, err
	}
	for _, f := range append(l.failures(), l.healthy()) {
		if f.name() == name && len(trials) > 0 && len(trials) == len(results) {
			return f.summarize(trials, results)
		}
	}
	return Row{}, fmt.Errorf("there are no results for the failure %q", name)
}

func (f failure) summarize(trials []Trial, results [][]Measurement) (Row, error) {
	sites := len(f.Sites)
	want := 2 * sites
	if f.kind == None {
		want = sites // one measurement is both before and after
	}
	var samples []sample
	for i, trial := range trials {
		if len(results[i]) != want {
			return Row{}, fmt.Errorf("%s, seed %d: expected %d measurements, not %d", f.name(), trial.Seed, want, len(results[i]))
		}
		samples = append(samples, sample{trial, results[i][:sites], results[i][want-sites:]})
	}
	row := Row{
		Failure: f.name(), Kind: f.kind, Sites: f.siteNames(), Outcome: f.outcome(samples), DependsOnLeader: []string{},
		Run: representative(samples).Trial, Cases: f.cases(samples), unplaced: f.unplaced(samples),
	}
	if f.member >= 0 {
		row.Member = memberName(f.member)
	}
	for _, latency := range row.Latency {
		if latency.After != nil && !slices.Contains(row.WritableFrom, latency.Site) {
			row.DependsOnLeader = append(row.DependsOnLeader, latency.Site)
		}
	}
	row.Summary = f.describe(row)
	return row, nil
}

// cases groups samples by where the leader really was, because a transfer to a distant member can fail.
func (f failure) cases(samples []sample) (cases []Case) {
	type location struct {
		site string
		lost bool
	}
	groups := map[location][]sample{}
	for _, s := range samples {
		var at location
		if leader := f.Layout.member(s.before[0].Leader); leader >= 0 {
			at = location{f.Sites[f.siteOf(leader)].Name, f.takes(leader)}
		}
		groups[at] = append(groups[at], s)
	}
	for _, site := range append(f.names(), "") {
		for _, lost := range []bool{true, false} {
			group := groups[location{site, lost}]
			if group == nil {
				continue
			}
			c := Case{Leader: site, LeaderLost: lost, Outcome: f.outcome(group)}
			for _, s := range group {
				result := TrialResult{Seed: s.Seed, Lines: s.Lines, Writable: s.writers() > 0, PauseMs: s.pause()}
				if s.elected() {
					result.NewLeader = s.after[0].Leader
				}
				c.Trials = append(c.Trials, result)
			}
			cases = append(cases, c)
		}
	}
	return cases
}

// unplaced returns the sites that were to have the leader in some sample, but had it in none.
func (l Layout) unplaced(samples []sample) (sites []string) {
	for i, site := range l.Sites {
		isHere := func(member string) bool { return slices.Contains(l.membersOf(i), l.member(member)) }
		if slices.ContainsFunc(samples, func(s sample) bool { return isHere(s.leader()) }) &&
			!slices.ContainsFunc(samples, func(s sample) bool { return isHere(s.before[0].Leader) }) {
			sites = append(sites, site.Name)
		}
	}
	return sites
}

func (f failure) outcome(samples []sample) Outcome {
	o := Outcome{Writable: !slices.ContainsFunc(samples, func(s sample) bool { return s.writers() == 0 }), WritableFrom: []string{}}
	for i, site := range f.Sites {
		var before, after []Measurement
		for _, s := range samples {
			before, after = append(before, s.before[i]), append(after, s.after[i])
		}
		o.Latency = append(o.Latency, Latency{site.Name, f.healthy().latency(before), f.latency(after)})
		if !slices.ContainsFunc(after, func(m Measurement) bool { return !m.OK }) {
			o.WritableFrom = append(o.WritableFrom, site.Name)
		}
	}
	if o.Writable {
		var pauses []float64
		for _, s := range paused(samples) {
			pauses = append(pauses, s.pause())
		}
		all := cmp.Or(spread(pauses), &Spread{})
		o.Pause = &Pause{all.MedianMs, all.MaxMs}
	}
	return o
}

// latency summarizes one site's measurements. Any member can be the leader, so in the median, each site of the leader
// counts once for each of its running members, however many trials had the leader there.
func (f failure) latency(measurements []Measurement) *Spread {
	var all, medians []float64
	byLeader := map[int][]float64{}
	for _, m := range measurements {
		site := -1
		if leader := f.Layout.member(m.Leader); leader >= 0 {
			site = f.siteOf(leader)
		}
		if m.OK {
			all, byLeader[site] = append(all, millis(m.LatencyMicros)), append(byLeader[site], millis(m.LatencyMicros))
		}
	}
	for site, values := range byLeader {
		weight := 1
		if site >= 0 {
			weight = max(1, len(slices.DeleteFunc(f.membersOf(site), f.takes)))
		}
		medians = append(medians, slices.Repeat([]float64{spread(values).MedianMs}, weight)...)
	}
	result := spread(all)
	if result != nil {
		result.MedianMs = spread(medians).MedianMs
	}
	return result
}

// paused returns the samples that have a pause, shortest first.
func paused(samples []sample) []sample {
	samples = slices.DeleteFunc(slices.Clone(samples), func(s sample) bool { return s.pause() == 0 })
	slices.SortStableFunc(samples, func(a, b sample) int { return cmp.Compare(a.pause(), b.pause()) })
	return samples
}

// representative returns a sample in which writes stop, or else the one with the median pause, or else one in which
// the fewest sites write.
func representative(samples []sample) sample {
	worst := slices.MinFunc(samples, func(a, b sample) int { return a.writers() - b.writers() })
	if elections := paused(samples); len(elections) > 0 && worst.writers() > 0 {
		return elections[len(elections)/2]
	}
	return worst
}

// spread returns nil for no values. Of two middle values it takes the larger, so that the median is that of a trial.
func spread(values []float64) *Spread {
	if len(values) == 0 {
		return nil
	}
	slices.Sort(values)
	return &Spread{values[0], values[len(values)/2], values[len(values)-1]}
}
