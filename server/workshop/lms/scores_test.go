package lms_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"quorumlab/internal/test/ltitest"
	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/grading"
	"quorumlab/server/workshop/lms"
)

func TestGradesFollowOverridesAndDeadlines(t *testing.T) {
	inBothModes(t, func(t *testing.T, c *campus) {
		c.connect(ExerciseA, ExerciseB)
		due := c.now().Add(time.Minute).UTC().Format(time.RFC3339)
		c.wait(time.Hour)
		submitted := c.now()
		b := c.earn("one", ExerciseA, 4)
		c.submit(b, ExerciseB, 6) // no one has launched this link
		c.expectGrades(time.Minute, "one <b>Put</b> 6/6", "one Kill the leader 4/6")
		if at := c.Scores()[0].Submission.SubmittedAt; at.Sub(submitted).Abs() > time.Second {
			t.Errorf("submittedAt is %v, want %v", at, submitted)
		}
		c.staff("/settings", "title=Course&late=50&due="+due)
		c.override("two", ExerciseA, "1.25")
		c.expectGrades(0, "one <b>Put</b> 3/6", "one Kill the leader 2/6", "two Kill the leader 1.25/6")
		c.staff("/people/"+c.entry("one")+"/until", "until=2090-01-01T00:00")
		c.override("two", ExerciseA, "")
		c.expectGrades(0, "one <b>Put</b> 6/6", "one Kill the leader 4/6")
		c.page("/lms").Expect(200, "4 of 6", "No grade", "Sent <time")

		sent := len(c.Scores())
		c.staff("/announcements", "message=Hello")
		c.restart()
		if c.settle(time.Hour); len(c.Scores()) != sent ||
			slices.ContainsFunc(c.Scores(), func(s ltitest.Score) bool { return s.Refused != "" }) {
			t.Errorf("unchanged grades were sent again, or refused: %+v", c.Scores())
		}
	})
}

func TestCorrectionsReachTheLMS(t *testing.T) {
	c := newCampus(t, ltitest.Moodle).connect(ExerciseA)
	c.earn("one", ExerciseA, 4)
	c.expectGrades(time.Minute, "one Kill the leader 4/6")
	for kind, want := range map[string][]string{"credit": {"one Kill the leader 6/6", "two Kill the leader 6/6"}, "omit": nil} {
		c.staff("/corrections", "reason=Wrong&task="+ExerciseA+".0&kind="+kind)
		page := "/corrections/" + Column(t, c.store, "SELECT id FROM corrections WHERE applied = 0")[0]
		c.staff(page+"/apply", "")
		c.expectGrades(0, want...)
		c.staff(page+"/undo", "")
		c.expectGrades(0, "one Kill the leader 4/6")
	}
}

func TestARegradeAndItsUndoReachTheLMS(t *testing.T) {
	inBothModes(t, func(t *testing.T, c *campus) {
		// The fixed check gives every run another point.
		judge := func(ctx context.Context, client string, e *workshop.Edition, decode DecodeFunc) (any, error) {
			rec, err := decode()
			if err != nil {
				return nil, err
			}
			points := len(workshop.CommandsIn(rec))
			if rec.Exercise.SHA256 != NewRun(ExerciseA, 1).Rec.Exercise.SHA256 {
				points++
			}
			return Object{"points": points, "of": FullMarks, "experience": workshop.Experience{}}, nil
		}
		c.judging = grading.NewJudging(c.store, judge, GradeScript, Discard)
		c.connect(ExerciseA, workshop.WholeWorkshop)
		c.earn("one", ExerciseA, 4)
		before := []string{"one Course 66.67/100", "one Kill the leader 4/6"}
		c.expectGrades(time.Minute, before...)

		c.staff("/corrections", "reason=Wrong&task="+ExerciseA+".0&form=check&step=one&find=leader&replace=quorum_lost")
		page := "/corrections/" + Column(t, c.store, "SELECT id FROM corrections")[0]
		NoError(t, c.judging.DrainRegrades(t.Context()))
		c.expectGrades(time.Minute, before...) // a preview changes nothing
		c.staff(page+"/apply", "")
		c.expectGrades(0, "one Course 83.33/100", "one Kill the leader 5/6")

		// A later run of the old version is sent as graded, and again once it is regraded.
		c.earn("two", ExerciseA, 2)
		c.expectGrades(0, "one Course 83.33/100", "one Kill the leader 5/6", "two Course 33.33/100", "two Kill the leader 2/6")
		NoError(t, c.judging.DrainRegrades(t.Context()))
		c.expectGrades(0, "one Course 83.33/100", "one Kill the leader 5/6", "two Course 50/100", "two Kill the leader 3/6")

		c.staff(page+"/undo", "")
		c.expectGrades(0, append(before, "two Course 33.33/100", "two Kill the leader 2/6")...)
	})
}

