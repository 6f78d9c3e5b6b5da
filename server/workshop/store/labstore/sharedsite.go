package labstore

import (
	"context"
	"database/sql"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"quorumlab/server/site"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/sqldb"
)

// AssetPrefix starts the paths of files that are named after their content.
const AssetPrefix = "/assets/"

// SiteLife is how long the assets and labs of a site remain after its last server has stopped.
const SiteLife = 7 * 24 * time.Hour

// lockSites guards the stored sites, assets and labs.
var lockSites = sqldb.LockName("quorumlab sites")

// ShareSite stores a site's assets for the other servers, and protects its labs from [Store.PruneLabs]. A server calls
// it at startup and then periodically. It reports whether a server with a different site has called it since the
// previous call for this site. On SQLite, it does nothing.
func (s *Store) ShareSite(ctx context.Context, files *site.Site, lab string) (mixed bool, err error) {
	if !s.db.Shared() {
		return false, nil
	}
	paths, contents := []string{}, []string{lab}
	for _, file := range files.List.Files {
		if contents = append(contents, file.SHA256); strings.HasPrefix(file.Path, AssetPrefix) {
			paths = append(paths, file.Path)
		}
	}
	id := workshop.Hash(fmt.Sprint(contents))
	err = s.db.TransactUsingReserve(ctx, lockSites, func(tx *sql.Tx) error {
		err := tx.QueryRow("SELECT count(*) > 0 FROM sites WHERE seen > (SELECT seen FROM sites WHERE id = ?)", id).Scan(&mixed)
		if err != nil {
			return err
		}
		_, err = tx.Exec(`INSERT INTO sites (id, labs, assets, seen) VALUES (?, ?, ?, ?)
			ON CONFLICT (id) DO UPDATE SET seen = excluded.seen`, id, []string{lab, files.List.Lab.SHA256}, paths, s.db.Micros())
		if err != nil {
			return err
		}
		if _, err := tx.Exec("DELETE FROM sites WHERE seen < ?", sqldb.MicrosOf(s.db.Now().Add(-SiteLife))); err != nil {
			return err
		}
		if _, err := tx.Exec("DELETE FROM assets WHERE path NOT IN (SELECT unnest(assets) FROM sites)"); err != nil {
			return err
		}
		missing, err := sqldb.SelectAll(ctx, tx, func(path *string) []any { return []any{path} },
			"SELECT unnest(assets) FROM sites WHERE id = ? EXCEPT SELECT path FROM assets", id)
		for _, path := range missing {
			if err == nil {
				err = storeAsset(tx, files, *path)
			}
		}
		return err
	})
	return mixed, err
}

func storeAsset(tx *sql.Tx, files *site.Site, path string) error {
	file, _ := files.File(path)
	description, err := json.Marshal(file)
	if err != nil {
		return err
	}
	var plain, gzip, brotli []byte
	if !file.Packed {
		plain, err = files.Read(path)
	} else if gzip, err = files.Packed(path, "gzip"); err == nil {
		brotli, err = files.Packed(path, "br")
	}
	if err == nil {
		_, err = tx.Exec("INSERT INTO assets (path, description, plain, gzip, brotli) VALUES (?, ?, ?, ?, ?)",
			path, string(description), plain, gzip, brotli)
	}
	return err
}

// Asset is a file of a shared site. It has either plain content or both compressed forms.
type Asset struct {
	File                site.File
	Plain, Gzip, Brotli []byte
}

// Asset returns a file that any server has stored with [Store.ShareSite], or ErrNone. It requires PostgreSQL.
func (s *Store) Asset(ctx context.Context, path string) (*Asset, error) {
	a, description := &Asset{}, []byte(nil)
	err := s.db.Read.QueryRowContext(ctx, "SELECT description, plain, gzip, brotli FROM assets WHERE path = ?", path).
		Scan(&description, &a.Plain, &a.Gzip, &a.Brotli)
	if err != nil {
		return nil, sqldb.TranslateNoRows(err)
	}
	return a, json.Unmarshal(description, &a.File)
}
