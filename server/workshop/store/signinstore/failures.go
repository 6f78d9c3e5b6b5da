package signinstore

import (
	"context"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/sqldb"
)

// SharedFailures counts a client's recent wrong guesses on all servers. It is 0 on SQLite, whose one server counts
// them in memory.
func (s *Store) SharedFailures(ctx context.Context, client string) (failed int, err error) {
	if !s.db.Shared() {
		return 0, nil
	}
	err = s.db.Read.QueryRowContext(ctx, "SELECT count(*) FROM failed_attempts WHERE client = ? AND failed > ?",
		workshop.Hash(client), sqldb.MicrosOf(s.db.Now().Add(-sqldb.FailureWindow))).Scan(&failed)
	return failed, err
}

// ShareFailure tells the other servers about a wrong guess. On SQLite, it does nothing.
func (s *Store) ShareFailure(ctx context.Context, client string) error {
	if !s.db.Shared() {
		return nil
	}
	_, err := s.db.Exec(ctx, "INSERT INTO failed_attempts (client, failed) VALUES (?, ?)", workshop.Hash(client), s.db.Micros())
	return err
}
