package web_test

import (
	"bytes"
	"fmt"
	"log/slog"
	"regexp"
	"strings"
	"testing"
	"time"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop/store/signinstore"
	"quorumlab/server/workshop/web/handler"
)

const (
	gradesRoute = "GET /api/v1/workshop/grades"
	rosterRoute = "GET /api/v1/workshop/roster"
)

// newScript creates a token as a staff member, and returns a client that has only that token.
func newScript(staff *Client, name string) *Client {
	staff.T.Helper()
	page := staff.Do(200, "POST /class/w/"+staff.ID+"/tokens", "name="+name)
	script := staff.NewClient()
	script.Authorization = "Bearer " + regexp.MustCompile(`quorumlab_\w{26}`).FindString(page)
	return script
}

func TestATokenReadsGradesAndTheRoster(t *testing.T) {
	c := NewCourse(t, "exam=1&withhold-exam=1&task="+ExerciseA)
	c.Staff("/people/roster", "sure=1&text=Name,Email,Group\nBen,ben@example.org,Blue")
	ana := c.NewClient().Join("Ana")
	ana.Submit(ana.Start(ExerciseA).Commands(4))
	c.Grade()
	script := newScript(c.Instructor, "Export")
	ExpectText(t, c.Page("/tokens"), "Never used")

	for _, query := range []string{"", "?group=Blue&subtotals=1"} {
		if got, want := script.Do(200, gradesRoute+query, ""), c.Page("/grades.json"+query); got != want {
			t.Errorf("the token reads\n%s\nand staff export\n%s", got, want)
		}
	}
	ExpectText(t, script.Do(200, gradesRoute, ""), `"total": 4`, "\"withheld\": [\n    \""+ExamTask+"\"\n  ]")
	c.ReleaseExam()
	ExpectNoText(t, script.Do(200, gradesRoute, ""), "withheld")
	ExpectText(t, script.Do(200, rosterRoute, ""),
		`{"id":"`+ana.Learner+`","name":"Ana","joined":true}`, `"email":"ben@example.org"`, `"group":"Blue","joined":false`)
	ExpectNoText(t, script.Do(200, rosterRoute+"?group=Blue", ""), "Ana")

	ExpectText(t, c.Page("/tokens"), "Last used")
	ExpectNoText(t, c.Page("/tokens")+Dump(t, c.Store), strings.TrimPrefix(script.Authorization, "Bearer quorumlab_"))
	revoke := "token=" + Column(t, c.Store, "SELECT id FROM api_tokens")[0]
	ExpectText(t, ask(c, "/tokens/revoke", revoke), "Revoke the token Export?")
	script.Do(200, rosterRoute, "")
	c.Staff("/tokens/revoke", revoke)
	script.Do(401, rosterRoute, "")
	ExpectText(t, c.Page("/history"), "Created the API token Export", "Revoked the API token Export")
}

func TestATokenLastsAsLongAsItsWorkshop(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	script := newScript(c.Instructor, "Export")
	copied := strings.TrimSuffix(c.Staff("/copy", "title=Copy"), "/settings?saved=1")
	ExpectText(t, c.Instructor.Do(200, "GET "+copied+"/tokens", ""), "no API tokens")
	for _, change := range []string{"/closing", "/archive"} {
		c.Staff(change, "")
		ExpectText(t, script.Do(200, rosterRoute, ""), `"title":"Course"`)
	}
	c.Staff("/erase", "")
	script.Do(401, rosterRoute, "")
	ExpectNoText(t, Dump(t, c.Store), "api_tokens")
}

func TestATokenNeedsItsCreatorToBeAnInstructor(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	lee := c.NewClient()
	invite := func(role string) {
		word, err := c.Store.SignIn.InviteStaff(t.Context(), c.Workshop(), "Lee", role)
		NoError(t, err)
		lee.Do(303, "POST /class/invitation/"+word, "name=Lee&password=correct horse")
	}
	invite("co-instructor")
	script, owners := newScript(lee, "Export"), newScript(c.Instructor, "Other")
	script.Do(200, gradesRoute, "")
	invite("assistant")
	script.Do(401, gradesRoute, "")
	ExpectText(t, c.Page("/tokens"), "Lee is no longer an instructor")

	c.Staff("/staff/remove", "member="+Column(t, c.Store, "SELECT instructor FROM staff")[0])
	invite("co-instructor")
	script.Do(401, gradesRoute, "")
	owners.Do(200, gradesRoute, "")
}

func TestTokensAreLimited(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	script := newScript(c.Instructor, "Export")
	refuse(c, "/tokens", "name=Export", "A token with this name exists")
	refuse(c, "/tokens", "name= ", "Enter a name")
	for i := 1; i < signinstore.MaxAPITokens; i++ {
		newScript(c.Instructor, fmt.Sprint(i))
	}
	refuse(c, "/tokens", "name=More", "at most 20 API tokens")

	guesser := c.NewClient()
	guesser.Authorization = "Bearer wrong"
	for range handler.MaxFailedGuesses {
		guesser.Do(401, gradesRoute, "")
	}
	script.Do(429, gradesRoute, "") // or else a guess could still succeed
}

func TestUseOfATokenIsRecordedOnceAMinute(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	script := newScript(c.Instructor, "Export")
	useAfter := func(d time.Duration) string {
		c.Wait(d)
		script.Do(200, rosterRoute, "")
		return Column(t, c.Store, "SELECT used FROM api_tokens")[0]
	}
	if first, soon, later := useAfter(0), useAfter(time.Second), useAfter(time.Minute); soon != first || later == first {
		t.Errorf("the times of use are %s, %s and %s", first, soon, later)
	}
}

func TestATokenAuthorizesNothingElseAndIsNotLogged(t *testing.T) {
	c := newTown(t)
	var log bytes.Buffer
	app, _ := Application(t, c.store, PassAll, slog.New(slog.NewJSONHandler(&log, nil)))
	for _, row := range access {
		want := strings.Fields(row.comes)[0]
		if row.route == gradesRoute || row.route == rosterRoute {
			want = "page"
		} else if want == "done" { // open to anybody
			continue
		}
		w := c.ask(app, "nobody", row.route, row.body, c.adas, "Authorization", "Bearer "+c.adas["{bearer}"])
		if got := came(w, false); got != want {
			t.Errorf("%s: %s, want %s", row.route, got, want)
		}
	}
	roster := c.ask(app, "Ada", rosterRoute, "", nil, "Authorization", "Bearer "+c.eves["{bearer}"]).Body.String()
	ExpectText(t, roster, "Dan")
	ExpectNoText(t, roster, "Bob")
	ExpectText(t, log.String(), "/api/v1/workshop/grades")
	ExpectNoText(t, log.String(), c.adas["{bearer}"], c.adas["{certificate}"])
}
