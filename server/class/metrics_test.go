package class

import (
	"context"
	"fmt"
	"log/slog"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"quorumlab/lab/recording"
	"quorumlab/server/internal/metrics"
)

// scrape returns the series of a store, without the prefix of their names.
func scrape(store *Store) map[string]float64 {
	page := httptest.NewRecorder()
	metrics.Handler(store.Metrics, slog.New(slog.DiscardHandler)).ServeHTTP(page, httptest.NewRequest("GET", "/metrics", nil))
	series := map[string]float64{}
	for line := range strings.Lines(page.Body.String()) {
		var name string
		var value float64
		if _, err := fmt.Sscanf(line, "quorumlab_%s %g", &name, &value); err == nil {
			series[name] = value
		}
	}
	return series
}

// The counters belong to the process, so this test must not run in parallel with others.
func TestMetrics(t *testing.T) {
	held, release := context.WithCancel(t.Context())
	defer release()
	r := newRoom(t, func(ctx context.Context, client string, e *Edition, decode func() (*recording.Recording, error)) (any, error) {
		<-held.Done()
		return pass(ctx, client, e, decode)
	})
	expect := func(name string, low, high float64) {
		t.Helper()
		if got, ok := scrape(r.store)[name]; !ok || got < low || got > high {
			t.Errorf("%s is %v (reported: %t), want %v to %v", name, got, ok, low, high)
		}
	}
	update := func(set string, args ...any) {
		t.Helper()
		execute(t, r.store, "UPDATE submissions SET "+set, args...)
	}
	_, code := r.instructor("Ada").workshop("W", "kill-the-leader")
	bob := r.visitor()
	bob.post("/join", "code", code, "name", "Bob")
	before := scrape(r.store)

	bob.handIn("kill-the-leader", bob.run("kill-the-leader", 3))
	expect("queue_length", 1, 1)
	expect("queue_stalled", 0, 0)
	update("sent = sent - ?", time.Hour.Microseconds())
	expect("queue_age_seconds", 0, 600)
	update("postponed = ?", maxFailures)
	expect("queue_age_seconds", 3500, 4200)
	expect("queue_stalled", 1, 1)
	release()
	waitFor(t, "the queue is empty", func() bool { return scrape(r.store)["queue_length"] == 0 })
	expect("queue_age_seconds", 0, 0)
	expect("queue_stalled", 0, 0)

	bob.tell(news(0, "a", "b"))
	bob.tell(news(1, "b", "c"))
	bob.tell(news(9, "after a gap"))
	expect("inputs_total", before["inputs_total"]+3, before["inputs_total"]+3)
	for _, name := range []string{
		`replay_duration_seconds_count{source="workshop"}`,
		`database_duration_seconds_count{operation="read"}`,
		`database_duration_seconds_count{operation="write"}`,
	} {
		expect(name, before[name]+1, 1e9)
	}
	expect("storage_used_bytes", 1e4, 1e9)
	if _, reported := before["storage_free_bytes"]; reported == onPostgres {
		t.Errorf("free space must be reported for SQLite only; reported: %t", reported)
	}
}
