package layouts

import (
	"fmt"
	"maps"
	"math"
	"slices"

	"quorumlab/internal/layout"
)

// Comparison sets the lab's results for a layout against etcd's.
type Comparison struct {
	Rows              []RowPair // one for each failure, starting with "none"
	Latencies, Pauses []Figure
}

// RowPair is one failure on both sides.
type RowPair struct{ Etcd, Lab layout.Row }

// Agrees reports whether both sides can write from the same sites, in the row and for each location of the leader.
func (p RowPair) Agrees() bool { return Writers(p.Etcd) == Writers(p.Lab) }

// Writers describes all that a row says about whether writes continue.
func Writers(row layout.Row) string {
	text := fmt.Sprint("writable=", row.Writable, " from ", row.WritableFrom)
	for _, c := range row.Cases {
		text += fmt.Sprintf("; leader in %s: %v", c.Leader, c.WritableFrom)
	}
	return text
}

// Figure is a median on both sides, in milliseconds.
type Figure struct {
	Subject   string
	Etcd, Lab float64
}

// Error returns the difference as a fraction of etcd's value.
func (f Figure) Error() float64 { return math.Abs(f.Lab-f.Etcd) / f.Etcd }

func (f Figure) String() string {
	return fmt.Sprintf("%s: etcd %.1f ms, lab %.1f ms (%+.0f%%)", f.Subject, f.Etcd, f.Lab, 100*(f.Lab-f.Etcd)/f.Etcd)
}

// Compare compares the runs of a record. A run counts on each side for which it has measurements.
func (r *Record) Compare() (*Comparison, error) {
	onEtcd := func(run Run) []layout.Measurement { return run.Etcd }
	inLab := func(run Run) []layout.Measurement { return run.Lab }
	plan, err := layout.Test(r.Layout.Layout, nil)
	if err != nil {
		return nil, err
	}
	c := &Comparison{}
	for _, failure := range append([]string{string(layout.None)}, plan.Report.Failures...) {
		var p RowPair
		if p.Etcd, err = r.row(failure, onEtcd); err != nil {
			return nil, fmt.Errorf("%s on etcd: %w", r.Layout.Name, err)
		}
		if p.Lab, err = r.row(failure, inLab); err != nil {
			return nil, fmt.Errorf("%s in the lab: %w", r.Layout.Name, err)
		}
		c.Rows = append(c.Rows, p)
		if p.Etcd.Pause != nil && p.Lab.Pause != nil && p.Etcd.Pause.MedianMs+p.Lab.Pause.MedianMs > 0 {
			c.Pauses = append(c.Pauses, Figure{failure, p.Etcd.Pause.MedianMs, p.Lab.Pause.MedianMs})
		}
	}
	etcd, lab := r.latencies(plan.Report.Members, onEtcd), r.latencies(plan.Report.Members, inLab)
	for _, subject := range slices.Sorted(maps.Keys(etcd)) {
		if lab[subject] != nil {
			c.Latencies = append(c.Latencies, Figure{subject, median(etcd[subject]), median(lab[subject])})
		}
	}
	return c, nil
}

type side func(Run) []layout.Measurement

func (r *Record) row(failure string, measured side) (layout.Row, error) {
	var trials []layout.Trial
	var results [][]layout.Measurement
	for _, run := range r.Runs {
		if run.Trial.Failure == failure && measured(run) != nil {
			trials, results = append(trials, run.Trial), append(results, measured(run))
		}
	}
	return layout.Summarize(r.Layout.Layout, failure, trials, results)
}

// latencies groups a side's latencies by failure, site and the leader's site at the time. The winner of an election is
// random and can double a latency, so a median over all winners would compare the luck of two small samples.
func (r *Record) latencies(members []layout.Member, measured side) map[string][]float64 {
	siteOf := map[string]string{}
	for _, m := range members {
		siteOf[m.Name] = m.Site
	}
	groups := map[string][]float64{}
	for _, run := range r.Runs {
		for i, m := range measured(run) {
			failure := run.Trial.Failure
			if i < len(r.Layout.Sites) { // measured before the failure
				failure = string(layout.None)
			}
			if m.OK {
				subject := fmt.Sprintf("%s, from %s, leader in %s", failure, m.Site, siteOf[m.Leader])
				groups[subject] = append(groups[subject], float64(m.LatencyMicros)/1000)
			}
		}
	}
	return groups
}

// median is the larger of two middle values, as in a report.
func median(values []float64) float64 { return slices.Sorted(slices.Values(values))[len(values)/2] }
