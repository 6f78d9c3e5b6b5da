package metrics

import (
	"context"
	"log/slog"
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

// State holds the values that are read at each scrape.
type State struct {
	Streams          int
	Waiting, Stalled int // submissions
	OldestWaiting    time.Duration
	UsedBytes        int64
	FreeBytes        int64 // negative if unknown
}

// StateFunc reads the state. It sets Streams even if the database returns an error.
type StateFunc func(context.Context) (State, error)

// stateTimeout is below Prometheus's default scrape timeout, so that a hanging database is reported as down.
const stateTimeout = 5 * time.Second

type stateCollector struct {
	read StateFunc
	log  *slog.Logger
}

// Describe sends nothing, because the set of metrics depends on the database.
func (stateCollector) Describe(chan<- *prometheus.Desc) {}

// Collect omits unknown values: a zero would look like an empty queue.
func (c stateCollector) Collect(out chan<- prometheus.Metric) {
	gauge := func(name, help string, value float64) {
		out <- prometheus.MustNewConstMetric(prometheus.NewDesc(name, help, nil, nil), prometheus.GaugeValue, value)
	}
	ctx, cancel := context.WithTimeout(context.Background(), stateTimeout)
	defer cancel()
	state, err := c.read(ctx)
	up := 1.0
	if err != nil {
		up = 0
	}
	gauge("quorumlab_streams", "Open live teaching streams and long polls in this process.", float64(state.Streams))
	gauge("quorumlab_database_up", "Whether this scrape could read the database.", up)
	if err != nil {
		c.log.Warn("cannot read metrics from the database", "error", err.Error())
		return
	}
	gauge("quorumlab_queue_length", "Submissions that are waiting or being graded.", float64(state.Waiting))
	gauge("quorumlab_queue_age_seconds", "Age of the oldest submission in the queue.", state.OldestWaiting.Seconds())
	gauge("quorumlab_queue_stalled", "Submissions without a result after repeated attempts.", float64(state.Stalled))
	gauge("quorumlab_storage_used_bytes", "Size of the database.", float64(state.UsedBytes))
	if state.FreeBytes >= 0 {
		gauge("quorumlab_storage_free_bytes", "Free disk space in the data directory.", float64(state.FreeBytes))
	}
}
