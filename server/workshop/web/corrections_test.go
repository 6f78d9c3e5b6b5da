package web_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"html"
	"net/url"
	"path"
	"slices"
	"strings"
	"testing"
	"time"

	"quorumlab/grader"
	. "quorumlab/internal/test/workshoptest"
	"quorumlab/lab/event"
	"quorumlab/lab/recording"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/grading"
	"quorumlab/server/workshop/sheet"
	"quorumlab/server/workshop/store"
	"quorumlab/server/workshop/web/handler"
)

const noticesRoute = "GET /api/v1/class/corrections"

// judgeWithBonus gives a point for each command, plus N if the condition of the step starts with "leader and N". With a
// bonus, the commands that are unstable exit with another status.
func judgeWithBonus(unstable func(command string) bool) grading.Judge {
	return func(_ context.Context, _ string, e *workshop.Edition, decode DecodeFunc) (any, error) {
		rec, err := decode()
		if err != nil {
			return nil, err
		}
		known, err := e.Exercise()
		if err != nil {
			return nil, err
		}
		bonus := 0
		for _, variant := range known.Variants {
			if variant.SHA256 == rec.Exercise.SHA256 {
				_, _ = fmt.Sscanf(variant.Spec.Steps[0].Until, "leader and %d", &bonus)
			}
		}
		experience := workshop.Experience{EndMicros: time.Hour.Microseconds()}
		for _, command := range workshop.CommandsIn(rec) {
			experience.Commands = append(experience.Commands, &workshop.ExperiencedCommand{
				Text: command.Text, ExitMicros: 1, Status: workshop.Bit(bonus != 0 && unstable(command.Text)),
			})
		}
		points := min(max(len(experience.Commands)+bonus, 0), FullMarks)
		step := grader.StepReport{ID: "one", Title: "One", Points: points, Of: FullMarks, State: grader.Passed}
		if points < FullMarks {
			step.State, step.Seen = grader.Active, fmt.Sprint("only ", points)
		}
		return Object{
			"passed": points == FullMarks, "points": points, "of": FullMarks, "steps": []any{step}, "experience": experience,
		}, nil
	}
}

var bonusJudge = judgeWithBonus(func(command string) bool { return command == "unstable" })

// proposeBonus proposes a version for [judgeWithBonus], and returns its page.
func proposeBonus(c *Course, task string, bonus int) string {
	replacement := url.QueryEscape(fmt.Sprintf("leader and %d < 99", bonus))
	return propose(c, task, "form=check&step=one&find=leader&replace="+replacement)
}

func propose(c *Course, task, form string) string {
	c.T.Helper()
	return "/corrections/" + path.Base(c.Staff("/corrections", "reason=It was wrong&task="+task+"&"+form))
}

// correct proposes and applies a correction, and returns its page.
func correct(c *Course, task, form string) string {
	c.T.Helper()
	page := propose(c, task, form)
	c.Grade()
	c.Staff(page+"/apply", "")
	return page
}

func expectTotals(c *Course, want ...float64) {
	c.T.Helper()
	var got []float64
	for _, row := range c.Grade().Rows {
		got = append(got, row.Points)
	}
	if !slices.Equal(got, want) {
		c.T.Errorf("the totals are %v, want %v", got, want)
	}
}

// addCorrections gives a workshop of the town a draft, and an applied regrade that lists {run} for review.
func addCorrections(t *testing.T, s *store.Store, w *workshop.Workshop, ids map[string]string) {
	ctx := t.Context()
	tasks, err := s.Records.CorrectableTasks(ctx, w)
	NoError(t, err)
	draft, err := tasks[0].ProposePoints(w, workshop.GiveCredit, "")
	NoError(t, err)
	ids["{draft}"], err = s.Corrections.Propose(ctx, w, draft)
	NoError(t, err)
	draft, err = tasks[0].ProposeCheck(workshop.CheckEdit{Step: "one", Find: "leader", Replace: "not leader"}, "")
	NoError(t, err)
	ids["{correction}"], err = s.Corrections.Propose(ctx, w, draft)
	NoError(t, err)
	claim, err := s.Corrections.Claim(ctx)
	NoError(t, err)
	NoError(t, s.Corrections.Complete(ctx, claim, workshop.Regrade{State: workshop.RegradeReview}))
	NoError(t, s.Corrections.Apply(ctx, w, ids["{correction}"], false, "a task"))
}

