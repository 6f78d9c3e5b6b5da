package store

import (
	"context"
	"time"

	"quorumlab/server/internal/workshop"
)

// FailureWindow is how long a wrong name, password or code counts against a client.
const FailureWindow = 10 * time.Minute

// SharedFailures counts a client's recent wrong guesses on all servers. It is 0 on SQLite, whose one server counts
// them in memory.
func (s *signinstoreT) SharedFailures(ctx context.Context, client string) (failed int, err error) {
	if !s.db.Shared() {
		return 0, nil
	}
	err = s.db.read.QueryRowContext(ctx, "SELECT count(*) FROM failed_attempts WHERE client = ? AND failed > ?",
		workshop.Hash(client), microsOf(s.db.Now().Add(-FailureWindow))).Scan(&failed)
	return failed, err
}

// ShareFailure tells the other servers about a wrong guess. On SQLite, it does nothing.
func (s *signinstoreT) ShareFailure(ctx context.Context, client string) error {
	if !s.db.Shared() {
		return nil
	}
	_, err := s.db.exec(ctx, "INSERT INTO failed_attempts (client, failed) VALUES (?, ?)", workshop.Hash(client), s.db.micros())
	return err
}
