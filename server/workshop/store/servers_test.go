package store_test

import (
	"database/sql"
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"quorumlab/internal/test/pgtest"
	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/site"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/postgres"
	"quorumlab/server/workshop/store"
	"quorumlab/server/workshop/store/labstore"
	"quorumlab/server/workshop/web"
)

func TestEveryServersSetupLinkWorksUntilOneIsUsed(t *testing.T) {
	PostgresOnly(t)
	ctx, dir := t.Context(), t.TempDir()
	start := func() string {
		word, err := OpenStore(t, dir).SignIn.FirstSetupLink(ctx, "instructor")
		NoError(t, err)
		return word
	}
	s, earlier, later := OpenStore(t, dir), start(), start()
	_, err := s.SignIn.SetPassword(ctx, earlier, "correct horse")
	NoError(t, err)
	if _, err := s.SignIn.SetPassword(ctx, later, "another password"); !errors.Is(err, workshop.ErrNone) || start() != "" {
		t.Errorf("a setup link works after the setup: %v", err)
	}
}

func TestTimeComesFromTheDatabase(t *testing.T) {
	url := EmptyDatabase(t) + "&search_path=public,pg_catalog"
	s, err := store.Connect(url, Discard)
	NoError(t, err)
	_, err = dbOf(s).Read.DB.Exec(
		"CREATE FUNCTION clock_timestamp() RETURNS timestamptz AS $$ SELECT now() + '2 days' $$ LANGUAGE sql")
	NoError(t, errors.Join(err, s.Close()))
	s, err = store.OpenPostgres(t.Context(), url, Discard)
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
		mixed, err := c.Store.Labs.ShareSite(t.Context(), files, workshop.Hash(lab))
		NoError(t, errors.Join(err, c.Store.Labs.PruneLabs(t.Context(), StoreLab(t, c.Store, lab))))
		if labs, err := c.Store.Labs.Labs(t.Context()); len(labs) != wantLabs || mixed != wantMixed {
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
	old.Wait(labstore.SiteLife)
	expectAsset(t, start(updated, updatedSite, "new", true, 1), "page-1.js", 404)
}

func TestOutage(t *testing.T) {
	PostgresOnly(t)
	direct := NewCourse(t, "task="+ExerciseA)
	ana := direct.NewClient().Join("Ana")
	proxy, err := PostgresServer.Proxy(strings.Replace(DatabaseURL(direct.Store), "timeout=60", "timeout=2", 1))
	NoError(t, err)
	defer proxy.Close()
	s, err := store.Connect(proxy.URL, Discard)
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
	for range dbOf(s).Read.DB.Stats().MaxOpenConnections { // as if each waited for a locked table
		var conn *sql.Conn
		NoError(t, postgres.Retry(t.Context(), func() (err error) {
			conn, err = dbOf(s).Read.DB.Conn(t.Context())
			return err
		}))
		defer conn.Close()
	}
	cutOff.Do(503, "GET /my/", "")
}
