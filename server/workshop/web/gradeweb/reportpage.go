package gradeweb

import (
	"encoding/json"
	"errors"
	"html/template"
	"net/http"
	"net/url"
	"slices"

	"quorumlab/grader"
	"quorumlab/lab/recording"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/web/catalog"
	"quorumlab/server/workshop/web/handler"
)

// report explains one run of one person. Staff and the learner get the same.
type report struct {
	Workshop *workshop.Workshop
	Learner  *workshop.Learner
	Edition  *workshop.Edition
	Standing *workshop.Standing
	Title    string
	Task     template.HTML // as this learner saw it; empty if they never could

	Runs      []*workshop.Submission // the newest first
	Run       *workshop.Submission   // nil without any
	Attempt   int                    // the number of the run's exam attempt, or 0
	recording *recording.Recording
	variant   *workshop.Variant

	Result struct {
		grader.Verdict
		Transcript *workshop.Transcript
	}
	StepPoints  int
	Corrections workshop.Corrections // of the task, if the learner has had it
	Withdrawn   workshop.Corrections
	Outranks    bool // Run counts, although a later one earned less

	OffersSolution bool // the learner may view it, but has not yet

	Explain  template.HTML // set with the solution
	Solution string
	Back     string // the page that links to the report
	Replay   string // the address of the replay
	Query    string // selects the learner, in front of other parameters
}

// scoredRuns returns a person's runs of an exercise that are to be listed, the newest first.
func scoredRuns(
	c *handler.Call, rules *workshop.Policies, l *workshop.Learner, exercise, best string,
) ([]*workshop.Submission, error) {
	runs, err := c.Store.Work.Submissions(c.Ctx(), l.ID, exercise)
	runs = slices.DeleteFunc(runs, func(run *workshop.Submission) bool { return !rules.Score(l, run) })
	return workshop.ListOnce(runs, best), err
}

// loadReport selects the run in the query, or else the one that counts, or else the latest. It checks no permission.
func loadReport(c *handler.Call, w *workshop.Workshop, l *workshop.Learner) (*report, error) {
	e, err := c.Store.Records.EditionIn(c.Ctx(), w, c.Param("exercise"))
	if err != nil {
		return nil, err
	} else if e.Script {
		return nil, workshop.ErrNone
	}
	results, err := c.Store.Grades.StandingsOf(c.Ctx(), w, l)
	if err != nil {
		return nil, err
	}
	rules, err := c.Store.Records.LoadPolicies(c.Ctx(), w, l)
	if err != nil {
		return nil, err
	}
	r := &report{Workshop: w, Learner: l, Edition: e, Standing: results.Of(l.ID, e.ID), Title: e.Title}
	if r.Runs, err = scoredRuns(c, rules, l, e.ID, r.Standing.Best); err != nil {
		return nil, err
	}
	for _, run := range slices.Backward(r.Runs) {
		if r.Run == nil || r.Run.ID != c.QueryParam("run") && (run.ID == c.QueryParam("run") || r.Run.ID != r.Standing.Best) {
			r.Run = run
		}
	}
	attempt := handler.Unless(!e.Exam, rules.AttemptsOf(l).Last().ID)
	if r.Run != nil {
		attempt = r.Run.Attempt
		if r.recording, err = c.Store.Grades.ParsedRecording(c.Ctx(), w.ID, r.Run.ID); err != nil {
			return nil, err
		}
	}
	r.Attempt = 1 + slices.IndexFunc(rules.AttemptsOf(l), func(a workshop.ExamAttempt) bool { return a.ID == attempt })
	describeTask(c, r, attempt)
	r.Corrections = w.Corrections.Of(e.ID, attempt)
	r.Withdrawn = w.Corrections.Withdrawn(e.ID, attempt)
	if r.Run != nil && r.Run.ID == r.Standing.Best {
		latest := r.Runs[0]
		r.Outranks = latest.State == workshop.StateJudged && latest.Score.Counts && latest.Score.Points < r.Run.Score.Points
	}
	return r, nil
}

// describeTask finds the learner's variant: that of the recording, or else that of an attempt. Its text is the one that
// the learner saw at the end of the run, and its solution the current one.
func describeTask(c *handler.Call, r *report, attempt string) {
	variantIn := func(e *workshop.Edition) (variant *workshop.Variant) {
		if recorded := r.recording != nil && r.recording.Exercise != nil; attempt != "" && (e.Pool != nil || e.Exam && !recorded) {
			variant, _ = e.ForEntry(r.Learner, attempt)
		} else if recorded {
			if i, _ := r.Edition.FindVariant(r.recording.Exercise.SHA256); i >= 0 {
				variant = &e.Variants[i]
			}
		}
		return variant
	}
	if r.Edition.Pool != nil && attempt != "" {
		task, _, _ := r.Edition.Drawn(attempt)
		r.Title = task.Title
	}
	if r.variant = variantIn(r.Edition); r.variant == nil {
		return
	}
	seen := r.variant
	if r.Run != nil {
		seen = variantIn(r.Edition.At(r.Run.Sent))
	}
	r.Task = catalog.TaskHTML(c.Server, seen.Task)
}

// loadResult takes the steps from the regrade, if one applies, and the transcript from the learner's own run.
func loadResult(c *handler.Call, r *report) error {
	text, err := c.Store.Work.Result(c.Ctx(), r.Run)
	if err == nil {
		err = json.Unmarshal(text, &r.Result)
	}
	if err != nil || r.Run.Correction == nil {
		return err
	}
	if text, err = c.Store.Work.CorrectedResult(c.Ctx(), r.Run); err != nil {
		return err
	}
	r.Result.Verdict = grader.Verdict{}
	return json.Unmarshal(text, &r.Result.Verdict)
}

