package labstore

import (
	"context"
	"database/sql"
	"math"
	"slices"
	"strings"

	"quorumlab/server/workshop/store/signinstore"
	"quorumlab/server/workshop/store/sqldb"
)

// ServedTicket marks an exercise version that the public site has had. These tickets never expire, and their data is
// their kind.
const ServedTicket signinstore.TicketKind = "served exercise"

// ServedVersion identifies one variant of an exercise as a site served it. A recording contains the definition itself.
type ServedVersion struct {
	SHA256 string // of the definition
	Lab    string // SHA-256 of the lab that it is valid with; empty for any lab
}

func (v ServedVersion) hash() string { return ServedTicket.Hash(v.SHA256 + " " + v.Lab) }

// AddServed records versions for [Store.WasServed]. Anyone can then have them graded, so they must be public.
func (s *Store) AddServed(ctx context.Context, versions []ServedVersion) error {
	return s.db.Transact(ctx, lockSites, func(tx *sql.Tx) error {
		for batch := range slices.Chunk(versions, sqldb.BatchValues/3) {
			var args []any
			for _, v := range batch {
				args = append(args, v.hash(), string(ServedTicket), int64(math.MaxInt64))
			}
			rows := strings.Repeat(", (?, ?, ?)", len(batch))[1:]
			_, err := tx.Exec("INSERT INTO tickets (hash, data, expires) VALUES"+rows+" ON CONFLICT DO NOTHING", args...)
			if err != nil {
				return err
			}
		}
		return nil
	})
}

// WasServed reports whether any server on this database has recorded a version, for its lab or for any.
func (s *Store) WasServed(ctx context.Context, v ServedVersion) (served bool, err error) {
	err = s.db.Read.QueryRowContext(ctx, "SELECT count(*) > 0 FROM tickets WHERE hash IN (?, ?)",
		v.hash(), ServedVersion{SHA256: v.SHA256}.hash()).Scan(&served)
	return served, err
}
