// Package metrics defines the Prometheus metrics of servers and graders. docs/host/server.md lists them.
// No label identifies a person or a workshop.
package metrics

import (
	"log/slog"
	"net/http"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"
	"github.com/prometheus/client_golang/prometheus/promhttp"
)

var (
	// Inputs does not count an input that a browser sends again.
	Inputs = prometheus.NewCounter(prometheus.CounterOpts{
		Name: "quorumlab_inputs_total",
		Help: "Learner inputs that this process stored.",
	})
	replays = prometheus.NewHistogramVec(prometheus.HistogramOpts{
		Name:    "quorumlab_replay_duration_seconds",
		Help:    "Elapsed time of one attempt to grade a run, including waits for a CPU core.",
		Buckets: prometheus.ExponentialBuckets(0.125, 2, 14),
	}, []string{"source"})
	database = prometheus.NewHistogramVec(prometheus.HistogramOpts{
		Name:    "quorumlab_database_duration_seconds",
		Help:    "Elapsed time of a query or a write transaction, including waits for a connection or a lock.",
		Buckets: prometheus.ExponentialBuckets(0.0005, 2, 15),
	}, []string{"operation"})
)

// Histograms for [Since].
var (
	WorkshopReplays = replays.WithLabelValues("workshop")
	APIReplays      = replays.WithLabelValues("api")
	DatabaseReads   = database.WithLabelValues("read")
	DatabaseWrites  = database.WithLabelValues("write")
)

// Since records the time that has passed since start.
func Since(histogram prometheus.Observer, start time.Time) {
	histogram.Observe(time.Since(start).Seconds())
}

// maxScrapes limits how many database connections concurrent scrapes can occupy.
const maxScrapes = 3

// Handler serves GET /metrics. state is nil in a process without a database.
func Handler(state StateFunc, log *slog.Logger) http.Handler {
	registry := prometheus.NewRegistry()
	registry.MustRegister(replays, collectors.NewGoCollector(),
		collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}))
	if state != nil {
		registry.MustRegister(Inputs, database, stateCollector{state, log})
	}
	mux := http.NewServeMux()
	mux.Handle("GET /metrics", promhttp.HandlerFor(registry, promhttp.HandlerOpts{MaxRequestsInFlight: maxScrapes}))
	return mux
}
