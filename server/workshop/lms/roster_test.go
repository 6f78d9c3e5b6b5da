package lms_test

import (
	"fmt"
	"net/url"
	"testing"
	"time"

	"quorumlab/internal/test/ltitest"
	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop"
)

func TestTheRosterFollowsTheCourse(t *testing.T) {
	inBothModes(t, func(t *testing.T, c *campus) {
		c.connect(ExerciseA).settle(0)
		c.expectPeople("User one", "User two")
		learner := c.earn("one", ExerciseA, 4)
		c.DropMember(c.course, "one")
		c.SetMember(c.course, ltitest.Member{ID: "two", Name: "Renamed <b>", Role: ltitest.Learner})
		c.SetMember(c.course, ltitest.Member{ID: "inactive", Name: "Inactive", Role: ltitest.Learner, Inactive: true})
		c.settle(time.Hour)
		c.expectPeople("Renamed <b>")
		learner.Open("/api/v1/class/runs").Expect(401)

		// Whoever returns finds their work. Whom staff have deleted stays deleted.
		c.enroll("one", ltitest.Learner)
		c.staff("/people/"+c.entry("two")+"/delete", "")
		c.expectGrades(time.Hour, "one Kill the leader 4/6")
		c.launch(c.browser(), "two", ExerciseA).Expect(403, "removed you")
		c.expectPeople("User one")

		// Whom staff have restored stays, too.
		c.DropMember(c.course, "one")
		c.settle(time.Hour)
		c.staff("/people/"+c.entry("one")+"/restore", "")
		c.settle(time.Hour)
		c.expectPeople("User one")
		learner.Open("/api/v1/class/runs").Expect(200)
		c.page("/grades").Expect(200, "left the course")
		c.page("/lms").Expect(200, "later changes are not sent")
		c.staff("/people/"+c.entry("one")+"/end-access", "")
		learner.Open("/my/").Expect(200, "You have left its course")
	})
}

func TestAFailedOrEmptyRosterRemovesNoOne(t *testing.T) {
	c := newCampus(t, ltitest.Canvas).connect(ExerciseA)
	c.settle(0)
	c.Set(func(o *ltitest.Options) { o.Outage = true })
	c.settle(time.Hour)
	c.page("/lms").Expect(200, "could not be read", "503")
	c.Set(func(o *ltitest.Options) { o.Outage = false })
	for _, user := range []string{"teacher", "one", "two"} {
		c.DropMember(c.course, user)
	}
	c.settle(time.Hour)
	c.page("/lms").Expect(200, "empty roster")
	c.expectPeople("User one", "User two")
}

func TestARosterDoesNotUndoALaterLaunch(t *testing.T) {
	c := newCampus(t, ltitest.Moodle).connect(ExerciseA)
	courses, err := c.store.LTI.Courses(t.Context(), c.workshop().ID)
	NoError(t, err)
	requested := c.now()
	members, err := c.syncer.Tool.Members(t.Context(), courses[0].Platform, courses[0].RosterURL)
	NoError(t, err)
	c.enroll("new", ltitest.Learner)
	c.launch(c.browser(), "new", ExerciseA)
	NoError(t, c.store.LTI.SyncRoster(t.Context(), courses[0], members, requested))
	c.expectPeople("User new", "User one", "User two")
}

func TestANameClaimsNoOneFromTheCourse(t *testing.T) {
	c := newCampus(t, ltitest.Moodle).connect(ExerciseA)
	join := func(name string) *Browser {
		return c.browser().Send(site+"/join", url.Values{"code": {c.workshop().Code}, "name": {name}})
	}
	join("Guest").Expect(422, "Open it from your LMS course")
	c.staff("/settings", "title=Course&sign-in-only=0&roster-only=0")

	// An imported row is taken over, but an entry that someone has used is not.
	c.staff("/people/roster", "sure=1&text=Name,Email\nImported,one@example.edu")
	typed := join("User two").Expect(200)
	c.submit(typed, ExerciseA, 5)
	c.expectGrades(0)
	c.expectPeople("User one", "User two", "User two")
	join("User one").Expect(422, "signs in through")

	guest := Column(t, c.store, "SELECT id FROM learners WHERE key = ''")[0]
	c.staff("/people/"+guest+"/merge", "into="+c.entry("two"))
	c.expectGrades(0, "two Kill the leader 5/6")
	c.submit(typed, ExerciseA, 6)
	c.expectGrades(0, "two Kill the leader 6/6")
	c.staff("/people/"+guest+"/unmerge", "")
	c.expectGrades(0)
}

func TestPeopleWithoutNames(t *testing.T) {
	c := newCampus(t, ltitest.Canvas)
	c.Set(func(o *ltitest.Options) { o.OmitNames = true })
	c.connect(ExerciseA).earn("one", ExerciseA, 6)
	c.expectGrades(0, "one Kill the leader 6/6")
	c.Set(func(o *ltitest.Options) { o.OmitNames = false })
	c.settle(time.Hour)
	c.expectPeople("User one", "User two")
}

func TestErasureGivesNoNewExamAttempt(t *testing.T) {
	c := newCampus(t, ltitest.Moodle)
	c.Set(func(o *ltitest.Options) { o.OmitNames = true }) // so that only the identity leads back to the entry
	c.connect(ExerciseA, workshop.ExamUnit).staff("/settings", "title=Course&approve-erasure=0")
	b := c.earn("one", ExerciseA, 3)
	b.Navigate("POST", "/api/v1/class/exam", "application/json", "{}").Expect(200)
	c.expectGrades(time.Hour, "one Kill the leader 3/6")
	b.Send("/my/delete", nil)
	c.expectGrades(0, "one Kill the leader 3/6") // a learner cannot remove a grade from the LMS
	if rows := Column(t, c.store, "SELECT subject FROM lti_scores"); len(rows) > 0 {
		t.Errorf("the outbox still has %q", rows)
	}
	c.launch(b, "one", workshop.ExamUnit).Navigate("POST", "/api/v1/class/exam", "application/json", "{}").
		Expect(422, "attempt")

	c.staff("/archive", "")
	c.staff("/erase", "")
	ExpectNoText(t, Dump(t, c.store), "lti_members", "lti_courses", "lti_columns", "learner_identities")
}

