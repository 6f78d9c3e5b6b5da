package lti

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"quorumlab/server/workshop/remote"
)

type host struct{}

var testKey = sync.OnceValues(NewKey)

func (host) Now() time.Time { return time.Now() }

func (host) LTIKeys(context.Context) (Keys, error) {
	key, err := testKey()
	return Keys{key, key}, err
}

// platform grants any access token, and passes other requests to a handler.
type platform struct {
	serve http.HandlerFunc
	hosts []string // of all requests
}

func (p *platform) RoundTrip(r *http.Request) (*http.Response, error) {
	w := httptest.NewRecorder()
	if p.hosts = append(p.hosts, r.URL.Host); r.URL.Path == "/token" {
		w.Header().Set("Content-Type", "application/json")
		fmt.Fprint(w, `{"access_token":"secret","expires_in":3600}`)
	} else {
		p.serve(w, r)
	}
	return w.Result(), r.Context().Err()
}

func (p *platform) members(t *testing.T) ([]Member, error) {
	return NewTool(host{}, p).Members(t.Context(), &Platform{TokenURL: "https://lms.test/token"}, "https://lms.test/roster")
}

const onePage = `{"members":[{"user_id":"one","roles":["Learner"]}]}`

func linkTo(next, body string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Link", "<"+next+`>; rel="next"`)
		fmt.Fprint(w, body)
	}
}

func TestResponsesHaveLimits(t *testing.T) {
	for want, roster := range map[string]http.HandlerFunc{
		"larger than 4 MB": linkTo("", onePage+strings.Repeat(" ", remote.MaxResponse)),
		"200 pages":        linkTo("?more", onePage),
		"16 MB":            linkTo("?more", onePage+strings.Repeat(" ", remote.MaxResponse/2)),
		"another host":     linkTo("https://other.test/roster", onePage),
		"cannot read":      linkTo("", "<html>"),
		"302 Found": func(w http.ResponseWriter, r *http.Request) {
			http.Redirect(w, r, "https://other.test", http.StatusFound)
		},
		"deadline": func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() },
	} {
		synctest.Test(t, func(t *testing.T) {
			p, start := &platform{serve: roster}, time.Now()
			members, err := p.members(t)
			if members != nil || err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("want an error with %q, got %v and %d members", want, err, len(members))
			}
			if strings.Contains(fmt.Sprint(p.hosts), "other.test") || time.Since(start) > remote.Timeout {
				t.Errorf("%s: requests to %v in %v", want, p.hosts, time.Since(start))
			}
			if want == "16 MB" && len(p.hosts) > 10 {
				t.Errorf("%d large pages were read", len(p.hosts))
			}
		})
	}
}

func TestOnlyTheNextLinkIsFollowed(t *testing.T) {
	for header, pages := range map[string]int{
		`<?2>; rel=next`: 2, `<?1>; rel="first", <?2>; type="a"; REL="next"`: 2,
		`<?2>; rel="differences"`: 1, `<?2>; rel="last", <?3>; rel="nextish"`: 1,
	} {
		members, err := (&platform{serve: func(w http.ResponseWriter, r *http.Request) {
			if r.URL.RawQuery != "2" {
				w.Header().Set("Link", header)
			}
			fmt.Fprint(w, onePage)
		}}).members(t)
		if err != nil || len(members) != pages {
			t.Errorf("%s: %d pages, %v", header, len(members), err)
		}
	}
}

func TestSections(t *testing.T) {
	for value, want := range map[any]string{
		`["A, Monday","B"]`: `["A, Monday" "B"]`, "7,12": `["Group 7" "Group 12"]`, "": "[]", "[]": "[]",
		canvasSections: "unknown", 7: "unknown",
	} {
		names := sectionsIn(map[string]any{sectionsParameter: value})
		if got := fmt.Sprintf("%q", names); got != want && (names != nil || want != "unknown") || names == nil && want == "[]" {
			t.Errorf("%v: %#v, want %s", value, names, want)
		}
	}
}

func TestThrottlingIsNoRejection(t *testing.T) {
	for err, want := range map[error]bool{
		&StatusError{400, ""}: true, &StatusError{409, ""}: true, &StatusError{403, "not allowed"}: true,
		&StatusError{403, "403 Forbidden (Rate Limit Exceeded)"}: false, &StatusError{429, ""}: false,
		&StatusError{503, ""}: false, errors.New("connection refused"): false,
	} {
		if IsRejection(err) != want {
			t.Errorf("%v: want %v", err, want)
		}
	}
}

func TestAColumnIsCreatedWithoutItsLinkIfThatIsRefused(t *testing.T) {
	p := &platform{serve: func(w http.ResponseWriter, r *http.Request) {
		if body, _ := io.ReadAll(r.Body); strings.Contains(string(body), "resourceLinkId") {
			w.WriteHeader(http.StatusPreconditionFailed)
		}
		fmt.Fprint(w, `{"id":"https://lms.test/items/1"}`)
	}}
	lms := &Platform{TokenURL: "https://lms.test/token"}
	created, err := NewTool(host{}, p).CreateLineItem(t.Context(), lms, "https://lms.test/items", LineItem{Link: "module item"})
	if created != "https://lms.test/items/1" || err != nil {
		t.Errorf("created %q: %v", created, err)
	}
}
