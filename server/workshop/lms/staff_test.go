package lms_test

import (
	"net/url"
	"testing"
	"time"

	"quorumlab/internal/test/ltitest"
	. "quorumlab/internal/test/workshoptest"
)

// passwordAccount returns a browser that is signed in to a new account with a workshop.
func (c *campus) passwordAccount(name string) (b *Browser, workshopID string) {
	word, err := c.store.SignIn.SetupLink(c.t.Context(), name)
	NoError(c.t, err)
	b = c.browser().Send(site+"/class/setup/"+word, url.Values{"password": {"correct horse"}})
	b.Send("/class/new", url.Values{"title": {"Earlier"}, "task": {ExerciseA}}).Expect(200)
	return b, b.URL.Path[len("/class/w/"):]
}

func TestAnAccountIsLinkedOnlyWithProof(t *testing.T) {
	c := newCampus(t, ltitest.Moodle)
	_, id := c.passwordAccount("User teacher")
	owner := Column(t, c.store, "SELECT id FROM instructors")[0]
	b := c.deepLink(c.teacher, "teacher")
	b.Submit("/lti/account", "account="+owner).Expect(200, "first visit")
	b.Submit("/lti/account", "account=password&name=User teacher&password=wrong").Expect(422, "password is wrong")
	b.Submit("/lti/account", "account=password&name=User teacher&password=correct horse").Expect(200, "Use Earlier")
	b.Submit("/lti/connect", "workshop="+id).Submit("/lti/pick", "item="+ExerciseA).Expect(200)
	if c.launch(b, "teacher", ExerciseA); b.URL.Path != "/class/w/"+id {
		t.Errorf("the instructor is at %s", b.URL)
	}

	// A namesake in another course gets neither the account nor its workshop.
	c.course = c.AddCourse("Course Two")
	c.SetMember(c.course, ltitest.Member{ID: "namesake", Name: "User teacher", Role: ltitest.Instructor})
	other := c.deepLink(c.browser(), "namesake").Submit("/lti/account")
	ExpectNoText(t, other.Body, "Earlier")
	other.Submit("/lti/connect", "workshop="+id).Expect(422).Submit("/lti/connect", "workshop=copy:"+id).Expect(422)
	c.browser().Send(site+"/class/sign-in", url.Values{"name": {"User teacher (lms.test)"}, "password": {""}}).Expect(403)
}

func TestOnlyInstructorsSetUpACourse(t *testing.T) {
	c := newCampus(t, ltitest.Canvas)
	c.enroll("helper", ltitest.Assistant)
	link := c.AddLink(c.course, ltitest.Link{ClientID: c.client, Title: "Lab"})
	for _, user := range []string{"one", "helper"} {
		c.deepLink(c.browser(), user).Expect(403, "Only an instructor")
		c.post(c.browser(), c.LaunchForm(user, c.course, link.ID)).Expect(403, "not connected")
	}
	c.connect(ExerciseA)
	helper := c.launch(c.browser(), "helper", ExerciseA)
	_, ticket := helper.Form("/lti/account")
	helper.Submit("/lti/account").Expect(200, "Course").Send("/lti/connect", ticket).Expect(403)
	helper.Open("/class/new").Expect(403)

	b := c.deepLink(c.teacher, "teacher")
	b.Submit("/lti/pick").Expect(422, "Choose an activity")
	b.Submit("/lti/pick", "cancel=1&item="+ExerciseB).Expect(200)
	c.Set(func(o *ltitest.Options) { o.SingleItem = true })
	c.deepLink(b, "teacher").Expect(200, `type="radio"`).Submit("/lti/pick", "item=exam:&item="+ExerciseB).
		Expect(422, "only one")
	c.wait(2 * time.Hour)
	b.Submit("/lti/pick", "item="+ExerciseB).Expect(403, "has expired")
	if links, tasks := c.Links(c.course), c.workshop().Tasks; len(links) != 2 || len(tasks) != 1 {
		t.Errorf("the course has %v, and the workshop %v", links, tasks)
	}
}

