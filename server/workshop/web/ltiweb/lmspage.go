package ltiweb

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/ltistore"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/web/handler"
	"quorumlab/server/workshop/web/staffchange"
)

type courseView struct {
	*ltistore.Course
	Columns    []columnView
	InSections int
	Limits     []string // that the course has reached
}

// columnView is a column of the LMS gradebook. Note says why it receives no grades, if that is so.
type columnView struct {
	Title, Note           string
	Sent, Waiting, Failed int
}

type scoreView struct {
	*ltistore.OutgoingScore
	Name, Title string
	Left        bool // later changes are not sent
	Course      *ltistore.Course
}

// urgency sorts the scores that need attention first.
func (s scoreView) urgency() int {
	order := []workshop.Delivery{workshop.DeliveryFailed, workshop.DeliveryWaiting, workshop.DeliveryHeld,
		workshop.DeliverySent}
	return slices.Index(order, s.State)
}

func ShowLMS(c *handler.Call) error {
	courses, err := c.Store.LTI.Courses(c.Ctx(), c.Workshop.ID)
	if err != nil {
		return err
	}
	book, err := c.Store.Grades.EmptyGradebook(c.Ctx(), c.Workshop)
	if err != nil {
		return err
	}
	people, err := c.Store.Records.AllLearners(c.Ctx(), c.Workshop.ID)
	if err != nil {
		return err
	}
	owners := map[string]*workshop.Learner{}
	for _, l := range people {
		for _, entry := range l.EntryIDs() {
			owners[entry] = l
		}
	}
	var views []courseView
	var scores []scoreView
	for _, course := range courses {
		columns, err := c.Store.LTI.GradeColumns(c.Ctx(), course)
		if err != nil {
			return err
		}
		outbox, err := c.Store.LTI.Scores(c.Ctx(), course)
		if err != nil {
			return err
		}
		byColumn := map[string][]*ltistore.OutgoingScore{}
		for _, o := range outbox {
			byColumn[o.Column] = append(byColumn[o.Column], o)
		}
		sections, err := c.Store.LTI.LearnerSections(c.Ctx(), course)
		if err != nil {
			return err
		}
		shown := courseView{Course: course, InSections: len(sections), Limits: reachedLimits(len(columns), sections)}
		for _, g := range columns {
			column := columnView{Title: book.TitleOf(g.Item), Note: columnNote(book, course, g)}
			for _, o := range byColumn[g.ID] {
				column.Sent += workshop.Bit(o.State == workshop.DeliverySent)
				column.Waiting += workshop.Bit(o.State == workshop.DeliveryWaiting)
				column.Failed += workshop.Bit(o.State == workshop.DeliveryFailed)
				if l := owners[o.Learner]; l != nil && l.Matches(c.QueryParam("q")) {
					scores = append(scores, scoreView{o, l.EntryByID(o.Learner).Name, column.Title, !l.Left.IsZero(), course})
				}
			}
			shown.Columns = append(shown.Columns, column)
		}
		slices.SortStableFunc(shown.Columns, func(a, b columnView) int { return strings.Compare(a.Title, b.Title) })
		views = append(views, shown)
	}
	slices.SortStableFunc(scores, func(a, b scoreView) int {
		return cmp.Or(a.urgency()-b.urgency(), b.Attempted.Compare(a.Attempted), strings.Compare(a.Name, b.Name))
	})
	data := handler.View{"Courses": views, "MaxName": workshop.MaxName}
	data["Shortened"] = slices.ContainsFunc(people, func(l *workshop.Learner) bool {
		return workshop.IsShortened(l.Name) || workshop.IsShortened(l.Group)
	})
	data["Scores"], data["Pager"] = handler.Paginate(scores, c.QueryParams())
	return c.RenderInWorkshop(http.StatusOK, "lms", data)
}

// reachedLimits says what is ignored of a course, since neither a launch nor a sync fails at these limits.
func reachedLimits(columns int, sections []string) (notes []string) {
	if columns >= ltistore.MaxColumns {
		notes = append(notes, fmt.Sprintf("This course has reached the limit of %d grade columns, including deleted ones. "+
			"Further columns receive no grades.", ltistore.MaxColumns))
	}
	if slices.ContainsFunc(sections, func(s string) bool { return strings.Count(s, "\n")+1 >= workshop.MaxMemberSections }) {
		notes = append(notes, fmt.Sprintf("A learner has reached the limit of %d sections. Further sections are ignored, "+
			"so check the groups under People.", workshop.MaxMemberSections))
	}
	return notes
}

func columnNote(book *workshop.Gradebook, course *ltistore.Course, g *ltistore.GradeColumn) string {
	switch {
	case g.Gone:
		return "Deleted in the LMS. Add the activity again to send its grades."
	case book.MaximumOf(g.Item) == 0:
		return "It has no points in this workshop, so nothing is sent."
	case g.URL == "" && course.LineItemsScope == "":
		return "The LMS offers no grade column. Turn on grade sync for this tool."
	case g.URL == "":
		return "The LMS has no column for it yet."
	case book.UnitWithheld(g.Item):
		return "Withheld until you release the exam results."
	}
	return ""
}

func addressedCourse(c *handler.Call) (*ltistore.Course, error) {
	courses, err := c.Store.LTI.Courses(c.Ctx(), c.Workshop.ID)
	i := slices.IndexFunc(courses, func(course *ltistore.Course) bool { return course.ID == c.Param("course") })
	if i < 0 {
		return nil, cmp.Or(err, workshop.ErrNone)
	}
	return courses[i], err
}

func RetryCourse(c *handler.Call) error {
	course, err := addressedCourse(c)
	if err != nil {
		return err
	} else if c.WantsConfirmation() {
		return c.Confirm(handler.Question{
			Title: "Send all grades to " + course.Title + " again?", Yes: "Send all grades", Cancel: "/lms",
			Text: "This replaces grades that were entered in the LMS, and removes those of learners who have none here. " +
				"Withheld results are not sent.",
		})
	} else if err := c.Store.LTI.RetryCourse(c.Ctx(), course, c.FormValue("all") != ""); err != nil {
		return err
	}
	return c.RedirectTo("/lms?queued=1")
}

// SetCourseGroups asks first if the dates of a group would change a grade.
func SetCourseGroups(c *handler.Call) error {
	course, err := addressedCourse(c)
	if err != nil {
		return err
	}
	do := func(ctx context.Context) error {
		return c.Store.LTI.SetMakesGroups(ctx, c.Workshop, course, c.FormValue("on") == "1")
	}
	q := handler.Question{
		Title: "Use the sections of " + course.Title + " as groups?", Yes: "Use sections as groups", Cancel: "/lms",
		Text: "People who have no group join that of their section, and get its dates.",
	}
	return staffchange.Save(c, staffchange.Change{Question: q, Scope: records.Everyone, Do: do, AskIf: (*workshop.Impact).Any})
}

func DisconnectCourse(c *handler.Call) error {
	course, err := addressedCourse(c)
	if err != nil {
		return err
	} else if c.WantsConfirmation() {
		return c.Confirm(handler.Question{
			Title: "Disconnect " + course.Title + "?", Yes: "Disconnect", Cancel: "/lms",
			Text: "Its activities stop working, and no more grades are sent. People, staff and work stay in this workshop, and " +
				"grades stay in the LMS. To connect it again, open one of its activities as an instructor.",
		})
	}
	return c.Saved(c.Store.LTI.DisconnectCourse(c.Ctx(), c.Workshop, course), "/lms")
}