func TestARegradeIsPreviewedConfirmedAndUndone(t *testing.T) {
	c := certifyingCourse(t, "partial=1")
	replays := 0
	c.Judge = func(ctx context.Context, client string, e *workshop.Edition, decode DecodeFunc) (any, error) {
		replays += workshop.Bit(strings.HasPrefix(client, grading.RegradePrefix))
		return bonusJudge(ctx, client, e, decode)
	}
	ana, ben, cy := c.NewClient().Join("Ana"), c.NewClient().Join("Ben"), c.NewClient().Join("Cy")
	ana.Save(ana.Start(ExerciseA).Commands(4))
	ben.Save(ben.Start(ExerciseA).Commands(3).Enter(`{"type":"line","session":1,"text":"unstable"}`))
	cy.Save(cy.Start(ExerciseA).Commands(1))
	c.Grade()
	ExpectText(t, c.Page("/statistics"), "Nearly everyone fails “One”", "3 of the 3", "2 learners: only 4", "1 learner: only 1")
	stored := Column(t, c.Store, "SELECT verdict FROM submissions ORDER BY id")

	ExpectText(t, c.Page("/corrections/new?task="+ExerciseA+".0"), "Not met by 2 learners: only 4")
	page := proposeBonus(c, ExerciseA+".0", 2)
	ExpectText(t, c.Page(page), "<progress", "data-live")
	ExpectNoText(t, c.Page(page), "Apply the correction")
	ExpectText(t, c.Instructor.Do(422, "POST /class/w/"+c.ID+page+"/apply", ""), "not complete yet")
	expectTotals(c, 4, 4, 1)
	ExpectText(t, c.Page(page), "3 of 3 runs", "2 grades will rise, and none will fall", "<td>4</td>\n<td><strong>6</strong>",
		"<code>unstable</code> would have exited with status 1 instead of 0")
	if replays != 6 {
		t.Errorf("3 runs took %d replays", replays)
	}
	ExpectText(t, c.Instructor.Do(200, "POST /class/w/"+c.ID+page+"/apply", "listed=shown"), "the effect is different now")
	ExpectNoText(t, ana.Do(200, noticesRoute, ""), "It was wrong")

	c.Staff(page+"/apply", "")
	c.Staff(page+"/apply", "") // a double click
	expectTotals(c, 6, 4, 3)
	ExpectText(t, c.Page("/grades.csv"), "Ana,6,,6")
	ExpectText(t, c.Page("/grades"), "listed 1 run for review")
	ExpectText(t, c.Page("/history"), "Corrected Kill the leader. Fixed check: It was wrong")
	ExpectText(t, ana.Do(200, "GET /my/", ""), "6 of 6 points. Corrected by staff: It was wrong", "/my/reports/"+ExerciseA)
	ExpectText(t, ana.Do(200, "GET /my/reports/"+ExerciseA, ""), "It was wrong", "Originally, the run earned 4 of 6")
	ExpectText(t, ben.Do(200, "GET /my/reports/"+ExerciseA, ""), "keeps its result until staff review it")
	ana.Do(303, "POST /my/certificate", "")
	certificate := "GET /certificate/" + Column(t, c.Store, "SELECT secret FROM certificate_links")[0]
	c.NewClient().Do(200, certificate, "")

	listed := "run=" + c.Grade().Rows[1].Cells[0].Best
	c.Staff(page+"/review", listed+"&state=accepted")
	expectTotals(c, 6, 6, 3)
	c.Instructor.Do(422, "POST /class/w/"+c.ID+page+"/review", listed+"&state=kept")
	c.Instructor.Do(422, "POST /class/w/"+c.ID+page+"/review", listed+"&state=regraded")
	c.Instructor.Do(422, "POST /class/w/"+c.ID+page+"/discard", "")

	cy.Submit(startSealed(cy, ExerciseA).Commands(3))
	if expectTotals(c, 6, 6, 5); replays != 6 {
		t.Errorf("a run of the new version was regraded")
	}
	c.Staff(page+"/undo", "")
	expectTotals(c, 4, 4, 5)
	c.NewClient().Do(404, certificate, "")
	now := Column(t, c.Store, "SELECT verdict FROM submissions")
	if slices.ContainsFunc(stored, func(verdict string) bool { return !slices.Contains(now, verdict) }) {
		t.Error("a stored result was overwritten")
	}
	NoError(t, c.Store.Erasure.EraseWorkshop(t.Context(), c.ID))
	if left := Column(t, c.Store, "SELECT id FROM corrections UNION SELECT submission FROM regrades"); len(left) > 0 {
		t.Errorf("erasing the workshop left %v", left)
	}
}