func TestAWorkshopFromTheLMSWithholdsSolutions(t *testing.T) {
	c := newCampus(t, ltitest.Moodle).connect(ExerciseA)
	view := func(points int) *Browser {
		b := c.earn("one", ExerciseA, points)
		c.settle(0)
		return b.Navigate("POST", "/api/v1/class/solutions/"+ExerciseA, "application/json", "{}")
	}
	view(4).Expect(422, "once you have passed")
	view(FullMarks).Expect(200)
	if cost := c.workshop().SolutionCost; cost != 100 {
		t.Errorf("a solution costs %d%%", cost)
	}
}

func TestARunbookIsGradedInTheLMS(t *testing.T) {
	c := newCampus(t, ltitest.Moodle).connect(runbook)
	b := c.launch(c.browser(), "one", runbook)
	for _, step := range [][2]string{{"half", "2/6"}, {"good", "6/6"}} {
		b.Navigate("POST", "/api/v1/class/scripts/"+runbook, "application/json", `{"script":"`+step[0]+`"}`).Expect(202)
		c.expectGrades(0, "one Runbook "+step[1])
	}
}

func TestWithheldResultsAreNotSent(t *testing.T) {
	c := newCampus(t, ltitest.Canvas).connect(ExerciseA, workshop.ExamUnit, workshop.WholeWorkshop)
	b := c.earn("one", ExerciseA, 6)
	b.Navigate("POST", "/api/v1/class/exam", "application/json", "{}").Expect(200)
	c.submit(b, ExamTask, 3)
	c.expectGrades(time.Hour, "one Kill the leader 6/6")
	c.page("/lms").Expect(200, "Withheld until")

	// Results that are withheld again while they wait in the outbox stay there, whatever staff retry.
	c.Set(func(o *ltitest.Options) { o.Outage = true })
	c.releaseExam()
	c.settle(0)
	c.staff("/exam/results", "withhold=1")
	c.Set(func(o *ltitest.Options) { o.Outage = false })
	c.page("/lms").Submit("/retry")
	c.page("/lms").Submit("/retry", "all=1")
	c.expectGrades(time.Hour, "one Kill the leader 6/6")

	c.releaseExam()
	c.expectGrades(0, "one Course 75/100", "one Kill the leader 6/6", "one Timed exam 50/100")
	c.staff("/weights", "weight:=20&weight:exam:=80")
	c.expectGrades(0, "one Course 60/100", "one Kill the leader 6/6", "one Timed exam 50/100")
}

// onScore calls a function in place of the platform for each score, until that returns false.
func (c *campus) onScore(handle func(w http.ResponseWriter, r *http.Request) (handled bool)) {
	c.sites["lms.test"] = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !strings.HasSuffix(r.URL.Path, "/scores") || !handle(w, r) {
			c.ServeHTTP(w, r)
		}
	})
}

