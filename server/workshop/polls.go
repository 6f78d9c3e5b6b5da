package workshop

// Poll is a question to the room.
type Poll struct {
	ID      string   `json:"id"`
	Text    string   `json:"text"`
	Choices []string `json:"choices"`           // empty if learners write their own answers
	Correct string   `json:"correct,omitempty"` // one of Choices
	Command string   `json:"command,omitempty"` // what the presenter runs afterwards
	Closed  bool     `json:"closed"`

	Results []*PollResult `json:"results,omitempty"` // not stored
}

// PollResult is how many learners gave one answer.
type PollResult struct {
	Answer string `json:"answer"`
	Count  int    `json:"count"`
}

// check validates and normalizes a poll, which may be nil.
func (q *Poll) check() (err error) {
	if q == nil {
		return nil
	}
	if !BrowserID.MatchString(q.ID) || len(q.Choices) == 1 || len(q.Choices) > maxChoices {
		return Invalid("a question has no choices, or 2 to %d", maxChoices)
	}
	q.Choices, q.Results = append([]string{}, q.Choices...), nil
	clean := func(what string, text *string, required bool, limit int) {
		if err == nil {
			*text, err = CleanText(what, *text, required, limit)
		}
	}
	clean("a question", &q.Text, true, MaxPollLength)
	clean("a question's command", &q.Command, false, MaxNoteLength)
	clean("a choice", &q.Correct, false, MaxAnswerLength)
	for i := range q.Choices {
		clean("a choice", &q.Choices[i], true, MaxAnswerLength)
	}
	return err
}
