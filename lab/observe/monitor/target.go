package monitor

import (
	"cmp"
	"math"
	"slices"
	"time"

	"quorumlab/lab/etcd/member"
)

// target holds the recent samples of one member. Its queries return NaN if there is no data.
type target struct {
	name, id string
	up       bool
	now      time.Duration
	index    map[member.Series]*series
	sorted   []*series // keeps the order of sums and alerts stable
	readings []Reading
}

func (t *target) store(now time.Duration, scrape Scrape) {
	t.now, t.id, t.up = now, scrape.ID, scrape.Error == ""
	known := len(t.sorted)
	for key, sample := range scrape.Samples {
		s := t.index[key]
		if s == nil {
			s = &series{Series: key, bounds: sample.Bounds}
			t.index[key], t.sorted = s, append(t.sorted, s)
		}
		s.points = append(s.since(now-TrendWindow), point{now, sample.Values})
	}
	if len(t.sorted) > known {
		slices.SortFunc(t.sorted, func(a, b *series) int {
			return cmp.Or(cmp.Compare(a.To, b.To), cmp.Compare(a.Method, b.Method), cmp.Compare(a.Code, b.Code))
		})
	}
}

// all returns the series of a metric.
func (t *target) all(metric string) (found []*series) {
	for _, s := range t.sorted {
		if s.Name == metric {
			found = append(found, s)
		}
	}
	return found
}

// one returns the series of a metric without labels. It has no points if the metric was never scraped.
func (t *target) one(metric string) *series {
	return cmp.Or(t.index[member.Series{Name: metric}], &series{})
}

// value returns a gauge as of the latest scrape.
func (t *target) value(metric string) float64 {
	if points := t.one(metric).since(t.now); len(points) > 0 {
		return points[0].values[0]
	}
	return math.NaN()
}

// rate sums the per-second rates of the series of a counter that match. It is zero if there are none.
func (t *target) rate(metric string, match func(*series) bool) (sum float64) {
	for _, s := range t.all(metric) {
		if match == nil || match(s) {
			sum += s.rate(t.now)
		}
	}
	return sum
}

// worstP99 returns the highest p99 among the series of a histogram.
func (t *target) worstP99(metric string) float64 {
	worst := math.NaN()
	for _, s := range t.all(metric) {
		if v := s.p99(t.now); v > worst || math.IsNaN(worst) {
			worst = v
		}
	}
	return worst
}
