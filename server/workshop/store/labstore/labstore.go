// Package labstore stores lab builds, the assets that servers share, and the exercise versions that were served.
package labstore

import (
	"bytes"
	"context"
	"crypto/sha256"
	"database/sql"
	"encoding/hex"
	"fmt"
	"io"
	"sync"
	"time"

	"github.com/klauspost/compress/gzip"

	"quorumlab/server/released"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/sqldb"
)

// StoredLab describes a lab build in the database.
type StoredLab struct {
	SHA256 string
	Bytes  int64         // uncompressed
	Host   released.Host // the host settings at the time it was stored
	Stored time.Time
}

// labCache holds compressed labs, so that a whole class downloads from one copy in memory.
type labCache struct {
	mu   sync.Mutex
	gzip map[string][]byte
}

// AddLab stores a gzip-compressed lab.wasm. If the lab is already stored, its content is replaced.
func (s *Store) AddLab(ctx context.Context, compressed []byte) error {
	sum, size, err := digestLab(compressed)
	if err != nil {
		return err
	}
	return s.AddTrustedLab(ctx, compressed, sum, size)
}

// AddTrustedLab is [Store.AddLab] for a lab whose SHA-256 and uncompressed size are known, so it need not be unpacked.
// [Store.LabGzip] still verifies it before use.
func (s *Store) AddTrustedLab(ctx context.Context, compressed []byte, sum string, size int64) error {
	host := released.HostOf(sum)
	_, err := s.db.Exec(ctx, `INSERT INTO labs (sha256, bytes, epoch, rules, stored, gzip) VALUES (?, ?, ?, ?, ?, ?)
		ON CONFLICT (sha256) DO UPDATE SET gzip = excluded.gzip`,
		sum, size, host.Epoch, host.Rules, s.db.Micros(), compressed)
	return err
}

func digestLab(compressed []byte) (sum string, size int64, err error) {
	wasm, err := gzip.NewReader(bytes.NewReader(compressed))
	if err != nil {
		return "", 0, err
	}
	hash := sha256.New()
	size, err = io.Copy(hash, wasm)
	return hex.EncodeToString(hash.Sum(nil)), size, err
}

// Labs returns the stored labs by SHA-256.
func (s *Store) Labs(ctx context.Context) (map[string]StoredLab, error) {
	all := map[string]StoredLab{}
	err := s.db.Each(ctx, func(scan func(...any) error) error {
		var lab StoredLab
		var stored int64
		err := scan(&lab.SHA256, &lab.Bytes, &lab.Host.Epoch, &lab.Host.Rules, &stored)
		lab.Stored = sqldb.TimeOf(stored)
		all[lab.SHA256] = lab
		return err
	}, "SELECT sha256, bytes, epoch, rules, stored FROM labs")
	return all, err
}

// LabWasm returns a stored lab.wasm, or [workshop.ErrNone].
func (s *Store) LabWasm(ctx context.Context, sum string) ([]byte, error) {
	compressed, err := s.LabGzip(ctx, sum)
	if err != nil {
		return nil, err
	}
	return workshop.Decompress(compressed)
}

// LabGzip returns a stored lab after verifying its hash. Callers share the bytes, and must not change them.
func (s *Store) LabGzip(ctx context.Context, sum string) ([]byte, error) {
	s.labs.mu.Lock()
	defer s.labs.mu.Unlock()
	compressed, cached := s.labs.gzip[sum]
	if cached {
		return compressed, nil
	}
	if err := s.db.Read.QueryRowContext(ctx, "SELECT gzip FROM labs WHERE sha256 = ?", sum).Scan(&compressed); err != nil {
		return nil, sqldb.TranslateNoRows(err)
	}
	if actual, _, err := digestLab(compressed); err != nil || actual != sum {
		return nil, fmt.Errorf("stored lab %s is damaged: replace it with `quorumlab class add-lab`", sum)
	}
	if s.labs.gzip == nil {
		s.labs.gzip = map[string][]byte{}
	}
	s.labs.gzip[sum] = compressed
	return compressed, nil
}

// UsedLabs maps the SHA-256 of every lab that a workshop uses to the titles of those workshops.
func (s *Store) UsedLabs(ctx context.Context) (map[string][]string, error) {
	used := map[string][]string{}
	err := s.db.Each(ctx, func(scan func(...any) error) error {
		var lab, title string
		err := scan(&lab, &title)
		used[lab] = append(used[lab], title)
		return err
	}, "SELECT used_labs.lab, title FROM used_labs JOIN workshops ON workshops.id = workshop ORDER BY created")
	return used, err
}

// PruneLabs deletes the stored labs that no workshop uses, except for those in keep and those of other servers.
func (s *Store) PruneLabs(ctx context.Context, keep ...string) error {
	unused := "sha256 NOT IN (SELECT lab FROM used_labs)"
	if s.db.Shared() {
		unused += " AND sha256 NOT IN (SELECT unnest(labs) FROM sites)"
	}
	var args []any
	for _, sum := range keep {
		unused, args = unused+" AND sha256 <> ?", append(args, sum)
	}
	return s.db.TransactUsingReserve(ctx, lockSites, func(tx *sql.Tx) error {
		_, err := tx.Exec("DELETE FROM labs WHERE "+unused, args...)
		return err
	})
}

// UseLab records that the learner's workshop has a run of a lab. The name comes from a client,
// so it only counts if that lab is stored.
func UseLab(tx *sql.Tx, learner, lab string) error {
	_, err := tx.Exec(`INSERT INTO run_labs (workshop, lab)
		SELECT workshop, sha256 FROM learners, labs WHERE learners.id = ? AND sha256 = ?
		ON CONFLICT DO NOTHING`, learner, lab)
	return err
}

// UsesLab reports whether the learner's workshop uses a lab.
func (s *Store) UsesLab(ctx context.Context, learner, lab string) (used bool, err error) {
	err = s.db.Read.QueryRowContext(ctx, `SELECT count(*) > 0 FROM used_labs
		WHERE lab = ? AND workshop = (SELECT workshop FROM learners WHERE id = ?)`, lab, learner).Scan(&used)
	return used, err
}

// UnstoredLabs returns the SHA-256 of each lab that a workshop uses and the database does not have.
func (s *Store) UnstoredLabs(ctx context.Context, workshopID string) ([]string, error) {
	return s.db.SelectStrings(ctx,
		"SELECT lab FROM used_labs WHERE workshop = ? AND lab NOT IN (SELECT sha256 FROM labs) ORDER BY lab", workshopID)
}
