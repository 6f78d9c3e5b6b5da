package lms_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"quorumlab/internal/test/ltitest"
	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/grading"
	"quorumlab/server/workshop/lms"
	"quorumlab/server/workshop/lti"
	"quorumlab/server/workshop/store"
	"quorumlab/server/workshop/store/signinstore"
	"quorumlab/server/workshop/web/handler"
)

func TestMain(m *testing.M) { RunTests(m) }

const (
	site    = "https://lab.test"
	runbook = "a-runbook"
)

func runbookEdition() (*workshop.Edition, error) {
	e, err := EditionFunc(runbook, "Runbook")()
	e.Script = true
	return e, err
}

// campus is a server and a platform with one course, on a simulated clock. Nothing happens in the background.
type campus struct {
	*ltitest.Platform
	t       *testing.T
	mode    ltitest.Mode
	dir     string
	sites   Sites
	clock   atomic.Int64
	log     strings.Builder
	store   *store.Store
	syncer  *lms.Syncer
	judging *grading.Judging

	course, client string
	teacher        *Browser
}

func inBothModes(t *testing.T, test func(*testing.T, *campus)) {
	for _, mode := range []ltitest.Mode{ltitest.Moodle, ltitest.Canvas} {
		t.Run(string(mode), func(t *testing.T) { test(t, newCampus(t, mode)) })
	}
}

// newCampus registers the platform dynamically.
func newCampus(t *testing.T, mode ltitest.Mode) *campus {
	c := &campus{Platform: ltitest.New(mode), t: t, mode: mode, dir: t.TempDir()}
	c.sites = Sites{"lms.test": c.Platform, ltitest.CanvasHost: c.Platform}
	c.clock.Store(time.Now().UnixMicro())
	c.Set(func(o *ltitest.Options) {
		o.URL, o.Client, o.Now = "https://lms.test", &http.Client{Transport: c.sites}, c.now
	})
	c.restart()
	AddLTIKeys(t, c.store)
	c.browser().Open(c.RegistrationURL(c.registrationLink())).Submit("").Expect(200, "is registered")
	c.client, c.course, c.teacher = c.Tools()[0].ClientID, c.AddCourse("Course One"), c.browser()
	c.enroll("teacher", ltitest.Instructor)
	c.enroll("one", ltitest.Learner)
	c.enroll("two", ltitest.Learner)
	return c
}

func (c *campus) now() time.Time       { return time.UnixMicro(c.clock.Add(1)) }
func (c *campus) wait(d time.Duration) { c.clock.Add(d.Microseconds()) }
func (c *campus) browser() *Browser    { return NewBrowser(c.t, c.sites) }

func (c *campus) registrationLink() string {
	word, err := c.store.SignIn.NewTicket(c.t.Context(), signinstore.RegistrationTicket, "", time.Hour)
	NoError(c.t, err)
	return site + lti.RegisterPath + word
}

func (c *campus) enroll(user string, role ltitest.Role) {
	c.SetMember(c.course, ltitest.Member{ID: user, Name: "User " + user, Email: user + "@example.edu", Role: role})
}

// restart replaces the server by a new one on the same database.
func (c *campus) restart() {
	if c.store != nil {
		NoError(c.t, c.store.Close())
	}
	c.syncer = c.newSyncer(OpenStore(c.t, c.dir))
	c.store = c.syncer.Store
	log := slog.New(slog.NewTextHandler(&c.log, nil))
	c.sites["lab.test"], c.judging = Application(c.t, c.store, PointPerCommand, log, func(config *handler.Config) {
		config.Tool, config.ExamMinutes = c.syncer.Tool, 30
		config.URL, _ = url.Parse(site)
		config.Tasks = append(config.Tasks, handler.Task{ID: runbook, Title: "Runbook", Lesson: "elections", Edition: runbookEdition})
	})
}

func (c *campus) newSyncer(s *store.Store) *lms.Syncer {
	s.SetClock(c.now)
	return &lms.Syncer{Store: s, Tool: lti.NewTool(s.LTI, c.sites), Log: Discard}
}

// settle lets some time pass, grades all runs, and works on the courses until nothing is due.
func (c *campus) settle(d time.Duration) {
	c.t.Helper()
	c.wait(d)
	NoError(c.t, c.judging.Drain(c.t.Context()))
	for idle, turns := 0, 0; idle < 2; turns++ {
		err := c.syncer.Step(c.t.Context())
		if idle++; errors.Is(err, workshop.ErrNone) {
			c.wait(2 * time.Second)
			continue
		}
		if idle = 0; err != nil || turns > 50 {
			c.t.Fatalf("after %d turns: %v", turns, err)
		}
	}
}

