// Package upgradetest opens the databases that earlier releases wrote.
package upgradetest

import (
	"compress/gzip"
	"encoding/json"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/lab/recording"
	"quorumlab/server"
	"quorumlab/server/workshop/grading"
	"quorumlab/server/workshop/store"
	"quorumlab/server/workshop/web"
	"quorumlab/server/workshop/web/handler"
)

func TestMain(m *testing.M) { RunTests(m) }

// serveSample serves a release's database until the test ends, and returns the server's URL.
func serveSample(t *testing.T, s *store.Store) string {
	const frame = `<title></title><div id="class-content"></div>`
	judging := grading.NewJudging(s, nil, nil, Discard)
	workshops, err := web.New(handler.Config{Store: s, Judging: judging, Frame: []byte(frame), Log: Discard})
	NoError(t, err)
	site := httptest.NewServer(server.New(server.Config{Static: http.NotFoundHandler(), Class: workshops.Mount, Log: Discard}))
	t.Cleanup(func() { site.Close(); _ = s.Close() })
	return site.URL
}

// browser stores cookies and follows redirects.
type browser struct {
	t      *testing.T
	site   string
	client http.Client
}

func newBrowser(t *testing.T, site string) *browser {
	jar, err := cookiejar.New(nil)
	NoError(t, err)
	return &browser{t, site, http.Client{Jar: jar}}
}

func (b *browser) read(response *http.Response, err error) (status int, body string) {
	NoError(b.t, err)
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	NoError(b.t, err)
	return response.StatusCode, string(text)
}

func (b *browser) get(path string) (int, string) { return b.read(b.client.Get(b.site + path)) }

func (b *browser) post(path, form string) (int, string) {
	return b.read(b.client.Post(b.site+path, "application/x-www-form-urlencoded", strings.NewReader(form)))
}

func (b *browser) signIn(name, password string) *browser {
	b.t.Helper()
	if status, _ := b.post("/class/sign-in", url.Values{"name": {name}, "password": {password}}.Encode()); status != 200 {
		b.t.Fatalf("signing in as %s: status %d", name, status)
	}
	return b
}

// expect checks that a page loads and contains some texts.
func (b *browser) expect(path string, texts ...string) string {
	b.t.Helper()
	status, body := b.get(path)
	if status != 200 {
		b.t.Errorf("%s: status %d", path, status)
	}
	ExpectText(b.t, body, texts...)
	return body
}

// extends reports whether an export is a released one, plus learner IDs, marks of viewed solutions and columns at the end.
func extends(got, released string) bool {
	got = regexp.MustCompile(`"id": "[a-z0-9]{16}",\s+"name"`).ReplaceAllString(got, `"name"`)
	got = regexp.MustCompile(`,\s+"afterSolution": true`).ReplaceAllString(got, "")
	return slices.EqualFunc(strings.Split(got, "\r\n"), strings.Split(released, "\r\n"), func(line, old string) bool {
		return line == old || strings.HasPrefix(line, old+",")
	})
}

func TestAStoredWorkshopKeepsItsSolutionsOpen(t *testing.T) {
	s := OpenStore(t, ReleasedData(t))
	w, err := s.Records.WorkshopByID(t.Context(), ReleasedWorkshop)
	NoError(t, err)
	if !w.Solutions || w.WithholdSolutions || w.SolutionCost != 0 {
		t.Errorf("the settings are %+v", w.Rules)
	}
	if played := Column(t, s, "SELECT exercise FROM works WHERE revealed = 1"); !slices.Equal(played, []string{"put-and-get"}) {
		t.Errorf("the runs that play a solution are of %q", played)
	}
}

func TestWorkshopOfC7c4cfd(t *testing.T) {
	site := serveSample(t, OpenStore(t, ReleasedData(t)))
	instructor, workshop := newBrowser(t, site), "/class/w/"+ReleasedWorkshop
	instructor.signIn("instructor", "fixture open password")
	for _, name := range []string{"grades.csv", "grades.moodle.csv", "grades.canvas.csv", "grades.json"} {
		if _, got := instructor.get(workshop + "/" + name); !extends(got, ReadFile(t, ReleasedDir, name)) {
			t.Errorf("%s differs from the release's export:\n%s", name, got)
		}
	}
	for page, want := range map[string]string{
		"": "Learner Six", "/wall": "2FS Y9W", "/grades": "Learner Four", "/people": "five@example.org",
		"/grades/pjbvbumidzgc5u5h/kill-the-leader": "Opened a hint", "/items": "Exam: all tasks", "/statistics": "2 of 2",
		"/settings": "L. Two and Learner Two are one person",
	} {
		if _, got := instructor.get(workshop + page); !strings.Contains(got, want) || strings.Contains(got, "missing") {
			t.Errorf("page %q: want %q and no missing lab:\n%s", page, want, got)
		}
	}
	learner := newBrowser(t, site)
	// That release left a roster entry unclaimed after a merge.
	if status, _ := learner.post("/join", "code=2FSY9W&name=Learner+Two"); status != 422 {
		t.Errorf("joining as a merged person: %d", status)
	}
	for _, test := range []struct{ path, want string }{
		{"/join/p7kcnecx4tnzih6bj625qtazwi", "You are Learner One"},
		{"/my/everything.json", `"cka-backup":{"passed":true`},
		{"/join/ect2t5chlzihbrpnf4wlzi5fd5", "You are Learner Two"},
		{"/api/v1/class/runs", `"put-and-get":"passed"`},
		{"/join/fz7s6o5zef5itwvjlalj7zhxk5", "You are Learner Three"},
	} {
		if _, got := learner.get(test.path); !strings.Contains(got, test.want) {
			t.Errorf("%s: want %q:\n%s", test.path, test.want, got)
		}
	}
	var work struct{ Recording recording.Recording }
	_, body := learner.get("/api/v1/class/work/put-and-get")
	NoError(t, json.Unmarshal([]byte(body), &work))
	if len(work.Recording.Inputs) != 4 || !strings.HasPrefix(work.Recording.Lab, "8ba8135f11") {
		t.Errorf("the unfinished run: %s", body)
	}
}

