package lms_test

import (
	"encoding/json"
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"testing"
	"time"

	"quorumlab/internal/test/ltitest"
	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop"
)

const day = 24 * time.Hour

func (c *campus) date(after time.Duration) string {
	return c.now().Add(after).UTC().Format(time.RFC3339)
}

func (c *campus) enrollIn(user string, sections ...string) {
	c.SetMember(c.course, ltitest.Member{
		ID: user, Name: "User " + user, Email: user + "@example.edu", Role: ltitest.Learner, Sections: sections,
	})
}

func startExam(b *Browser) *Browser {
	return b.Navigate("POST", site+"/api/v1/class/exam", "application/json", "{}")
}

// sitExam takes a whole attempt.
func (c *campus) sitExam(user string, points int) *Browser {
	c.t.Helper()
	b := startExam(c.launch(c.browser(), user, workshop.ExamUnit)).Expect(200)
	c.submit(b, ExamTask, points)
	c.settle(time.Hour)
	return b
}

// expectBook compares a workshop's export: each person's name, total, group and enrollment.
func (c *campus) expectBook(staff *Browser, id string, want ...string) {
	c.t.Helper()
	var book struct {
		People []struct {
			Name, Group, Enrollment string
			Total                   float64
		}
	}
	NoError(c.t, json.Unmarshal([]byte(staff.Open(site+"/class/w/"+id+"/grades.json?subtotals=1").Expect(200).Body), &book))
	var got []string
	for _, p := range book.People {
		got = append(got, fmt.Sprintf("%s %v [%s] %s", p.Name, p.Total, p.Group, p.Enrollment))
	}
	if !slices.Equal(got, want) {
		c.t.Fatalf("the gradebook has %q, want %q", got, want)
	}
}

