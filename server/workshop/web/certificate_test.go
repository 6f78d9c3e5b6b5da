package web_test

import (
	"regexp"
	"strings"
	"testing"
	"time"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store"
)

const (
	nameTyped      = "typed by the learner"
	nameFromRoster = "comes from the workshop's roster"
)

// addTokenAndCertificate prepares a workshop of the town. Only {other} has earned a certificate.
func addTokenAndCertificate(t *testing.T, s *store.Store, w *workshop.Workshop, ids map[string]string) {
	ctx, l := t.Context(), &workshop.Learner{ID: ids["{other}"]}
	secret, err := s.SignIn.CreateAPIToken(ctx, w, "Export")
	NoError(t, err)
	ids["{bearer}"], ids["{token}"] = secret, Column(t, s, "SELECT id FROM api_tokens WHERE workshop = ?", w.ID)[0]
	NoError(t, s.Grades.SetCertificateScore(ctx, w, 30))
	NoError(t, s.Grades.SetMark(ctx, w, workshop.Mark{Learner: l.ID, Exercise: "a-runbook", Points: 6, Reason: "oral exam"}))
	NoError(t, s.Grades.CreateCertificateLink(ctx, l))
	ids["{certificate}"] = Column(t, s, "SELECT secret FROM certificate_links WHERE learner = ?", l.ID)[0]
}

// certifyingCourse has two exercises, and requires the points of one.
func certifyingCourse(t *testing.T, settings string) *Course {
	c := NewCourse(t, "task="+ExerciseA+"&task="+ExerciseB+"&"+settings)
	c.Staff("/certificates", "enabled=1&score=50")
	return c
}

// publish passes an exercise, and returns the path of the learner's new certificate link.
func publish(b *Client) string {
	b.T.Helper()
	b.Submit(b.Start(ExerciseA).Commands(FullMarks))
	b.Grade()
	b.Do(303, "POST /my/certificate", "")
	return regexp.MustCompile(`/certificate/\w+`).FindString(b.Do(200, "GET /my/", ""))
}

func expectCertificate(c *Course, path string, wanted ...string) string {
	c.T.Helper()
	page := c.NewClient().Do(200, "GET "+path, "")
	ExpectText(c.T, page, wanted...)
	return page
}

func expectNoCertificate(c *Course, path string) {
	c.T.Helper()
	if got := c.NewClient().Do(404, "GET "+path, ""); got != c.NewClient().Do(404, "GET /certificate/unknown", "") {
		c.T.Errorf("the page differs from that of an unknown link:\n%s", got)
	}
}

func TestALearnerChoosesWhetherACertificateIsPublic(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA+"&task="+ExerciseB)
	ana := c.NewClient().Join("<b>Ana")
	ExpectNoText(t, ana.Do(200, "GET /my/", "")+ana.Do(200, "GET /my/everything.json", ""), "ertificate")
	ana.Do(422, "POST /my/certificate", "")
	for _, score := range []string{"", "0", "101", "7.5"} {
		refuse(c, "/certificates", "enabled=1&score="+score, "from 1 to 100")
	}
	c.Staff("/certificates", "enabled=1&score=50")
	ana.Submit(ana.Start(ExerciseA).Commands(5))
	c.Grade()
	ExpectText(t, ana.Do(200, "GET /my/", ""), "requires 50%. You have 41.67%")
	ana.Do(422, "POST /my/certificate", "")

	ana.Submit(ana.Start(ExerciseA).Commands(FullMarks))
	c.Grade()
	ExpectText(t, ana.Do(200, "GET /my/", ""), "private until you create a link", "50% (6 of 12 points)", nameTyped)
	c.Wait(24 * time.Hour)
	link := publish(ana)
	expectCertificate(c, link, "&lt;b&gt;Ana", ">Course<", "50% (6 of 12 points)", "<dd>7 January 2030", "on 8 January 2030",
		"verified every point", nameTyped)
	ExpectText(t, ana.Do(200, "GET /my/everything.json", ""), `"available":true,"percent":50,"required":50`, link)
	if publish(ana) != link {
		t.Error("submitting the form again replaced the link")
	}

	ExpectText(t, ana.Do(200, "POST /my/remove-certificate", "ask=1"), "Remove the public link?")
	ana.Do(303, "POST /my/remove-certificate", "")
	expectCertificate(c, publish(ana), "Ana")
	expectNoCertificate(c, link)
}

