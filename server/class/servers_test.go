package class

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
	"quorumlab/server/site"
)

// waitFor polls a condition. The limit allows for an overloaded machine.
func waitFor(t *testing.T, what string, holds func() bool) {
	t.Helper()
	for deadline := time.Now().Add(2 * time.Minute); !holds(); time.Sleep(20 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatal("timed out waiting until", what)
		}
	}
}

// servedBy returns the same course on another server.
func (c *course) servedBy(s *Store) *course {
	other := *c
	s.setClock(c.store.Now)
	other.store = s
	other.app, _ = application(c.t, s, pointPerCommand, discard)
	return &other
}

// on returns the same browser, talking to another server.
func (b client) on(server *course) *client {
	b.course = server
	return &b
}

func twoServers(t *testing.T) (one, two *course) {
	postgresOnly(t)
	one = newCourse(t, "task="+exerciseA)
	return one, one.servedBy(openStore(t, one.dir))
}

func TestLiveTeachingAcrossServers(t *testing.T) {
	one, two := twoServers(t)
	follower, u := one.client().join("Learner").on(two), firstUpdate()
	staff, own := one.present()
	u.Inputs = []recording.Input{{Tick: 50, Data: []byte(`{"type":"line","text":"typed live"}`)}}
	one.instructor.do(200, "POST "+staff+"/update.json", jsonText(u))
	expectText(t, follower.do(200, "GET "+own+"/stream.json", ""), "typed live", "Is there a quorum?")
	follower.do(200, "POST "+own+"/answer.json", pollAnswer("Yes"))
	expectText(t, one.instructor.do(200, "GET "+staff+"/stream.json?presenter", ""), `"answer":"Yes","count":1`)
	// These updates are not stored, so only a notification can deliver them.
	u = &presenterUpdate{Tab: someID, Run: someID, From: 1}
	for _, u.Tick = range []int{150, 250} {
		waitFor(t, "the follower has the presenter's tick", func() bool {
			u.Sequence++
			one.instructor.do(200, "POST "+staff+"/update.json", jsonText(u))
			return strings.Contains(follower.do(200, "GET "+own+"/stream.json", ""), `"tick":`+jsonText(u.Tick))
		})
		noError(t, testPostgres.Exec("postgres",
			"SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE query LIKE 'LISTEN%'"))
	}
}

func TestFailedAttemptsAddUpAcrossServers(t *testing.T) {
	one, two := twoServers(t)
	for range mayFail / 2 {
		expectText(t, one.client().do(422, "POST /join", "code=wrong"), "No workshop has")
		expectText(t, two.client().do(422, "POST /join", "code=wrong"), "No workshop has")
	}
	expectText(t, two.client().do(422, "POST /join", "name=Ana&code="+one.code), "Too many failed attempts")
	one.wait(remembered)
	two.client().join("Ana")
}

func TestEveryServersSetupLinkWorksUntilOneIsUsed(t *testing.T) {
	postgresOnly(t)
	ctx, dir := t.Context(), t.TempDir()
	start := func() string {
		word, err := openStore(t, dir).FirstSetupLink(ctx, "instructor")
		noError(t, err)
		return word
	}
	s, earlier, later := openStore(t, dir), start(), start()
	_, err := s.SetPassword(ctx, earlier, "correct horse")
	noError(t, err)
	if _, err := s.SetPassword(ctx, later, "another password"); !errors.Is(err, ErrNone) || start() != "" {
		t.Errorf("a setup link works after the setup: %v", err)
	}
}

func TestTheLatestOverrideWinsAfterAClockChange(t *testing.T) {
	c := newCourse(t, "task="+exerciseA)
	form := "learner=" + c.client().join("Ana").learner + "&exercise=" + exerciseA + "&reason=so&points="
	c.staff("/mark", form+"1")
	c.wait(-time.Hour)
	c.staff("/mark", form+"2")
	c.expectTotal(2)
}