// TestTwoTerms starts the second term as each platform's users do: Moodle's reset the course, and Canvas's copy it.
func TestTwoTerms(t *testing.T) {
	inBothModes(t, func(t *testing.T, c *campus) {
		a, b := "Lab A", "Lab B"
		if c.mode == ltitest.Moodle {
			a, b = "Group 1", "Group 2"
		}
		c.connect(ExerciseA)
		c.deepLink(c.teacher, "teacher").Submit("/lti/pick", "item=exam:").Expect(200)
		c.openExam("opens=" + c.date(10*day) + "&closes=" + c.date(11*day))
		first := c.workshop().ID
		c.LimitAttempts(c.course, 1)
		c.staff("/settings", "title=Course&due="+c.date(20*day))
		c.staff("/certificates", "enabled=1&score=50")
		c.page("/lms").Submit("/groups", "on=1").Expect(200, "Groups follow")

		// The first week: a tutor, a late enrollment, a change of section and a drop.
		c.enrollIn("one", "Lab A")
		c.enrollIn("two", "Lab B")
		c.enrollIn("three", "Lab A")
		c.enroll("tutor", ltitest.Assistant)
		c.settle(time.Hour)
		tutor := c.launch(c.browser(), "tutor", ExerciseA).Submit("/lti/account")
		one, three := c.earn("one", ExerciseA, 2), c.earn("three", ExerciseA, 1)
		c.earn("two", ExerciseA, 3)
		c.settle(time.Hour)
		c.submit(one, ExerciseA, 6)
		startExam(one).Expect(422, "opens on")
		c.enrollIn("two", "Lab A")
		c.launch(c.browser(), "two", ExerciseA)
		c.DropMember(c.course, "three")
		c.settle(time.Hour)
		three.Open("/api/v1/class/runs").Expect(401)
		c.expectBook(tutor, first, "User one 6 ["+a+"] ", "User three 1 ["+a+"] left", "User two 3 ["+a+"] ")
		c.page("/history").Expect(200, "from "+b+" to "+a+", following the LMS")

		// The exam and its results.
		c.settle(10 * day)
		c.sitExam("one", 4)
		startExam(c.sitExam("two", 1)).Expect(422, "no exam attempts left")
		c.override("two", ExamTask, "2")
		c.releaseExam()
		c.expectGrades(0, "one Kill the leader 6/6", "one Timed exam 66.67/100", "three Kill the leader 1/6",
			"two Kill the leader 3/6", "two Timed exam 33.33/100")
		certificate := site + regexp.MustCompile(`/certificate/\w+`).FindString(one.Send("/my/certificate", nil).Open("/my/").Body)
		expectFirstTerm := func() {
			t.Helper()
			c.browser().Open(certificate).Expect(200, "User one")
			c.expectBook(c.teacher, first, "User one 10 ["+a+"] left", "User three 1 ["+a+"] left", "User two 5 ["+a+"] left")
			one.Open(site + "/api/v1/class/runs").Expect(401)
		}
		c.wait(15 * day)
		c.EndEnrollments(c.course)
		c.DropMember(c.course, "tutor")
		c.launch(c.teacher, "teacher", ExerciseA)
		c.settle(time.Hour)
		expectFirstTerm()
		tutor.Open(site + "/class/w/" + first).Expect(404)

		// The second term.
		c.settle(60 * day)
		if c.mode == ltitest.Moodle {
			c.ResetCourse(c.course)
		} else {
			c.course = c.CopyCourse(c.course)
			c.enroll("teacher", ltitest.Instructor)
		}
		c.enrollIn("four")
		c.launch(c.browser(), "four", workshop.ExamUnit).Expect(403, "Ask an instructor")
		c.launch(c.teacher, "teacher", ExerciseA).Expect(200, `value="copy:`+first+`" checked`).
			Submit("/lti/connect", "workshop=copy:"+first, "title=Second term", "day="+c.date(0)[:10]).
			Expect(200, "Draft", "Only staff see it")
		c.enrollIn("two") // who repeats the course
		four := c.earn("four", ExerciseA, 5)
		startExam(four).Expect(404)
		c.staff("/exam/open", "")
		c.sitExam("four", 6)
		startExam(c.sitExam("two", 5)).Expect(422, "no exam attempts left")
		c.expectGrades(0, "four Kill the leader 5/6") // the results are withheld again
		c.expectBook(c.teacher, c.workshop().ID, "User four 11 [] ", "User two 5 [] ")
		if staff := Column(t, c.store, "SELECT role FROM staff"); len(staff) > 0 {
			t.Errorf("besides the owner, there are the roles %q", staff)
		}
		expectFirstTerm()
	})
}

func TestStaffCanKeepTheWorkshopOfAResetCourse(t *testing.T) {
	c := newCampus(t, ltitest.Moodle).connect(ExerciseA)
	c.staff("/settings", "title=Course&due="+c.date(day))
	c.earn("one", ExerciseA, 6)
	c.settle(2 * day)
	c.ResetCourse(c.course)
	c.enrollIn("new")
	c.launch(c.browser(), "new", ExerciseA).Expect(403, "new term") // before the roster is read in the background
	c.page("/lms").Expect(200, "A new class")
	c.launch(c.teacher, "teacher", ExerciseA).Submit("/lti/connect", "workshop="+c.workshop().ID)
	c.enrollIn("later")
	c.settle(time.Hour)
	c.expectPeople("User later", "User new")
}

func TestARoleThatMoodlesRosterOmitsLastsForADay(t *testing.T) {
	for _, role := range []ltitest.Role{ltitest.Assistant, ltitest.Manager} {
		c := newCampus(t, ltitest.Moodle).connect(ExerciseA)
		c.enroll("other", role)
		c.settle(0)
		base := site + "/class/w/" + c.workshop().ID
		b := c.launch(c.browser(), "other", ExerciseA).Submit("/lti/account")
		token := regexp.MustCompile(`quorumlab_\w{20,}`).FindString(b.Open(base+"/tokens").Submit("/tokens", "name=Script").Body)
		script := c.browser()
		script.Header.Set("Authorization", "Bearer "+token)
		c.settle(workshop.LaunchRoleLife - time.Hour)
		c.expectBook(b, c.workshop().ID, "User one 0 [] ", "User two 0 [] ")
		script.Open(site + "/api/v1/workshop/grades").Expect(200)

		c.wait(2 * time.Hour) // no roster is read
		b.Open(base).Expect(404)
		script.Open(site + "/api/v1/workshop/grades").Expect(401)
		c.settle(time.Hour)
		c.expectPeople("User one", "User two")
		c.launch(b, "other", ExerciseA).Expect(200, "Course")
	}
}

