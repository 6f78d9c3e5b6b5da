package content

import (
	"os"
	"slices"
	"strings"
	"testing"
)

// released-questions.txt has one line per question of any release: its ID and then its choices, separated by tabs. The
// right choice starts with [x].
//
// The review stores a question's ID. A workshop also stores the index of the choice, and a lesson stores the text of a
// prediction's choice.
func TestStoredAnswersKeepTheirQuestionsAndChoices(t *testing.T) {
	current := map[string]Question{}
	for _, l := range builtInLessons(t) {
		for _, q := range slices.Concat(l.Questions, RetiredQuestions(l)) {
			current[l.ID+"."+q.Key] = q
		}
	}
	released, err := os.ReadFile("testdata/released-questions.txt")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(released)) {
		fields := strings.Split(strings.TrimSuffix(line, "\n"), "\t")
		id, choices := fields[0], fields[1:]
		q, exists := current[id]
		if !exists || len(q.Choices) < len(choices) {
			t.Errorf(`%s or one of its choices is gone; see "Changing a released question" in README.md`, id)
			continue
		}
		for i, choice := range choices {
			was, wasRight := strings.CutPrefix(choice, "[x] ")
			now := visibleText(q.Choices[i].HTML)
			isPrediction := !questionKey.MatchString(q.Key)
			switch {
			case wasRight != q.Choices[i].Right:
				t.Errorf("%s: the right choice must keep its position", id)
			case isPrediction && indexOfStored(was, q.Choices) != i:
				t.Errorf("%s: a stored %q no longer finds its choice, %q; only add words to its end", id, was, now)
			case !wasRight && closestWrongChoice(was, q.Choices, i) != i:
				t.Errorf("%s: %q must keep its position, which now has %q", id, was, now)
			}
		}
	}
}

// indexOfStored follows the function of that name in static/src/page/questions/stored.ts.
func indexOfStored(stored string, choices []Choice) int {
	var continuing []int
	for i, choice := range choices {
		text := visibleText(choice.HTML)
		if text == stored {
			return i
		}
		if strings.HasPrefix(text, stored+" ") || strings.HasPrefix(text, stored+",") {
			continuing = append(continuing, i)
		}
	}
	if len(continuing) != 1 {
		return -1
	}
	return continuing[0]
}

// closestWrongChoice returns the wrong choice whose wording is closest to the text. A tie goes to the preferred one.
func closestWrongChoice(text string, choices []Choice, preferred int) int {
	closest := preferred
	for i, choice := range choices {
		if !choice.Right && sharedWords(text, choice) > sharedWords(text, choices[closest]) {
			closest = i
		}
	}
	return closest
}

// sharedWords returns the fraction of the words of both texts that the other one has too.
func sharedWords(text string, choice Choice) float64 {
	one, other := strings.Fields(text), strings.Fields(visibleText(choice.HTML))
	all := slices.Concat(one, other)
	shared := 0
	for _, word := range all {
		if slices.Contains(one, word) && slices.Contains(other, word) {
			shared++
		}
	}
	return float64(shared) / float64(len(all))
}
