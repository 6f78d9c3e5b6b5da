package sitecheck

import (
	"bytes"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

// change makes a correct host into another.
type change func(h *host)

func remove(name string) change { return func(h *host) { delete(h.files, name) } }

func replace(name, old, new string) change {
	return func(h *host) { h.files[name] = bytes.Replace(h.files[name], []byte(old), []byte(new), 1) }
}

// editing changes the replies for the paths that end in a suffix.
func editing(suffix string, edit func(r *reply)) change {
	return func(h *host) {
		earlier := h.edit
		h.edit = func(name string, r *reply) {
			if earlier != nil {
				earlier(name, r)
			}
			if strings.HasSuffix(name, suffix) {
				edit(r)
			}
		}
	}
}

// header sets a header, or removes it if the value is empty.
func header(suffix, name, value string) change {
	return editing(suffix, func(r *reply) {
		r.header.Del(name)
		if value != "" {
			r.header.Set(name, value)
		}
	})
}

func status(suffix string, code int) change {
	return editing(suffix, func(r *reply) { r.status = code })
}

func all(changes ...change) change {
	return func(h *host) {
		for _, change := range changes {
			change(h)
		}
	}
}

const csp = "Content-Security-Policy"

var addComment = editing("", func(r *reply) {
	r.body = bytes.Replace(r.body, []byte("utf-8>"), []byte("utf-8>\n<!-- Added by\n the host -->"), 1)
})

// servePageFor responds to a path with a page of the site.
func servePageFor(name, page string) change {
	return func(h *host) { editing(name, func(r *reply) { *r = *h.reply(page) })(h) }
}

// expect checks a site. Each finding must start with the corresponding text, as "SEVERITY [PATHS] TEXT".
func expect(t *testing.T, address string, want ...string) *Report {
	t.Helper()
	report, err := Check(t.Context(), address, DefaultLimits, nil)
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	matches := len(report.Findings) == len(want)
	for i, f := range report.Findings {
		got = append(got, fmt.Sprint(f.Severity, " ", f.Paths, " ", f.Text))
		matches = matches && strings.HasPrefix(got[i], want[i]) && f.Fix != ""
	}
	if !matches {
		t.Errorf("got:\n%s\nwant:\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
	return report
}

func TestCorrectHosts(t *testing.T) {
	for name, test := range map[string]struct {
		change   change
		encoding string
	}{
		"with brotli":              {all(), "brotli"},
		"like Netlify":             {all(addComment, remove(lab+".br")), "gzip"},
		".br as an opaque file":    {header(".br", "Content-Encoding", ""), "gzip"},
		".gz decoded by a browser": {all(remove(lab+".br"), header(".gz", "Content-Encoding", "gzip")), "gzip"},
		"an older type of script":  {header(".js", "Content-Type", "application/javascript; charset=UTF-8"), "brotli"},
		"framed by the owner's LMS": {
			all(header("/", "X-Frame-Options", ""), header("/", csp, "frame-ancestors https://lms.example")), "brotli",
		},
		"closed solutions": {
			all(status(solutions, 403), header(solutions, "Cache-Control", "no-store"), replace(solution, "put", ""),
				status(solution, 403), header(solution, "Cache-Control", "no-store")),
			"brotli",
		},
	} {
		t.Run(name, func(t *testing.T) {
			h := newHost(t, "", true)
			test.change(h)
			if got := expect(t, h.start(t)).LabEncoding; got != test.encoding {
				t.Errorf("the lab has the encoding %q, want %q", got, test.encoding)
			}
		})
	}
}

func TestAnyPageLeadsToItsSite(t *testing.T) {
	root := newHost(t, "/~smith/lab", true).start(t)
	for _, page := range []string{"", "/", lesson + "?track=a#b", "/lessons/one", "/404.html"} {
		if got := expect(t, root+page).URL; got != root+"/" {
			t.Errorf("%s leads to %s", page, got)
		}
	}
}

func TestHostLikeGitHubPages(t *testing.T) {
	h := newHost(t, "/repository", true)
	editing("", func(r *reply) {
		r.header = http.Header{
			"Cache-Control": {"max-age=600"}, "Content-Type": r.header["Content-Type"], "Location": r.header["Location"],
		}
	})(h)
	expect(t, h.start(t),
		"warning [/ /404.html /lab/ /lessons/one/] Any site can show",
		"warning ["+worker+" "+style+" "+solution+" "+script+"] Files that never change",
		"warning [/ /404.html /embed/exercises/two/ /embed/lab/ /lab/ /lessons/one/] Security headers are missing: Content-Security-Policy, ")
}

func TestHostsWithOneFault(t *testing.T) {
	other := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {
		t.Error("a redirect to another host was followed")
	}))
	defer other.Close()
	for _, test := range []struct {
		change         change
		severity       Severity
		path, contains string
	}{
		{remove(script), Problem, script, "Files are missing"},
		{remove(lesson), Problem, lesson, "Files are missing"},
		{remove(pack), Problem, pack, "Files are missing"},
		{remove(solutions), Problem, solutions, "Files are missing"},
		{remove(lab + ".gz"), Problem, lab + ".gz", "Files are missing"},
		{remove(tools + ".gz"), Problem, tools + ".gz", "Files are missing"},
		{remove(embeddedPage), Problem, embeddedPage, "Files are missing"},
		{remove(framed), Problem, framed, "Files are missing"},
		{servePageFor(script, "/"), Problem, script, "Files are missing"},
		{servePageFor(tools+".gz", "/"), Problem, tools + ".gz", "Files are missing"},
		{status(pack, 403), Problem, pack, "The host returns 403 Forbidden"},
		{status(solutions, 403), Problem, solutions, "The host returns 403 Forbidden"},
		{status(style, 503), Problem, style, "The host returns 503"},

		{replace(script, "();", "()"), Problem, script, "Files differ"},
		{replace(solution, "put", "get"), Problem, solution, "Files differ"},
		{func(h *host) { h.files[pack] = h.files[solutions] }, Problem, pack, "Files differ"},
		{func(h *host) { h.files[lab+".gz"] = h.files[lab+".gz"][:20] }, Problem, lab + ".gz", "Files differ"},
		{func(h *host) { h.files[lab+".br"] = withBrotli([]byte("old")) }, Problem, lab + ".br", "Files differ"},
		{func(h *host) { h.files[tools+".gz"] = h.files[tools+".gz"][:20] }, Problem, tools + ".gz", "Files differ"},
		{replace(framed, "ABCDEFGH", "OLDBUILD"), Problem, framed, "Pages are not those of the build"},
		{replace(lesson, "ABCDEFGH", "OLDBUILD"), Problem, lesson, "Pages are not those of the build"},
		{replace("/sw.js", "self.manifest=", "self.manifest = "), Problem, "/sw.js", "The service worker is not"},
		{replace("/sw.js", `"bytes":3}`, `"bytes":4}`), Problem, pack, "A pack cannot be read"},
		{replace(lesson, "ada@example.org", "[email protected]"), Problem, lesson, "Pages differ from the build"},
		{replace(lesson, "<p", "<script src=/badge></script><p"), Problem, lesson, "Pages differ from the build"},

		{header(script, "Content-Type", "text/plain"), Problem, script, `Files have the media type "text/plain"`},
		{header("/sw.js", "Content-Type", "text/html"), Problem, "/sw.js", `Files have the media type "text/html"`},
		{header(style, "Content-Type", "text/plain"), Problem, style, "Files have the media type"},
		{header(lesson, "Content-Type", "binary/octet-stream"), Problem, lesson, "Files have the media type"},
		{header(lab+".gz", "Content-Type", "text/html"), Problem, lab + ".gz", "Files have the media type"},

		{editing(script, func(r *reply) { r.uncompressed = true }), Warning, script, "Text files are sent without"},
		{header(pack, "Content-Encoding", "gzip"), Problem, pack, "Files could not be downloaded: cannot decode it as gzip"},
		{header(lab+".gz", "Content-Encoding", "zstd"), Problem, lab + ".gz", "Files could not be downloaded: cannot decode"},

		{header(lesson, csp, "script-src 'self'"), Problem, lesson, "The Content Security Policy blocks WebAssembly"},
		{header(worker, csp, "default-src 'self'"), Problem, worker, "The Content Security Policy blocks WebAssembly"},
		{editing(lesson, func(r *reply) { r.header.Add(csp, "style-src 'none'") }), Problem, lesson,
			"The Content Security Policy blocks the site's styles"},
		{header(lesson, csp, "connect-src"), Problem, lesson, "The Content Security Policy blocks the download"},
		{header(lesson, csp, "script-src 'self' 'unsafe-eval' 'strict-dynamic'"), Problem, lesson,
			"The Content Security Policy blocks the site's scripts with 'strict-dynamic'"},
		{header("/sw.js", csp, "connect-src 'none'"), Problem, "/sw.js", "The Content Security Policy blocks the offline copy"},
		{header(lesson, csp, ""), Warning, lesson, "Security headers are missing: Content-Security-Policy."},
		{header(lesson, csp, "frame-ancestors *"), Warning, lesson, "Any site can show"},
		{header(embeddedPage, "X-Frame-Options", "SAMEORIGIN"), Warning, embeddedPage, "Other sites cannot embed"},
		{header(script, "Cache-Control", "no-cache"), Warning, script, "Files that never change"},
		{header("/sw.js", "Cache-Control", "max-age=14400"), Warning, "/sw.js", "Files that change with each"},

		{all(status(script, 302), header(script, "Location", other.URL+script)), Problem, script,
			"Files could not be downloaded: the host redirects to " + other.URL},
		{all(status(script, 302), header(script, "Location", "/sub"+script)), Problem, script,
			"Files could not be downloaded: too many redirects"},
		{servePageFor("/no-such-page/", "/"), Warning, "", "The host returns 200 OK for a page that does not exist"},
		{servePageFor("/lab", "/lab/"), Problem, "/lab", "The host serves a directory's page without"},
		{func(h *host) { h.subpath = "/moved" }, Problem, "/404.html", "The 404 page was built for another subpath"},
	} {
		want := fmt.Sprintf("%s [%s] %s", test.severity, test.path, test.contains)
		t.Run(want, func(t *testing.T) {
			h := newHost(t, "/sub", true)
			test.change(h)
			expect(t, h.start(t), want)
		})
	}
}

func TestACheckWithoutTheListOfFilesSaysThatItStopped(t *testing.T) {
	h := newHost(t, "", true)
	remove("/sw.js")(h)
	expect(t, h.start(t), "problem [/sw.js] Files are missing", "warning [] No other file was checked")
}

func TestASiteWithoutPacksIsNotChecked(t *testing.T) {
	expect(t, newHost(t, "", false).start(t), "problem [/sw.js] The site is older than release 20270106.0549")
}

func TestOnlyHTTPSAndLoopbackAreSecure(t *testing.T) {
	for address, want := range map[string]bool{
		"https://lab.example": true, "http://localhost:1": true, "http://[::1]": true, "http://lab.example": false,
	} {
		root, _ := url.Parse(address)
		if got := (&client{root: root}).secureContext(); got != want {
			t.Errorf("%s: got %t", address, got)
		}
	}
}

func TestSitesThatCannotBeChecked(t *testing.T) {
	var followed atomic.Bool
	other := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { followed.Store(true) }))
	defer other.Close()
	stall := editing(pack, func(*reply) { time.Sleep(400 * time.Millisecond) })
	limits := func(edit func(*Limits)) Limits {
		l := DefaultLimits
		edit(&l)
		return l
	}
	for want, test := range map[string]struct {
		change change
		limits Limits
	}{
		"is not a page of a Quorum Lab site": {replace("/", "theme-", "app-"), DefaultLimits},
		"is a SCORM package":                 {replace("/", "<html", "<html data-packaged"), DefaultLimits},
		"returned 401 Unauthorized":          {status("/", 401), DefaultLimits},
		"redirects to " + other.URL + "/a;":  {all(status("/", 302), header("/", "Location", other.URL+"/a")), DefaultLimits},
		"it is larger than 10 B":             {all(), limits(func(l *Limits) { l.FileBytes = 10 })},
		"the site is larger than 9.8 KiB":    {all(), limits(func(l *Limits) { l.TotalBytes = 10_000 })},
		"it took longer than 100ms":          {stall, limits(func(l *Limits) { l.Time = 100 * time.Millisecond })},
	} {
		h := newHost(t, "", true)
		test.change(h)
		if _, err := Check(t.Context(), h.start(t), test.limits, nil); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
	if followed.Load() {
		t.Error("a redirect to another host was followed")
	}
	other.Close()
	for address, want := range map[string]string{
		other.URL:              "cannot load " + other.URL,
		"lab.example":          "expected a URL that starts with http:// or https://",
		"http://a:b@127.0.0.1": "must not contain a user name or password",
	} {
		if _, err := Check(t.Context(), address, DefaultLimits, nil); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", address, err, want)
		}
	}
}