func renderReport(c *handler.Call, r *report, solutions bool) error {
	if r.Run != nil && r.Run.State == workshop.StateJudged {
		if err := loadResult(c, r); err != nil {
			return err
		}
	}
	for _, step := range r.Result.Steps {
		r.StepPoints += step.Points
	}
	if r.Run != nil {
		if r.Result.Transcript == nil {
			r.Result.Transcript = workshop.CommandTranscript(r.recording)
		}
		r.Result.Transcript.AddSavedFiles(r.recording)
	}
	if solutions && r.variant != nil {
		r.Explain, r.Solution = catalog.TaskHTML(c.Server, r.variant.Explain), r.variant.Solution
	}
	return c.RenderPage(http.StatusOK, "report", "Report: "+r.Title, r)
}

// replayAddress returns the page that replays a run. who names the workshop and the person, or the learner.
func replayAddress(s *handler.Server, who, exercise, run string) string {
	return s.Subpath() + "/live/?" + who + "&task=" + url.QueryEscape(exercise) + "&run=" + run
}

func staffQuery(w *workshop.Workshop, l *workshop.Learner) string {
	return "workshop=" + w.ID + "&person=" + l.ID
}

func loadStaffReport(c *handler.Call) (*report, error) {
	l, err := c.AddressedPerson()
	if err != nil {
		return nil, err
	}
	return loadReport(c, c.Workshop, l)
}

func ShowReport(c *handler.Call) error {
	r, err := loadStaffReport(c)
	if err != nil {
		return err
	}
	r.Back = c.Subpath() + "/class/w/" + c.Workshop.ID + "/grades/" + r.Learner.ID + "/" + r.Edition.ID
	if r.Run != nil {
		r.Replay = replayAddress(c.Server, staffQuery(c.Workshop, r.Learner), r.Edition.ID, r.Run.ID)
	}
	return renderReport(c, r, r.Edition.Exam)
}

// loadMyReport also reports whether the learner may see the solution. One that has a cost is left to the exam's page.
func loadMyReport(c *handler.Call) (r *report, solutions bool, err error) {
	w, err := c.LearnerWorkshop()
	if err != nil {
		return nil, false, err
	}
	l, now, it := c.Who.Learner, c.Store.Now(), w.Item(c.Param("exercise"))
	attempts, err := c.Store.Records.ExamAttempts(c.Ctx(), l)
	if err != nil {
		return nil, false, err
	} else if it.Kind != workshop.ExamItem {
		if len(w.Corrections.EverApplied(it.ID)) == 0 { // the exercise's page has the same result
			return nil, false, workshop.ErrNone
		}
		r, err = loadReport(c, w, l)
		return r, false, err
	} else if err := handler.Forbidden(w.ReportBlocked(now, l, attempts)); err != nil {
		return nil, false, err
	}
	if r, err = loadReport(c, w, l); err == nil && it.Sealed() && r.variant == nil {
		r.Title = w.TaskNumber(it.ID) // they may still take the exam
	}
	return r, w.ExamSolutionsShown(now, l, attempts) && (it.Sealed() || w.SolutionCost == 0), err
}

func ShowMyReport(c *handler.Call) error {
	r, solutions, err := loadMyReport(c)
	if err != nil {
		return err
	}
	r.OffersSolution = solutions && r.variant != nil && !r.Standing.Solution
	r.Query = "learner=" + r.Learner.EntryID()
	if r.Back = c.Subpath() + "/my/?" + r.Query; r.Run != nil {
		r.Replay = replayAddress(c.Server, r.Query+"&class=1", r.Edition.ID, r.Run.ID)
	}
	return renderReport(c, r, solutions && r.Standing.Solution)
}

// RevealInMyReport records a view of an exam task's solution, which its report then has. Staff can still allow another
// attempt, whose grade must be marked.
func RevealInMyReport(c *handler.Call) error {
	r, solutions, err := loadMyReport(c)
	if err != nil {
		return err
	} else if !solutions {
		return handler.Forbidden(workshop.Invalid("the solution is not available"))
	}
	if err := c.Store.Work.RecordSolutionView(c.Ctx(), r.Learner, r.Edition.ID); err != nil {
		return err
	}
	query := url.Values{"learner": {r.Learner.EntryID()}, "run": {c.QueryParam("run")}}
	return c.Redirect(http.StatusSeeOther, "/my/reports/"+r.Edition.ID+"?"+query.Encode()+"#solution")
}

// GetReportedRun responds with what the page of a replay needs. Staff can also name a saved run that is not graded.
func GetReportedRun(c *handler.Call) error {
	r, err := loadStaffReport(c)
	if err != nil {
		return err
	}
	work, rec, err := c.Store.Work.SavedRunOf(c.Ctx(), r.Learner, r.Edition.ID, c.QueryParam("run"))
	if err == nil {
		r.recording, r.variant = rec, nil
		describeTask(c, r, work.Attempt)
		return respondWithRun(c, r)
	} else if !errors.Is(err, workshop.ErrNone) {
		return err
	}
	return respondWithSelectedRun(c, r)
}

func GetMyReportedRun(c *handler.Call) error {
	r, _, err := loadMyReport(c)
	if err != nil {
		return err
	}
	return respondWithSelectedRun(c, r)
}

func respondWithSelectedRun(c *handler.Call, r *report) error {
	if r.Run == nil || r.Run.ID != c.QueryParam("run") {
		return workshop.ErrNone
	}
	return respondWithRun(c, r)
}

func respondWithRun(c *handler.Call, r *report) error {
	return c.JSON(http.StatusOK, handler.View{"title": r.Title, "name": r.Learner.Name, "task": r.Task, "recording": r.recording})
}
