package web

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"time"

	"quorumlab/server/internal/workshop"
	"quorumlab/server/site"
)

// AssetPrefix starts the paths of files that are named after their content.
const AssetPrefix = "/assets/"

// siteLife is how long the assets and labs of a site remain after its last server has stopped.
const siteLife = 7 * 24 * time.Hour

// maxAssetCache bounds the memory for other sites' assets, in bytes.
const maxAssetCache = 32 << 20

// lockSites guards the stored sites, assets and labs.
var lockSites = lockName("quorumlab sites")

// ShareSite stores a site's assets for the other servers, and protects its labs from [Store.PruneLabs]. A server calls
// it at startup and then periodically. It reports whether a server with a different site has called it since the
// previous call for this site. On SQLite, it does nothing.
func (s *Store) ShareSite(ctx context.Context, files *site.Site, lab string) (mixed bool, err error) {
	if s.pg == nil {
		return false, nil
	}
	paths, contents := []string{}, []string{lab}
	for _, file := range files.List.Files {
		if contents = append(contents, file.SHA256); strings.HasPrefix(file.Path, AssetPrefix) {
			paths = append(paths, file.Path)
		}
	}
	id := workshop.Hash(fmt.Sprint(contents))
	err = s.transactUsingReserve(ctx, lockSites, func(tx *sql.Tx) error {
		err := tx.QueryRow("SELECT count(*) > 0 FROM sites WHERE seen > (SELECT seen FROM sites WHERE id = ?)", id).Scan(&mixed)
		if err != nil {
			return err
		}
		_, err = tx.Exec(`INSERT INTO sites (id, labs, assets, seen) VALUES (?, ?, ?, ?)
			ON CONFLICT (id) DO UPDATE SET seen = excluded.seen`, id, []string{lab, files.List.Lab.SHA256}, paths, s.micros())
		if err != nil {
			return err
		}
		if _, err := tx.Exec("DELETE FROM sites WHERE seen < ?", microsOf(s.now().Add(-siteLife))); err != nil {
			return err
		}
		if _, err := tx.Exec("DELETE FROM assets WHERE path NOT IN (SELECT unnest(assets) FROM sites)"); err != nil {
			return err
		}
		missing, err := selectAll(ctx, tx, func(path *string) []any { return []any{path} },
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

// NewSite returns the handler for a server's static files. It withholds solutions like [NewClosing]. With PostgreSQL,
// it also serves the assets of other servers: during a rolling update, a page and its scripts can come from different
// releases.
func NewSite(s *Store, files *site.Site) http.Handler {
	if !s.Shared() {
		return NewClosing(s, files, files.Read)
	}
	shared := &sharedSite{store: s, own: files, cache: map[string]*site.Site{}}
	return NewClosing(s, shared, shared.read)
}

type sharedSite struct {
	store *Store
	own   *site.Site

	mu     sync.Mutex
	cache  map[string]*site.Site // by path; each has one file
	cached int                   // bytes
}

func (s *sharedSite) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	files, err := s.find(r.Context(), r.URL.Path)
	if err != nil {
		respondUnavailable(w)
		return
	}
	files.ServeHTTP(w, r)
}

func (s *sharedSite) read(path string) ([]byte, error) {
	files, err := s.find(context.Background(), path)
	if err != nil {
		return nil, err
	}
	return files.Read(path)
}

// find returns the site that has a path, or else the server's own.
func (s *sharedSite) find(ctx context.Context, path string) (*site.Site, error) {
	if name, _, ok := strings.Cut(path, ".wasm."); ok { // .wasm.gz or .wasm.br
		path = name + ".wasm"
	}
	if !strings.HasPrefix(path, AssetPrefix) || s.own.Has(path) {
		return s.own, nil
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if found := s.cache[path]; found != nil {
		return found, nil
	}
	asset, err := s.store.Asset(ctx, path)
	if errors.Is(err, workshop.ErrNone) {
		return s.own, nil
	} else if err != nil {
		return nil, err
	}
	if s.cached > maxAssetCache {
		s.cache, s.cached = map[string]*site.Site{}, 0
	}
	name := path[1:]
	s.cached += len(asset.Plain) + len(asset.Gzip) + len(asset.Brotli)
	s.cache[path] = site.New(site.List{Files: []site.File{asset.File}},
		map[string][]byte{name: asset.Plain, name + ".gz": asset.Gzip, name + ".br": asset.Brotli}, nil)
	return s.cache[path], nil
}

// Asset is a file of a shared site. It has either plain content or both compressed forms.
type Asset struct {
	File                site.File
	Plain, Gzip, Brotli []byte
}

// Asset returns a file that any server has stored with [Store.ShareSite], or ErrNone. It requires PostgreSQL.
func (s *Store) Asset(ctx context.Context, path string) (*Asset, error) {
	a, description := &Asset{}, []byte(nil)
	err := s.read.QueryRowContext(ctx, "SELECT description, plain, gzip, brotli FROM assets WHERE path = ?", path).
		Scan(&description, &a.Plain, &a.Gzip, &a.Brotli)
	if err != nil {
		return nil, translateNoRows(err)
	}
	return a, json.Unmarshal(description, &a.File)
}