func TestARegradeLowersGradesOnlyOnRequest(t *testing.T) {
	c := NewCourse(t, "partial=1&task="+ExerciseA)
	c.Judge = bonusJudge
	ana := c.NewClient().Join("Ana")
	ana.Submit(ana.Start(ExerciseA).Commands(6))
	page := proposeBonus(c, ExerciseA+".0", -1)
	c.Grade()
	ExpectText(t, c.Page(page), "none will fall", "For 1 grade", "kept; the new result is 5")
	override := "learner=" + ana.Learner + "&exercise=" + ExerciseA + "&reason=Oral exam&points="
	c.Staff("/mark", override+"2")
	ExpectText(t, c.Page(page+"?lower=1"), "2 (override)", "6 without it", "5 without it", "1 grade with an override")
	ExpectNoText(t, c.Page(page), "with an override", "earlier fixes")
	c.Staff("/mark", override)
	ExpectText(t, c.Page(page+"?lower=1"), "and 1 will fall", `name="lower"`)
	c.Staff(page+"/apply", "")
	expectTotals(c, 6)
	page = proposeBonus(c, ExerciseA+".0", -2)
	c.Grade()
	ExpectText(t, c.Page(page), "may come from one of those")
	c.Staff(page+"/apply", "lower=1")
	expectTotals(c, 4)
	ana.Submit(NewRun(ExerciseA, ana.Start(ExerciseA).Rec.Seed).Commands(6)) // the first version is no way around it
	expectTotals(c, 4)
	page = proposeBonus(c, ExerciseA+".0", 0)
	c.Grade()
	c.Staff(page+"/apply", "")
	expectTotals(c, 6)
}

func TestARunWithFullPointsInBothVersionsNeedsNoReview(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	c.Judge = bonusJudge
	ana := c.NewClient().Join("Ana")
	ana.Submit(ana.Start(ExerciseA).Commands(5).Enter(`{"type":"line","session":1,"text":"unstable"}`))
	page := proposeBonus(c, ExerciseA+".0", 1)
	c.Grade()
	ExpectText(t, c.Page(page), "1 of 1 run graded", "Met in every run")
	ExpectNoText(t, c.Page(page), "Runs to review")
}

func TestALineThatWaitedForThePromptWaitsInARegradeToo(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	ana := c.NewClient().Join("Ana")
	run := ana.Start(ExerciseA).Commands(2)
	original, first := run.Rec.Exercise.SHA256, run.Rec.Inputs[len(run.Rec.Inputs)-2].Tick
	// Like the lab, this grader drops the lines that precede its prompt, which is later in the new version.
	c.Judge = func(ctx context.Context, client string, e *workshop.Edition, decode DecodeFunc) (any, error) {
		rec, err := decode()
		if err != nil {
			return nil, err
		}
		prompt := first + 2*workshop.Bit(rec.Exercise.SHA256 != original)
		heard := *rec
		heard.Inputs = slices.DeleteFunc(slices.Clone(rec.Inputs), func(in recording.Input) bool { return in.Tick < prompt })
		answer, err := bonusJudge(ctx, client, e, func() (*recording.Recording, error) { return &heard, nil })
		if err != nil {
			return nil, err
		}
		experience := answer.(Object)["experience"].(workshop.Experience)
		experience.Observe(&event.Event{Type: event.Ready, T: int64(prompt) * recording.TickMicros})
		for i, command := range workshop.CommandsIn(&heard) {
			experience.Commands[i].AtMicros = command.At.Microseconds()
		}
		answer.(Object)["experience"] = experience
		return answer, nil
	}
	ana.Submit(run)
	page := correct(c, ExerciseA+".0", "form=check&step=one&find=leader&replace="+url.QueryEscape("leader and 1 < 99"))
	ExpectNoText(t, c.Page(page), "Runs to review")
	expectTotals(c, 3)
}

