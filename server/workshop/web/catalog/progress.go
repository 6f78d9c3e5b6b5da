package catalog

import (
	"cmp"
	"slices"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/scoring"
	"quorumlab/server/workshop/web/handler"
)

// ItemProgress is a line of a learner's list.
type ItemProgress struct {
	Key      string  `json:"key"`
	Kind     string  `json:"kind"`
	Title    string  `json:"title"`
	URL      string  `json:"url"`
	Page     string  `json:"page"` // where URL leads
	Open     bool    `json:"open"`
	Status   string  `json:"status"`
	State    string  `json:"state"`
	Points   float64 `json:"points"`
	Most     int     `json:"most"`
	Done     bool    `json:"done"`
	Minutes  int     `json:"minutes"`
	Report   string  `json:"report,omitempty"` // its address, if the learner can open it
	SetAside bool    `json:"setAside,omitempty"`
	Late     bool    `json:"late,omitempty"` // lateness reduced the points

	LateCredit *int `json:"lateCredit,omitempty"` // the percentage that new work earns, once that is less than 100

	// SolutionWithheld is set until the learner has passed, or until SolutionDue, which can be zero.
	SolutionWithheld bool      `json:"solutionWithheld,omitempty"`
	SolutionDue      time.Time `json:"solutionDue,omitzero"`

	Queue *workshop.QueuePlace `json:"queue,omitempty"` // while a submitted run waits for its result

	Heading   string             `json:"-"` // on the first item of a section
	ExamState workshop.ExamState `json:"-"` // on the first task of the exam
	Zero      string             `json:"-"` // replaces Status once the item has ended without a grade
	Missing   bool               `json:"-"` // from the server's course
	Dates     scoring.Window     `json:"-"`
	Result    *workshop.Standing `json:"-"` // it may not be released yet
}

// Progress lists a person's items. forLearner hides the results that are not released.
func Progress(c *handler.Call, w *workshop.Workshop, l *workshop.Learner, forLearner bool) ([]ItemProgress, error) {
	items, err := DescribeItems(c, w)
	if err != nil {
		return nil, err
	}
	results, err := c.Store.Grades.StandingsOf(c.Ctx(), w, l)
	if err != nil {
		return nil, err
	}
	if forLearner {
		w.Withhold(results[l.ID])
	}
	started, err := c.Store.Work.StartedItems(c.Ctx(), l)
	if err != nil {
		return nil, err
	}
	over, err := HasTakenExam(c, w, l)
	if err != nil {
		return nil, err
	}
	undone, err := c.Store.Corrections.UndoneFor(c.Ctx(), l)
	if err != nil {
		return nil, err
	}
	all := []ItemProgress{}
	for i, it := range items {
		if forLearner && it.Sealed() {
			it.Title, it.Minutes = w.TaskNumber(it.ID), 0
		}
		st, dates := results.Of(l.ID, it.Key()), w.WindowOf(*it.Item, l)
		line := ItemProgress{
			Key: it.Key(), Kind: it.Kind, Title: it.Label(), URL: it.path(l), Page: it.ownPage(l),
			Open:   !c.Store.Now().Before(dates.Opens),
			Status: st.Summary(it.Points, slices.Contains(started, it.Key())), State: st.Verification(),
			Points: st.Points, Most: it.Points, Done: st.Passed || st.Read, Minutes: it.Minutes, Dates: dates, Result: st,
			SetAside: st.SetAside, Late: st.Late, Missing: it.missing,
		}
		if item := w.Item(it.Key()); w.WithholdsSolution(c.Store.Now(), item, l, st.Passed) {
			line.SolutionWithheld = true
			line.SolutionDue = w.SolutionDue(item, l).UTC()
		}
		if forLearner && st.Waiting > 0 && !st.Withheld {
			places, err := c.Store.Queue.Places(c.Ctx(), l)
			if err != nil {
				return nil, err
			}
			line.Queue = places[it.ID]
		}
		if it.Kind == workshop.ExamItem && (i == 0 || items[i-1].Kind != workshop.ExamItem) {
			line.ExamState = w.ExamStateFor(c.Store.Now(), l)
		}
		if over && it.Kind == workshop.ExamItem {
			line.Status = st.SummaryAfterExam(it.Points, slices.Contains(started, it.Key()))
			line.Report = handler.Unless(w.ExamWithheld(), "/my/reports/"+it.ID+"?learner="+l.EntryID())
		}
		if it.Kind != workshop.ExamItem && (st.Graded() || st.Tries > 0) && len(w.Corrections.EverApplied(it.Key())) > 0 && !it.edition.Script {
			line.Report = "/my/reports/" + it.ID + "?learner=" + l.EntryID()
		}
		ended := dates.Closed(c.Store.Now())
		if it.Kind == workshop.ExamItem {
			ended = (ended || over) && !w.ExamWithheld()
		}
		if ended && it.Kind != workshop.LessonItem {
			line.Zero = st.SummaryWithoutGrade(it.Points, slices.Contains(started, it.Key()))
		}
		// Other tasks have a notice for this. An exam's notices are only for the attempt, which must not reveal points.
		if over && it.Kind == workshop.ExamItem && !w.ExamWithheld() && lostCorrection(w, it.ID, undone) {
			line.Status = cmp.Or(line.Zero, line.Status) + ". Staff withdrew a correction, which changed the points"
			line.Zero = ""
		}
		if it.Kind != workshop.LessonItem && dates.Late(c.Store.Now()) && w.Late < 100 {
			line.LateCredit = &w.Late
		}
		if s := w.Section(it.Section); s != nil && (i == 0 || items[i-1].Section != s.ID) {
			line.Heading = s.Title
		}
		all = append(all, line)
	}
	return all, nil
}

func lostCorrection(w *workshop.Workshop, item string, undone []string) bool {
	return slices.ContainsFunc(w.Corrections.EverApplied(item), func(c *workshop.Correction) bool { return slices.Contains(undone, c.ID) })
}

// HasTakenExam reports whether a learner has used an attempt, and has none in progress.
func HasTakenExam(c *handler.Call, w *workshop.Workshop, l *workshop.Learner) (bool, error) {
	if !w.HasExam() {
		return false, nil
	}
	attempts, err := c.Store.Records.ExamAttempts(c.Ctx(), l)
	return len(attempts) > 0 && !w.CurrentAttempt(c.Store.Now(), l, attempts).InProgress(), err
}

// path returns the page on which a learner works on an item.
func (it ItemInfo) path(l *workshop.Learner) string {
	query := "?learner=" + l.EntryID() + "&class=1"
	switch it.Kind {
	case workshop.ExamItem:
		return "/exam/" + query
	case workshop.LessonItem:
		return it.page + query
	}
	return it.page + query + "#exercise-" + it.ID
}

// ownPage is like path, but names an exercise's own page, or the task in the exam. The API's released field keeps the
// lesson's anchor, which forwards there.
func (it ItemInfo) ownPage(l *workshop.Learner) string {
	if it.Kind == workshop.ExamItem {
		return it.path(l) + "&exam-task=" + it.ID
	}
	if it.Kind == workshop.LessonItem || len(it.edition.Incidents) > 0 {
		return it.path(l)
	}
	return ExercisePage(it.ID) + "?learner=" + l.EntryID() + "&class=1"
}

func ExercisePage(id string) string { return "/exercises/" + id + "/" }