func TestWithholdingStopsATurnInProgress(t *testing.T) {
	c := newCampus(t, ltitest.Moodle).connect(workshop.ExamUnit)
	c.settle(0)
	c.override("one", ExamTask, "1")
	c.override("two", ExamTask, "1")
	c.releaseExam()
	c.onScore(func(http.ResponseWriter, *http.Request) bool { c.staff("/exam/results", "withhold=1"); return false })
	if c.settle(0); len(c.Scores()) != 1 {
		t.Errorf("the LMS received %+v", c.Scores())
	}
}

func TestSendingSurvivesOutagesAndRestarts(t *testing.T) {
	inBothModes(t, func(t *testing.T, c *campus) {
		c.connect(ExerciseA).earn("one", ExerciseA, 2)
		c.expectGrades(0, "one Kill the leader 2/6")
		c.Set(func(o *ltitest.Options) { o.Outage = true })
		c.earn("one", ExerciseA, 5)
		for range 3 * lms.MaxRejections {
			c.expectGrades(time.Hour, "one Kill the leader 2/6")
		}
		c.page("/grades").Expect(200, "1 grade could not be sent")
		c.page("/lms").Expect(200, "Grades are waiting", "503")
		c.restart()
		c.Set(func(o *ltitest.Options) { o.Outage = false })
		c.expectGrades(10*time.Minute, "one Kill the leader 5/6")
		ExpectNoText(t, c.page("/lms").Body, "Grades are waiting")

		c.ExpireTokens()
		c.override("one", ExerciseA, "6")
		c.expectGrades(0, "one Kill the leader 6/6")
		c.Set(func(o *ltitest.Options) { o.Throttle = 1 })
		c.override("one", ExerciseA, "3")
		c.settle(0)
		c.expectGrades(10*time.Second, "one Kill the leader 3/6") // sooner than after a rejection
	})
}

func TestAScoreWhoseResponseWasLostIsCorrected(t *testing.T) {
	c := newCampus(t, ltitest.Moodle).connect(ExerciseA)
	c.earn("one", ExerciseA, 2)
	c.expectGrades(0, "one Kill the leader 2/6")
	ctx, stop := context.WithCancel(t.Context())
	c.onScore(func(_ http.ResponseWriter, r *http.Request) bool {
		c.ServeHTTP(httptest.NewRecorder(), r)
		stop()
		return true
	})
	c.override("one", ExerciseA, "6")
	if err := c.syncer.Step(ctx); err == nil || c.Gradebook(c.course)[0].Points != 6 {
		t.Fatalf("the turn was not interrupted after sending: %v", err)
	}
	c.sites["lms.test"] = c.Platform
	c.override("one", ExerciseA, "")
	c.expectGrades(0, "one Kill the leader 2/6")
}

func TestAnotherServerTakesOverAfterACrash(t *testing.T) {
	c := newCampus(t, ltitest.Moodle).connect(ExerciseA)
	c.earn("one", ExerciseA, 2)
	_, err := c.store.LTI.LeaseCourse(t.Context(), 2*time.Minute)
	NoError(t, err)
	c.restart()
	c.expectGrades(time.Minute)
	c.expectGrades(time.Minute, "one Kill the leader 2/6")
}

func TestSeveralServersSendEachScoreOnce(t *testing.T) {
	c := newCampus(t, ltitest.Moodle).connect(ExerciseA)
	c.settle(0)
	servers := []*lms.Syncer{c.syncer, c.newSyncer(OpenStore(t, c.dir)), c.newSyncer(OpenStore(t, c.dir))}
	const rounds = 5
	for round := range rounds {
		c.override("one", ExerciseA, fmt.Sprint(round))
		c.override("two", ExerciseA, fmt.Sprint(round))
		c.wait(3 * time.Second)
		var all sync.WaitGroup
		for _, s := range servers {
			all.Go(func() {
				if err := workshop.IgnoreNone(s.Step(t.Context())); err != nil {
					t.Error(err)
				}
			})
		}
		all.Wait()
	}
	if c.expectGrades(0, "one Kill the leader 4/6", "two Kill the leader 4/6"); len(c.Scores()) != 2*rounds {
		t.Errorf("the LMS received %d scores", len(c.Scores()))
	}
}

