package web_test

import (
	"database/sql"
	"errors"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"
	"time"

	"quorumlab/lab/recording"
	"quorumlab/server/internal/pgtest"
	"quorumlab/server/internal/postgres"
	"quorumlab/server/internal/workshop"
	"quorumlab/server/internal/workshop/web"
	. "quorumlab/server/internal/workshop/workshoptest"
	"quorumlab/server/site"
)

func TestLiveTeachingAcrossServers(t *testing.T) {
	one, two := TwoServers(t)
	follower, u := one.NewClient().Join("Learner").On(two), firstUpdate()
	staff, own := one.Present()
	u.Inputs = []recording.Input{{Tick: 50, Data: []byte(`{"type":"line","text":"typed live"}`)}}
	one.Instructor.Do(200, "POST "+staff+"/update.json", JSONText(u))
	ExpectText(t, follower.Do(200, "GET "+own+"/stream.json", ""), "typed live", "Is there a quorum?")
	follower.Do(200, "POST "+own+"/answer.json", pollAnswer("Yes"))
	ExpectText(t, one.Instructor.Do(200, "GET "+staff+"/stream.json?presenter", ""), `"answer":"Yes","count":1`)
	// These updates are not stored, so only a notification can deliver them.
	u = &workshop.PresenterUpdate{Tab: someID, Run: someID, From: 1}
	for _, u.Tick = range []int{150, 250} {
		WaitFor(t, "the follower has the presenter's tick", func() bool {
			u.Sequence++
			one.Instructor.Do(200, "POST "+staff+"/update.json", JSONText(u))
			return strings.Contains(follower.Do(200, "GET "+own+"/stream.json", ""), `"tick":`+JSONText(u.Tick))
		})
		NoError(t, PostgresServer.Exec("postgres",
			"SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE query LIKE 'LISTEN%'"))
	}
}

func TestFailedAttemptsAddUpAcrossServers(t *testing.T) {
	one, two := TwoServers(t)
	for range web.MaxFailedGuesses / 2 {
		ExpectText(t, one.NewClient().Do(422, "POST /join", "code=wrong"), "No workshop has")
		ExpectText(t, two.NewClient().Do(422, "POST /join", "code=wrong"), "No workshop has")
	}
	ExpectText(t, two.NewClient().Do(422, "POST /join", "name=Ana&code="+one.Code), "Too many failed attempts")
	one.Wait(web.FailureWindow)
	two.NewClient().Join("Ana")
}

func TestEveryServersSetupLinkWorksUntilOneIsUsed(t *testing.T) {
	PostgresOnly(t)
	ctx, dir := t.Context(), t.TempDir()
	start := func() string {
		word, err := OpenStore(t, dir).FirstSetupLink(ctx, "instructor")
		NoError(t, err)
		return word
	}
	s, earlier, later := OpenStore(t, dir), start(), start()
	_, err := s.SetPassword(ctx, earlier, "correct horse")
	NoError(t, err)
	if _, err := s.SetPassword(ctx, later, "another password"); !errors.Is(err, workshop.ErrNone) || start() != "" {
		t.Errorf("a setup link works after the setup: %v", err)
	}
}

func TestTheLatestOverrideWinsAfterAClockChange(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	form := "learner=" + c.NewClient().Join("Ana").Learner + "&exercise=" + ExerciseA + "&reason=so&points="
	c.Staff("/mark", form+"1")
	c.Wait(-time.Hour)
	c.Staff("/mark", form+"2")
	c.ExpectTotal(2)
}

func TestTimeComesFromTheDatabase(t *testing.T) {
	url := EmptyDatabase(t) + "&search_path=public,pg_catalog"
	s, err := web.Connect(url, Discard)
	NoError(t, err)
	_, err = s.ReadPool().Exec("CREATE FUNCTION clock_timestamp() RETURNS timestamptz AS $$ SELECT now() + '2 days' $$ LANGUAGE sql")
	NoError(t, errors.Join(err, s.Close()))
	s, err = web.OpenPostgres(t.Context(), url, Discard)
	NoError(t, err)
	defer s.Close()
	if ahead := time.Until(s.Now()); ahead < 24*time.Hour {
		t.Errorf("the store is %v ahead of this process, and the database two days", ahead)
	}
}

// siteWith returns a site whose files contain their own names.
func siteWith(names ...string) *site.Site {
	var list site.List
	held := map[string][]byte{}
	for _, name := range names {
		file := site.File{Path: "/assets/" + name, SHA256: workshop.Hash(name), Packed: strings.HasSuffix(name, ".wasm")}
		list.Files = append(list.Files, file)
		for _, suffix := range []string{"", ".gz", ".br"} {
			held[file.Path[1:]+suffix] = []byte(name + suffix)
		}
	}
	return site.New(list, held, nil)
}

func expectAsset(t *testing.T, handler http.Handler, name string, status int) {
	t.Helper()
	w := httptest.NewRecorder()
	if handler.ServeHTTP(w, httptest.NewRequest("GET", "/assets/"+name, nil)); w.Code != status ||
		status == 200 && w.Body.String() != name {
		t.Errorf("%s: %d %s, want %d", name, w.Code, w.Body, status)
	}
}

