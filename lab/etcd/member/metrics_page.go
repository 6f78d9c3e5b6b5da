package member

import (
	"io"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"
)

// histogram counts durations in buckets.
type histogram struct {
	bounds []float64 // upper bounds in seconds; the last is infinite
	counts []int64
	sum    float64
}

func newHistogram(bounds ...float64) *histogram {
	return &histogram{bounds: append(bounds, math.Inf(1)), counts: make([]int64, len(bounds)+1)}
}

func (h *histogram) observe(d time.Duration) {
	bucket, _ := slices.BinarySearch(h.bounds, d.Seconds())
	h.counts[bucket]++
	h.sum += d.Seconds()
}

// etcd's buckets for disk writes, defragmentation, round trips and gRPC calls.
func diskHistogram() histogram   { return *newHistogram(doubling(0.001, 14)...) }
func defragHistogram() histogram { return *newHistogram(doubling(0.1, 13)...) }
func rttHistogram() *histogram   { return newHistogram(doubling(0.0001, 16)...) }
func callHistogram() *histogram {
	return newHistogram(.005, .01, .025, .05, .1, .25, .5, 1, 2.5, 5, 10)
}

func doubling(first float64, count int) (bounds []float64) {
	for i := range count {
		bounds = append(bounds, math.Ldexp(first, i))
	}
	return bounds
}

// page writes metrics in Prometheus' text format
// (https://prometheus.io/docs/instrumenting/exposition_formats/).
type page struct{ families map[string]string }

// family begins a metric; its samples follow by the function that it gives.
func (p *page) family(name, kind, help string) func(labels string, v float64) {
	p.families[name] = "# HELP " + name + " " + help + "\n# TYPE " + name + " " + kind + "\n"
	return func(labels string, v float64) { p.families[name] += sample(name, labels, v) }
}

func sample(name, labels string, v float64) string {
	if labels != "" {
		name += "{" + labels + "}"
	}
	return name + " " + strconv.FormatFloat(v, 'g', -1, 64) + "\n"
}

func (p *page) gauge(name, help string, v float64)   { p.family(name, "gauge", help)("", v) }
func (p *page) counter(name, help string, v float64) { p.family(name, "counter", help)("", v) }

// counters writes one sample per label set. Like Prometheus, it omits a family that has no samples.
func (p *page) counters(name, help string, values map[string]int64) {
	if len(values) == 0 {
		return
	}
	add := p.family(name, "counter", help)
	for _, labels := range slices.Sorted(maps.Keys(values)) {
		add(labels, float64(values[labels]))
	}
}

func (p *page) histogram(name, help string, of map[string]*histogram) {
	p.family(name, "histogram", help)
	var b strings.Builder
	for _, labels := range slices.Sorted(maps.Keys(of)) {
		h := of[labels]
		comma := ""
		if labels != "" {
			comma = ","
		}
		total := int64(0)
		for i, n := range h.counts {
			total += n
			le := strconv.FormatFloat(h.bounds[i], 'g', -1, 64)
			b.WriteString(sample(name+"_bucket", labels+comma+`le="`+le+`"`, float64(total)))
		}
		b.WriteString(sample(name+"_sum", labels, h.sum))
		b.WriteString(sample(name+"_count", labels, float64(total)))
	}
	p.families[name] += b.String()
}

func (p *page) write(w io.Writer) {
	for _, name := range slices.Sorted(maps.Keys(p.families)) {
		_, _ = io.WriteString(w, p.families[name])
	}
}

func truth(b bool) float64 {
	if b {
		return 1
	}
	return 0
}