func TestRejectedScoresAreReportedAndRetriedOnRequest(t *testing.T) {
	c := newCampus(t, ltitest.Canvas).connect(ExerciseA, ExerciseB)
	c.SetPublished(c.course, c.link(ExerciseA).ID, false)
	c.settle(0)
	c.override("one", ExerciseA, "1")
	c.override("one", ExerciseB, "2")
	for range 2 * lms.MaxRejections {
		c.expectGrades(2*time.Hour, "one <b>Put</b> 2/6")
	}
	if got := len(c.Scores()); got != lms.MaxRejections+1 {
		t.Errorf("the LMS received %d scores", got)
	}
	ExpectNoText(t, c.page("/lms").Expect(200, "Failed</strong>", "422").Body, "<b>Put")
	c.SetPublished(c.course, c.link(ExerciseA).ID, true)
	c.teacher.Submit("/retry").Expect(200, "Queued")
	c.expectGrades(0, "one <b>Put</b> 2/6", "one Kill the leader 1/6")
}

func TestOneBrokenScoreBlocksNoOthers(t *testing.T) {
	c := newCampus(t, ltitest.Moodle).connect(ExerciseA, ExerciseB)
	c.settle(0)
	broken := ""
	c.onScore(func(w http.ResponseWriter, r *http.Request) bool {
		if broken == "" || broken == r.URL.Path {
			broken = r.URL.Path
			w.WriteHeader(500)
		}
		return broken == r.URL.Path
	})
	c.override("one", ExerciseA, "1")
	c.settle(0)
	c.override("one", ExerciseB, "2")
	c.expectGrades(time.Hour, "one <b>Put</b> 2/6")
}

func TestAColumnIsSearchedBeforeItIsCreated(t *testing.T) {
	inBothModes(t, func(t *testing.T, c *campus) {
		c.Set(func(o *ltitest.Options) { o.OmitLineItem = true })
		c.connect(ExerciseA).staff("/items/add", "task="+ExerciseB+"&task="+IncidentItem)
		c.AddLink(c.course, ltitest.Link{ClientID: c.client, Title: "No column",
			Custom: map[string]string{"quorumlab_item": ExerciseB}})
		c.AddLink(c.course, ltitest.Link{
			ClientID: c.client, Label: "Their column", Maximum: 60, Custom: map[string]string{"quorumlab_item": IncidentItem},
		})
		for range 2 {
			c.earn("one", ExerciseA, 1)
			c.earn("one", ExerciseB, 2)
			c.earn("one", IncidentItem, 3)
			c.expectGrades(time.Hour, "one <b>Put</b> 2/6", "one Kill the leader 1/6", "one Their column 30/60")
		}
	})
}

// Whatever staff, learners and the LMS do, the LMS has the workshop's grades once it is reachable again.
func TestTheGradebooksConverge(t *testing.T) {
	inBothModes(t, func(t *testing.T, c *campus) {
		random := rand.New(rand.NewPCG(1, uint64(len(t.Name()))))
		users, exercises := []string{"one", "two"}, []string{ExerciseA, ExerciseB}
		c.connect(exercises...).settle(0)
		for step := range 80 {
			user, exercise := users[random.IntN(2)], exercises[random.IntN(2)]
			switch random.IntN(8) {
			case 0, 1:
				c.earn(user, exercise, random.IntN(7))
			case 2:
				c.override(user, exercise, []string{"", "", "0", "2.5"}[random.IntN(4)])
			case 3:
				due := c.now().Add(-time.Duration(random.IntN(60)) * time.Minute).UTC().Format(time.RFC3339)
				c.staff("/settings", "title=Course&late=50&due="+due)
			case 4:
				c.Set(func(o *ltitest.Options) { o.Outage = !o.Outage })
			case 5:
				c.staff("/items/remove", "item="+exercise)
				c.settle(0)
				c.staff("/items/add", "task="+exercise)
			default:
				c.settle(time.Duration(random.IntN(600)) * time.Second)
			}
			if step%10 != 9 {
				continue
			}
			c.Set(func(o *ltitest.Options) { o.Outage = false })
			c.settle(time.Hour)
			book, err := c.store.Grades.Gradebook(t.Context(), c.workshop())
			NoError(t, err)
			var want []string
			for _, row := range book.Rows {
				for i, cell := range row.Cells {
					if cell.Graded() {
						want = append(want, fmt.Sprintf("%s %s %v/6", row.Name[len("User "):], book.Editions[i].Title,
							cell.Points))
					}
				}
			}
			c.expectGrades(0, slices.Sorted(slices.Values(want))...)
		}
	})
}