func TestTwoCoursesShareAWorkshop(t *testing.T) {
	c := newCampus(t, ltitest.Canvas).connect(ExerciseA)
	c.settle(0)
	first, id := c.course, c.workshop().ID
	c.course = c.AddCourse("Course Two")
	c.enroll("teacher", ltitest.Instructor)
	c.enroll("one", ltitest.Learner)
	c.deepLink(c.teacher, "teacher").Submit("/lti/connect", "workshop="+id).Submit("/lti/pick", "item="+ExerciseA)
	c.earn("one", ExerciseA, 6)
	c.expectGrades(0, "one Kill the leader 6/6")
	c.course = first
	c.expectGrades(0, "one Kill the leader 6/6")
	c.DropMember(first, "one")
	c.settle(time.Hour)
	c.expectPeople("User one", "User two")
}

func TestSingleSignOnIsNoSecondWayIntoACourse(t *testing.T) {
	c := newCampus(t, ltitest.Moodle).connect(ExerciseA)
	c.settle(0)
	join := func(subject, email string) error {
		_, err := c.store.People.JoinSignedIn(t.Context(), c.workshop(),
			workshop.Identity{Issuer: "provider", Subject: subject, Email: email})
		return err
	}
	ExpectText(t, fmt.Sprint(join("outsider", "")), "from your LMS course")
	c.staff("/settings", "title=Course&roster-only=0&email-domain=example.edu")
	c.DropMember(c.course, "two")
	c.settle(time.Hour)
	for _, user := range []string{"one", "two"} {
		ExpectText(t, fmt.Sprint(join(user, user+"@example.edu")), "from your LMS course")
	}
	c.expectPeople("User one")

	// The course has admitted this person, so the domain does not matter.
	l, err := c.store.Records.Learner(t.Context(), c.entry("one"))
	NoError(t, err)
	NoError(t, c.store.People.LinkLearner(t.Context(), c.workshop(), l, workshop.Identity{Issuer: "provider", Subject: "linked"}))
	NoError(t, join("linked", "one@example.org"))
}

func TestConfirmationsSayWhatHappensInTheLMS(t *testing.T) {
	c := newCampus(t, ltitest.Moodle).connect(ExerciseA)
	c.earn("one", ExerciseA, 1)
	c.settle(0)
	person := "/people/" + c.entry("one")
	c.page(person).Submit("/merge", "into="+c.entry("two")).Expect(200, "two different accounts")
	c.page(person).Submit("/move-work", "name=Other").Expect(200, "grades are removed").Submit("")
	c.expectGrades(0)
}

func TestAnImportFindsCourseMembersByAddress(t *testing.T) {
	c := newCampus(t, ltitest.Moodle).connect(ExerciseA)
	c.settle(0)
	c.DropMember(c.course, "two")
	c.settle(time.Hour)
	for range 2 {
		c.staff("/people/roster", "sure=1&text=Name,ID,Email,Group\nLegal Name,s1,ONE@example.edu,A\nUser two,s2,two@example.edu,B")
		c.settle(time.Hour)
		c.expectPeople("User one")
	}
	c.page("/people/"+c.entry("one")).Expect(200, "Group A", "Roster ID s1")
}

func TestAnImportAddsIDsAndKeepsWhatTheLMSSays(t *testing.T) {
	c := newCampus(t, ltitest.Moodle).connect(ExerciseA)
	c.settle(0)
	for _, rows := range []string{
		"Name,ID,Email\nUser one,s1,one@example.edu\nLegal Name,s2,TWO@example.edu",
		"Name,ID,Email\nUser one,s1,one@example.edu\nLegal Name,s2,TWO@example.edu",
		"Name,Email\nAnother Name,one@example.edu\nUser two,two@example.edu",
	} {
		c.staff("/people/roster", "sure=1&text="+rows)
		c.expectPeople("User one", "User two")
		c.page("/people/"+c.entry("one")).Expect(200, "Roster ID s1")
		c.page("/people/"+c.entry("two")).Expect(200, "Roster ID s2", "two@example.edu")
	}
}

func TestAnImportedIDNeverMakesOneCourseMemberAnother(t *testing.T) {
	c := newCampus(t, ltitest.Moodle).connect(ExerciseA)
	c.settle(0)
	for _, rows := range []string{
		"Name,ID,Email\nUser one,s1,one@example.edu\nUser two,s2,two@example.edu",
		"Name,ID,Email\nUser one,s2,one@example.edu\nUser two,s1,two@example.edu",
		"Name,ID,Email\nSomeone Else,s1,other@example.edu",
		"Name\nUSER ONE",
	} {
		c.staff("/people/roster", "sure=1&text="+rows)
		c.expectPeople("User one", "User two")
		c.page("/people/"+c.entry("one")).Expect(200, "Roster ID s1", "one@example.edu")
	}
	c.teacher.Send("/class/w/"+c.workshop().ID+"/people/roster", url.Values{"text": {"Name,ID,Email\nA,s9,one@example.edu"}}).
		Expect(200, "New ID: s1 → s9")
}