func TestStaffRolesFollowTheCourse(t *testing.T) {
	inBothModes(t, func(t *testing.T, c *campus) {
		c.connect(ExerciseA).enroll("colleague", ltitest.Instructor)
		base := site + "/class/w/" + c.workshop().ID
		b := c.launch(c.browser(), "colleague", ExerciseA).Submit("/lti/account")
		b.Send(base+"/tokens", url.Values{"name": {"Script"}}).Expect(200)
		c.settle(0)
		if c.mode == ltitest.Canvas { // Moodle reports no assistants
			c.enroll("colleague", ltitest.Assistant)
			c.settle(time.Hour)
			b.Open(base + "/grades").Expect(200).Open(base + "/items/add").Expect(403)
		}
		c.DropMember(c.course, "colleague")
		c.DropMember(c.course, "teacher")
		c.settle(time.Hour)
		b.Open(base).Expect(404)
		c.page("/history").Expect(200, "left the staff") // the owner stays
		c.page("/tokens").Expect(200, "no API tokens")
	})
}

func TestUnlinkingGivesUpTheRolesOfTheLMS(t *testing.T) {
	c := newCampus(t, ltitest.Moodle).connect(ExerciseA)
	c.enroll("colleague", ltitest.Instructor)
	b, _ := c.passwordAccount("Colleague")
	account := Column(t, c.store, "SELECT id FROM instructors WHERE name = 'Colleague'")[0]
	c.launch(b, "colleague", ExerciseA).Expect(200, "I am Colleague").Submit("/lti/account", "account="+account).
		Expect(200, "Course")
	b.Open("/class/").Submit("/class/unlink").Submit("").Expect(200)
	b.Open("/class/w/" + c.workshop().ID).Expect(404)
	c.teacher.Open("/class/").Expect(200, "only way to sign in")
	c.teacher.Send("/class/unlink", url.Values{"issuer": {"lti:https://lms.test"}, "subject": {"teacher"}}).
		Expect(422, "only way")
}

func TestALearnersLaunchEndsTheBrowsersStaffSession(t *testing.T) {
	c := newCampus(t, ltitest.Moodle).connect(ExerciseA)
	c.launch(c.teacher, "one", ExerciseA)
	c.page("/grades").Expect(200, "Password")
}

func TestACopiedCourseGetsItsOwnWorkshop(t *testing.T) {
	inBothModes(t, func(t *testing.T, c *campus) {
		c.connect(ExerciseA, ExerciseB).staff("/settings", "title=Course&hint-cost=10")
		c.earn("one", ExerciseA, 6)
		c.expectGrades(0, "one Kill the leader 6/6")
		earlier := c.workshop()
		c.course = c.CopyCourse(c.course)
		c.enroll("teacher", ltitest.Instructor)
		c.enroll("one", ltitest.Learner)
		c.launch(c.browser(), "one", ExerciseA).Expect(403, "not connected")
		c.launch(c.teacher, "teacher", ExerciseA).Expect(200, "Create a copy of Course")
		action, fields := c.teacher.Form("/lti/connect")
		fields["workshop"], fields["title"] = []string{"copy:" + earlier.ID}, []string{"Next term"}
		c.teacher.Send(action, fields).Send(action, fields).Expect(200, "Next term") // a double click
		if w := c.workshop(); w.HintCost != 10 || len(w.Tasks) != 2 ||
			len(Column(t, c.store, "SELECT id FROM workshops")) != 2 {
			t.Errorf("the copy: %+v", w)
		}
		c.earn("one", ExerciseA, 2)
		c.expectGrades(0, "one Kill the leader 2/6")
	})
}

