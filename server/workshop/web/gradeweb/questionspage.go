package gradeweb

import (
	"cmp"
	"html/template"
	"net/http"
	"slices"
	"strings"

	"quorumlab/internal/course/content"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/web/catalog"
	"quorumlab/server/workshop/web/handler"
)

// questionResult is how a class answered one question.
type questionResult struct {
	Text, Right     template.HTML
	Puzzle, Link    string
	Answered, Wrong int

	// The wrong choice that was chosen most often, if Chosen is not 0.
	Mistake, Why template.HTML
	Chosen       int
}

// lessonResults are the answered questions of a lesson, the most missed first.
type lessonResults struct {
	Title     string
	Questions []questionResult
}

// ShowQuestions shows which questions the learners missed. Answers to a question that a lesson no longer has are
// left out.
func ShowQuestions(c *handler.Call) error {
	people, err := c.Store.Records.Learners(c.Ctx(), c.Workshop.ID)
	if err != nil {
		return err
	}
	people = slices.DeleteFunc(people, func(l *workshop.Learner) bool { return !c.InSelectedGroup(l) })
	answers, err := c.Store.Work.FirstAnswers(c.Ctx(), people...)
	if err != nil {
		return err
	}
	byQuestion := map[[2]string][]workshop.Answer{}
	for _, a := range answers {
		key := [2]string{a.Lesson, a.Question}
		byQuestion[key] = append(byQuestion[key], a)
	}
	var lessons []lessonResults
	var unanswered []string
	for _, it := range c.Workshop.Items {
		i := catalog.LessonIndex(c.Server, it.ID)
		if it.Kind != workshop.LessonItem || i < 0 || len(catalog.QuestionsOf(c.Server, it.ID)) == 0 || !inSelectedSection(c, it.Section) {
			continue
		}
		lesson := lessonResults{Title: c.Lessons[i].Title}
		for _, q := range catalog.QuestionsOf(c.Server, it.ID) {
			if given := byQuestion[[2]string{it.ID, q.Key}]; len(given) > 0 {
				lesson.Questions = append(lesson.Questions, tally(c.Server, it.ID, q, given))
			}
		}
		slices.SortStableFunc(lesson.Questions, func(a, b questionResult) int {
			return cmp.Or(b.Wrong-a.Wrong, a.Answered-b.Answered)
		})
		if len(lesson.Questions) == 0 {
			unanswered = append(unanswered, lesson.Title)
		} else {
			lessons = append(lessons, lesson)
		}
	}
	return c.RenderInWorkshop(http.StatusOK, "questions", handler.View{
		"Lessons": lessons, "Unanswered": strings.Join(unanswered, "; "),
	})
}

func tally(s *handler.Server, lesson string, q content.Question, answers []workshop.Answer) questionResult {
	page := "/lessons/" + lesson + "/"
	relocate := strings.NewReplacer(` href="#`, ` href="`+page+"#", ` src="/`, ` src="`+s.Subpath()+"/")
	html := func(rendered string) template.HTML { return catalog.TaskHTML(s, relocate.Replace(rendered)) }
	result := questionResult{Text: html(q.HTML), Puzzle: q.Puzzle, Answered: len(answers)}
	result.Link = s.Subpath() + strings.TrimSuffix(page+"#"+q.Anchor, "#")
	chosen := map[int]int{}
	for _, a := range answers {
		if !a.Right {
			result.Wrong++
			chosen[a.Choice]++
		}
	}
	for i, choice := range q.Choices {
		if choice.Right {
			result.Right = html(choice.HTML)
		} else if chosen[i] > result.Chosen {
			result.Mistake, result.Why, result.Chosen = html(choice.HTML), html(choice.Why), chosen[i]
		}
	}
	return result
}
