package web_test

import (
	"regexp"
	"strings"
	"testing"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop"
)

// openDefaultExam returns a workshop with the default settings, and an open exam.
func openDefaultExam(t *testing.T) *Course {
	c := draftWithPrivateTask(t)
	c.OpenExam()
	return c
}

func expectWaiting(b *Client) {
	b.T.Helper()
	ExpectText(b.T, b.Do(422, examRoute, "{}"), "Staff must admit you")
	ExpectText(b.T, b.Do(200, statusRoute, ""), `"waiting":true`)
}

// admitRoom presses the board's button for everyone without a flag.
func admitRoom(c *Course) {
	c.T.Helper()
	button := regexp.MustCompile(`id="admit-room" name="people" value="([^"]+)"`).FindStringSubmatch(c.Page(""))
	c.Staff("/exam/admit", "people="+button[1])
}

func TestATypedNameIsEnoughOnlyForPractice(t *testing.T) {
	c := openDefaultExam(t)
	ana, ben := c.NewClient().JoinUnadmitted("Ana"), c.NewClient().JoinUnadmitted("Ben")
	ana.Submit(ana.Start(ExerciseA).Commands(6))
	c.ExpectTotal(6)
	expectWaiting(ana)
	ana.Do(403, "GET /api/v1/class/exercises/"+examKeys(c)[0], "")

	phone := c.NewClient()
	_, second, _ := strings.Cut(ana.Do(303, "POST /my/link", ""), "link=")
	for _, own := range []string{ana.Link, second} { // a link that she got by herself proves nothing
		phone.Do(303, "GET /join/"+own, "")
		expectWaiting(phone)
	}

	ExpectText(t, c.Page(""), "2 waiting", "Admit all 2")
	admitRoom(c)
	latecomer := c.NewClient().JoinUnadmitted("Cy")
	c.Staff("/exam/admit", "people="+ana.Learner+" "+ben.Learner) // a second click
	expectWaiting(latecomer)
	ana.Do(200, examRoute, "{}")
	if history := c.Page("/history"); strings.Count(history, "Admitted 2 people") != 1 {
		t.Errorf("the history is %s", history)
	}
	c.Staff("/exam/admit", "withdraw="+ben.Learner)
	expectWaiting(ben)
}

func TestOneBrowserWithTwoNamesIsFlagged(t *testing.T) {
	c := openDefaultExam(t)
	ben, browser := c.NewClient().JoinUnadmitted("Ben"), c.NewClient().JoinUnadmitted("Ana")
	ana := browser.Learner
	browser.Do(303, "POST /my/leave", "")
	ghost := browser.JoinUnadmitted("Ghost")
	for _, page := range []string{"", "/exam"} {
		ExpectText(t, c.Page(page), "Flag: same browser as Ana", "Flag: same browser as Ghost", "One browser, several names")
	}
	admitRoom(c)
	ben.Do(200, examRoute, "{}")
	expectWaiting(ghost)

	c.Staff("/people/roster", "sure=1&text=Name,Email\nCleo,c@example.org")
	ExpectText(t, c.Page("/exam"), "Flag: same browser as Ana; not on the roster")

	c.Staff("/people/"+ghost.Learner+"/merge", "into="+ana)
	ExpectNoText(t, c.Page("/exam"), "same browser", "One browser")
	c.Staff("/people/"+ana+"/delete", "")
	c.Staff("/people/"+ana+"/erase", "")
	ExpectNoText(t, Dump(t, c.Store), ana, ghost.Learner)
}

func TestClaimingARosterEntryNeedsMoreThanItsName(t *testing.T) {
	c := openDefaultExam(t)
	c.Staff("/people/roster", "sure=1&text=Name,Email,Student ID\nAna Bell,ana@example.org,0012\nBen Cole,ben@example.org,S2")
	ExpectText(t, refusedJoin(c, "name=Ana Bell"), "To show that it is yours", `name="identifier"`)
	for _, wrong := range []string{"Ana Bell", "ben@example.org", "S2", "0", "1"} {
		ExpectText(t, refusedJoin(c, "name=Ana Bell&new=1&identifier="+wrong), "another email address or student ID")
	}
	c.NewClient().JoinUnadmitted("Bell, Ana&identifier= 12").Do(200, examRoute, "{}")
	c.NewClient().JoinUnadmitted("Ben Cole&identifier=BEN@example.org").Do(200, examRoute, "{}")

	guest := c.NewClient().JoinUnadmitted("Gus Guest")
	expectWaiting(guest)
	ExpectText(t, c.Page(""), "Flag: not on the roster")
	ExpectNoText(t, c.Page(""), "admit-room")
}

