package web_test

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"log/slog"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"unicode"

	"golang.org/x/net/html"

	"quorumlab/internal/readable"
	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/signinstore"
)

// names are what people type, and what is kept of it.
var names = []struct{ typed, kept string }{
	{"Bob", "Bob"}, // nothing in it: the others' pages have the same elements
	{`</title><script>alert("x")</script>`, `</title><script>alert("x")</script>`},
	{`" onfocus="alert(1)" autofocus="`, `" onfocus="alert(1)" autofocus="`},
	{"{{.}} &lt;b&gt; `${x}`", "{{.}} &lt;b&gt; `${x}`"},
	{`=HYPERLINK("http://other.example","x")`, `=HYPERLINK("http://other.example","x")`},
	{"@SUM(A1)|'x';,", "@SUM(A1)|'x';,"},
	{"\tBob\r\nX: y\x00 ", "Bob X: y"},
	{"\x1b[31mred\u009b0m", "[31mred 0m"},
	{"\u202egro.live\u202c \u2067x\u200f", "gro.live x"},
	{"B\u200bo\u00adb\ufeff", "Bob"},
	{"\u200d \u2060", ""},
	{"a\xff\xfeb", "a\ufffdb"},
	{"שרה אבו", "שרה אבו"},
	{"👩🏽‍🚀 Zoë e\u0301", "👩🏽‍🚀 Zoë é"},
	{strings.Repeat("ẃ", workshop.MaxName), strings.Repeat("ẃ", workshop.MaxName)},
	{strings.Repeat("w", workshop.MaxName+1), ""},
	{strings.Repeat("x ", 1<<14), ""},
}

