package store_test

import (
	"context"
	"fmt"
	"log/slog"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/lab/recording"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/metrics"
	"quorumlab/server/workshop/store"
	"quorumlab/server/workshop/store/queuestore"
)

// scrape returns the series of a store, without the prefix of their names.
func scrape(s *store.Store) map[string]float64 {
	page := httptest.NewRecorder()
	metrics.Handler(s.Metrics, slog.New(slog.DiscardHandler)).ServeHTTP(page, httptest.NewRequest("GET", "/metrics", nil))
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
	r := NewRoom(t, func(ctx context.Context, client string, e *workshop.Edition, decode func() (*recording.Recording, error)) (any, error) {
		<-held.Done()
		return PassAll(ctx, client, e, decode)
	})
	expect := func(name string, low, high float64) {
		t.Helper()
		if got, ok := scrape(r.Store)[name]; !ok || got < low || got > high {
			t.Errorf("%s is %v (reported: %t), want %v to %v", name, got, ok, low, high)
		}
	}
	update := func(set string, args ...any) {
		t.Helper()
		Execute(t, r.Store, "UPDATE submissions SET "+set, args...)
	}
	_, code := r.NewInstructor("Ada").NewWorkshop("W", "kill-the-leader")
	bob := r.NewVisitor()
	bob.SendForm("/join", "code", code, "name", "Bob")
	before := scrape(r.Store)

	bob.SubmitRun("kill-the-leader", bob.OwnRun("kill-the-leader", 3))
	expect("queue_length", 1, 1)
	expect("queue_stalled", 0, 0)
	update("sent = sent - ?", time.Hour.Microseconds())
	expect("queue_age_seconds", 0, 600)
	update("postponed = ?", queuestore.MaxFailures)
	expect("queue_age_seconds", 3500, 4200)
	expect("queue_stalled", 1, 1)
	release()
	WaitFor(t, "the queue is empty", func() bool { return scrape(r.Store)["queue_length"] == 0 })
	expect("queue_age_seconds", 0, 0)
	expect("queue_stalled", 0, 0)

	bob.SendNews(NewsOf(0, "a", "b"))
	bob.SendNews(NewsOf(1, "b", "c"))
	bob.SendNews(NewsOf(9, "after a gap"))
	expect("inputs_total", before["inputs_total"]+3, before["inputs_total"]+3)
	for _, name := range []string{
		`replay_duration_seconds_count{source="workshop"}`,
		`database_duration_seconds_count{operation="read"}`,
		`database_duration_seconds_count{operation="write"}`,
	} {
		expect(name, before[name]+1, 1e9)
	}
	expect("storage_used_bytes", 1e4, 1e9)
	if _, reported := before["storage_free_bytes"]; reported == OnPostgres {
		t.Errorf("free space must be reported for SQLite only; reported: %t", reported)
	}
}
