package web_test

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop/store/signinstore"
)

func TestJoiningARoster(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	for _, name := range []string{"odd.csv", "canvas.csv", "names-after-canvas.txt"} {
		c.ImportFile(name)
	}
	ExpectText(t, c.Page("/grades.canvas.csv"), `"Example, Ada",11,0012,aex,Sec 1`, "s1@example.org", "s2@example.org")
	if csv := c.Page("/grades.csv"); strings.Index(csv, "Özge") > strings.Index(csv, "Pat") {
		t.Errorf("wrong order:\n%s", csv)
	}
	people := c.Workshop().Learners
	for _, test := range []struct{ typed, want string }{
		{"özge örnek&identifier=x3@example.org", "/my/"},
		{"Example, Ada", "To show that it is yours"},
		{"Example, Ada&identifier=0012", "/my/"},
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
		_, response := c.NewClient().Send("POST /join", "code="+c.Code+"&name="+test.typed)
		ExpectText(t, response, test.want)
	}
	if added := c.Workshop().Learners - people; added != 1 {
		t.Errorf("%d people were added, want 1", added)
	}
	ExpectText(t, c.Page("/wall"), "<strong>4</strong> joined")
}

func TestOneBrowserInSeveralWorkshops(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	browser := c.Instructor
	one := browser.Join("Ana").Learner
	planted := &Client{Course: c, Cookie: browser.Cookie}
	c.ID = strings.Split(c.Staff("/copy", "title=Second"), "/")[3] // still signed in as staff
	c.Code = c.Workshop().Code
	planted.Learner = browser.Join("Ana").Learner
	planted.Do(401, "GET /api/v1/class/runs", "")
	ExpectText(t, browser.Do(200, "GET /api/v1/class/runs", ""), `"workshop":"Second"`)
	_, link, _ := strings.Cut(browser.Do(303, "POST /my/link", ""), "link=")
	c.NewClient().Do(303, "GET /join/"+link, "")
	c.NewClient().Do(303, "GET /join/"+browser.Link, "")
	browser.Do(303, "POST /my/leave", "")
	browser.Do(401, "GET /api/v1/class/runs", "")

	c.Wait(signinstore.StaffSessionLife) // joining does not prolong a staff session
	browser.Do(303, "GET /class/w/"+c.ID, "")
	browser.Learner = one
	ExpectText(t, browser.Do(200, "GET /api/v1/class/runs", ""), `"workshop":"Course"`)
}

func TestInvitations(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	page := c.Instructor.Do(200, "POST /class/w/"+c.ID+"/staff", "name=Instructor&role=assistant")
	accept, kim := "POST "+regexp.MustCompile(`/class/invitation/\w+`).FindString(page), c.NewClient()
	ExpectText(t, kim.Do(422, accept, "name=Instructor&password=another password"), "An account with this name exists")
	board := kim.Do(303, accept, "name=Kim&password=another password")
	kim.Do(200, "GET "+board, "")
	c.NewClient().Do(404, accept, "name=Lee&password=another password")
	members, err := c.Store.SignIn.StaffMembers(t.Context(), c.Workshop())
	NoError(t, err)
	c.Staff("/staff/remove", "member="+members[1].ID)
	kim.Do(404, "GET "+board, "")
}

func TestAnotherSiteCannotSwitchALearnerToItsOwnLink(t *testing.T) {
	room := NewRoom(t, PassAll)
	_, code := room.NewInstructor("Ada").NewWorkshop("Course", ExerciseA)
	_, page := room.NewVisitor().SendForm("/join", "code", code, "name", "Eve")
	link := personalLink.FindString(page)
	open := func(v *Visitor, site string) string {
		request, err := http.NewRequest("GET", room.URL+link, nil)
		NoError(t, err)
		request.Header.Set("Sec-Fetch-Site", site)
		_, page := v.Read(v.Do(request))
		return page
	}
	ben := room.NewVisitor()
	ben.SendForm("/join", "code", code, "name", "Ben")
	ExpectText(t, open(ben, "cross-site"), "Switch to Eve?")
	_, page = ben.Visit("/my/")
	ExpectText(t, page, "You are Ben")
	ExpectText(t, open(ben, "same-origin"), "You are Eve")
	ExpectText(t, open(room.NewVisitor(), "cross-site"), "You are Eve") // as from an email
}