const sampleOf77b16443 = "testdata/77b16443/"

func TestWorkshopOf77b16443(t *testing.T) {
	checkWorkshopOf77b16443(t, restoreSample(t, sampleOf77b16443))
}

func TestPostgresDumpOf77b16443(t *testing.T) {
	checkWorkshopOf77b16443(t, loadDump(t, sampleOf77b16443))
}

func restoreSample(t *testing.T, sample string) *store.Store {
	dir := t.TempDir()
	_, err := store.Restore(t.Context(), dir, filepath.Join(sample, "class.sqlite"))
	NoError(t, err)
	return OpenStore(t, dir)
}

func loadDump(t *testing.T, sample string) *store.Store {
	database := EmptyDatabase(t)
	dump, err := os.Open(filepath.Join(sample, "class.postgres.sql.gz"))
	NoError(t, err)
	defer dump.Close()
	statements, err := gzip.NewReader(dump)
	NoError(t, err)
	NoError(t, PostgresServer.Load(database, statements))
	s, err := store.OpenPostgres(t.Context(), database, Discard)
	NoError(t, err)
	return s
}

func checkWorkshopOf77b16443(t *testing.T, s *store.Store) {
	// A raised hand expires, so the clock stays on the day of the sample.
	s.SetClock(func() time.Time { return time.Date(2026, 12, 25, 19, 0, 0, 0, time.UTC) })
	const workshop, presentation = "/class/w/2m3um6ggrhre6nsc", "/live/nnwrxepaniynaqrp/recording.json"
	site := serveSample(t, s)
	owner := newBrowser(t, site).signIn("instructor", "fixture open password")
	for _, name := range []string{"grades.csv", "grades.moodle.csv", "grades.canvas.csv", "grades.json"} {
		// Canvas took that release's last four headings for assignments.
		got := strings.NewReplacer(" (Final Points)", "", " (not a Final Grade)", "").Replace(owner.expect(workshop + "/" + name))
		if got != ReadFile(t, sampleOf77b16443, name) {
			t.Errorf("%s differs from the release's export:\n%s", name, got)
		}
	}
	for page, texts := range map[string][]string{
		"":                         {"Learner Six", "1 raised hand", "Which member should I back up?"},
		"/wall":                    {"UFS QYE"},
		"/grades":                  {"Learner Four", ">2.5<"},
		"/people":                  {"learner.five@example.org"},
		"/people/iokjkojsjbjbq2pv": {"2036-01-15T12:00", "Attempt 2"},
		"/people/amzznmxnnugt4eur": {"2036-01-15T12:00"},
		"/staff":                   {"colleague", "assistant"},
		"/items":                   {"Exam: all tasks", "On-call incident (easy)"},
		"/history":                 {"Imported a roster: 5 added"},
		"/live":                    {"First writes"},
		presentation:               {"One follower stops", `{"answer":"Yes","count":1}`, `"from":126,"to":2828`},
	} {
		ExpectNoText(t, owner.expect(workshop+page, texts...), "missing")
	}
	for name, want := range map[string]int{"colleague": 200, "assistant": 403} {
		staff := newBrowser(t, site).signIn(name, "fixture "+name+" password")
		staff.expect(workshop+"/grades", "Learner One")
		if status, _ := staff.get(workshop + "/items/add"); status != want {
			t.Errorf("%s adding items: status %d, want %d", name, status, want)
		}
	}

	learner := newBrowser(t, site)
	learner.expect("/join/2ombrlzowek3q4gmqqepzgdgp6", "You are Learner One", "Unfinished, verified so far: 2 of 4 points")
	learner.expect("/api/v1/class/work/kill-the-leader", `"run":"19hi6yeoxclurhvpge29j758"`, `"lab":"ee20adfe`)
	learner.expect("/my"+presentation+"?run=0abf03o5bkc3rnl5ppm5d10r", `"ticks":2828`, "etcdctl put", `"cues":[]`)
	ExpectNoText(t, learner.expect("/join/rggmkdn7726j5xxo7ikda3sbo7", "You are Learner Two", "5 of 5 points"), "Late")
	learner.expect("/api/v1/class/runs", `"attemptsLeft":0`, `"on-call-easy":"passed"`, `"runbook-backup":"passed"`)
	learner.expect("/join/y4kfbretcg2mxn4y2bkdinl3hc", "You are Learner Three", "Late: 2 of 4 points")
	learner.expect("/join/ejfkfcbvsms5aprbansuoflt3t", "You are Learner Four", "set by staff: Shown at the whiteboard", "2036")
	learner.expect("/api/v1/class/drafts/runbook-backup", "etcdctl snapshot save backup.db")
	learner.expect("/my/help.json", `"message":"Which member should I back up?","place":1`)
	_, page := learner.post("/join", "code=UFSQYE&name=Learner+Five&identifier=s1005")
	ExpectText(t, page, "You are Learner Five")
}
