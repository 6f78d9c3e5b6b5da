package sqldb

import (
	"context"
	"database/sql"
	"errors"
	"sync"
	"time"

	"quorumlab/server/internal/workshop"
)

// eraser limits how often the database file is rewritten. A rewrite blocks writes, and any
// learner can cause one.
type eraser struct {
	mu   sync.Mutex
	Next time.Time // earliest start of the next rewrite
}

// erasePause is the minimum pause after a rewrite, as a multiple of its duration.
const erasePause = 9

// eraseWait is how long a deletion waits for that pause before it leaves the rewrite pending.
const eraseWait = 3 * time.Second

// RequestErasure records in the deleting transaction that [DB.Erase] has work to do.
func RequestErasure(tx *sql.Tx) error {
	_, err := tx.Exec("INSERT INTO pending_erasures (id) VALUES (?)", workshop.NewID())
	return err
}

// Erase removes the remains of deleted rows from the database file and its write-ahead log.
// Deletions call it. A server also calls it periodically, to finish an erasure that a crash,
// a running backup or the rate limit left pending.
//
// On PostgreSQL, autovacuum reclaims deleted rows, and Erase only deletes expired bookkeeping.
func (s *DB) Erase(ctx context.Context) error {
	if s.PG != nil {
		_, err := s.Exec(ctx, "WITH done AS (DELETE FROM pending_erasures) DELETE FROM failed_attempts WHERE failed < ?",
			MicrosOf(s.now().Add(-FailureWindow)))
		return err
	}
	s.Eraser.mu.Lock()
	defer s.Eraser.mu.Unlock()
	pending, err := s.SelectStrings(ctx, "SELECT id FROM pending_erasures")
	pause := time.Until(s.Eraser.Next)
	if err != nil || len(pending) == 0 || pause > eraseWait {
		return err
	}
	// A rewrite that runs out of space would leave a full disk behind.
	if used, _, err := s.FileUsage(ctx); err != nil || s.Storage.Free() < used+logSpace {
		return errors.Join(errors.New("not enough free disk space to rewrite the database"), err)
	}
	time.Sleep(pause)
	start := time.Now()
	defer func() { s.Eraser.Next = time.Now().Add(erasePause * time.Since(start)) }()
	// Unlike secure_delete, VACUUM also removes copies that earlier updates left in the file.
	if _, err := s.Writer.DB.ExecContext(ctx, "VACUUM"); err != nil {
		return err
	}
	if err := TruncateLog(ctx, s.Writer.DB); err != nil {
		return err
	}
	return s.TransactUsingReserve(ctx, NoLock, func(tx *sql.Tx) error {
		for _, id := range pending {
			if _, err := tx.Exec("DELETE FROM pending_erasures WHERE id = ?", id); err != nil {
				return err
			}
		}
		return nil
	})
}

// TruncateLog moves the write-ahead log's content into the database file and empties the log.
func TruncateLog(ctx context.Context, db *sql.DB) error {
	var busy, frames, moved int
	if err := db.QueryRowContext(ctx, "PRAGMA wal_checkpoint(TRUNCATE)").Scan(&busy, &frames, &moved); err != nil {
		return err
	}
	if busy != 0 {
		return errors.New("another process is reading the write-ahead log")
	}
	return nil
}

// FailureWindow is how long a wrong name, password or code counts against a client.
const FailureWindow = 10 * time.Minute