func TestDecompressedSizeIsLimited(t *testing.T) {
	c := &client{limits: Limits{FileBytes: 1 << 10, TotalBytes: 1 << 20}}
	bomb := withBrotli(make([]byte, 1<<16))
	if _, err := c.decode(bytes.NewReader(bomb), "br"); len(bomb) > 1<<10 || err == nil {
		t.Errorf("%d bytes were decoded without an error", len(bomb))
	}
}

func TestPrintedFindingsAreSafeForATerminal(t *testing.T) {
	h := newHost(t, "", true)
	replace("/sw.js", `"files":[`, `"files":[{"url":"/a\u001b[2J\nb"},{"url":"/c"},{"url":"/d"},{"url":"/e"},`)(h)
	header(pack, "Content-Encoding", "\u009b31m")(h)
	report, err := Check(t.Context(), h.start(t), DefaultLimits, nil)
	if err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	report.PrintFindings(&out)
	want := `problem: Files are missing.
  Where: /a\x1b[2J\nb, /c, /d and 1 more
  Fix:   Upload the whole directory of one build, including its .gz and .bin files.

problem: Files could not be downloaded: cannot decode it as \u009b31m: the encoding was not requested.
`
	if !strings.HasPrefix(out.String(), want) {
		t.Errorf("got:\n%s", out.String())
	}
}