func TestARunbookIsRunAgainWithTheNewVersion(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA, func(config *handler.Config) {
		config.Tasks[0].Edition = func() (*workshop.Edition, error) {
			e, err := EditionFunc(ExerciseA, "Runbook")()
			e.Script = true
			return e, err
		}
	})
	var seeds []uint64
	tries := func(_ context.Context, _ string, e *workshop.Edition, _ string, first uint64) (*grading.ScriptVerdict, error) {
		seeds = append(seeds, first)
		return &grading.ScriptVerdict{Points: 2 + 3*strings.Count(string(e.Variants[0].Spec), "99"), Of: FullMarks}, nil
	}
	c.Judging = grading.NewJudging(c.Store, nil, tries, Discard)
	c.NewClient().Join("Ana").Do(202, "POST /api/v1/class/scripts/"+ExerciseA, `{"script":"one"}`)
	page := proposeBonus(c, ExerciseA+".0", 1)
	expectTotals(c, 2)
	c.Staff(page+"/apply", "")
	c.NewClient().Join("Ben").Do(202, "POST /api/v1/class/scripts/"+ExerciseA, `{"script":"two"}`)
	if expectTotals(c, 5, 5); len(seeds) != 3 || seeds[0] != seeds[1] {
		t.Errorf("the runbooks ran from the seeds %v, want the first one twice and the second once", seeds)
	}
}

func TestARegradeFindsScriptsThatAWrongCheckRejected(t *testing.T) {
	c := NewCourse(t, "partial=1&task="+ExerciseA, func(config *handler.Config) {
		config.Tasks[0].Edition = func() (*workshop.Edition, error) {
			e, err := EditionFunc(ExerciseA, "Runbook")()
			e.Script = true
			return e, err
		}
	})
	tries := func(_ context.Context, _ string, e *workshop.Edition, script string, _ uint64) (*grading.ScriptVerdict, error) {
		points := workshop.Bit(script == "right") * (1 + 4*strings.Count(string(e.Variants[0].Spec), "99"))
		return &grading.ScriptVerdict{Points: points, Of: FullMarks, Holds: points, Seeds: FullMarks, Why: "no leader"}, nil
	}
	c.Judging = grading.NewJudging(c.Store, nil, tries, Discard)
	ana, ben := c.NewClient().Join("Ana"), c.NewClient().Join("Ben")
	ana.Do(200, "POST /api/v1/class/drafts/"+ExerciseA, `{"text":"right","age":86400}`)
	ben.Do(200, "POST /api/v1/class/drafts/"+ExerciseA, `{"text":"wrong"}`)
	page := proposeBonus(c, ExerciseA+".0", 1)
	expectTotals(c, 0, 0)
	ExpectText(t, c.Page(page), "1 grade will rise")
	c.Staff(page+"/apply", "")
	expectTotals(c, 5, 0)
	if rows := c.Grade().Rows; rows[1].Cells[0].Graded() || c.Store.Now().Sub(rows[0].Cells[0].Sent) > time.Hour {
		t.Errorf("a failed draft has a grade, or a draft has the time that its browser claimed: %+v", rows)
	}
	ExpectText(t, c.Page("/grades/"+ana.Learner+"/"+ExerciseA), "passed with 5 of 6 seeds", "no leader")
	var assigned struct {
		Variants []struct{ Spec json.RawMessage }
	}
	NoError(t, json.Unmarshal([]byte(ben.Do(200, "GET /api/v1/class/exercises/"+ExerciseA, "")), &assigned))
	if len(assigned.Variants) == 0 || !strings.Contains(string(assigned.Variants[0].Spec), "99") {
		t.Errorf("the browser would try a script with %s", assigned.Variants)
	}
	ExpectNoText(t, c.Page("/items"), "different version")
	c.Staff(page+"/undo", "")
	expectTotals(c, 0, 0)
}

