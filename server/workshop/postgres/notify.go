package postgres

import (
	"maps"
	"slices"
	"sync"

	"github.com/jackc/pgx/v5"
)

// Listen calls receive for each notification on a channel until db is closed. It reconnects after an outage, and
// misses the notifications that were sent in the meantime.
func (db *DB) Listen(channel string, receive func(payload string)) {
	db.tasks.Go(func() {
		for again := true; again; again = pause(db.lifetime) {
			if err := db.listen(channel, receive); db.Err() == nil && db.lifetime.Err() == nil {
				db.log.Warn("reconnecting for database notifications", "error", connectError(err).Error())
			}
		}
	})
}

func (db *DB) listen(channel string, receive func(string)) error {
	// A read-only host still accepts LISTEN, so only a health check that was connected first notices a switchover.
	if err := db.Check(db.lifetime); err != nil {
		return err
	}
	conn, err := pgx.ConnectConfig(db.lifetime, db.config)
	if err != nil {
		return err
	}
	defer conn.Close(db.lifetime)
	if _, err := conn.Exec(db.lifetime, "LISTEN "+pgx.Identifier{channel}.Sanitize()); err != nil {
		return err
	}
	for {
		notification, err := conn.WaitForNotification(db.lifetime)
		if err != nil {
			return err
		}
		receive(notification.Payload)
	}
}

// Notifier returns a function that sends a notification without blocking. A payload replaces an unsent one with the
// same key. Notifications are dropped during an outage.
func (db *DB) Notifier(channel string) func(key, payload string) {
	var mu sync.Mutex
	pending, wake := map[string]string{}, make(chan struct{}, 1)
	db.tasks.Go(func() {
		for {
			select {
			case <-db.lifetime.Done():
				return
			case <-wake:
			}
			mu.Lock()
			payloads := slices.Collect(maps.Values(pending))
			clear(pending)
			mu.Unlock()
			_, _ = db.ExecContext(db.lifetime, "SELECT pg_notify($1, unnest($2::text[]))", channel, payloads)
		}
	})
	return func(key, payload string) {
		mu.Lock()
		defer mu.Unlock()
		pending[key] = payload
		select {
		case wake <- struct{}{}:
		default:
		}
	}
}
