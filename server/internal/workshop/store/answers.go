package store

import (
	"context"
	"database/sql"

	"quorumlab/server/internal/workshop"
)

// SaveAnswer stores an answer unless the learner has already answered that question. It charges no quota, so the
// caller must accept only the course's questions.
func (s *workstoreT) SaveAnswer(ctx context.Context, learner string, a workshop.Answer) error {
	return s.db.transactIfReady(ctx, lockLearner(learner), func(tx *sql.Tx) error {
		if err := markSeen(tx, learner, s.db.micros()); err != nil {
			return err
		}
		_, err := tx.Exec(`INSERT INTO answers (learner, lesson, question, choice, correct, received)
			VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING`,
			learner, a.Lesson, a.Question, a.Choice, bit(a.Right), s.db.micros())
		return err
	})
}

// FirstAnswers returns the answers of some people, the oldest first. A person who was merged from several entries
// has only their earliest answer to each question.
func (s *workstoreT) FirstAnswers(ctx context.Context, people ...*workshop.Learner) (all []workshop.Answer, err error) {
	var a workshop.Answer
	seen := map[[3]string]bool{}
	err = entriesOf(people).each(ctx, s.db.read,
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