func (c *campus) post(b *Browser, form ltitest.Form) *Browser {
	return b.Send(form.Action, form.Values)
}

func (c *campus) deepLink(b *Browser, user string) *Browser {
	return c.post(b, c.DeepLinkForm(user, c.course, c.client))
}

// connect creates the workshop, and adds items to the course.
func (c *campus) connect(items ...string) *campus {
	c.t.Helper()
	c.deepLink(c.teacher, "teacher").Submit("/lti/account").Submit("/lti/connect", "workshop=new&title=Course")
	c.teacher.Submit("/lti/pick", "item="+strings.Join(items, "&item=")).Expect(200)
	c.launch(c.teacher, "teacher", items[0]).Expect(200, "Course")
	if slices.Contains(items, workshop.ExamUnit) {
		c.openExam("")
	}
	return c
}

func (c *campus) link(item string) ltitest.Link {
	c.t.Helper()
	links := c.Links(c.course)
	i := slices.IndexFunc(links, func(l ltitest.Link) bool { return l.Custom["quorumlab_item"] == item })
	if i < 0 {
		c.t.Fatalf("the course has no link to %q: %v", item, links)
	}
	return links[i]
}

func (c *campus) launch(b *Browser, user, item string) *Browser {
	return c.post(b, c.LaunchForm(user, c.course, c.link(item).ID))
}

func (c *campus) workshop() *workshop.Workshop {
	ids := Column(c.t, c.store, "SELECT workshop FROM lti_courses WHERE context = ?", c.course)
	w, err := c.store.Records.WorkshopByID(c.t.Context(), ids[0])
	NoError(c.t, err)
	return w
}

func (c *campus) page(page string) *Browser {
	return c.teacher.Open(site + "/class/w/" + c.workshop().ID + page)
}

func (c *campus) staff(page, form string) {
	c.t.Helper()
	values, err := url.ParseQuery(form)
	NoError(c.t, err)
	c.teacher.Send(site+"/class/w/"+c.workshop().ID+page, values).Expect(200)
}

func (c *campus) entry(user string) string {
	return Column(c.t, c.store, "SELECT learner FROM learner_identities WHERE subject = ? AND workshop = ?", user,
		c.workshop().ID)[0]
}

func (c *campus) override(user, exercise, points string) {
	c.t.Helper()
	c.staff("/mark", "reason=Review&learner="+c.entry(user)+"&exercise="+exercise+"&points="+points)
}

// submit sends a run that is worth some points.
func (c *campus) submit(b *Browser, exercise string, points int) {
	c.t.Helper()
	var own struct{ Seed uint64 }
	NoError(c.t, json.Unmarshal([]byte(b.Open(site+"/api/v1/class/exercises/"+exercise).Expect(200).Body), &own))
	_, body := NewRun(exercise, own.Seed).Commands(points).Submission()
	b.Navigate("POST", "/api/v1/class/runs/"+exercise, "application/json", body).Expect(202)
}

// earn launches an exercise in a new browser, and submits a run.
func (c *campus) earn(user, exercise string, points int) *Browser {
	c.t.Helper()
	b := c.launch(c.browser(), user, exercise)
	c.submit(b, exercise, points)
	return b
}

// expectGrades settles, and compares the platform's gradebook.
func (c *campus) expectGrades(after time.Duration, want ...string) {
	c.t.Helper()
	c.settle(after)
	var got []string
	for _, g := range c.Gradebook(c.course) {
		got = append(got, fmt.Sprintf("%s %s %.4g/%v", g.UserID, g.Label, g.Points, g.Maximum))
	}
	if slices.Sort(got); !slices.Equal(got, want) {
		c.t.Fatalf("the LMS has %q, want %q\n%s", got, want, c.page("/lms").Body)
	}
}

// expectPeople compares those who have access.
func (c *campus) expectPeople(want ...string) {
	c.t.Helper()
	people, err := c.store.Records.Learners(c.t.Context(), c.workshop().ID)
	NoError(c.t, err)
	var got []string
	for _, l := range people {
		if l.Access() == nil {
			got = append(got, l.Name)
		}
	}
	if !slices.Equal(got, want) {
		c.t.Fatalf("the workshop has %q, want %q", got, want)
	}
}

// openExam replaces the empty draft by the course's exam, which is not sealed, and opens that with some dates.
func (c *campus) openExam(dates string) {
	c.t.Helper()
	c.staff("/settings", "title=Course&hints=1&sealed=0")
	c.staff("/exam/open", dates)
}

func (c *campus) releaseExam() {
	c.t.Helper()
	c.staff("/exam/close", "")
	c.staff("/exam/results", "")
}
