package layouts

import (
	"encoding/json"
	"math"
	"slices"

	"quorumlab/internal/layout"
	"quorumlab/internal/test/realetcd"
)

// AccuracyFile is where package layout keeps the result of [Accuracy].
const AccuracyFile = "internal/layout/accuracy.json"

// Accuracy returns the text of [AccuracyFile] for the saved records of all layouts.
func Accuracy(repo realetcd.Repository) (string, error) {
	var a layout.Accuracy
	var latencies, pauses []Figure
	for _, l := range All() {
		r, err := l.Load(repo)
		if err == nil {
			err = r.Check()
		}
		if err != nil {
			return "", err
		}
		c, err := r.Compare()
		if err != nil {
			return "", err
		}
		a.Etcd, a.Layouts = r.Etcd, a.Layouts+1
		for _, row := range c.Rows[1:] { // a report lists the healthy cluster separately
			if a.Rows++; row.Agrees() {
				a.WritableAgree++
			}
		}
		latencies, pauses = append(latencies, c.Latencies...), append(pauses, c.Pauses...)
	}
	a.LatencyError, a.PauseError = ErrorOf(latencies), ErrorOf(pauses)
	var gaps []float64
	for _, f := range latencies {
		gaps = append(gaps, math.Round(10*(f.Etcd-f.Lab))/10)
	}
	long := slices.DeleteFunc(latencies, func(f Figure) bool { return f.Lab <= layout.LongLatencyMs })
	a.LatencyGapMs, a.LongLatencyError = median(gaps), ErrorOf(long)
	text, err := json.MarshalIndent(a, "", "  ")
	return string(text) + "\n", err
}

// ErrorOf returns the median and the worst error of some figures, to three decimals.
func ErrorOf(figures []Figure) layout.Error {
	if len(figures) == 0 {
		return layout.Error{}
	}
	var errors []float64
	for _, f := range figures {
		errors = append(errors, math.Round(1000*f.Error())/1000)
	}
	return layout.Error{Median: median(errors), Worst: slices.Max(errors)}
}