func TestAnImportVouchesForNoTypedName(t *testing.T) {
	c := openDefaultExam(t)
	early := c.NewClient().JoinUnadmitted("Ana Bell")
	c.Staff("/people/roster", twoPeople)
	early.Do(303, "GET /join/"+early.Link, "")
	expectWaiting(early)
}

func TestAPersonalLinkFromStaffTakesTheNameBack(t *testing.T) {
	c := openDefaultExam(t)
	c.Staff("/people/roster", "sure=1&text=Ana Bell")
	exported := personalLink.FindString(c.Instructor.Do(200, "POST /class/w/"+c.ID+"/people/links", ""))
	impostor := c.NewClient().JoinUnadmitted("Ana Bell&identifier=Ana Bell")
	expectWaiting(impostor)

	laptop, phone := c.NewClient(), c.NewClient()
	laptop.Do(303, "GET "+exported, "")
	impostor.Do(401, examRoute, "{}")
	impostor.Do(404, "GET /join/"+impostor.Link, "")
	phone.Do(303, "GET "+exported, "")
	laptop.Do(200, examRoute, "{}")

	guest := c.NewClient().JoinUnadmitted("Gus Guest")
	guest.Do(303, "GET "+personalLink.FindString(c.Instructor.Do(200, "POST /class/w/"+c.ID+"/people/"+guest.Learner+"/link", "")), "")
	guest.Do(200, examRoute, "{}")
}

func TestMovingWorkEndsTheAdmissionOfBothNames(t *testing.T) {
	c := openDefaultExam(t)
	c.Staff("/people/roster", "sure=1&text=Ana Bell")
	wrong := c.NewClient().JoinUnadmitted("Ana Bell")
	admitRoom(c)
	c.Staff("/people/"+wrong.Learner+"/move-work", "name=Gus Guest")
	expectWaiting(wrong)
	expectWaiting(c.NewClient().JoinUnadmitted("Ana Bell"))
}

func TestASignInAdmitsUnlessARosterLacksIt(t *testing.T) {
	c := openDefaultExam(t)
	account := func(name string) workshop.Identity {
		return workshop.Identity{Issuer: "provider", Subject: name, Name: name, Email: name + "@example.org"}
	}
	expect := func(l *workshop.Learner, err error, want bool) {
		t.Helper()
		NoError(t, err)
		if err := c.Store.Exams.StartExam(t.Context(), l, 60); (err == nil) != want {
			t.Errorf("%s starts the exam: %v", l.Name, err)
		}
	}
	signIn := func(name string, want bool) {
		t.Helper()
		l, err := c.Store.People.JoinSignedIn(t.Context(), c.Workshop(), account(name))
		expect(l, err, want)
	}
	link := func(typed, name string, want bool) {
		t.Helper()
		l, err := c.Store.Records.Learner(t.Context(), c.NewClient().JoinUnadmitted(typed).Learner)
		NoError(t, err)
		expect(l, c.Store.People.LinkLearner(t.Context(), c.Workshop(), l, account(name)), want)
	}
	signIn("ana", true)
	link("Typed", "ben", true)
	c.Staff("/people/roster", "sure=1&text=Name,Email\nCy Dunn,cy@example.org\nEd Fox,")
	signIn("cy", true)
	signIn("other", false)
	link("Ed Fox", "another", false)
}

func TestSomeoneWhoTookANameFirstIsFlaggedToo(t *testing.T) {
	c := openDefaultExam(t)
	c.Staff("/people/roster", "sure=1&text=Ana Bell\nBen Cole")
	impostor, ben := c.NewClient().JoinUnadmitted("Ana Bell"), c.NewClient().JoinUnadmitted("Ben Cole")
	c.NewClient().JoinUnadmitted("Ana B. Bell")
	ExpectText(t, c.Page(""), "Flag: similar name to Ana B. Bell", "Flag: similar name to Ana Bell")
	admitRoom(c)
	expectWaiting(impostor)
	ben.Do(200, examRoute, "{}")
}

func TestTheBoardCountsNoStepsOfAPrivateTask(t *testing.T) {
	c := openDefaultExam(t)
	ana := c.NewClient().Join("Ana")
	ana.Do(200, examRoute, "{}")
	ana.Save(startSealed(ana, examKeys(c)[0]).Commands(1))
	ExpectText(t, c.Page(""), `title="working">working<`)
	proctor(c, "end")
	c.Grade()
	ExpectNoText(t, c.Page(""), "</strong>/0", "is-away", "is-working")
}
