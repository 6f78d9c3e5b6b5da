package livestore

import (
	"context"
	"database/sql"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/live"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
)

// assist runs a staff member's write that affects neither grades nor the history. Such writes are frequent during a
// class, so it locks only the person: waiting for the whole workshop would hold up every learner's uploads.
func (s *Store) assist(ctx context.Context, w *workshop.Workshop, id string, do func(*sql.Tx, *workshop.Learner) error) error {
	return s.db.TransactUsingReserve(ctx, sqldb.LockLearner(id), func(tx *sql.Tx) error {
		l, err := records.LoadMember(ctx, tx, w.ID, id)
		if err != nil {
			return err
		}
		return do(tx, l)
	})
}

// Watch tells a learner until a time that the staff member who loaded w is watching. The zero time ends that.
func (s *Store) Watch(ctx context.Context, w *workshop.Workshop, learner string, until time.Time) error {
	return s.assist(ctx, w, learner, func(tx *sql.Tx, l *workshop.Learner) error {
		_, err := tx.Exec(`INSERT INTO watchers (learner, instructor, expires) VALUES (?, ?, ?)
			ON CONFLICT (learner, instructor) DO UPDATE SET expires = excluded.expires`, l.ID, w.Actor(), sqldb.MicrosOf(until))
		return err
	})
}

// WatchedUntil returns when a staff member's lease on a learner's run expires, or the zero time.
func (s *Store) WatchedUntil(ctx context.Context, l *workshop.Learner, instructor string) (expires time.Time, err error) {
	err = s.db.Read.QueryRowContext(ctx, "SELECT coalesce(max(expires), 0) FROM watchers WHERE learner = ? AND instructor = ?",
		l.ID, instructor).Scan(sqldb.TimeColumn(&expires))
	return expires, err
}

// CurrentRun reads the run that a person had open last into next, and returns its item and when it was last updated.
// If they have no run, next stays unchanged.
func (s *Store) CurrentRun(
	ctx context.Context, l *workshop.Learner, next, previous *live.Snapshot,
) (item string, seen time.Time, err error) {
	var count int
	err = s.db.Read.QueryRowContext(ctx, "SELECT id, exercise, begun, ticks, inputs, seen FROM works WHERE learner IN "+
		sqldb.PersonEntries+" AND superseded = 0 ORDER BY seen DESC, id LIMIT 1", l.ID).
		Scan(&next.Run, &item, (*[]byte)(&next.Begun), &next.Tick, &count, sqldb.TimeColumn(&seen))
	if err != nil {
		return "", seen, workshop.IgnoreNone(sqldb.TranslateNoRows(err))
	}
	return item, seen, s.extendInputs(ctx, next, previous, count,
		"SELECT texts FROM inputs WHERE work = ? AND place >= ? ORDER BY place", next.Run)
}