func TestDesignersAddContentWithoutSeeingGrades(t *testing.T) {
	for _, role := range []ltitest.Role{ltitest.Designer, ltitest.Manager} {
		c := newCampus(t, ltitest.Canvas)
		c.enroll("designer", role)
		b := c.deepLink(c.browser(), "designer").Submit("/lti/pick", "item="+ExerciseA, "item=lesson:put-and-get").Expect(200)
		c.launch(b, "designer", ExerciseA).Expect(200, "an instructor must", "/exercises/"+ExerciseA)
		c.launch(c.teacher, "teacher", "lesson:put-and-get").Submit("/lti/account").
			Submit("/lti/connect", "workshop=new&title=Course")
		c.earn("one", ExerciseA, 6)

		_, ticket := c.deepLink(b, "designer").Form("/lti/pick")
		ExpectNoText(t, b.Body, "User one")
		b.Submit("/lti/pick", "item=exam:").Expect(200)
		startExam(c.launch(c.browser(), "one", workshop.ExamUnit)).Expect(404)
		c.page("/history").Expect(200, "a designer or administrator chose")
		c.expectGrades(time.Hour, "one Kill the leader 6/6")

		ticket.Set("account", "new")
		b.Send(site+"/lti/account", ticket).Send(site+"/lti/connect", ticket).Expect(403)
		b.Open(site+"/class/w/"+c.workshop().ID+"/grades").Expect(200, "Password")
		if accounts := Column(t, c.store, "SELECT name FROM instructors"); len(accounts) != 1 {
			t.Errorf("the accounts are %q", accounts)
		}
	}
}

func TestAllLinksOfAnInheritedCourseWork(t *testing.T) {
	c := newCampus(t, ltitest.Moodle).connect(ExerciseA, ExerciseB, "lesson:put-and-get", workshop.ExamUnit)
	c.course, c.teacher = c.CopyCourse(c.course), c.browser()
	c.enroll("heir", ltitest.Instructor)
	c.enroll("one", ltitest.Learner)
	ExpectNoText(t, c.launch(c.teacher, "heir", ExerciseA).Submit("/lti/account").Body, "Create a copy")
	c.teacher.Submit("/lti/connect", "workshop=new&title=Mine").Expect(200, "Draft", "Add tasks")
	if w := c.workshop(); len(w.Tasks) != 2 || !w.HasExam() {
		t.Errorf("the grade columns have added %q", w.Tasks)
	}
	if b := c.launch(c.browser(), "one", "lesson:put-and-get"); b.URL.Path != "/lessons/put-and-get/" {
		t.Errorf("the link without a column opens %s", b.URL)
	}
	startExam(c.launch(c.browser(), "one", workshop.ExamUnit).Expect(200, "not open yet")).Expect(404)
}

func TestTestUsersAreMarked(t *testing.T) {
	inBothModes(t, func(t *testing.T, c *campus) {
		c.connect(ExerciseA).settle(0)
		user := "teacher"
		if c.mode == ltitest.Canvas {
			user = "view"
			c.enroll(user, ltitest.StudentView)
		} else { // "Switch role to" changes only the launch
			c.Set(func(o *ltitest.Options) {
				o.AlterClaims = func(claims Object) { claims[claim+"roles"] = []string{"Learner"} }
			})
		}
		b := c.earn(user, ExerciseA, 6)
		c.expectGrades(time.Hour)
		if c.mode == ltitest.Canvas {
			b.Open("/my/").Expect(200, "You are User view")
		}
		c.page("/grades").Expect(200, "test user")
		c.page("/grades.csv").Expect(200, ",Enrollment\r\n", ",test\r\n")
		ExpectNoText(t, c.page("/grades.canvas.csv").Body+c.page("/grades.moodle.csv").Body, user)
		if len(c.Scores()) > 0 {
			t.Errorf("the LMS received %+v", c.Scores())
		}
	})
}