func TestALaterVersionSupersedesAReview(t *testing.T) {
	c := NewCourse(t, "partial=1&task="+ExerciseA)
	c.Judge = bonusJudge
	ana := c.NewClient().Join("Ana")
	ana.Submit(ana.Start(ExerciseA).Commands(2).Enter(`{"type":"line","session":1,"text":"unstable"}`))
	first := proposeBonus(c, ExerciseA+".0", 1)
	c.Grade()
	ExpectText(t, c.Page(first), "leave out the new results of 1 run")
	ExpectNoText(t, c.Page(first), "What the new checks saw")
	c.Staff(first+"/apply", "")
	ExpectText(t, c.Page("/grades"), "for review")
	correct(c, ExerciseA+".0", "form=check&step=one&find=and 1&replace=and 0")
	ExpectNoText(t, c.Page("/grades")+c.Page(first)+ana.Do(200, "GET /my/reports/"+ExerciseA, ""),
		"for review", "Use the new result", "until staff review it")
}

func TestARegradeFindsRunsThatAWrongCheckKeptUnfinished(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	c.Staff("/settings", "title=Course&partial=0")
	c.Judge = bonusJudge
	ana, ben := c.NewClient().Join("Ana"), c.NewClient().Join("Ben")
	ana.Save(ana.Start(ExerciseA).Commands(5))
	ben.Save(ben.Start(ExerciseA).Commands(2))
	expectTotals(c, 0, 0)
	page := proposeBonus(c, ExerciseA+".0", 1)
	ExpectNoText(t, c.Page(page), "Apply the correction")
	c.Grade()
	c.Staff(page+"/apply", "")
	expectTotals(c, 6, 0)
}

func TestRegradesWaitForSubmissionsAndReportFailures(t *testing.T) {
	c := NewCourse(t, "partial=1&task="+ExerciseA)
	c.Judge = bonusJudge
	ana := c.NewClient().Join("Ana")
	ana.Submit(ana.Start(ExerciseA).Commands(3))
	c.Grade()
	page := proposeBonus(c, ExerciseA+".0", 1)
	ana.Submit(ana.Start(ExerciseA).Commands(1))
	NoError(t, c.Judging.DrainRegrades(t.Context()))
	ExpectText(t, c.Page(page), "0 of about 2 runs")

	NoError(t, c.Judging.Drain(t.Context()))
	c.Judge = func(context.Context, string, *workshop.Edition, DecodeFunc) (any, error) {
		return nil, errors.New("out of order")
	}
	for range 5 {
		c.Grade()
	}
	c.Staff(page+"/apply", "")
	ExpectText(t, c.Page(page), "could not be regraded: out of order", "Try again")
	listed := "run=" + c.Grade().Rows[0].Cells[0].Best
	c.Instructor.Do(422, "POST /class/w/"+c.ID+page+"/review", listed+"&state=accepted")
	c.Judge = bonusJudge
	c.Staff(page+"/review", listed+"&state=waiting")
	expectTotals(c, 4)
}

// poolExam has a fixed task, and a pool of two private tasks. It returns a learner who drew each of those, in name order, and
// the keys of the two items.
func poolExam(t *testing.T) (c *Course, drew [2]*Client, fixed, pool string) {
	c = NewCourse(t, "exam=1&sealed=1&"+examSettings)
	c.Staff("/exam/tasks", "task="+ExamTask)
	c.Judge = bonusJudge
	files := [2]map[string]string{PrivateTask("a/", "AAA"), PrivateTask("b/", "BBB")}
	for _, task := range files {
		for name, text := range task {
			task[name] = strings.Replace(text, "    check:", "    until: leader\n    check:", 1)
		}
	}
	if status, body := c.UploadTasks(Zip(files[0], files[1]), "draws=1&points=12"); status != 303 {
		t.Fatal(body)
	}
	c.OpenExam()
	fixed, pool = examKeys(c)[0], examKeys(c)[1]
	for n := 0; drew[0] == nil || drew[1] == nil; n++ {
		b := c.NewClient().Join(fmt.Sprint("Learner ", n))
		b.Do(200, examRoute, "{}")
		task := workshop.Bit(strings.Contains(b.Do(200, "GET /api/v1/class/exercises/"+pool, ""), "BBB"))
		if drew[task] != nil {
			c.Staff("/people/"+b.Learner+"/delete", "")
			continue
		}
		drew[task] = b
		c.Staff("/people/"+b.Learner+"/rename", "name="+[]string{"Ana", "Ben"}[task])
	}
	return c, drew, fixed, pool
}