func TestAGradeThatEndsDuringAnAbsenceIsRemovedAfterwards(t *testing.T) {
	for name, absence := range map[string]func(c *campus, id string, meanwhile func()){
		"dropped": func(c *campus, _ string, meanwhile func()) {
			c.DropMember(c.course, "one")
			c.settle(time.Hour)
			meanwhile()
			c.enroll("one", ltitest.Learner)
		},
		"disconnected": func(c *campus, id string, meanwhile func()) {
			c.page("/lms").Submit("/disconnect").Submit("")
			meanwhile()
			c.launch(c.teacher, "teacher", ExerciseA).Submit("/lti/connect", "workshop="+id)
		},
		"restored": func(c *campus, _ string, meanwhile func()) {
			Execute(c.t, c.store, "DELETE FROM lti_scores")
			Execute(c.t, c.store, "DELETE FROM lti_members")
			meanwhile()
			c.page("/lms").Submit("/retry", "all=1")
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := newCampus(t, ltitest.Moodle).connect(ExerciseA)
			c.settle(0)
			c.override("one", ExerciseA, "3")
			c.expectGrades(0, "one Kill the leader 3/6")
			absence(c, c.workshop().ID, func() {
				Execute(t, c.store, "DELETE FROM marks")
				c.staff("/announcements", "message=Hello")
				c.settle(0)
			})
			c.expectGrades(time.Hour)
		})
	}
}

func TestAnotherWorkshopRemovesNoGrades(t *testing.T) {
	c := newCampus(t, ltitest.Moodle).connect(ExerciseA)
	c.earn("one", ExerciseA, 3)
	c.expectGrades(0, "one Kill the leader 3/6")
	c.page("/lms").Submit("/disconnect").Submit("")
	c.launch(c.teacher, "teacher", ExerciseA).Submit("/lti/connect", "workshop=new&title=Other").Expect(200, "Other")
	c.earn("two", ExerciseA, 1)
	c.expectGrades(time.Hour, "one Kill the leader 3/6", "two Kill the leader 1/6")
}

func TestAChangedGradeUsesNoCanvasAttempt(t *testing.T) {
	c := newCampus(t, ltitest.Canvas).connect(ExerciseA)
	c.LimitAttempts(c.course, 1)
	for points := 1; points <= 3; points++ {
		c.earn("one", ExerciseA, points)
		c.expectGrades(0, fmt.Sprintf("one Kill the leader %d/6", points))
	}
}

func TestAServerErrorDelaysOnlyItsScore(t *testing.T) {
	c := newCampus(t, ltitest.Moodle).connect(ExerciseA)
	c.Set(func(o *ltitest.Options) { o.FailsFor = "one" })
	c.earn("one", ExerciseA, 6)
	for round := range 2 * lms.MaxRejections {
		c.settle(time.Hour)
		c.override("two", ExerciseA, fmt.Sprint(round%2))
		c.expectGrades(0, fmt.Sprintf("two Kill the leader %d/6", round%2))
	}
	ExpectNoText(t, c.page("/lms").Expect(200, "500", "Next try").Body, "Grades are waiting")
	c.Set(func(o *ltitest.Options) { o.FailsFor = "" })
	c.expectGrades(10*time.Minute, "one Kill the leader 6/6", "two Kill the leader 1/6")
}
