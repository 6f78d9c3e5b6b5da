package web_test

import (
	"net/url"
	"regexp"
	"strings"
	"testing"

	"golang.org/x/net/html"

	. "quorumlab/internal/test/workshoptest"
)

// tags returns the start tags of a page that have all the given attributes, each as "name" or "name=value".
func tags(page string, attributes ...string) (found []map[string]string) {
	for z := html.NewTokenizer(strings.NewReader(page)); z.Next() != html.ErrorToken; {
		token := z.Token()
		tag := map[string]string{}
		for _, a := range token.Attr {
			tag[a.Key] = a.Val
		}
		fits := len(tag) > 0
		for _, wanted := range attributes {
			name, value, exact := strings.Cut(wanted, "=")
			got, has := tag[name]
			fits = fits && has && (!exact || got == value)
		}
		if fits {
			found = append(found, tag)
		}
	}
	return found
}

// expectTag checks that exactly one tag has all the attributes.
func expectTag(t *testing.T, page string, attributes ...string) {
	t.Helper()
	if found := tags(page, attributes...); len(found) != 1 {
		t.Errorf("%d tags have %q in:\n%s", len(found), attributes, page)
	}
}

// expectInvalid checks that one field is marked, described by the error, and focused.
func expectInvalid(t *testing.T, page, field string, attributes ...string) {
	t.Helper()
	expectTag(t, page, "autofocus")
	expectTag(t, page, "id=form-problem", "role=alert")
	expectTag(t, page, append(attributes, "name="+field, "aria-invalid=true", "autofocus")...)
	for _, tag := range tags(page, "aria-invalid") {
		ExpectText(t, tag["aria-describedby"], "form-problem")
	}
}

// submitFrom posts a form from a page of the workshop, as the instructor.
func submitFrom(c *Course, page string, status int, action, form string) string {
	c.T.Helper()
	browser := *c.Instructor
	browser.Referer = "http://example.com/class/w/" + c.ID + page
	return browser.Do(status, "POST /class/w/"+c.ID+action, form)
}

// hiddenFields returns the hidden fields of a page as a form.
func hiddenFields(page string) string {
	form := url.Values{}
	for _, tag := range tags(page, "type=hidden") {
		form.Add(tag["name"], tag["value"])
	}
	return form.Encode()
}

func TestAFormErrorAppearsNextToItsField(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA+"&hints=1")
	learner := c.NewClient().Join("Ana").Learner
	person, grade := "/people/"+learner, "/grades/"+learner+"/"+ExerciseA
	mark := "learner=" + learner + "&exercise=" + ExerciseA
	for _, test := range []struct{ page, action, form, field, value, message, kept string }{
		{grade, "/mark", mark + `&points=x&reason="><b>`, "points", "x", "Points must be", `value="><b>`},
		{grade, "/mark", mark + "&points=3&reason=", "reason", "", "Enter a reason", "value=3"},
		{person + "?saved=1", person + "/until", "until=1960-01-02T03:04:00.000Z", "until", "1960-01-02T03:04", "after 1970", ""},
		{"/staff", "/staff", "name= &role=co-instructor", "name", " ", "Enter a name", "value=co-instructor selected"},
		{"/settings", "/copy", "title= &day=2031-01-01", "title", " ", "enter a name", "value=2031-01-01"},
		{"/settings", "/settings", "title=T&late=many&solutions=1", "late", "many", "whole number", "name=solutions checked"},
	} {
		page := submitFrom(c, test.page, 422, test.action, test.form)
		expectInvalid(t, page, test.field, "value="+test.value)
		ExpectText(t, page, test.message)
		ExpectNoText(t, page, "Your change was saved", "<b>")
		if test.kept != "" {
			expectTag(t, page, strings.Fields(test.kept)...)
		}
	}
}

func TestAFormErrorFindsItsFormAmongSimilarOnes(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	c.Staff("/sections", "title=One")
	c.Staff("/sections", "title=Two")
	second := c.Workshop().Sections[1].ID
	page := submitFrom(c, "/items", 422, "/sections",
		"section="+second+"&title=Renamed&opens=2031-02-01T00:00:00Z&due=2031-01-01T00:00:00Z")
	expectInvalid(t, page, "due", "value=2031-01-01T00:00")
	expectTag(t, page, "name=title", "value=One")
	expectTag(t, page, "open")
	if !regexp.MustCompile(`(?s)open="">\s*<summary>Two.*value="Renamed"`).MatchString(page) {
		t.Errorf("the second section is not the open one:\n%s", page)
	}
	// Without scripts, the browser is now at the address of the action.
	expectTag(t, page, "data-page=/class/w/"+c.ID+"/items")
	from := "/class/w/" + c.ID + "/items"
	ExpectText(t, page, `name="form-page" value="`+from+`"`)
	expectInvalid(t, submitFrom(c, "/sections", 422, "/sections", "section=&title=&form-page="+from), "title")
}