func TestCorrectionsDuringASealedExamReachOnlyThoseWhoDrewTheTask(t *testing.T) {
	c, drew, _, pool := poolExam(t)
	ana, ben := drew[0], drew[1]
	run := ana.Save(startSealed(ana, pool).Commands(2))
	ben.Save(startSealed(ben, pool).Commands(2))
	before := ana.Do(200, "GET /my/help.json", "")
	text := correct(c, pool+".0", "form=text&find=yes&replace=<b>sure")
	if ana.Do(200, "GET /my/help.json", "") == before {
		t.Error("open pages do not learn of the correction")
	}
	var notices struct{ Tasks []struct{ Task string } }
	NoError(t, json.Unmarshal([]byte(ana.Do(200, noticesRoute, "")), &notices))
	ExpectText(t, notices.Tasks[0].Task, "to <code>&lt;b&gt;sure</code>")
	ExpectText(t, ana.Do(200, "GET /api/v1/class/exercises/"+pool, ""), "sure")
	ExpectNoText(t, ben.Do(200, noticesRoute, ""), "AAA", "sure", "It was wrong")
	c.Staff(text+"/undo", "")
	ExpectNoText(t, ana.Do(200, noticesRoute, ""), "sure", "It was wrong")
	ExpectText(t, ana.Do(200, noticesRoute, ""), `"notices":[]`, path.Base(text)+`-withdrawn","kind":"text"`, `"recent":true`)
	ExpectNoText(t, ben.Do(200, noticesRoute, ""), path.Base(text))

	checks := proposeBonus(c, pool+".0", 2)
	c.Staff(checks+"/apply", "")
	c.Staff(checks+"/undo", "")
	ExpectNoText(t, ana.Do(200, noticesRoute, ""), path.Base(checks))

	c.Staff(proposeBonus(c, pool+".0", 1)+"/apply", "")
	ExpectNoText(t, ana.Do(200, noticesRoute, ""), "It was wrong")
	if startSealed(ana, pool).Rec.Exercise.SHA256 != run.Rec.Exercise.SHA256 {
		t.Error("the checks changed during the attempt, so another device cannot continue its run")
	}
	ana.Save(run.Commands(1))
	proctor(c, "end")
	expectTotals(c, 8, 4)
	ExpectText(t, ana.Do(200, noticesRoute, ""), `{"tasks":[]}`)
	ExpectText(t, ana.Do(200, "GET /my/reports/"+pool, ""), "It was wrong")
	ExpectNoText(t, ben.Do(200, "GET /my/reports/"+pool, ""), "It was wrong")
	ExpectText(t, c.Page("/statistics"), "AAA-title", "AAA-step", "BBB-title", "BBB-step", "1 learner: only 2",
		"/corrections/new?task="+pool+".1")
	ExpectNoText(t, c.Page("/history")+c.Page("/grades.json"), "AAA")

	c.Staff("/people/"+ana.Learner+"/exam", "attempts=1")
	ana.Do(200, examRoute, "{}")
	ExpectText(t, ana.Do(200, "GET /api/v1/class/exercises/"+pool, ""), "leader and 1")
	old := startSealed(ana, pool).Commands(1)
	old.Rec.Exercise.SHA256 = run.Rec.Exercise.SHA256
	route, body := old.Submission()
	ana.Do(422, route, body)

	copied := strings.Split(c.Staff("/copy", "title=Copy"), "/")[3]
	ExpectText(t, c.Instructor.Do(200, "GET /class/w/"+copied+"/corrections/new?task="+pool+".0", ""), "leader and 1")
}

