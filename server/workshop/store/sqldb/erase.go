package sqldb

import (
	"context"
	"database/sql"
	"errors"
	"sync"
	"time"

	"quorumlab/server/workshop"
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

// RequestWorkshopErasure records in the deleting transaction that [DB.Erase] has work to do, so a crash cannot lose it.
func RequestWorkshopErasure(tx *sql.Tx, id string) error {
	return requestErasure(tx, erasure{workshop: id})
}

// RequestPersonErasure is [RequestWorkshopErasure] for every entry of a person.
func RequestPersonErasure(tx *sql.Tx, l *workshop.Learner) error {
	for _, entry := range append([]*workshop.Learner{l}, l.Aliases()...) {
		if err := requestErasure(tx, erasure{workshop: l.Workshop, entry: entry.ID, nameHash: nameHash(entry.Name)}); err != nil {
			return err
		}
	}
	return nil
}

// requestErasure adds a separate row for the database file, whose rewrite must not wait for a copy that fails.
func requestErasure(tx *sql.Tx, e erasure) error {
	_, err := tx.Exec("INSERT INTO pending_erasures (id, workshop, entry, name_hash) VALUES (?, ?, ?, ?), (?, '', '', '')",
		workshop.NewID(), e.workshop, e.entry, e.nameHash, workshop.NewID())
	return err
}

// HasPendingErasures reports whether a database of the current schema has work for [DB.Erase]. It changes nothing.
func HasPendingErasures(ctx context.Context, path string) (pending bool) {
	db, version, err := OpenExisting(ctx, path)
	if err != nil {
		return false
	}
	defer db.Close()
	return version == NewestSchema && db.QueryRowContext(ctx, "SELECT 1 FROM pending_erasures").Scan(new(int)) == nil
}

// Erase removes erased data from the copies in the data directory, and its remains from the database file and its log.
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
	time.Sleep(pause)
	start := time.Now()
	defer func() { s.Eraser.Next = time.Now().Add(erasePause * time.Since(start)) }()
	return errors.Join(s.eraseFromCopies(ctx), s.eraseRemains(ctx))
}

func (s *DB) eraseRemains(ctx context.Context) error {
	pending, err := s.SelectStrings(ctx, "SELECT id FROM pending_erasures WHERE workshop = ''")
	if err != nil || len(pending) == 0 {
		return err
	}
	// A rewrite that runs out of space would leave a full disk behind.
	if used, _, err := s.FileUsage(ctx); err != nil || s.Storage.Free() < used+logSpace {
		return errors.Join(errors.New("not enough free disk space to rewrite the database"), err)
	}
	if err := rewrite(ctx, s.Writer.DB); err != nil {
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

// rewrite leaves only live rows in a database's files. Unlike secure_delete, VACUUM also removes what updates left.
func rewrite(ctx context.Context, db *sql.DB) error {
	if _, err := db.ExecContext(ctx, "VACUUM"); err != nil {
		return err
	}
	return TruncateLog(ctx, db)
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
