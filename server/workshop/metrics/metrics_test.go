package metrics

import (
	"context"
	"errors"
	"log/slog"
	"net/http/httptest"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func scrape(state State, err error) string {
	page := httptest.NewRecorder()
	read := func(context.Context) (State, error) { return state, err }
	Handler(read, slog.New(slog.DiscardHandler)).ServeHTTP(page, httptest.NewRequest("GET", "/metrics", nil))
	return page.Body.String()
}

func TestOutageDoesNotLookLikeAnEmptyQueue(t *testing.T) {
	page := scrape(State{Streams: 7}, errors.New("down"))
	for text, want := range map[string]bool{
		"\nquorumlab_database_up 0\n": true, "\nquorumlab_streams 7\n": true,
		"quorumlab_queue_": false, "quorumlab_storage_": false,
	} {
		if strings.Contains(page, text) != want {
			t.Errorf("contains %q: got %t, want %t", text, !want, want)
		}
	}
}

func TestDocumentationListsEveryMetric(t *testing.T) {
	manual, err := os.ReadFile("../../../docs/host/server.md")
	if err != nil {
		t.Fatal(err)
	}
	names := func(prefix, text string) (all []string) {
		for _, match := range regexp.MustCompile("(?m)^"+prefix+`(quorumlab_\w+)`).FindAllStringSubmatch(text, -1) {
			all = append(all, match[1])
		}
		slices.Sort(all)
		return all
	}
	documented, served := names("\\| `", string(manual)), names("# TYPE ", scrape(State{}, nil))
	if len(served) == 0 || !slices.Equal(documented, served) {
		t.Errorf("documented: %v\nserved: %v", documented, served)
	}
}

func TestPromtoolAcceptsTheMetrics_slow(t *testing.T) {
	check := exec.Command("promtool", "check", "metrics")
	if check.Err != nil && os.Getenv("CI") == "" {
		t.Skip("promtool is not installed; run `make tools`")
	}
	check.Stdin = strings.NewReader(scrape(State{}, nil))
	if out, err := check.CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, out)
	}
}