func TestDuplicatesAreResolvedBeforeAnAttempt(t *testing.T) {
	c := newCampus(t, ltitest.Canvas)
	owner, id := c.passwordAccount("Owner")
	base := site + "/class/w/" + id
	owner.Open(base+"/items/add").Submit("/items/add", "exam=1").
		Open(base+"/settings").Submit("/settings", "title=Earlier&exam-attempts=1&sealed=0").
		Open(base + "/exam/open").Submit("/exam/open")
	code := Column(t, c.store, "SELECT code FROM workshops")[0]
	join := func(name string) *Browser {
		b := c.browser().Open(site+"/join").Submit("/join", "code="+code, "name="+name)
		waiting := Column(t, c.store, "SELECT id FROM learners WHERE admitted = 0")
		owner.Send(base+"/exam/admit", url.Values{"people": waiting}).Expect(200)
		return b
	}
	startExam(join("One, User")).Expect(200)
	namesake := join("two")
	c.wait(time.Hour)

	account := Column(t, c.store, "SELECT id FROM instructors")[0]
	c.teacher = c.deepLink(owner, "teacher").Submit("/lti/account", "account="+account).Submit("/lti/connect", "workshop="+id).
		Submit("/lti/pick", "item=exam:")
	c.settle(0)
	one, two := c.launch(c.browser(), "one", workshop.ExamUnit), c.launch(c.browser(), "two", workshop.ExamUnit)
	for _, b := range []*Browser{one, two, namesake} {
		startExam(b).Expect(422, "twice")
	}
	c.page("/exam").Expect(200, "Resolve 2 likely duplicates")
	c.launch(c.teacher, "teacher", workshop.ExamUnit).Expect(200, "Likely duplicates").Submit("/merge").Submit("")
	startExam(one).Expect(422, "no exam attempts left")
	action, fields := c.teacher.Form("/merge")
	c.teacher.Send(action[:len(action)-len("merge")]+"different", fields).Submit("").Expect(200)
	ExpectNoText(t, c.teacher.Body, "duplicate")
	startExam(two).Expect(200)
	startExam(namesake).Expect(200)

	c.enroll("three", ltitest.Learner)
	c.settle(time.Hour)
	startExam(join("three")).Expect(422, "twice")
	startExam(c.launch(c.browser(), "three", workshop.ExamUnit)).Expect(200)
}

func TestStudentViewShowsTheExamOnlyToStaff(t *testing.T) {
	inBothModes(t, func(t *testing.T, c *campus) {
		c.connect(ExerciseA).settle(0)
		c.deepLink(c.teacher, "teacher").Submit("/lti/pick", "item=exam:").Expect(200)
		c.staff("/exam/tasks", "task="+ExerciseB)
		user := "teacher"
		if c.mode == ltitest.Canvas {
			user = "view"
			c.enroll(user, ltitest.StudentView)
		} else {
			c.Set(func(o *ltitest.Options) {
				o.AlterClaims = func(claims Object) { claims[claim+"roles"] = []string{"Learner"} }
			})
		}
		task := site + "/api/v1/class/exercises/" + c.workshop().ExamItems()[0].ID
		for _, state := range []string{"/exam/open", "/exam/draft"} {
			designer := c.launch(c.browser(), user, workshop.ExamUnit).Expect(200, "only to the workshop's staff")
			startExam(designer).Expect(404)

			startExam(c.launch(c.teacher, user, workshop.ExamUnit)).Expect(200) // it uses no attempt
			c.teacher.Open(task).Expect(200, "Do it")
			designer.Open(task).Expect(404)
			c.staff("/exam/attempts", "change=end")
			c.staff(state, "") // and does not lock the tasks
		}
	})
}