func TestCreditAndOmissionAreFairAcrossAPool(t *testing.T) {
	c, drew, fixed, pool := poolExam(t)
	c.NewClient().Join("Zoe") // she does not take the exam
	for i, commands := range [][2]int{{3, 1}, {6, 3}} {
		drew[i].Save(startSealed(drew[i], fixed).Commands(commands[0]))
		drew[i].Save(startSealed(drew[i], pool).Commands(commands[1]))
	}
	proctor(c, "end")
	expectTotals(c, 3+2, 6+6, 0)

	page := correct(c, pool+".0", "kind=credit")
	expectTotals(c, 3+12, 6+6, 0)
	ExpectText(t, c.Instructor.Do(422, "POST /class/w/"+c.ID+"/corrections", "reason=x&kind=omit&task="+pool+".0"), "Undo it first")
	c.Staff(page+"/undo", "")

	page = correct(c, pool+".0", "kind=omit")
	expectTotals(c, 3+6, 6+6, 0) // Ana has half of the other task
	c.Staff(page+"/undo", "")

	correct(c, fixed+".0", "kind=omit")
	expectTotals(c, 2, 6, 0)
	book, err := c.Grade().Sheet()
	NoError(t, err)
	if book.Exercises[0].Most != 0 || book.Rows[0].Cells[0] != (sheet.Cell{State: "open"}) {
		t.Errorf("the exports have %+v with %+v", book.Exercises[0], book.Rows[0].Cells[0])
	}
	ExpectText(t, drew[0].Do(200, "GET /my/", ""), "2 of 12 points.", "Left out of the total by staff: It was wrong")
}

func TestUploadedVersionsMustHaveTheSameSetup(t *testing.T) {
	c, _, _, pool := poolExam(t)
	upload := func(old, edited string) (int, string) {
		files := PrivateTask("renamed/", "AAA")
		files["renamed/exercise.yaml"] = strings.Replace(files["renamed/exercise.yaml"], old, edited, 1)
		return c.Upload("/corrections", Zip(files, PrivateTask("b/", "BBB")), "form=version&reason=x&task="+pool+".0")
	}
	for want, edit := range map[string][2]string{
		"its cluster is different":      {"members: 3", "members: 5"},
		"its start script is different": {"AAA-setup", "other"},
		"its fault script is different": {"steps:", "fault: lab kill m1\nsteps:"},
		"must have the title":           {"AAA-title", "Other"},
	} {
		if status, body := upload(edit[0], edit[1]); status != 422 || !strings.Contains(body, want) {
			t.Errorf("status %d, want 422 and %q:\n%s", status, want, body)
		}
	}
	if status, body := upload("points: 6", "points: 3"); status != 303 {
		t.Errorf("other points: status %d:\n%s", status, body)
	}
	for form, want := range map[string]string{
		"form=check&step=one&find=leader&replace=laeder": "the condition would be invalid",
		"form=check&step=one&find=absent&replace=x":      "changes nothing",
		"form=check&step=two&find=leader&replace=x":      "no such step",
		"form=text&find=absent&replace=x":                "does not contain this text",
		"form=version":                                   "choose a ZIP file",
		"form=version&source=course":                     "course does not have the task",
		"kind=omit&step=one":                             "leave out the whole task",
		"kind=version":                                   "choose whether",
	} {
		body := c.Instructor.Do(422, "POST /class/w/"+c.ID+"/corrections", "reason=x&task="+pool+".0&"+form)
		ExpectText(t, strings.ToLower(html.UnescapeString(body)), strings.ToLower(want))
	}
}

func TestAFixThatBreaksACheckIsRefused(t *testing.T) {
	c, drew, _, pool := poolExam(t)
	drew[0].Save(startSealed(drew[0], pool).Commands(2))
	proctor(c, "end")
	for edit, want := range map[string]string{
		`find=yes&replace="yes`:          "shell syntax",
		"find=yes&replace=yes <(true)":   "process substitution",
		"find=grep&replace=grpe":         "grpe",
		"find=yes&replace=$(expekt a b)": "expekt",
		"find=AAA-step&replace=x":        "changes nothing",
	} {
		form := "reason=x&form=check&step=one&task=" + pool + ".0&" + edit
		ExpectText(t, c.Instructor.Do(422, "POST /class/w/"+c.ID+"/corrections", form), want)
	}
	page := propose(c, pool+".0", "form=check&step=one&find=grep -q yes&replace=tail -1 | grep -q yes")
	c.Grade()
	ExpectText(t, c.Page(page), "Not met in 1 run: only 2")
}

