package workstore

import (
	"context"
	"database/sql"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
)

// SaveAnswer stores an answer unless the learner has already answered that question. It charges no quota, so the
// caller must accept only the course's questions.
func (s *Store) SaveAnswer(ctx context.Context, learner string, a workshop.Answer) error {
	return s.db.TransactIfReady(ctx, sqldb.LockLearner(learner), func(tx *sql.Tx) error {
		if err := records.MarkSeen(tx, learner, s.db.Micros()); err != nil {
			return err
		}
		_, err := tx.Exec(`INSERT INTO answers (learner, lesson, question, choice, correct, received)
			VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING`,
			learner, a.Lesson, a.Question, a.Choice, workshop.Bit(a.Right), s.db.Micros())
		return err
	})
}

// FirstAnswers returns the answers of some people, the oldest first. A person who was merged from several entries
// has only their earliest answer to each question.
func (s *Store) FirstAnswers(ctx context.Context, people ...*workshop.Learner) (all []workshop.Answer, err error) {
	var a workshop.Answer
	seen := map[[3]string]bool{}
	err = sqldb.EntriesOf(people).Each(ctx, s.db.Read,
		`SELECT learner, lesson, question, choice, correct FROM answers WHERE learner IN {entries}
		ORDER BY received, learner, lesson, question`,
		[]any{&a.Lesson, &a.Question, &a.Choice, &a.Right},
		func(l *workshop.Learner) {
			if key := [3]string{l.ID, a.Lesson, a.Question}; !seen[key] {
				seen[key], all = true, append(all, a)
			}
		})
	return all, err
}