func TestAFormErrorAfterAConfirmationReturnsToTheForm(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	learner := c.NewClient().Join("Ana").Learner
	person := "/people/" + learner
	other := c.NewClient().Join("Ben").Learner
	question := submitFrom(c, person, 200, person+"/merge", "ask=1&into="+other)
	c.Staff("/people/"+other+"/merge", "into="+learner)
	page := submitFrom(c, person+"/merge", 422, person+"/merge", hiddenFields(question))
	expectInvalid(t, page, "into")
	ExpectText(t, page, "Choose two different people.", "Save extension")
}

func TestAFormErrorWithoutAFieldAppearsAtTheForm(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	page := submitFrom(c, "/items/add", 422, "/items/add", "")
	expectTag(t, page, "id=form-problem", "autofocus", "tabindex=-1")
	if !regexp.MustCompile(`<form [^>]*><span id="form-problem"[^>]*>Choose at least one`).MatchString(page) {
		t.Errorf("the error is not in the form:\n%s", page)
	}
	// The page no longer has the form, because someone else has restored the workshop.
	page = submitFrom(c, "/settings", 422, "/erase", "")
	expectTag(t, page, "id=form-problem", "autofocus")
	ExpectText(t, page, "Archive the workshop before", "Preview as a learner")
}

func TestAFormErrorNeverRepeatsAPassword(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	page := c.NewClient().Do(403, "POST /class/sign-in", "name=Kim&password=my secret")
	expectInvalid(t, page, "password")
	expectTag(t, page, "name=name", "value=Kim")
	ExpectNoText(t, page, "my secret")
	expectInvalid(t, c.NewClient().Do(422, "POST /join", "code=wrong&name=Kim"), "code", "value=wrong")
}

func TestAFormErrorShowsOnlyPagesThatTheUserMayOpen(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	learner := c.NewClient().Join("Ana")
	c.Staff("/try", "")
	ExpectText(t, c.Instructor.Do(422, "POST /my/link", "form-page=/my/"), "A preview has no personal link.", "This preview")

	word, err := c.Store.SignIn.SetupLink(t.Context(), "Other")
	NoError(t, err)
	other := c.NewClient()
	other.Do(303, "POST /class/setup/"+word, "password=correct horse")
	own := other.Do(303, "POST /class/new", "title=Own&task="+ExerciseA)
	before := Dump(t, c.Store)
	for _, from := range []string{"/class/w/" + c.ID + "/people", "/join/" + learner.Link, "//other.example/", "%zz"} {
		page := other.Do(422, "POST "+own+"/erase", "form-page="+url.QueryEscape(from))
		ExpectText(t, page, "<h1>Check your input</h1>", "Archive the workshop before")
		ExpectNoText(t, page, "Ana", "other.example")
	}
	if Dump(t, c.Store) != before {
		t.Error("showing an error changed the database")
	}
}

func TestErrorPagesHaveATitleAndAWayBack(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	page := submitFrom(c, "/people?q=x&saved=1", 404, "/people/nobody/restore", "")
	ExpectText(t, page, "<title>Page not found · ", "<h1>Page not found</h1>",
		`href="/class/w/`+c.ID+`/people?q=x">Go back`, `href="/class/w/`+c.ID+`">Open the board`)
	ExpectText(t, c.Instructor.Do(404, "GET /class/w/nothing", ""), `href="/class/">All workshops`)
}

func TestAnUnexpectedErrorIsAPageOnlyForBrowsers(t *testing.T) {
	SQLiteOnly(t)
	c := newTown(t)
	Execute(t, c.store, "DROP TABLE hands")
	w := c.ask(c.app, "Ada", "GET /class/w/{id}?q=x", "", c.adas, "Accept", "text/html")
	ExpectText(t, w.Result().Status+w.Body.String(), "500 ", "<h1>The server had a problem</h1>", `?q=x">Try again`)
	ExpectNoText(t, w.Body.String(), "hands")
	ExpectText(t, c.ask(c.app, "Ada", "GET /class/w/{id}", "", c.adas).Body.String(), `"code":"internal"`)
}

func TestAFormErrorUnderASubpath(t *testing.T) {
	c := newTown(t)
	app, home := c.deployed(t, &url.URL{Scheme: "http", Host: "example.org", Path: "/etcd"}), "/etcd/class/w/"+c.adas["{id}"]
	page := c.ask(app, "Ada", "POST "+home+"/copy", "title=", c.adas, "Referer", "http://example.org"+home+"/settings").Body
	expectInvalid(t, page.String(), "title", "value=")
	expectTag(t, page.String(), "data-page="+home+"/settings")
}
