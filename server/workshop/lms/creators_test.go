package lms_test

import (
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"quorumlab/internal/test/ltitest"
	. "quorumlab/internal/test/workshoptest"
)

// invite returns the link of a new invitation to a workshop.
func invite(b *Browser, id, role string) string {
	b.Send(site+"/class/w/"+id+"/staff", url.Values{"name": {"Guest"}, "role": {role}}).Expect(200)
	return site + regexp.MustCompile(`/class/invitation/\w+`).FindString(b.Body)
}

func (c *campus) accept(link, name string) *Browser {
	return c.browser().Send(link, url.Values{"name": {name}, "password": {"correct horse"}}).Expect(200, "Board")
}

func (c *campus) account(name string) string {
	return Column(c.t, c.store, "SELECT id FROM instructors WHERE name LIKE ?", name+"%")[0]
}

func create(b *Browser) *Browser {
	return b.Send(site+"/class/new", url.Values{"title": {"Own"}, "task": {ExerciseA}})
}

func createdID(b *Browser) string {
	return strings.TrimPrefix(create(b).Expect(200).URL.Path, "/class/w/")
}

// expectNoCreation tries every way in which the owner of a workshop could get another.
func expectNoCreation(t *testing.T, b *Browser, owned string) {
	t.Helper()
	create(b).Expect(403, "cannot create workshops")
	b.Send("/class/w/"+owned+"/copy", url.Values{"title": {"Copy"}}).Expect(403, "cannot create workshops")
	ExpectNoText(t, b.Open("/class/").Expect(200, "Own").Body, "New workshop")
	ExpectNoText(t, b.Open("/class/w/"+owned+"/settings").Expect(200, "Save").Body, "Create the copy")
}

func TestAFormerCoInstructorCreatesNothing(t *testing.T) {
	for _, end := range []string{"removed", "demoted"} {
		t.Run(end, func(t *testing.T) {
			c := newCampus(t, ltitest.Moodle)
			owner, id := c.passwordAccount("Owner")
			colleague := c.accept(invite(owner, id, "co-instructor"), "Colleague")
			own, open := createdID(colleague), invite(colleague, id, "co-instructor")
			// Each of the two is a co-instructor of the other's workshop.
			second := c.accept(invite(colleague, own, "co-instructor"), "Second")
			seconds := createdID(second)
			colleague.Send(invite(second, seconds, "co-instructor"), nil).Expect(200)

			if end == "removed" {
				owner.Send("/class/w/"+id+"/staff/remove", url.Values{"member": {c.account("Colleague")}}).Expect(200)
			} else {
				colleague.Send(invite(owner, id, "assistant"), nil).Expect(200)
			}
			expectNoCreation(t, colleague, own)
			expectNoCreation(t, second, seconds)
			c.browser().Open(open).Expect(404)
			ExpectNoText(t, owner.Open("/class/w/"+id+"/staff").Body, "Guest")

			colleague.Send(invite(owner, id, "co-instructor"), nil).Expect(200)
			create(colleague).Expect(200)
			c.browser().Open(open).Expect(404)
		})
	}
}

func TestTheRightToCreateFollowsTheCourse(t *testing.T) {
	for end, role := range map[string]ltitest.Role{"dropped": ltitest.Instructor, "demoted": ltitest.Instructor, "expired": ltitest.Assistant} {
		t.Run(end, func(t *testing.T) {
			mode := ltitest.Canvas
			if end == "expired" {
				mode = ltitest.Moodle // whose roster does not confirm a non-editing teacher
			}
			c := newCampus(t, mode).connect(ExerciseA)
			c.enroll("colleague", role)
			c.settle(time.Hour)
			id, colleague := c.workshop().ID, c.launch(c.browser(), "colleague", ExerciseA).Submit("/lti/account")
			own, open := createdID(colleague), invite(colleague, id, "co-instructor")
			colleague.Send(open, nil).Expect(422, "your own invitation")

			switch end {
			case "dropped":
				c.DropMember(c.course, "colleague")
				c.settle(time.Hour)
			case "demoted":
				c.enroll("colleague", ltitest.Assistant)
				c.settle(time.Hour)
			case "expired":
				c.wait(25 * time.Hour) // no roster is read
			}
			expectNoCreation(t, colleague, own)
			c.browser().Open(open).Expect(404)
			create(c.teacher).Expect(200)

			c.enroll("colleague", role)
			create(c.launch(colleague, "colleague", ExerciseA)).Expect(200)
			c.browser().Open(open).Expect(404)
		})
	}
}

func TestOnlyTheOperatorGrantsALastingRight(t *testing.T) {
	c := newCampus(t, ltitest.Moodle).connect(ExerciseA)
	c.settle(0)
	own := createdID(c.teacher)
	c.DropMember(c.course, "teacher")
	c.settle(time.Hour)
	expectNoCreation(t, c.teacher, own)
	NoError(t, c.store.SignIn.AllowWorkshops(t.Context(), "User teacher (lms.test)"))
	create(c.teacher).Expect(200)
}