func TestTimeComesFromTheDatabase(t *testing.T) {
	url := emptyDatabase(t) + "&search_path=public,pg_catalog"
	s, err := Connect(url, discard)
	noError(t, err)
	_, err = s.readPool().Exec("CREATE FUNCTION clock_timestamp() RETURNS timestamptz AS $$ SELECT now() + '2 days' $$ LANGUAGE sql")
	noError(t, errors.Join(err, s.Close()))
	s, err = OpenPostgres(t.Context(), url, discard)
	noError(t, err)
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
		file := site.File{Path: "/assets/" + name, SHA256: hashOf(name), Packed: strings.HasSuffix(name, ".wasm")}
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
	old, updated := twoServers(t)
	solution := "solution-" + exerciseA + "-2.txt"
	oldSite, updatedSite := siteWith("page-1.js"), siteWith("page-2.js", "lab-2.wasm", solution)
	start := func(c *course, files *site.Site, lab string, wantMixed bool, wantLabs int) http.Handler {
		t.Helper()
		old.wait(time.Second)
		mixed, err := c.store.ShareSite(t.Context(), files, hashOf(lab))
		noError(t, errors.Join(err, c.store.PruneLabs(t.Context(), storeLab(t, c.store, lab))))
		if labs, err := c.store.Labs(t.Context()); len(labs) != wantLabs || mixed != wantMixed {
			t.Errorf("%d labs, mixed: %v, %v", len(labs), mixed, err)
		}
		return newSite(c.store, files)
	}
	start(old, oldSite, "old", false, 1)
	expectAsset(t, start(updated, updatedSite, "new", false, 2), "page-1.js", 200)
	handler := start(old, oldSite, "old", true, 2)
	for name, status := range map[string]int{"page-2.js": 200, "lab-2.wasm.gz": 200, solution: 403, "%00%ff": 404} {
		expectAsset(t, handler, name, status)
	}
	old.wait(siteLife)
	expectAsset(t, start(updated, updatedSite, "new", true, 1), "page-1.js", 404)
}

func TestOutage(t *testing.T) {
	postgresOnly(t)
	direct := newCourse(t, "task="+exerciseA)
	ana := direct.client().join("Ana")
	proxy, err := testPostgres.Proxy(strings.Replace(databaseURL(direct.store), "timeout=60", "timeout=2", 1))
	noError(t, err)
	defer proxy.Close()
	s, err := Connect(proxy.URL, discard)
	noError(t, err)
	defer s.Close()
	cutOff, run := ana.on(direct.servedBy(s)), ana.start(exerciseA)
	noError(t, postgres.Retry(t.Context(), func() error { return s.Prepare(t.Context()) }))
	for _, fault := range []pgtest.Fault{pgtest.Closed, pgtest.Hanging} {
		proxy.Set(fault)
		route, body := run.commands(1).update()
		// Browsers keep an upload unless the error is definite.
		expectText(t, cutOff.do(503, route, body), "database is unavailable", `"definite":false`)
		waitFor(t, "the server is not ready", func() bool { return s.Ready(t.Context()) != nil })
		expectText(t, cutOff.do(503, "GET /my/", ""), "<title>", "database is unavailable")
		static := newSite(s, siteWith("page-1.js", "solution-a-1.txt"))
		expectAsset(t, static, "page-1.js", 200)
		expectAsset(t, static, "solution-a-1.txt", 503)
		proxy.Set(pgtest.Healthy)
		waitFor(t, "the upload is accepted", func() bool {
			status, _ := cutOff.send(route, body)
			return status != 503
		})
		expectText(t, ana.do(200, "GET /api/v1/class/work/"+exerciseA, ""), jsonText(run.rec.Inputs))
	}
	for range s.readPool().Stats().MaxOpenConnections { // as if each waited for a locked table
		var conn *sql.Conn
		noError(t, postgres.Retry(t.Context(), func() (err error) {
			conn, err = s.readPool().Conn(t.Context())
			return err
		}))
		defer conn.Close()
	}
	cutOff.do(503, "GET /my/", "")
}

// PostgreSQL rejects NUL and invalid UTF-8 in any parameter. Each value of each route gets them in turn.
func TestUnstorableTextIsNoServerError(t *testing.T) {
	postgresOnly(t)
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