func TestDisconnectingAndRemovingCanBeUndone(t *testing.T) {
	c := newCampus(t, ltitest.Moodle).connect(ExerciseA)
	learner := c.earn("one", ExerciseA, 2)
	c.expectGrades(0, "one Kill the leader 2/6")
	id := c.workshop().ID
	c.page("/lms").Submit("/disconnect").Submit("").Expect(200, "No LMS course")
	c.launch(c.browser(), "two", ExerciseA).Expect(403, "not connected")
	c.submit(learner, ExerciseA, 4)
	c.settle(0)
	c.launch(c.teacher, "teacher", ExerciseA).Expect(200, id+`" checked`).Submit("/lti/connect", "workshop="+id)
	c.expectGrades(0, "one Kill the leader 4/6")

	NoError(t, c.store.LTI.RemovePlatform(t.Context(), Column(t, c.store, "SELECT id FROM lti_platforms")[0]))
	c.launch(c.browser(), "one", ExerciseA).Expect(403, "Tell the administrator")
	c.browser().Open(c.RegistrationURL(c.registrationLink())).Submit("").Expect(200)
	c.client = c.Tools()[1].ClientID
	c.deepLink(c.teacher, "teacher").Submit("/lti/connect", "workshop="+id).Submit("/lti/pick", "item="+ExerciseA)
	c.expectGrades(time.Hour, "one Kill the leader 4/6", "one Kill the leader 4/6")
	c.expectPeople("User one", "User two")
}

func TestADisconnectedCourseGrantsNothing(t *testing.T) {
	c := newCampus(t, ltitest.Moodle).connect(ExerciseA)
	c.enroll("colleague", ltitest.Instructor)
	colleague := c.launch(c.browser(), "colleague", ExerciseA).Submit("/lti/account")
	c.settle(0)
	id := c.workshop().ID
	c.staff("/staff/remove", "member="+Column(t, c.store, "SELECT instructor FROM staff")[0])
	c.page("/lms").Submit("/disconnect").Submit("")

	c.course = c.AddCourse("Course Two")
	c.enroll("teacher", ltitest.Instructor)
	c.enroll("colleague", ltitest.Learner)
	c.enroll("one", ltitest.Learner)
	c.deepLink(c.teacher, "teacher").Submit("/lti/connect", "workshop="+id).Submit("/lti/pick", "item="+ExerciseA)
	c.settle(0)
	if colleague.Open(site + "/class/w/" + id + "/grades"); colleague.Status != 404 {
		t.Errorf("a learner opens the gradebook with status %d", colleague.Status)
	}
	c.DropMember(c.course, "one")
	c.settle(time.Hour)
	c.expectPeople("User colleague", "User two")
}

func TestAReconnectedCourseGrantsNoEarlierRoles(t *testing.T) {
	c := newCampus(t, ltitest.Moodle).connect(ExerciseA)
	browsers := map[string]*Browser{}
	for _, user := range []string{"removed", "departed", "remaining"} {
		c.enroll(user, ltitest.Instructor)
		browsers[user] = c.launch(c.browser(), user, ExerciseA).Submit("/lti/account")
	}
	c.settle(0)
	id, first := c.workshop().ID, c.course
	expect := func(user string, status int) {
		t.Helper()
		if b := browsers[user].Open(site + "/class/w/" + id + "/grades"); b.Status != status {
			t.Errorf("%s opens the gradebook with status %d, want %d", user, b.Status, status)
		}
	}
	c.page("/lms").Submit("/disconnect").Submit("")
	c.staff("/staff/remove", "member="+Column(t, c.store, "SELECT id FROM instructors WHERE name LIKE 'User removed%'")[0])
	c.DropMember(first, "removed")
	c.DropMember(first, "departed")

	c.deepLink(c.teacher, "teacher").Submit("/lti/connect", "workshop="+id)
	c.course = c.AddCourse("Course Two")
	c.enroll("teacher", ltitest.Instructor)
	c.enroll("removed", ltitest.Learner)
	c.deepLink(c.teacher, "teacher").Submit("/lti/connect", "workshop="+id).Submit("/lti/pick", "item="+ExerciseA)
	c.launch(c.browser(), "removed", ExerciseA) // before the first course's roster has been read
	expect("removed", 404)
	c.settle(0)
	expect("removed", 404)
	expect("departed", 404)
	expect("remaining", 200)
}
