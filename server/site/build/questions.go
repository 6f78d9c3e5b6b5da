package build

import (
	"encoding/json"
	"slices"
	"strings"

	"quorumlab/internal/course/content"
)

// bankEntry is BankEntry of static/src/core/question.ts.
type bankEntry struct {
	ID       string        `json:"id"`
	Lesson   string        `json:"lesson"`
	Anchor   string        `json:"anchor"`
	Question *bankQuestion `json:"question,omitempty"`
	Puzzle   string        `json:"puzzle,omitempty"`
}

type bankQuestion struct {
	HTML    string       `json:"html"`
	Choices []bankChoice `json:"choices"`
}

type bankChoice struct {
	HTML  string `json:"html"`
	Why   string `json:"why"`
	Right bool   `json:"right"`
}

// addQuestions adds the question bank: every marked question, in the order of the course. It includes the retired
// ones, which a learner's review may still ask for.
func (b *builder) addQuestions() error {
	bank := []bankEntry{}
	for _, l := range b.lessons {
		for _, q := range slices.Concat(l.Questions, content.RetiredQuestions(l)) {
			bank = append(bank, bankEntryOf(l, q))
		}
	}
	text, err := json.Marshal(bank)
	if err != nil {
		return err
	}
	b.questions = b.files.addHashed("questions.json", text).Path
	return nil
}

func bankEntryOf(l *content.Lesson, q content.Question) bankEntry {
	entry := bankEntry{ID: l.ID + "." + q.Key, Lesson: l.ID, Anchor: q.Anchor, Puzzle: q.Puzzle}
	if q.Puzzle != "" {
		return entry
	}
	// Other pages show the question, so a link to a heading must name the lesson.
	portable := strings.NewReplacer(` href="#`, ` href="`+address(l)+"#").Replace
	// A prediction's block uses its lesson's variables and functions, so it would only confuse. The built-in prompts
	// are tested to make sense without it, but an instructor's may refer to it.
	prompt := q.Prompt
	if l.Own {
		prompt = q.HTML
	}
	entry.Question = &bankQuestion{HTML: portable(prompt)}
	for _, c := range q.Choices {
		entry.Question.Choices = append(entry.Question.Choices, bankChoice{portable(c.HTML), portable(c.Why), c.Right})
	}
	return entry
}