func TestACertificateFollowsTheGrades(t *testing.T) {
	c := certifyingCourse(t, "")
	ana := c.NewClient().Join("Ana")
	link := publish(ana)
	override := func(exercise, points string) {
		c.Staff("/mark", "learner="+ana.Learner+"&exercise="+exercise+"&points="+points+"&reason=was ill")
	}
	override(ExerciseB, "3")
	ExpectNoText(t, expectCertificate(c, link, "75%", "Staff set 1 grade manually", "verified the other points"), "was ill")
	override(ExerciseA, "4")
	ExpectNoText(t, expectCertificate(c, link, "Staff set 2 grades", "No points come from verified work"), "Last graded work")
	override(ExerciseA, "2")
	expectNoCertificate(c, link)
	ExpectText(t, ana.Do(200, "GET /my/", ""), "Your link shows nothing now", "Remove the public link")
	override(ExerciseA, "")
	override(ExerciseB, "")
	expectCertificate(c, link, "verified every point")

	c.Staff("/settings", "title=Renamed&late=50&due="+c.In(-time.Hour))
	expectNoCertificate(c, link)
	c.Staff("/people/"+ana.Learner+"/until", "until="+c.In(time.Hour))
	expectCertificate(c, link, "Renamed", "50%")
}

func TestACertificateFollowsTheWorkshop(t *testing.T) {
	c := certifyingCourse(t, "")
	ana := c.NewClient().Join("Ana")
	link := publish(ana)
	for _, form := range []string{"enabled=1&score=51", "score=50"} {
		c.Staff("/certificates", form)
		expectNoCertificate(c, link)
		ExpectText(t, ana.Do(200, "GET /my/", ""), "Remove the public link")
	}
	c.Staff("/certificates", "enabled=1&score=40")
	ExpectText(t, c.Page("/history"), "Turned certificates off", "certificate to 40%")
	copied := strings.TrimSuffix(c.Staff("/copy", "title=Copy"), "/settings?saved=1")
	ExpectText(t, c.Instructor.Do(200, "GET "+copied+"/certificates", ""), " checked>", `value="40"`)
	for _, change := range []string{"/closing", "/archive"} {
		c.Staff(change, "")
		expectCertificate(c, link, ">Course<", "<dd>40%")
	}
	ana.Do(303, "POST /my/remove-certificate", "")
	expectNoCertificate(c, link)
}

func TestACertificateFollowsThePerson(t *testing.T) {
	c := certifyingCourse(t, "")
	c.Staff("/people/roster", "sure=1&text=Name,Email\nBen,ben@example.org")
	ana, ben := c.NewClient().Join("Ana"), c.NewClient().Join("Ben")
	ben.Submit(ben.Start(ExerciseB).Commands(3))
	anas, bens := publish(ana), publish(ben)
	change := func(b *Client, action, form string) { c.Staff("/people/"+b.Learner+"/"+action, form) }
	expectCertificate(c, bens, ">Ben<", nameFromRoster)

	change(ana, "rename", "name=Anna")
	change(ben, "merge", "into="+ana.Learner)
	for _, link := range []string{anas, bens} {
		expectCertificate(c, link, ">Anna<", "75%", nameTyped)
		ExpectText(t, ana.Do(200, "GET /my/", ""), link)
	}
	change(ben, "unmerge", "")
	expectCertificate(c, anas, ">Anna<", "(6 of 12")
	expectCertificate(c, bens, ">Ben<", "(9 of 12", nameFromRoster)

	change(ben, "move-work", "name=Cy")
	expectCertificate(c, bens, ">Cy<", nameTyped)
	change(ben, "delete", "")
	expectNoCertificate(c, bens)
	change(ben, "restore", "")
	expectCertificate(c, bens, ">Cy<")

	change(ben, "merge", "into="+ana.Learner)
	ana.Do(303, "POST /my/remove-certificate", "")
	change(ben, "unmerge", "")
	expectNoCertificate(c, bens)
}

