package livestore

import (
	"context"
	"database/sql"
	"encoding/json"
	"slices"

	"quorumlab/lab/recording"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
)

// storePoll keeps the scene's poll for the recording.
func (s *Store) storePoll(tx *sql.Tx, p *Presentation, u *workshop.PresenterUpdate) error {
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
		p.ID, u.Scene.Poll.ID, p.run, tick, s.db.Micros(), string(body))
	if err != nil {
		return err
	}
	return sqldb.CheckCount(tx, workshop.MaxPolls, workshop.ErrPresentationFull,
		"SELECT count(*) FROM polls WHERE presentation = ?", p.ID)
}

// preparePoll adds the results that the caller may see, and hides the correct answer from learners while the poll is
// open. Written answers go only to staff. The order of the results does not depend on who answered, or when.
func (s *Store) preparePoll(ctx context.Context, presentation string, q *workshop.Poll, staff bool) (err error) {
	if !staff && (!q.Closed || len(q.Choices) == 0) {
		q.Correct = ""
		return nil
	}
	q.Results, err = sqldb.SelectAll(ctx, s.db.Read, func(r *workshop.PollResult) []any { return []any{&r.Answer, &r.Count} },
		`SELECT answer, count(*) FROM poll_answers WHERE presentation = ? AND poll = ? GROUP BY answer
		ORDER BY count(*) DESC, answer`, presentation, q.ID)
	return err
}

// RecordedPoll is a poll with the instant of the recording at which it was asked.
type RecordedPoll struct {
	workshop.Poll
	Run  string `json:"run"`
	Tick int    `json:"tick"`
	body []byte
}

// RecordedPolls returns a presentation's polls in order, with only the results that staff or learners may see.
func (s *Store) RecordedPolls(ctx context.Context, p *Presentation, staff bool) ([]*RecordedPoll, error) {
	all, err := sqldb.SelectAll(ctx, s.db.Read, func(q *RecordedPoll) []any { return []any{&q.Run, &q.Tick, &q.body} },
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
func (s *Store) AnswerPoll(ctx context.Context, p *Presentation, l *workshop.Learner, pollID, answer string) error {
	return s.db.TransactIfReady(ctx, sqldb.LockPart(p.workshop, p.ID), func(tx *sql.Tx) error {
		if err := records.MarkSeen(tx, l.ID, s.db.Micros()); err != nil {
			return err
		}
		// The poll may have closed while the request's body was arriving.
		p, err := sqldb.First(loadPresentations(ctx, tx, "id = ?", p.ID))
		if err != nil {
			return err
		}
		switch shown, err := p.Scene(); {
		case err != nil:
			return err
		case shown.Poll == nil || shown.Poll.ID != pollID || shown.Poll.Closed || !p.Ended.IsZero():
			return workshop.Invalid("this question is closed")
		case len(shown.Poll.Choices) > 0 && !slices.Contains(shown.Poll.Choices, answer):
			return workshop.Invalid("select one of the choices")
		}
		_, err = tx.Exec(`INSERT INTO poll_answers (presentation, poll, learner, answer) VALUES (?, ?, ?, ?)
			ON CONFLICT (presentation, poll, learner) DO UPDATE SET answer = excluded.answer`,
			p.ID, pollID, l.ID, answer)
		return err
	})
}
