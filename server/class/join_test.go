package class

import (
	"net/url"
	"regexp"
	"strings"
	"testing"
)

func (c *course) importFile(name string) {
	c.staff("/people/roster", "sure=1&text="+url.QueryEscape(readFile(c.t, classDir, "sheet/testdata", name)))
}

func TestJoiningARoster(t *testing.T) {
	c := newCourse(t, "task="+exerciseA)
	for _, name := range []string{"odd.csv", "canvas.csv", "names-after-canvas.txt"} {
		c.importFile(name)
	}
	expectText(t, c.page("/grades.canvas.csv"), `"Example, Ada",11,0012,aex,Sec 1`, "s1@example.org", "s2@example.org")
	if csv := c.page("/grades.csv"); strings.Index(csv, "Özge") > strings.Index(csv, "Pat") {
		t.Errorf("wrong order:\n%s", csv)
	}
	people := c.workshop().Learners
	for _, test := range []struct{ typed, want string }{
		{"özge örnek", "/my/"},
		{"Example, Ada", "/my/"},
		{"Jose Ejemplo", "Are you José Ejemplo?"},
		{"Pat O’Example", "Are you Pat O&#39;Example?"},
		{"Last Zed", "Are you Zed Last?"},
		{"Ozge Ornek", "Are you Özge Örnek?"},
		{"Özge Örnek&new=1", "has already joined"},
		{"Sam Same", "Several people"},
		{"Sam Same&identifier=S2@example.org", "/my/"},
		{"Sam Same", "Several people"},
		{"Sam Same&identifier=s2@example.org", "has already joined"},
		{"Last Zed&new=1", "/my/"},
	} {
		_, response := c.client().send("POST /join", "code="+c.code+"&name="+test.typed)
		expectText(t, response, test.want)
	}
	if added := c.workshop().Learners - people; added != 1 {
		t.Errorf("%d people were added, want 1", added)
	}
	expectText(t, c.page("/wall"), "<strong>4</strong> joined")
}

func TestOneBrowserInSeveralWorkshops(t *testing.T) {
	c := newCourse(t, "task="+exerciseA)
	browser := c.instructor
	one := browser.join("Ana").learner
	planted := &client{course: c, cookie: browser.cookie}
	c.id = strings.Split(c.staff("/copy", "title=Second"), "/")[3] // still signed in as staff
	c.code = c.workshop().Code
	planted.learner = browser.join("Ana").learner
	planted.do(401, "GET /api/v1/class/runs", "")
	expectText(t, browser.do(200, "GET /api/v1/class/runs", ""), `"workshop":"Second"`)
	_, link, _ := strings.Cut(browser.do(303, "POST /my/link", ""), "link=")
	c.client().do(303, "GET /join/"+link, "")
	c.client().do(303, "GET /join/"+browser.link, "")
	browser.do(303, "POST /my/leave", "")
	browser.do(401, "GET /api/v1/class/runs", "")

	c.wait(instructor) // joining does not prolong a staff session
	browser.do(303, "GET /class/w/"+c.id, "")
	browser.learner = one
	expectText(t, browser.do(200, "GET /api/v1/class/runs", ""), `"workshop":"Course"`)
}

func TestInvitations(t *testing.T) {
	c := newCourse(t, "task="+exerciseA)
	page := c.instructor.do(200, "POST /class/w/"+c.id+"/staff", "name=Instructor&role=assistant")
	accept, kim := "POST "+regexp.MustCompile(`/class/invitation/\w+`).FindString(page), c.client()
	expectText(t, kim.do(422, accept, "name=Instructor&password=another password"), "An account with this name exists")
	board := kim.do(303, accept, "name=Kim&password=another password")
	kim.do(200, "GET "+board, "")
	c.client().do(404, accept, "name=Lee&password=another password")
	members, err := c.store.staff(t.Context(), c.workshop())
	noError(t, err)
	c.staff("/staff/remove", "member="+members[1].ID)
	kim.do(404, "GET "+board, "")
}
