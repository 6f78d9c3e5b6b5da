package web

import (
	"context"
	"database/sql"
	"encoding/json"
	"slices"

	"quorumlab/lab/recording"
)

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

// storePoll keeps the scene's poll for the recording.
func (s *Store) storePoll(tx *sql.Tx, p *Presentation, u *PresenterUpdate) error {
	if u.Scene.Poll == nil {
		return nil
	}
	body, err := json.Marshal(u.Scene.Poll)
	if err != nil {
		return err
	}
	tick := int64(u.Tick)
	if u.Look > 0 {
		tick = u.Look / recording.TickMicros
	}
	_, err = tx.Exec("INSERT INTO polls (presentation, id, run, tick, asked, body) VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
		p.ID, u.Scene.Poll.ID, p.run, tick, s.micros(), string(body))
	if err != nil {
		return err
	}
	return checkCount(tx, MaxPolls, ErrPresentationFull, "SELECT count(*) FROM polls WHERE presentation = ?", p.ID)
}

// preparePoll adds the results that the caller may see, and hides the correct answer from learners while the poll is
// open. Written answers go only to staff. The order of the results does not depend on who answered, or when.
func (s *Store) preparePoll(ctx context.Context, presentation string, q *Poll, staff bool) (err error) {
	if !staff && (!q.Closed || len(q.Choices) == 0) {
		q.Correct = ""
		return nil
	}
	q.Results, err = selectAll(ctx, s.read, func(r *PollResult) []any { return []any{&r.Answer, &r.Count} },
		`SELECT answer, count(*) FROM poll_answers WHERE presentation = ? AND poll = ? GROUP BY answer
		ORDER BY count(*) DESC, answer`, presentation, q.ID)
	return err
}

// RecordedPoll is a poll with the instant of the recording at which it was asked.
type RecordedPoll struct {
	Poll
	Run  string `json:"run"`
	Tick int    `json:"tick"`
	body []byte
}

// RecordedPolls returns a presentation's polls in order, with only the results that staff or learners may see.
func (s *Store) RecordedPolls(ctx context.Context, p *Presentation, staff bool) ([]*RecordedPoll, error) {
	all, err := selectAll(ctx, s.read, func(q *RecordedPoll) []any { return []any{&q.Run, &q.Tick, &q.body} },
		"SELECT run, tick, body FROM polls WHERE presentation = ? ORDER BY asked, id", p.ID)
	if err != nil {
		return nil, err
	}
	for _, q := range all {
		if err := json.Unmarshal(q.body, &q.Poll); err != nil {
			return nil, err
		}
		q.Closed = !p.Ended.IsZero()
		if err := s.preparePoll(ctx, p.ID, &q.Poll, staff); err != nil {
			return nil, err
		}
	}
	return all, nil
}

// AnswerPoll stores or replaces a learner's answer. It refuses one to any poll but the open one.
func (s *Store) AnswerPoll(ctx context.Context, p *Presentation, l *Learner, pollID, answer string) error {
	return s.transactIfReady(ctx, lockPart(p.workshop, p.ID), func(tx *sql.Tx) error {
		if err := markSeen(tx, l.ID, s.micros()); err != nil {
			return err
		}
		// The poll may have closed while the request's body was arriving.
		p, err := first(loadPresentations(ctx, tx, "id = ?", p.ID))
		if err != nil {
			return err
		}
		switch shown, err := p.Scene(); {
		case err != nil:
			return err
		case shown.Poll == nil || shown.Poll.ID != pollID || shown.Poll.Closed || !p.Ended.IsZero():
			return Invalid("this question is closed")
		case len(shown.Poll.Choices) > 0 && !slices.Contains(shown.Poll.Choices, answer):
			return Invalid("select one of the choices")
		}
		_, err = tx.Exec(`INSERT INTO poll_answers (presentation, poll, learner, answer) VALUES (?, ?, ?, ?)
			ON CONFLICT (presentation, poll, learner) DO UPDATE SET answer = excluded.answer`,
			p.ID, pollID, l.ID, answer)
		return err
	})
}