func TestEditsOfATaskAreAppliedAndUndoneInOrder(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	refused := func(page string) string { return c.Instructor.Do(422, "POST /class/w/"+c.ID+page, "") }
	const task, addText = ExerciseA + ".0", "form=text&replace=More"
	text, first, second := propose(c, task, addText), proposeBonus(c, task, 1), proposeBonus(c, task, 2)
	c.Staff(first+"/apply", "")
	for _, stale := range []string{text, second} {
		ExpectText(t, refused(stale+"/apply"), "has changed since")
		ExpectText(t, c.Page(stale), "Preview it again")
		ExpectNoText(t, c.Page(stale), "Apply the correction")
	}
	again := correct(c, task, addText+"&redo="+path.Base(text))
	c.Instructor.Do(404, "GET /class/w/"+c.ID+text, "")
	ExpectText(t, refused(first+"/undo"), "Undo that one first")

	onUndone := proposeBonus(c, task, 3)
	c.Staff(again+"/undo", "")
	refused(onUndone + "/apply")
	c.Staff(first+"/undo", "")
	c.Staff(second+"/apply", "")
}

func TestPointsFromCorrectionsAreNotCalledVerified(t *testing.T) {
	for _, form := range []string{"kind=credit", "kind=credit&step=one"} {
		for _, commands := range []int{0, 2} {
			c := certifyingCourse(t, "partial=1")
			c.Judge = bonusJudge
			ana := c.NewClient().Join("Ana")
			if commands > 0 {
				ana.Submit(ana.Start(ExerciseA).Commands(commands))
			}
			correct(c, ExerciseA+".0", form)
			page := ana.Do(200, "GET /my/", "")
			ExpectText(t, page, "Staff corrections gave points for 1 task")
			ExpectNoText(t, page, "verified every point", "and verified")
			ExpectText(t, c.Page("/grades.json"), "It was wrong")
		}
	}
}

func TestALearnerIsToldHowALeftOutTaskCounts(t *testing.T) {
	c, drew, fixed, pool := poolExam(t)
	ana := drew[0]
	ana.Save(startSealed(ana, fixed).Commands(3))
	ana.Save(startSealed(ana, pool).Commands(1))
	page := propose(c, pool+".0", "kind=omit")
	c.Staff(page+"/apply", "lower=1")
	ExpectText(t, ana.Do(200, noticesRoute, ""), `"pool":true,"mayLower":true`)
	c.Staff(page+"/undo", "")
	correct(c, pool+".0", "kind=omit")
	ExpectText(t, ana.Do(200, noticesRoute, ""), `"pool":true,"mayLower":false`)
	ExpectNoText(t, ana.Do(200, "GET /my/", ""), "Submitted")
	proctor(c, "end")
	c.Grade()
	ExpectText(t, ana.Do(200, "GET /my/reports/"+pool, ""), "exam earned 3 of 6 points", "12 points is 6.")
	ExpectText(t, c.Page(propose(c, fixed+".0", "kind=omit")), "Total: 9 of 18", "Total: 12 of 12")
}

func TestALaterAttemptIsNotToldOfAWithdrawnCorrection(t *testing.T) {
	c, drew, fixed, _ := poolExam(t)
	page := correct(c, fixed+".0", "kind=credit")
	c.Staff(page+"/undo", "")
	ExpectText(t, drew[0].Do(200, noticesRoute, ""), path.Base(page))
	later := c.NewClient().Join("Cy")
	later.Do(200, examRoute, "{}")
	ExpectNoText(t, later.Do(200, noticesRoute, ""), path.Base(page))
}

func TestAPhraseIsTracedToTitlesAndOtherSteps(t *testing.T) {
	c, _, _, pool := poolExam(t)
	page := correct(c, pool+".0", "form=check&step=one&title=1&find=AAA-step&replace=Say yes")
	ExpectText(t, c.Page(page), "Fixed check")
	ExpectText(t, c.Page(propose(c, pool+".0", "form=text&find=yes&replace=sure")), "still have the phrase", "Say yes")
}

func TestAPreviewWarnsIfTheTextStillHasThePhraseOfAFixedCheck(t *testing.T) {
	const warning = "text still has the phrase"
	c := NewCourse(t, "task="+ExerciseA)
	fix := "form=check&step=one&find=leader&replace=quorum_lost"
	ExpectNoText(t, c.Page(propose(c, ExerciseA+".0", fix)), warning)
	correct(c, ExerciseA+".0", "form=text&find=Do it&replace=Elect a leader")
	ExpectText(t, c.Page(propose(c, ExerciseA+".0", fix)), warning)
}
