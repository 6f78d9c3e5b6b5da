package workshoptest

import "quorumlab/internal/course/content"

// questions are a prediction, a question and a puzzle of the lesson "elections".
var questions = map[string][]content.Question{"elections": {
	{Key: "1", HTML: "<p>Who wins?</p>", Choices: []content.Choice{{HTML: "m1", Right: true}, {HTML: "m2"}}},
	{Key: "qvotes", Anchor: "votes", HTML: "<p>How many of five must vote?</p>", Choices: []content.Choice{
		{HTML: "Two", Why: "Two is a minority."},
		{HTML: "Three", Why: "That is a majority.", Right: true},
		{HTML: "Five", Why: "Not every member must vote."},
	}},
	{Key: "quorum", Puzzle: "quorum"},
}}

func questionsOf(lesson string) []content.Question { return questions[lesson] }