func TestLabsAndAssetsDuringARollingUpdate(t *testing.T) {
	old, updated := TwoServers(t)
	solution := "solution-" + ExerciseA + "-2.txt"
	oldSite, updatedSite := siteWith("page-1.js"), siteWith("page-2.js", "lab-2.wasm", solution)
	start := func(c *Course, files *site.Site, lab string, wantMixed bool, wantLabs int) http.Handler {
		t.Helper()
		old.Wait(time.Second)
		mixed, err := c.Store.ShareSite(t.Context(), files, workshop.Hash(lab))
		NoError(t, errors.Join(err, c.Store.PruneLabs(t.Context(), StoreLab(t, c.Store, lab))))
		if labs, err := c.Store.Labs(t.Context()); len(labs) != wantLabs || mixed != wantMixed {
			t.Errorf("%d labs, mixed: %v, %v", len(labs), mixed, err)
		}
		return web.NewSite(c.Store, files)
	}
	start(old, oldSite, "old", false, 1)
	expectAsset(t, start(updated, updatedSite, "new", false, 2), "page-1.js", 200)
	handler := start(old, oldSite, "old", true, 2)
	for name, status := range map[string]int{"page-2.js": 200, "lab-2.wasm.gz": 200, solution: 403, "%00%ff": 404} {
		expectAsset(t, handler, name, status)
	}
	old.Wait(web.SiteLife)
	expectAsset(t, start(updated, updatedSite, "new", true, 1), "page-1.js", 404)
}

func TestOutage(t *testing.T) {
	PostgresOnly(t)
	direct := NewCourse(t, "task="+ExerciseA)
	ana := direct.NewClient().Join("Ana")
	proxy, err := PostgresServer.Proxy(strings.Replace(DatabaseURL(direct.Store), "timeout=60", "timeout=2", 1))
	NoError(t, err)
	defer proxy.Close()
	s, err := web.Connect(proxy.URL, Discard)
	NoError(t, err)
	defer s.Close()
	cutOff, run := ana.On(direct.ServedBy(s)), ana.Start(ExerciseA)
	NoError(t, postgres.Retry(t.Context(), func() error { return s.Prepare(t.Context()) }))
	for _, fault := range []pgtest.Fault{pgtest.Closed, pgtest.Hanging} {
		proxy.Set(fault)
		route, body := run.Commands(1).Update()
		// Browsers keep an upload unless the error is definite.
		ExpectText(t, cutOff.Do(503, route, body), "database is unavailable", `"definite":false`)
		WaitFor(t, "the server is not ready", func() bool { return s.Ready(t.Context()) != nil })
		ExpectText(t, cutOff.Do(503, "GET /my/", ""), "<title>", "database is unavailable")
		static := web.NewSite(s, siteWith("page-1.js", "solution-a-1.txt"))
		expectAsset(t, static, "page-1.js", 200)
		expectAsset(t, static, "solution-a-1.txt", 503)
		proxy.Set(pgtest.Healthy)
		WaitFor(t, "the upload is accepted", func() bool {
			status, _ := cutOff.Send(route, body)
			return status != 503
		})
		ExpectText(t, ana.Do(200, "GET /api/v1/class/work/"+ExerciseA, ""), JSONText(run.Rec.Inputs))
	}
	for range s.ReadPool().Stats().MaxOpenConnections { // as if each waited for a locked table
		var conn *sql.Conn
		NoError(t, postgres.Retry(t.Context(), func() (err error) {
			conn, err = s.ReadPool().Conn(t.Context())
			return err
		}))
		defer conn.Close()
	}
	cutOff.Do(503, "GET /my/", "")
}

// PostgreSQL rejects NUL and invalid UTF-8 in any parameter. Each value of each route gets them in turn.
func TestUnstorableTextIsNoServerError(t *testing.T) {
	PostgresOnly(t)
	c := newTown(t)
	app := c.app
	ask := func(route, body string) {
		w := c.ask(app, whose(route), route, body, c.adas)
		if w.Code >= 500 {
			t.Errorf("%s %q: %d %s", route, body, w.Code, w.Body)
		}
		if w.Code < 400 && strings.HasPrefix(route, "POST") {
			c.reset()
		}
	}
	insert := func(text, after, bad string, do func(string)) {
		for _, at := range regexp.MustCompile(after).FindAllStringIndex(text, -1) {
			do(text[:at[1]] + bad + text[at[1]:])
		}
	}
	for _, row := range access {
		body := row.body
		for name, value := range c.adas {
			body = strings.ReplaceAll(body, name, value)
		}
		insert(row.route, `[a-z}]/|=`, "%00%ff", func(route string) { ask(route, body) })
		if strings.HasPrefix(body, "{") {
			insert(body, `:"`, `\u0000`+"\xff", func(body string) { ask(row.route, body) })
		} else {
			insert(body, `=`, "%00%ff", func(body string) { ask(row.route, body) })
		}
	}
}
