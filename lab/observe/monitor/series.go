package monitor

import (
	"math"
	"slices"
	"time"

	"quorumlab/lab/etcd/member"
)

// The windows are not multiples of Interval, because Prometheus 2 and 3 disagree about a sample on the boundary.
const (
	// RateWindow is the range of rates and percentiles.
	RateWindow = 11 * time.Second
	// TrendWindow is the range of leader changes and database growth.
	TrendWindow = 75 * time.Second
)

type series struct {
	member.Series
	bounds []float64
	points []point
}

type point struct {
	at     time.Duration
	values []float64
}

func (s *series) since(start time.Duration) []point {
	i := len(s.points)
	for i > 0 && s.points[i-1].at >= start {
		i--
	}
	return s.points[i:]
}

// increase returns the growth of a counter, or of one histogram bucket, in a window. Like Prometheus, it allows for
// restarts, and extrapolates to the ends of the window unless the series starts or stops inside it.
func (s *series) increase(bucket int, now, window time.Duration) (growth float64) {
	points := s.since(now - window)
	for i := 1; i < len(points); i++ {
		previous, current := points[i-1].values[bucket], points[i].values[bucket]
		if current < previous {
			previous = 0
		}
		growth += current - previous
	}
	if growth == 0 {
		return 0
	}
	first, last := points[0], points[len(points)-1]
	sampled := (last.at - first.at).Seconds()
	step := sampled / float64(len(points)-1)
	sinceZero := sampled * (first.values[bucket] / growth)
	covered := sampled
	for _, gap := range []float64{min((first.at - now + window).Seconds(), sinceZero), (now - last.at).Seconds()} {
		if gap >= 1.1*step {
			gap = step / 2
		}
		covered += gap
	}
	return growth * (covered / sampled)
}

func (s *series) rate(now time.Duration) float64 {
	return s.increase(0, now, RateWindow) / RateWindow.Seconds()
}

// p99 estimates the 99th percentile by interpolating within a bucket. It is NaN if nothing was observed.
func (s *series) p99(now time.Duration) float64 {
	counts, total := make([]float64, len(s.bounds)), 0.0
	for i := range counts {
		total = max(total, s.increase(i, now, RateWindow))
		counts[i] = total
	}
	rank := 0.99 * total
	switch i, _ := slices.BinarySearch(counts, rank); {
	case total == 0:
		return math.NaN()
	case i == 0:
		return s.bounds[0] * rank / counts[0]
	case i == len(counts)-1: // the last bucket has no upper bound
		return s.bounds[i-1]
	default:
		return s.bounds[i-1] + (s.bounds[i]-s.bounds[i-1])*(rank-counts[i-1])/(counts[i]-counts[i-1])
	}
}

// forecast fits a line to the last TrendWindow of a gauge, and returns its value one TrendWindow from now.
// It is NaN with fewer than two points.
func (s *series) forecast(now time.Duration) float64 {
	var n, sumX, sumY, sumXY, sumXX float64
	for _, p := range s.since(now - TrendWindow) {
		x, y := (p.at - now).Seconds(), p.values[0]
		n, sumX, sumY, sumXY, sumXX = n+1, sumX+x, sumY+y, sumXY+x*y, sumXX+x*x
	}
	slope := (n*sumXY - sumX*sumY) / (n*sumXX - sumX*sumX)
	return (sumY-slope*sumX)/n + slope*TrendWindow.Seconds()
}