// TestNamesAreText on every page and in every file that shows them, and so are the title of a
// workshop and the reason of a mark.
func TestNamesAreText(t *testing.T) {
	c := newTown(t)
	s := c.store
	var log bytes.Buffer
	app, _ := Application(t, s, PassAll, slog.New(slog.NewJSONHandler(&log, nil)))
	var harmless map[string][]string
	for _, name := range names {
		c.reset()
		log.Reset()
		typed := strings.NewReplacer("%", "%25", "&", "%26", "+", "%2B", "\n", "%0A", ";", "%3B").Replace(name.typed)
		ask := func(who, route, body string) *httptest.ResponseRecorder { return c.ask(app, who, route, body, c.adas) }
		Execute(t, s, "UPDATE learners SET name = 'Robert', name_key = 'robert' WHERE id = ?", c.adas["{learner}"])
		joined := ask("", "POST /join", "code={code}&name="+typed)
		if name.kept == "" {
			if joined.Code != 422 {
				t.Errorf("%.40q is a name: %d", name.typed, joined.Code)
			}
			continue
		}
		if joined.Code != 303 {
			t.Fatalf("%.40q: %d %s", name.typed, joined.Code, joined.Body)
		}
		cookie := joined.Result().Cookies()[0].Value
		who, err := SessionOwner(t.Context(), s, cookie)
		if err != nil || who.Learner == nil || who.Learner.Name != name.kept {
			t.Fatalf("%.40q became %+v, %v", name.typed, who.Learner, err)
		}
		c.cookies["them"], c.adas["{them}"] = cookie, who.Learner.ID
		ask("Ada", "POST /class/w/{id}/settings", "title="+typed)
		ask("Ada", "POST /class/w/{id}/sections", "title="+typed)
		ask("Ada", "POST /class/w/{id}/mark", "learner={them}&exercise=kill-the-leader&points=5&reason="+typed)
		ask("Ada", "POST /class/w/{id}/people/{them}/until", "until=2030-01-01T12:00")
		ask("Ada", "POST /class/w/{id}/people/{them}/until", "until="+typed) // an error that is logged
		ask("them", "POST /api/v1/class/runs/kill-the-leader", `{"format":"`+name.typed)
		input, err := json.Marshal([]any{1, map[string]string{"type": "line", "text": name.typed}})
		if err != nil {
			t.Fatal(err)
		}
		ask("them", "POST /api/v1/class/work/kill-the-leader", `{"run":"other0other0other0","inputs":[`+string(input)+`],"begun":`+RecordingText("kill-the-leader", 7, 0)+`}`)

		pages := map[string][]string{}
		for _, page := range []struct{ who, route, body string }{ // those for nobody give a form back as it was
			{"Ada", "GET /class/", ""}, {"Ada", "GET /class/w/{id}", ""}, {"Ada", "GET /class/w/{id}/grades", ""}, {"Ada", "GET /class/w/{id}/people", ""},
			{"Ada", "GET /class/w/{id}/settings", ""}, {"Ada", "GET /class/w/{id}/wall", ""}, {"Ada", "GET /class/w/{id}/grades/{them}/kill-the-leader", ""},
			{"Ada", "POST /class/w/{id}/people/roster", "text=Name%0ASomebody"},
			{"Ada", "GET /class/w/{id}/people/{them}", ""}, {"Ada", "POST /class/w/{id}/people/{them}/delete", "ask=1"},
			{"Ada", "GET /class/w/{id}/history", ""}, {"Ada", "GET /class/w/{id}/storage", ""},
			{"Ada", "POST /class/w/{id}/staff", "role=assistant&name=" + typed}, {"Ada", "GET /class/w/{id}/items", ""},
			{"them", "GET /my/", ""}, {"them", "GET /join", ""}, {"", "POST /join", "code=wrong&name=" + typed}, {"", "POST /class/sign-in", "password=x&name=" + typed},
			{"Ada", "POST /class/w/{id}/people/{them}/link", ""}, // which ends their session
		} {
			w := ask(page.who, page.route, page.body)
			elements, text := parts(w.Body.String())
			pages[page.route] = elements
			if page.who != "" && !strings.Contains(text, name.kept) {
				t.Errorf("%s does not show %q: %s", page.route, name.kept, w.Body)
			}
		}
		if c.cookies["them"], _, err = s.SignIn.RenewSession(t.Context(), signinstore.Session{}, who); err != nil {
			t.Fatal(err)
		}
		if harmless == nil {
			harmless = pages
		}
		for route, elements := range pages {
			if !slices.Equal(elements, harmless[route]) {
				t.Errorf("%s with %q has other elements:\n%s", route, name.kept, elements)
			}
		}

		for _, form := range []string{"csv", "moodle.csv", "canvas.csv"} {
			file := ask("Ada", "GET /class/w/{id}/grades."+form, "").Body
			rows, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(file.String(), "\ufeff"))).ReadAll()
			if err != nil {
				t.Errorf("%s with %q: %v", form, name.kept, err)
			}
			found := form == "moodle.csv" // it has those alone who are on a class list
			for _, cell := range slices.Concat(rows...) {
				found = found || readable.UnguardCell(cell) == name.kept
				if strings.IndexAny(cell, "=+-@\t\r") == 0 {
					t.Errorf("%s: a spreadsheet computes %q", form, cell)
				}
			}
			if !found {
				t.Errorf("%s has no %q: %s", form, name.kept, file)
			}
		}
		for _, route := range []string{"GET /class/w/{id}/grades.json", "GET /api/v1/class/runs"} {
			var book struct {
				Name, Title string
				People      []struct{ Name string }
			}
			if err := json.Unmarshal(ask(map[bool]string{true: "them", false: "Ada"}[strings.Contains(route, "/api/")], route, "").Body.Bytes(), &book); err != nil {
				t.Errorf("%s with %q: %v", route, name.kept, err)
			}
			if book.Name != name.kept && !slices.Contains(book.People, struct{ Name string }{name.kept}) {
				t.Errorf("%s has no %q: %+v", route, name.kept, book)
			}
		}
		for line := range strings.Lines(log.String()) {
			if at := strings.IndexFunc(strings.TrimSuffix(line, "\n"), func(r rune) bool { return !unicode.IsPrint(r) }); at >= 0 || !json.Valid([]byte(line)) {
				t.Errorf("a line of the log: %q", line)
			}
		}
	}
}

// parts are the elements of a page with the names of their attributes, in no order, and all
// its text.
func parts(page string) (elements []string, text string) {
	for z := html.NewTokenizer(strings.NewReader(page)); z.Next() != html.ErrorToken; {
		token := z.Token()
		if token.Type == html.TextToken {
			text += token.Data
			continue
		}
		element := token.Type.String() + " " + token.Data
		for _, a := range token.Attr {
			element += " " + a.Key
			text += " " + a.Val + " "
		}
		elements = append(elements, element)
	}
	slices.Sort(elements)
	return elements, text
}

func TestAReportHasNoControlCharacters(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	ana := c.NewClient().Join("Ana")
	ana.Save(ana.Start(ExerciseA).Enter(`{"type":"line","session":1,"text":"echo \u001b[2J\u0007\u009b2J"}`))
	report := c.Page("/grades/" + c.Grade().Rows[0].ID + "/" + ExerciseA + "/report")
	ExpectText(t, report, ">echo \ufffd2J<")
}