func TestANameEnteredForARosterAddressCountsAsTyped(t *testing.T) {
	c := certifyingCourse(t, "")
	c.Staff("/people/roster", "sure=1&text=Email\nana@example.org")
	ana := c.NewClient().Join("ana@example.org")
	ana.Do(303, "POST /my/name", "name=Ana")
	expectCertificate(c, publish(ana), ">Ana<", nameTyped)
	ana.Do(303, "POST /my/delete", "") // the roster entry keeps the name
	link := publish(c.NewClient().Join("Ana"))
	expectCertificate(c, link, nameTyped)
	c.Staff("/people/roster", "sure=1&text=Name,Email\nAna Example,ana@example.org")
	expectCertificate(c, link, ">Ana Example<", nameFromRoster)
}

func TestACertificateRevealsNoWithheldResult(t *testing.T) {
	c := certifyingCourse(t, "exam=1&withhold-exam=1")
	c.Staff("/weights", "weight:=0&weight:exam:=100")
	ana := c.NewClient().Join("Ana")
	c.Staff("/mark", "learner="+ana.Learner+"&exercise="+ExerciseB+"&points=1&reason=has no weight")
	seen := func() string {
		return regexp.MustCompile(`(?s)id="certificate".*</section>`).FindString(ana.Do(200, "GET /my/", "")) +
			regexp.MustCompile(`"certificate":.*`).FindString(ana.Do(200, "GET /my/everything.json", "")) +
			ana.Do(422, "POST /my/certificate", "")
	}
	before := seen()
	ana.Do(200, examRoute, "{}")
	ana.Submit(ana.Start(ExamTask).Commands(FullMarks))
	c.ExpectTotal(7)
	if after := seen(); after != before || !strings.Contains(after, "when the exam results") {
		t.Errorf("before the exam:\n%s\nafter it:\n%s", before, after)
	}
	c.ReleaseExam()
	link := publish(ana)
	expectCertificate(c, link, "100% (weighted total)", "verified every point")
	c.Staff("/exam/results", "withhold=1")
	expectNoCertificate(c, link)
}

func TestEveryErasureRemovesACertificate(t *testing.T) {
	for name, erase := range map[string]func(*Client){
		"by the learner": func(b *Client) { b.Do(303, "POST /my/delete", "") },
		"by staff": func(b *Client) {
			b.Staff("/people/"+b.Learner+"/delete", "")
			b.Staff("/people/"+b.Learner+"/erase", "")
		},
		"of the workshop": func(b *Client) {
			b.Staff("/archive", "")
			b.Staff("/erase", "")
		},
		"by retention": func(b *Client) {
			b.Staff("/archive", "")
			_, err := b.Store.Erasure.Expire(b.T.Context(), b.Now.Add(time.Hour))
			NoError(b.T, err)
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := certifyingCourse(t, "")
			c.Staff("/people/roster", "sure=1&text=Name\nAna")
			ana := c.NewClient().Join("Ana")
			link := publish(ana)
			erase(ana)
			expectNoCertificate(c, link)
			ExpectNoText(t, Dump(t, c.Store), strings.TrimPrefix(link, "/certificate/"))
		})
	}
}

func TestACertificateIsNotIndexedOrCached(t *testing.T) {
	c := newTown(t)
	header := c.ask(c.app, "nobody", "GET /certificate/{certificate}", "", c.adas).Header()
	if header.Get("X-Robots-Tag") != "noindex" || header.Get("Cache-Control") != "no-store" {
		t.Errorf("the headers are %v", header)
	}
}
